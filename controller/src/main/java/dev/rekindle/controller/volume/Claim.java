package dev.rekindle.controller.volume;

import io.fabric8.kubernetes.api.model.PersistentVolumeClaim;
import java.util.Optional;

/**
 * Explains why a destination's PersistentVolumeClaim is not bound. The pod's status only reports that some claim is
 * unbound.
 *
 * @param name such as {@code rekindle-system/etcd-backups}
 * @param found empty if the claim does not exist
 */
record Claim(String name, Optional<PersistentVolumeClaim> found) {
    private static final String PENDING = "Pending";

    /** Returns the cause and the fix if the claim will never bind by itself. */
    Optional<String> trouble() {
        if (found.isEmpty()) {
            return Optional.of(called() + " does not exist; create it, or name another in spec.pvc.claimName");
        }
        return isPending() && storageClass().isEmpty()
                ? Optional.of(called()
                        + " is not bound: it names no StorageClass, and the cluster has no default one. Set a default (kubectl get storageclass), or"
                        + " use a node directory or a bucket (docs/how-to/volumes.md)")
                : Optional.empty();
    }

    /** Returns what a pending claim waits for. */
    Optional<String> awaited() {
        return isPending()
                ? storageClass()
                        .map(of -> called() + " waits for "
                                + (of.isEmpty()
                                        ? "a matching PersistentVolume without a StorageClass; create one"
                                        : "a volume of StorageClass " + of
                                                + "; run kubectl describe on the claim for details"))
                : Optional.empty();
    }

    private boolean isPending() {
        return found.filter(claim -> PENDING.equals(claim.getStatus().getPhase()))
                .isPresent();
    }

    private Optional<String> storageClass() {
        return found.flatMap(claim -> Optional.ofNullable(claim.getSpec().getStorageClassName()));
    }

    private String called() {
        return "PersistentVolumeClaim " + name;
    }
}
