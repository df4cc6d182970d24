package dev.rekindle.controller.restore.preflight;

import dev.rekindle.api.Reason;
import dev.rekindle.api.restore.EtcdRestore;
import dev.rekindle.api.restore.EtcdRestoreStatus;
import dev.rekindle.api.restore.RestorePhase;
import dev.rekindle.controller.restore.target.Targets;
import dev.rekindle.controller.restore.target.Targets.RestoreLock;
import dev.rekindle.controller.restore.target.Targets.TargetReference;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/**
 * Orders the restores of a target: first the lock holder, then the unfinished ones by age. Dry runs wait in the queue
 * but block no other restore.
 */
final class RestoreQueue {
    private static final Comparator<EtcdRestore> OLDEST_FIRST = Comparator.comparing(
                    (EtcdRestore restore) -> restore.getMetadata().getCreationTimestamp())
            .thenComparing(restore -> restore.getMetadata().getName());

    private final List<EtcdRestore> restores;

    /**
     * Creates the queue of a namespace.
     *
     * @param restores all of them, or only those that pass {@link #mayBlock}
     */
    RestoreQueue(List<EtcdRestore> restores) {
        this.restores = List.copyOf(restores);
    }

    /** Returns true if another restore may have to wait for this one. */
    static boolean mayBlock(EtcdRestore restore) {
        return !isFinished(restore) && !isDryRun(restore) && !waitsForSecret(restore);
    }

    /** Returns true if the restore waits for a Secret. It holds no lock yet, and the wait can last half an hour. */
    private static boolean waitsForSecret(EtcdRestore restore) {
        EtcdRestoreStatus status = restore.getStatus();
        return status != null
                && status.token() == null
                && status.phase() == RestorePhase.WAITING
                && status.conditions().stream()
                        .anyMatch(condition -> condition.reason().equals(Reason.SECRET_NOT_FOUND.toString()));
    }

    /**
     * Returns the restores ahead of this one, in order.
     *
     * @param lock the target's lock annotation; ignored if its restore has finished or does not exist
     */
    List<EtcdRestore> aheadOf(EtcdRestore restore, Optional<String> lock) {
        TargetReference target = Targets.reference(restore);
        Optional<String> holder = lock.flatMap(RestoreLock::parse).map(RestoreLock::uid);
        Comparator<EtcdRestore> order = Comparator.<EtcdRestore, Boolean>comparing(
                        one -> !holder.equals(Optional.of(one.getMetadata().getUid())))
                .thenComparing(OLDEST_FIRST);
        return restores.stream()
                .filter(other -> !other.getMetadata()
                        .getUid()
                        .equals(restore.getMetadata().getUid()))
                .filter(other -> Targets.reference(other).equals(target))
                .filter(RestoreQueue::mayBlock)
                .filter(other -> order.compare(other, restore) < 0)
                .sorted(order)
                .toList();
    }

    private static boolean isFinished(EtcdRestore restore) {
        return restore.getStatus() != null
                && Boolean.TRUE.equals(restore.getStatus().terminal());
    }

    private static boolean isDryRun(EtcdRestore restore) {
        return Boolean.TRUE.equals(restore.getSpec().dryRun());
    }
}
