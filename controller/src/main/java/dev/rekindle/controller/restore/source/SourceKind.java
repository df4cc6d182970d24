package dev.rekindle.controller.restore.source;

import dev.rekindle.api.Reason;
import dev.rekindle.api.backup.BackupSource;
import dev.rekindle.api.backup.EtcdBackup;
import dev.rekindle.api.backup.SourceReport;
import dev.rekindle.api.restore.RestoreTarget;
import dev.rekindle.controller.backup.DiscoveryLabels;
import dev.rekindle.controller.status.ProblemException;
import dev.rekindle.repository.catalogue.BackupState;
import dev.rekindle.repository.catalogue.CatalogueEntry;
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

    static Stream<Backup> of(CatalogueEntry entry) {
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

    /** Fails if the newest backup is of another kind than the target, while an older one is of the target's kind. */
    static void requireNewestToFit(List<Backup> newestFirst, RestoreTarget target, String advice)
            throws ProblemException {
        SourceKind wanted = target.etcdCluster() != null ? ETCD_CLUSTER : STATEFUL_SET;
        Optional<Backup> own = newestFirst.stream()
                .filter(backup -> backup.kind() == wanted
                        || backup.kind() == OBJECT
                        || (backup.kind() == OWNER && target.owner() != null))
                .findFirst();
        if (own.isEmpty()) {
            return;
        }
        Backup newest = newestFirst.getFirst();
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
