package dev.rekindle.cli.drill;

import dev.rekindle.cli.failure.Complaint;
import dev.rekindle.localize.Expectations;
import dev.rekindle.localize.failure.ExitCode;
import dev.rekindle.localize.failure.Reason;
import java.io.IOException;
import java.nio.file.Path;

/**
 * An invalid, wrong or missing snapshot that a restore must refuse. It is valid until the next damage is created.
 *
 * @param name describes the damage: {@code one bit flipped in the middle}
 * @param knows describes what the restore can check it against
 * @param opening looks it up as a restore does
 * @param due the expected failure
 */
record Damage(String name, String knows, Opening opening, Due due) {
    /** Describes a damaged snapshot file. */
    static Damage file(String name, String knows, Path snapshot, Expectations expectations) {
        return new Damage(name, knows, () -> Restorable.file(snapshot, expectations), Due.UNSOUND);
    }

    /** Looks up the snapshot. The lookup itself may refuse it. */
    @FunctionalInterface
    interface Opening {
        Restorable open() throws Exception;
    }

    /** Creates one kind of damage. */
    @FunctionalInterface
    interface Maker {
        Damage make() throws IOException;
    }

    /** The expected failure. Other failures do not count, because an unreachable store fails every restore. */
    enum Due {
        /** The snapshot is reported as invalid or unexpected. */
        UNSOUND,
        /** The snapshot is reported as invalid, unexpected or missing. */
        UNSOUND_OR_GONE;

        boolean isMetBy(Complaint complaint) {
            boolean gone = complaint.reason().equals(Reason.SOURCE_NOT_FOUND.toString())
                    || complaint.reason().equals(Reason.SOURCE_CHANGED.toString());
            return complaint.exitCode() == ExitCode.SNAPSHOT || (this == UNSOUND_OR_GONE && gone);
        }
    }
}
