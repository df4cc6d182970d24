package dev.rekindle.engine.crash;

import java.util.List;
import java.util.Locale;

/**
 * The summary of one sweep.
 *
 * @param subject the program
 * @param situation the initial volume state
 * @param faults the injected faults
 * @param planned the number of planned runs
 * @param outcomes one per actual run
 */
record SweepSummary(String subject, String situation, String faults, int planned, List<FaultOutcome> outcomes) {
    static final String HEADER = """
            | program | volume | fault | points | distinct states left | left nothing or the old data | left the new data | left something partial \
            | of these etcd ends | hangs | serves, cannot write | serves other data | next run completes | next run refused | wedged | false successes | most staging directories |
            |---|---|---|--:|--:|--:|--:|--:|--:|--:|--:|--:|--:|--:|--:|--:|--:|
            """;

    SweepSummary {
        outcomes = List.copyOf(outcomes);
    }

    long distinctStates() {
        return outcomes.stream()
                .map(outcome -> outcome.afterFault().digest())
                .distinct()
                .count();
    }

    long left(VisibleData visible) {
        return outcomes.stream()
                .filter(outcome -> outcome.afterFault().visible() == visible)
                .count();
    }

    /** Counts the runs that left partial data with this boot result. */
    long partial(BootResult boot) {
        return outcomes.stream()
                .filter(outcome -> outcome.afterFault().visible() == VisibleData.PARTIAL
                        && outcome.afterFault().boot() == boot)
                .count();
    }

    long recovered(Recovery recovery) {
        return outcomes.stream()
                .filter(outcome -> outcome.recovery() == recovery)
                .count();
    }

    long stuckRuns() {
        return outcomes.stream().filter(FaultOutcome::isStuck).count();
    }

    long falseSuccesses() {
        return recovered(Recovery.FALSE_SUCCESS)
                + outcomes.stream().filter(FaultOutcome::reportedFalseSuccess).count();
    }

    long maxStagings() {
        return outcomes.stream()
                .mapToLong(outcome -> Math.max(
                        outcome.afterFault().stagings(), outcome.afterRerun().stagings()))
                .max()
                .orElse(0);
    }

    /** Formats a row for {@link #HEADER}. */
    String row() {
        var reached = outcomes.size() == planned ? "" : " of " + planned;
        return String.format(
                Locale.ROOT,
                "| %s | %s | %s | %d%s | %d | %d | %d | %d | %d | %d | %d | %d | %d | %d | %d | %d | %d |",
                subject,
                situation,
                faults,
                outcomes.size(),
                reached,
                distinctStates(),
                left(VisibleData.NOTHING) + left(VisibleData.OLD),
                left(VisibleData.NEW),
                left(VisibleData.PARTIAL),
                partial(BootResult.EXITS),
                partial(BootResult.HANGS),
                partial(BootResult.CANNOT_WRITE),
                partial(BootResult.OTHER_DATA),
                recovered(Recovery.DONE),
                recovered(Recovery.REFUSED),
                stuckRuns(),
                falseSuccesses(),
                maxStagings());
    }
}
