package dev.rekindle.engine.crash;

import dev.rekindle.testing.CommandResult;

/**
 * A run with a fault and the rerun after it.
 *
 * @param where describes the {@link Point} or the time of the kill
 * @param disturbed the result of the run with the fault
 * @param left the state after the fault
 * @param again the result of the rerun
 * @param end the state after the rerun
 */
record Outcome(String where, CommandResult disturbed, Remains left, CommandResult again, Remains end) {
    Recovery recovery() {
        if (again.exit() != 0) {
            return Recovery.REFUSED;
        }
        return end.visible() == Visible.NEW ? Recovery.DONE : Recovery.FALSE_SUCCESS;
    }

    /** Returns whether the restore is stuck until a user intervenes. */
    boolean isWedge() {
        return recovery() != Recovery.DONE && end.visible() != Visible.NEW;
    }

    /** Returns whether the run with the fault reported success without restoring the data. */
    boolean liedAboutSuccess() {
        return disturbed.exit() == 0 && left.visible() != Visible.NEW;
    }

    @Override
    public String toString() {
        return "%s: exit code %d, left %s; again: exit code %d, %s; output: %s"
                .formatted(
                        where,
                        disturbed.exit(),
                        left,
                        again.exit(),
                        end,
                        again.err().strip());
    }
}
