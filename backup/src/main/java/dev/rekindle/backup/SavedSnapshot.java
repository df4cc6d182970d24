package dev.rekindle.backup;

import java.nio.file.Path;

/** A snapshot file and its manifest. */
public record SavedSnapshot(Path file, Path manifestFile, BackupResult backup) {}
