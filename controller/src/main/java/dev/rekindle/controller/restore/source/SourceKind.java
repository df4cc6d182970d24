package dev.rekindle.controller.restore.source;

import dev.rekindle.api.Reason;
import dev.rekindle.api.backup.BackupSource;
import dev.rekindle.api.backup.EtcdBackup;
import dev.rekindle.api.backup.SourceReport;
import dev.rekindle.api.restore.RestoreTarget;
import dev.rekindle.controller.backup.DiscoveryLabels;
import dev.rekindle.controller.status.ProblemException;
import dev.rekindle.repository.catalogue.BackupState;
import dev.rekindle.repository.catalogue.Catalogue;
import dev.rekindle.repository.catalogue.CatalogueEntry;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * How a backup identified its etcd. Etcds of different kinds can share a name, and a backup by URLs can use any name.
 */
enum SourceKind {
    ETCD_CLUSTER("an EtcdCluster"),
    STATEFUL_SET("a StatefulSet"),
    OWNER("another owner of pods"),
    OBJECT("a Kubernetes object"),
    URLS("URLs"),
    UNKNOWN("an unknown source");

    private final String text;

    SourceKind(String text) {
        this.text = text;
    }

    /** A backup, named for a message. */
    record Backup(String name, SourceKind kind, String clusterId) {}

    static Backup of(EtcdBackup backup) {
        SourceReport source = backup.getStatus().source();
        return new Backup(
                "EtcdBackup/" + backup.getMetadata().getName(),
                kindOf(backup),
                source == null ? "" : source.clusterId());
    }

    /** Returns the verified backups that started up to a time, newest first. */
    static List<Backup> of(Catalogue catalogue, Instant limit) {
        return catalogue.entries().stream()
                .filter(entry -> entry.verified() && !entry.time().isAfter(limit))
                .flatMap(SourceKind::of)
                .toList();
    }

    private static Stream<Backup> of(CatalogueEntry entry) {
        return entry.state() instanceof BackupState.Complete(var manifest)
                ? Stream.of(new Backup(
                        entry.key().value(),
                        manifest.backup().clusterUid().isPresent() ? OBJECT : URLS,
                        manifest.source().clusterId()))
                : Stream.empty();
    }

    private static SourceKind kindOf(EtcdBackup backup) {
        if (DiscoveryLabels.isDiscovered(backup)) {
            return switch (backup.getMetadata().getAnnotations().getOrDefault(DiscoveryLabels.BY_URLS, "")) {
                case "true" -> URLS;
                case "false" -> OBJECT;
                default -> UNKNOWN;
            };
        }
        BackupSource source = backup.getSpec().source();
        return source.etcdCluster() != null
                ? ETCD_CLUSTER
                : source.statefulSet() != null ? STATEFUL_SET : source.owner() != null ? OWNER : URLS;
    }

    /** Without a target, every Kubernetes object may be the etcd. */
    private boolean fits(Optional<RestoreTarget> target) {
        return switch (this) {
            case ETCD_CLUSTER -> target.stream().allMatch(one -> one.etcdCluster() != null);
            case STATEFUL_SET -> target.stream().allMatch(one -> one.etcdCluster() == null);
            case OWNER -> target.stream().allMatch(one -> one.owner() != null);
            case OBJECT -> true;
            case URLS, UNKNOWN -> false;
        };
    }

    /** Fails if the chosen backup is of another kind than the target, while another one is of the target's kind. */
    static void requireToFit(String chosen, List<Backup> newestFirst, SourceRequest request, String advice)
            throws ProblemException {
        Backup newest = newestFirst.stream()
                .filter(one -> one.name().equals(chosen))
                .findFirst()
                .orElse(null);
        Optional<Backup> own = newestFirst.stream()
                .filter(one -> one.kind().fits(request.target()))
                .findFirst();
        if (newest == null || own.isEmpty() || newest.kind().fits(request.target())) {
            return;
        }
        // An EtcdCluster and its StatefulSet are the same etcd. A server behind a URL can claim any cluster ID.
        if (newest.kind() == URLS
                || (newest.kind() != UNKNOWN
                        && !newest.clusterId().equals(own.get().clusterId()))) {
            throw new ProblemException(
                    Reason.FOREIGN_CLUSTER,
                    "the latest backup may be from another etcd with the same name: " + newest.name() + " is from "
                            + newest.kind().text + ", and " + own.get().name() + " is from "
                            + own.get().kind().text + "; " + advice);
        }
    }
}
