package dev.rekindle.engine.crash;

import dev.rekindle.testing.CommandResult;

/**
 * A run with a fault and the rerun after it.
 *
 * @param where describes the {@link FaultPoint} or the time of the kill
 * @param faulted the result of the run with the fault
 * @param afterFault the state after the fault
 * @param rerun the result of the rerun
 * @param afterRerun the state after the rerun
 */
record FaultOutcome(
        String where, CommandResult faulted, DiskState afterFault, CommandResult rerun, DiskState afterRerun) {
    Recovery recovery() {
        if (rerun.exit() != 0) {
            return Recovery.REFUSED;
        }
        return afterRerun.visible() == VisibleData.NEW ? Recovery.DONE : Recovery.FALSE_SUCCESS;
    }

    /** Returns whether the restore is stuck until a user intervenes. */
    boolean isStuck() {
        return recovery() != Recovery.DONE && afterRerun.visible() != VisibleData.NEW;
    }

    /** Returns whether the run with the fault reported success without restoring the data. */
    boolean reportedFalseSuccess() {
        return faulted.exit() == 0 && afterFault.visible() != VisibleData.NEW;
    }

    @Override
    public String toString() {
        return "%s: exit code %d, left %s; again: exit code %d, %s; output: %s"
                .formatted(
                        where,
                        faulted.exit(),
                        afterFault,
                        rerun.exit(),
                        afterRerun,
                        rerun.err().strip());
    }
}
