package dev.rekindle.controller.restore.steps;

import dev.rekindle.api.restore.EtcdRestore;
import dev.rekindle.api.restore.RestorePhase;
import dev.rekindle.api.schema.DurationText;
import dev.rekindle.controller.restore.state.RestoreStatusDraft;
import dev.rekindle.controller.status.StatusText;
import java.time.Duration;
import java.util.regex.Pattern;

/**
 * The deadline and message of a restore that rolls back or cleans up. The message is the cause followed by the progress,
 * and the cause is parsed from there.
 */
public record EndingRestore(EtcdRestore restore, RestoreStatusDraft draft) {
    private static final String ROLLING_BACK = ". Rolling back: ";
    private static final String CLEANING_UP = ". Cleaning up: ";
    private static final Pattern SEPARATOR =
            Pattern.compile(Pattern.quote(ROLLING_BACK) + "|" + Pattern.quote(CLEANING_UP));
    private static final int MIN_CAUSE_LENGTH = 200;

    /** A short {@code spec.timeout} must not cut off the steps that bring etcd back. */
    private static final Duration MIN_TIMEOUT = Duration.ofMinutes(5);

    /** A cleanup gets one {@code spec.timeout}. A rollback gets a second one for its pod rollout. */
    public boolean isOverdue() {
        Duration timeout = DurationText.parse(restore.getSpec().timeout()).multipliedBy(isRollback() ? 2 : 1);
        return draft.isStepOlderThan(timeout.compareTo(MIN_TIMEOUT) < 0 ? MIN_TIMEOUT : timeout);
    }

    /** Returns the message while the restore waits for this. */
    public String waiting(String progress) {
        return withCause(separator() + progress);
    }

    public String separator() {
        return isRollback() ? ROLLING_BACK : CLEANING_UP;
    }

    /** Ends the restore with its cause and a sentence about the target. */
    public void finish(RestorePhase phase, String sentence) {
        String backup = isRollback() && phase == RestorePhase.FAILED
                ? BackupBeforeStep.describe(draft).map(kept -> "; " + kept).orElse("")
                : "";
        // The sentence may end with a command.
        draft.finish(phase, draft.reason(), withCause(backup + ". " + sentence));
    }

    public boolean isRollback() {
        return draft.phase() == RestorePhase.ROLLING_BACK;
    }

    /** Truncates the cause if needed, because the rest may end with a command. */
    private String withCause(String rest) {
        String cause = SEPARATOR.split(draft.message(), 2)[0];
        return StatusText.truncate(cause, Math.max(MIN_CAUSE_LENGTH, StatusText.MAX_LENGTH - rest.length())) + rest;
    }
}
