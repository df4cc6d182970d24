package dev.rekindle.recovery;

import dev.rekindle.common.process.ExitCode;
import dev.rekindle.recovery.Difference.State;
import dev.rekindle.source.failure.CommandFailedException;
import dev.rekindle.source.failure.ErrorReport;
import java.io.IOException;
import java.util.Collections;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** One run: it compares, decides what to write, and records the outcomes. It stores nothing, so a new run continues an interrupted one. */
public final class PartialRecovery<T> {
    /** How far a run may go. */
    public enum Mode {
        /** Creates what is missing. */
        ADD,
        /** Also overwrites what has changed. */
        REPLACE,
        /** Also deletes what is newer. */
        EXACT;

        public boolean writes(State state) {
            return switch (state) {
                case MISSING -> true;
                case CHANGED -> this != ADD;
                case NEWER -> this == EXACT;
                case EQUAL, OFFERED, LEFT_OUT, BLOCKED -> false;
            };
        }
    }

    private final RecoveryTarget<T> target;
    private final Mode mode;
    private final List<Difference<T>> differences;
    private final Map<Difference<?>, Outcome> outcomes = Collections.synchronizedMap(new IdentityHashMap<>());

    private PartialRecovery(RecoveryTarget<T> target, Mode mode, List<Difference<T>> differences) {
        this.target = target;
        this.mode = mode;
        this.differences = differences;
    }

    /** Starts a run. Changes nothing. */
    public static <T> PartialRecovery<T> compare(RecoveryTarget<T> target, Mode mode)
            throws IOException, CommandFailedException, InterruptedException {
        return new PartialRecovery<>(target, mode, target.compare());
    }

    public List<Difference<T>> differences() {
        return differences;
    }

    public long count(State state) {
        return differences.stream().filter(one -> one.state() == state).count();
    }

    /** Returns what {@link #apply} writes. */
    public List<Difference<T>> planned() {
        return differences.stream().filter(one -> mode.writes(one.state())).toList();
    }

    /** Writes. The outcomes so far remain available if it throws. */
    public void apply() throws IOException, CommandFailedException, InterruptedException {
        target.write(planned(), outcomes::put);
    }

    /** Returns the outcome of a write, if one was observed. */
    public Optional<Outcome> outcome(Difference<?> difference) {
        return Optional.ofNullable(outcomes.get(difference));
    }

    /** Fails unless all that was asked for has been written. */
    public void requireComplete() throws CommandFailedException {
        long left = count(State.BLOCKED)
                + planned().stream()
                        .filter(one -> outcome(one)
                                .filter(done -> done.result() != Outcome.Result.FAILED)
                                .isEmpty())
                        .count();
        if (left > 0) {
            throw ErrorReport.of(
                            ExitCode.TARGET,
                            "RecoveryIncomplete",
                            left + " of " + (count(State.BLOCKED) + planned().size())
                                    + " did not come back; remove the listed causes, and run the command again")
                    .asException();
        }
    }
}
