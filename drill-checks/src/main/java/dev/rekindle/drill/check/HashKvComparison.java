package dev.rekindle.drill.check;

import dev.rekindle.snapshot.HashKv;
import java.util.Optional;

/** Compares a restored etcd's HashKV with the snapshot's. Only equal hashes of one revision are {@link DrillVerdict#PROVED}. */
public record HashKvComparison(DrillVerdict verdict, String message) {
    /** What happens if there are no two hashes of one revision. */
    public enum IfImpossible {
        /** For the command line, whose exit code 0 means that every check ran and passed. */
        FAIL,
        /** The step has no result, and the run says so. For a pod, which has no snapshot file to compute a missing hash from. */
        SKIP
    }

    public static HashKvComparison of(Optional<HashKv> snapshot, HashKv served, IfImpossible option) {
        HashKv expected = snapshot.orElse(null);
        if (expected == null || served.revision() > expected.revision()) {
            return new HashKvComparison(
                    option == IfImpossible.FAIL ? DrillVerdict.FAILED : DrillVerdict.NOT_REACHED,
                    "not compared: "
                            + (expected == null ? "the snapshot's hash is unknown" : "etcd hashed a later revision"));
        }
        return served.hash() == expected.hash() && served.revision() == expected.revision()
                ? new HashKvComparison(DrillVerdict.PROVED, describe(served))
                : new HashKvComparison(
                        DrillVerdict.FAILED, "HashKV: expected " + describe(expected) + ", found " + describe(served));
    }

    private static String describe(HashKv hash) {
        return "%08x".formatted(hash.hash()) + " at revision " + hash.revision()
                + (hash.compactRevision() > 0 ? " (compacted at " + hash.compactRevision() + ")" : "");
    }
}
