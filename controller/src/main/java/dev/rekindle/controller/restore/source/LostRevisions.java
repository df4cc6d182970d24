package dev.rekindle.controller.restore.source;

import dev.rekindle.api.restore.AftermathReport;
import dev.rekindle.api.restore.EtcdRestoreStatus;
import dev.rekindle.api.restore.RestorePhase;
import dev.rekindle.controller.restore.source.ChosenSnapshot.EtcdState;
import dev.rekindle.controller.restore.source.RevisionHistory.BackupRevision;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.stream.LongStream;
import java.util.stream.Stream;

/**
 * Computes a lower bound for the revisions that a restore discards. Revisions can be subtracted only within one cluster
 * ID. If etcd was restored since the snapshot, the writes after each restore are summed and the bumps are left out.
 */
record LostRevisions(RevisionHistory history) {

    private record ClusterIdAtTime(Instant time, String clusterId) {}

    /**
     * Returns the revisions lost since a snapshot, or empty if unknown. Returns 0 only if the running etcd confirms it.
     */
    OptionalLong since(EtcdState snapshot) {
        var written = new ArrayList<Long>();
        Optional<EtcdState> replaced = replaced().flatMap(id -> latest(id, snapshot));
        Optional<EtcdState> end = traceBack(replaced, snapshot.clusterId(), written);
        // Even if the chain of restores is unknown, later writes to the snapshot's own cluster are lost.
        end.or(() -> latest(snapshot.clusterId(), snapshot))
                .ifPresent(last -> written.add(last.revision() - snapshot.revision()));
        if (written.stream().anyMatch(revisions -> revisions >= RevisionHistory.MARGIN)) {
            // Too many to be writes: the revision was bumped manually and the cluster ID was kept.
            return OptionalLong.empty();
        }
        long lost =
                written.stream().mapToLong(revisions -> Math.max(0, revisions)).sum();
        boolean isCertain = end.isPresent() && replaced.equals(history.running());
        return lost > 0 || isCertain ? OptionalLong.of(lost) : OptionalLong.empty();
    }

    /**
     * Follows restores back to a cluster and collects the revisions written after each.
     *
     * @return that cluster's state in the snapshot that was restored, or {@code from} if there was no restore; empty if
     *     the chain is broken
     */
    private Optional<EtcdState> traceBack(Optional<EtcdState> from, String clusterId, List<Long> written) {
        Optional<EtcdState> state = from;
        for (int i = 0; i <= history.restores().size() && state.isPresent(); i++) {
            EtcdState last = state.get();
            if (last.clusterId().equals(clusterId)) {
                return state;
            }
            Optional<EtcdRestoreStatus> creatingRestore = creatingRestore(last.clusterId());
            if (creatingRestore.isPresent()) {
                written.add(last.revision()
                        - RevisionHistory.startRevision(creatingRestore.get()).orElse(last.revision()));
            }
            state = creatingRestore.flatMap(this::source);
        }
        return Optional.empty();
    }

    /** Returns the cluster ID of the running etcd, else the newest one known under the target's name. */
    private Optional<String> replaced() {
        Stream<ClusterIdAtTime> backedUp = verifiedBackups()
                .filter(backup -> backup.name().equals(Optional.of(history.target())))
                .flatMap(backup -> backup.clusterId().stream().map(id -> new ClusterIdAtTime(backup.time(), id)));
        Stream<ClusterIdAtTime> creatingRestore = history.restoresOfTarget()
                .filter(status -> status.completionTime() != null)
                .flatMap(status ->
                        clusterId(status)
                                .map(id -> new ClusterIdAtTime(Objects.requireNonNull(status.completionTime()), id))
                                .stream());
        return history.running()
                .map(EtcdState::clusterId)
                .or(() -> Stream.concat(backedUp, creatingRestore)
                        .filter(sighting -> creatingRestore(sighting.clusterId())
                                .filter(status -> status.phase() == RestorePhase.ROLLED_BACK)
                                .isEmpty())
                        .max(Comparator.comparing(ClusterIdAtTime::time))
                        .map(ClusterIdAtTime::clusterId));
    }

    /** Returns the highest known revision of a cluster. */
    private Optional<EtcdState> latest(String clusterId, EtcdState snapshot) {
        Stream<EtcdState> states = Stream.concat(
                verifiedBackups().flatMap(backup -> backup.state().stream()),
                Stream.concat(history.running().stream(), Stream.of(snapshot)));
        LongStream startRevision = creatingRestore(clusterId).stream()
                .flatMapToLong(status -> RevisionHistory.startRevision(status).stream());
        return LongStream.concat(
                        states.filter(state -> state.clusterId().equals(clusterId))
                                .mapToLong(EtcdState::revision),
                        startRevision)
                .boxed()
                .max(Comparator.naturalOrder())
                .map(revision -> new EtcdState(clusterId, revision));
    }

    /** Returns the restore that created a cluster. */
    private Optional<EtcdRestoreStatus> creatingRestore(String clusterId) {
        return history.restores().stream()
                .flatMap(restore -> Optional.ofNullable(restore.getStatus()).stream())
                .filter(status -> clusterId(status).equals(Optional.of(clusterId)))
                .findFirst();
    }

    /** Returns the state that a restore started from; empty if no backup of its snapshot is known. */
    private Optional<EtcdState> source(EtcdRestoreStatus restore) {
        return Optional.ofNullable(restore.snapshot())
                .flatMap(snapshot -> verifiedBackups()
                        .filter(backup -> backup.sha256().equals(Optional.of(snapshot.sha256())))
                        .flatMap(backup -> backup.clusterId().stream())
                        .findFirst()
                        .map(id -> new EtcdState(id, EtcdState.revisionOf(snapshot))));
    }

    private Stream<BackupRevision> verifiedBackups() {
        return history.backups().stream().filter(BackupRevision::isVerified);
    }

    private static Optional<String> clusterId(EtcdRestoreStatus status) {
        return Optional.ofNullable(status.aftermath()).map(AftermathReport::clusterId);
    }
}
