package dev.rekindle.controller.restore.run;

/** The result of trying to lock a target. */
sealed interface LockOutcome {

    /** This restore holds the lock. */
    record Held() implements LockOutcome {}

    /** Another restore holds the lock; {@code holder} is the annotation's value. */
    record Busy(String holder) implements LockOutcome {}

    /** The target does not exist or is being deleted. */
    record Absent() implements LockOutcome {}
}
