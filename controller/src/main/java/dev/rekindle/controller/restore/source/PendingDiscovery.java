package dev.rekindle.controller.restore.source;

import dev.rekindle.api.Reason;
import dev.rekindle.api.destination.DiscoveryReport;
import dev.rekindle.api.destination.EtcdBackupDestination;
import dev.rekindle.api.destination.EtcdBackupDestinationStatus;
import dev.rekindle.controller.backup.DiscoveryLabels;
import dev.rekindle.controller.destination.Destinations;
import dev.rekindle.controller.kube.PagedList;
import dev.rekindle.controller.status.ProblemException;
import dev.rekindle.objectstore.ObjectKey;
import dev.rekindle.repository.BackupKeys;
import io.fabric8.kubernetes.api.model.Namespace;
import io.fabric8.kubernetes.client.KubernetesClient;
import java.time.Instant;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Detects that EtcdBackups may still be missing from a namespace: discovery has not finished for a destination's
 * current spec, or ran before the namespace was eligible.
 */
final class PendingDiscovery {
    private final KubernetesClient client;
    private final Destinations destinations;

    PendingDiscovery(KubernetesClient client, Destinations destinations) {
        this.client = client;
        this.destinations = destinations;
    }

    /** Throws a retryable problem while discovery is pending. */
    void requireFinished(String namespace) throws ProblemException {
        Optional<EtcdBackupDestination> pending = PagedList.of(client.resources(EtcdBackupDestination.class))
                .filter(one -> one.getSpec().discovery() != null)
                .filter(one -> !isScanned(one, namespace))
                .filter(one -> destinations.permits(one, namespace))
                .findFirst();
        if (pending.isPresent()) {
            throw new ProblemException(
                    Reason.RUNNING,
                    "EtcdBackupDestination/" + pending.get().getMetadata().getName()
                            + " has not been scanned for the backups of namespace " + namespace
                            + " yet and may hold the requested one; waiting for discovery. To continue"
                            + " now, name an existing backup, set latest.destination, or remove spec.discovery from a destination"
                            + " that does not respond"
                            + report(pending.get())
                                    .map(DiscoveryReport::message)
                                    .map(message -> "; discovery reports: " + message)
                                    .orElse(""));
        }
    }

    /** Fails if discovery could not read a backup that may be newer than the newest known one. */
    void requireNewerRead(String namespace, String cluster, Instant newest, Instant before) throws ProblemException {
        Optional<DiscoveryReport.Note> unread = PagedList.of(client.resources(EtcdBackupDestination.class))
                .filter(one -> one.getSpec().discovery() != null && destinations.permits(one, namespace))
                .flatMap(one -> report(one).stream())
                .flatMap(report -> report.notes().stream())
                .filter(note -> note.message().startsWith(DiscoveryLabels.UNREAD_NOTE)
                        && note.where().startsWith(namespace + "/" + cluster + "/"))
                .filter(note -> BackupKeys.stamp(new ObjectKey(note.where()))
                        .filter(time -> time.isAfter(newest) && time.isBefore(before))
                        .isPresent())
                .findFirst();
        if (unread.isPresent()) {
            throw new ProblemException(
                    Reason.STORE_DENIED,
                    "the latest backup may be " + unread.get().where() + ", but discovery "
                            + unread.get().message() + "; or name the backup to use");
        }
    }

    /** Requires a complete run for the current spec, because an earlier one may have used another bucket or prefix. */
    private boolean isScanned(EtcdBackupDestination destination, String namespace) {
        return report(destination)
                .filter(report -> report.lastRunTime() != null)
                .filter(report -> destination.getMetadata().getGeneration().equals(report.observedGeneration()))
                .filter(report -> !hasSkipped(report, namespace))
                .isPresent();
    }

    /**
     * Returns true if the last run skipped the namespace because it did not exist or was not enabled. The next run
     * follows soon. If the notes are full, a namespace that is newer than the run counts as skipped.
     */
    private boolean hasSkipped(DiscoveryReport report, String namespace) {
        if (report.notes().stream().anyMatch(note -> note.where().equals(namespace + "/"))) {
            return true;
        }
        boolean mayLackNotes = Optional.ofNullable(report.elsewhere()).orElse(0L) > 0
                && report.notes().size() == DiscoveryReport.MOST_NOTES;
        return mayLackNotes && isNewerThan(report.lastRunTime(), namespace);
    }

    private boolean isNewerThan(@Nullable Instant run, String namespace) {
        Namespace found = client.namespaces().withName(namespace).get();
        return found != null
                && run != null
                && Instant.parse(found.getMetadata().getCreationTimestamp()).isAfter(run);
    }

    private static Optional<DiscoveryReport> report(EtcdBackupDestination destination) {
        return Optional.ofNullable(destination.getStatus()).map(EtcdBackupDestinationStatus::discovery);
    }
}
