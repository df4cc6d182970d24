package dev.rekindle.recovery.objects;

import java.util.Optional;

/** What has become of the volume of a deleted claim. No backup of etcd has its data. */
enum ClaimVolume {
    RESERVED(true, "its volume still exists and is bound again, with the data that it has now"),
    RELEASED(
            true,
            "its volume still exists, with the data that it has now; the claim is pending until that is bound again"),
    RETAINED(
            true,
            "its PersistentVolume is gone, but had the policy Retain, so the disk may still have the data; the claim is pending until that object is back"),
    HIDDEN(
            true,
            "you may not read its PersistentVolume, which had the policy Retain; the claim is pending until an administrator recovers that"),
    HIDDEN_DELETED(
            false,
            "THE DATA DOES NOT COME BACK: its volume had the policy Delete, and you may not check whether it exists; the claim gets an empty one"),
    TAKEN(false, "THE DATA DOES NOT COME BACK: its volume belongs to another claim; this one gets an empty volume"),
    DELETED(false, "THE DATA DOES NOT COME BACK: its volume is deleted or being deleted; the claim gets an empty one");

    static final String POLICY = "/spec/persistentVolumeReclaimPolicy";

    /** Whether the claim keeps the volume's name. */
    final boolean binds;

    final String note;

    ClaimVolume(boolean binds, String note) {
        this.binds = binds;
        this.note = note;
    }

    static ClaimVolume of(ObjectName claim, Optional<KubeObject> stored, Optional<KubeObject> live) {
        if (live.isEmpty()) {
            return stored.filter(ClaimVolume::isRetained).isPresent() ? RETAINED : DELETED;
        }
        KubeObject volume = live.get();
        if (volume.at("/spec").has("claimRef") && !claimOf(volume).equals(claim)) {
            return TAKEN;
        }
        if (volume.isTerminating()) {
            return DELETED;
        }
        if (volume.text("/spec/claimRef/uid").isEmpty()) {
            return RESERVED;
        }
        return isRetained(volume) ? RELEASED : DELETED;
    }

    static boolean isRetained(KubeObject volume) {
        return volume.text(POLICY).equals("Retain");
    }

    /** Returns whether a living volume waits for somebody to give it back to the claim that it had in the backup. */
    static boolean isReleased(KubeObject live, KubeObject stored) {
        return live.is(ObjectName.VOLUMES)
                && live.text("/status/phase").equals("Released")
                && of(claimOf(stored), Optional.of(stored), Optional.of(live)) == RELEASED;
    }

    /** Returns a copy that only a new claim of the old name can bind. */
    static KubeObject reserved(KubeObject live) {
        KubeObject volume = live.copy();
        volume.remove("/spec/claimRef/uid");
        volume.remove("/spec/claimRef/resourceVersion");
        return volume;
    }

    private static ObjectName claimOf(KubeObject volume) {
        return new ObjectName(
                ObjectName.CLAIMS, volume.text("/spec/claimRef/namespace"), volume.text("/spec/claimRef/name"));
    }
}
