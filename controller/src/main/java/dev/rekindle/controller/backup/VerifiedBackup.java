package dev.rekindle.controller.backup;

import dev.rekindle.api.backup.SnapshotReport;
import dev.rekindle.api.backup.SourceReport;
import dev.rekindle.api.backup.SourceReport.SeenMember;
import dev.rekindle.api.backup.StoredObjectReport;
import dev.rekindle.api.backup.Verification;
import dev.rekindle.api.backup.Verification.Layer;
import dev.rekindle.api.backup.Verification.Result;
import dev.rekindle.controller.status.StatusText;
import dev.rekindle.objectstore.StoredObject;
import dev.rekindle.repository.catalogue.CatalogueEntry;
import dev.rekindle.repository.manifest.Manifest;
import dev.rekindle.snapshot.KeyspaceRules;
import dev.rekindle.snapshot.Sizes;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import org.jspecify.annotations.Nullable;

/**
 * A complete backup as read back from the store. The status is derived only from this, so it is the same whether or not
 * the attempt was interrupted.
 */
record VerifiedBackup(String destination, Manifest manifest, StoredObject object, StoredObject storedManifest) {
    /** In characters per member. The status is stored in etcd, and other tools write manifests too. */
    private static final int MAX_REASON_LENGTH = 256;

    /** Returns empty unless the entry is complete. */
    static Optional<VerifiedBackup> of(String destination, CatalogueEntry entry) {
        return entry.state()
                .readManifest()
                .flatMap(manifest -> entry.object()
                        .flatMap(object -> entry.manifest()
                                .map(stored -> new VerifiedBackup(destination, manifest, object, stored))));
    }

    EtcdBackupStatusBuilder addTo(EtcdBackupStatusBuilder status) {
        return status.object(stored()).snapshot(snapshot()).source(source()).displaySize(size());
    }

    StoredObjectReport stored() {
        Manifest.StoredBytes bytes = manifest.object();
        return new StoredObjectReport(
                destination,
                object.key().value(),
                object.version().value(),
                bytes.size(),
                bytes.sha256(),
                bytes.checksum().orElse(null),
                storedManifest.key().value(),
                storedManifest.version().value(),
                manifest.encoding().flatMap(encoding -> encoding.encryption()).isPresent());
    }

    SnapshotReport snapshot() {
        Manifest.Content content = manifest.snapshot();
        return new SnapshotReport(
                manifest.plain().size(),
                manifest.plain().sha256(),
                content.revision(),
                boxed(content.compactRevision()),
                content.hashKv().map(Manifest.Hash::hash).orElse(null),
                content.statusHash(),
                content.totalKeys(),
                boxed(content.liveKeys()),
                content.leases(),
                content.storageVersion().orElse(null),
                content.clusterVersion().orElse(null),
                content.authEnabled(),
                content.alarms());
    }

    SourceReport source() {
        Manifest.Source live = manifest.source();
        return new SourceReport(
                live.clusterId(),
                live.memberId(),
                live.memberName(),
                live.endpoint(),
                live.etcdVersion(),
                live.linearizableRevision(),
                live.comparison(),
                live.members().stream()
                        .limit(16)
                        .map(member -> new SeenMember(
                                member.id(),
                                member.name(),
                                member.learner(),
                                member.etcdVersion().orElse(null),
                                member.hashKv().map(Manifest.Hash::hash).orElse(null),
                                member.verdict(),
                                member.reason()
                                        .map(why -> StatusText.truncate(why, MAX_REASON_LENGTH))
                                        .orElse(null)))
                        .toList(),
                live.withoutQuorum().orElse(null));
    }

    /**
     * Returns the result of each layer. A manifest is written only after all earlier layers pass, so its existence
     * implies them.
     */
    List<Verification> layers() {
        boolean compared = !manifest.source().comparison().equals("not-compared");
        return List.of(
                passed(Layer.TRAILER, "length and SHA-256 that etcd sent"),
                passed(Layer.STRUCTURE, "every page, reference and the order of all keys"),
                manifest.snapshot()
                        .hashKv()
                        .map(hash -> passed(Layer.HASH_KV, hash.hash() + " at revision " + hash.revision()))
                        .orElseGet(() ->
                                new Verification(Layer.HASH_KV, Result.SKIPPED, "the rows exceed the memory budget")),
                new Verification(Layer.MEMBERS, compared ? Result.PASSED : Result.SKIPPED, agreement()),
                passed(
                        Layer.STORE,
                        "version, size and " + manifest.object().checksum().orElse("SHA-256")),
                passed(Layer.MANIFEST, "read back from " + storedManifest.key().value()));
    }

    /** Returns the text for {@code status.message}. */
    String summary() {
        return "stored " + size() + " at revision " + manifest.snapshot().revision() + ", " + agreement()
                + KeyspaceRules.warning(manifest.snapshot().bootRevision())
                        .map(warning -> "; warning: " + warning)
                        .orElse("");
    }

    String size() {
        return Sizes.of(manifest.plain().size());
    }

    /** Describes the result of the member comparison. */
    String agreement() {
        List<Manifest.SeenMember> members = manifest.source().members();
        long equal = members.stream()
                .filter(member -> member.verdict().equals("equal"))
                .count();
        return switch (manifest.source().comparison()) {
            case "agreed" ->
                equal == members.size()
                        ? members.size() == 1 ? "its one member agrees" : "all " + equal + " members agree"
                        : equal + " of " + members.size() + " members agree"
                                + (manifest.source().wasComparedByRows()
                                        ? " row by row, the others were not compared"
                                        : ", the others could not be checked");
            case "others-differ" ->
                "the members "
                        + String.join(
                                ", ",
                                members.stream()
                                        .filter(member -> member.verdict().equals("differs"))
                                        .map(Manifest.SeenMember::name)
                                        .toList())
                        + " differ from it and need repair";
            default ->
                manifest.source().isOfSurvivor()
                        ? "taken without quorum, so it may not be the newest data"
                        : "members were not compared";
        };
    }

    static Verification passed(Layer layer, String detail) {
        return new Verification(layer, Result.PASSED, detail);
    }

    private static @Nullable Long boxed(OptionalLong value) {
        return value.isPresent() ? value.getAsLong() : null;
    }
}
