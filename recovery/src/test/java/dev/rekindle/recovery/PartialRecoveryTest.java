package dev.rekindle.recovery;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.rekindle.common.process.ExitCode;
import dev.rekindle.recovery.Difference.State;
import dev.rekindle.recovery.PartialRecovery.Mode;
import dev.rekindle.source.failure.CommandFailedException;
import dev.rekindle.source.failure.ErrorReports;
import java.io.IOException;
import java.util.List;
import java.util.function.BiConsumer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class PartialRecoveryTest {
    private static final Outcome CREATED = Outcome.of(Outcome.Result.CREATED);

    /** Has one difference for each state, and fails when its answers run out. */
    private record Target(List<State> states, List<Outcome> answers) implements RecoveryTarget<State> {
        @Override
        public List<Difference<State>> compare() {
            return states.stream()
                    .map(state -> new Difference<>(state, "all", state.name(), state, List.of(), List.of()))
                    .toList();
        }

        @Override
        public void write(List<Difference<State>> chosen, BiConsumer<Difference<State>, Outcome> outcomes)
                throws IOException {
            for (int i = 0; i < chosen.size(); i++) {
                if (i == answers.size()) {
                    throw new IOException("no answer");
                }
                outcomes.accept(chosen.get(i), answers.get(i));
            }
        }
    }

    @ParameterizedTest
    @CsvSource({"ADD, MISSING", "REPLACE, MISSING CHANGED", "EXACT, MISSING CHANGED NEWER"})
    void plansWhatTheModeAllows(Mode mode, String planned) throws Exception {
        var run = PartialRecovery.compare(new Target(List.of(State.values()), List.of()), mode);
        assertThat(run.planned()).map(Difference::name).containsExactly(planned.split(" ", -1));
    }

    @Test
    void isCompleteWithoutWhatWasNotAskedFor() throws Exception {
        var run = PartialRecovery.compare(
                new Target(List.of(State.MISSING, State.CHANGED, State.OFFERED, State.LEFT_OUT), List.of(CREATED)),
                Mode.ADD);
        run.apply();
        run.requireComplete();
        assertThat(new RecoveryReport(run, false).results()).endsWith("1 created.");
    }

    @Test
    void countsBlockedFailedAndUnansweredWrites() throws Exception {
        var run = PartialRecovery.compare(
                new Target(
                        List.of(State.BLOCKED, State.MISSING, State.MISSING, State.MISSING),
                        List.of(CREATED, Outcome.failed("refused"))),
                Mode.ADD);
        assertThatThrownBy(run::apply).hasMessage("no answer");
        assertThat(new RecoveryReport(run, false).results())
                .contains("    refused")
                .endsWith("1 created, 1 failed.");
        assertThatThrownBy(run::requireComplete)
                .hasMessageContaining("3 of 4")
                .isInstanceOfSatisfying(
                        CommandFailedException.class,
                        failure ->
                                assertThat(ErrorReports.of(failure).exitCode()).isEqualTo(ExitCode.TARGET));
    }
}
