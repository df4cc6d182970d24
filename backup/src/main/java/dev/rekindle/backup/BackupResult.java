package dev.rekindle.backup;

import dev.rekindle.backup.member.CrossMemberResult;
import dev.rekindle.objectstore.StoredObject;
import dev.rekindle.repository.manifest.Manifest;
import dev.rekindle.snapshot.SnapshotReport;

/** A completed backup: object and manifest are stored. */
public record BackupResult(
        StoredObject object, Manifest manifest, SnapshotReport report, CrossMemberResult comparison) {}
