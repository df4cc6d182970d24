package dev.rekindle.drill;

import dev.rekindle.common.process.ExitCode;
import dev.rekindle.localize.failure.Reason;
import dev.rekindle.localize.request.Expectations;
import dev.rekindle.source.failure.ErrorReport;
import java.io.IOException;
import java.nio.file.Path;

/**
 * An invalid, wrong or missing snapshot that a restore must refuse. It is valid until the next damage is created.
 *
 * @param name describes the damage: {@code one bit flipped in the middle}
 * @param checkedAgainst describes what the restore can check it against
 * @param opener looks it up as a restore does
 * @param expectedFailure the expected failure
 */
record DamagedSnapshot(String name, String checkedAgainst, Opener opener, ExpectedFailure expectedFailure) {
    /** Describes a damaged snapshot file. */
    static DamagedSnapshot file(String name, String checkedAgainst, Path snapshot, Expectations expectations) {
        return new DamagedSnapshot(
                name, checkedAgainst, () -> RestoreInput.file(snapshot, expectations), ExpectedFailure.INVALID);
    }

    /** Looks up the snapshot. The lookup itself may refuse it. */
    @FunctionalInterface
    interface Opener {
        RestoreInput open() throws Exception;
    }

    /** Creates one kind of damage. */
    @FunctionalInterface
    interface Factory {
        DamagedSnapshot create() throws IOException;
    }

    /** The expected failure. Other failures do not count, because an unreachable store fails every restore. */
    enum ExpectedFailure {
        /** The snapshot is reported as invalid or unexpected. */
        INVALID,
        /** The snapshot is reported as invalid, unexpected or missing. */
        INVALID_OR_MISSING;

        boolean matches(ErrorReport error) {
            boolean gone = error.reason().equals(Reason.SOURCE_NOT_FOUND.toString())
                    || error.reason().equals(Reason.SOURCE_CHANGED.toString());
            return error.exitCode() == ExitCode.SNAPSHOT || (this == INVALID_OR_MISSING && gone);
        }
    }
}
