package dev.rekindle.cli;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rekindle.testing.CommandResult;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** Runs commands with bad input and collects their results for assertions. */
final class BadInputCases {
    /** Without this flag, a slow machine prints progress lines. */
    static final String NO_PROGRESS = "--no-progress";

    private final Map<String, Result> results = new LinkedHashMap<>();

    /** The expected and actual result of one case. */
    record Result(int expected, String cause, int exit, String out, String err) {}

    /**
     * Runs a case in this JVM.
     *
     * @param input describes the bad input
     * @param cause a case-insensitive pattern that the error must contain
     */
    void attempt(String input, int exit, String cause, Object... arguments) {
        var quiet = new ArrayList<Object>(List.of(arguments));
        quiet.add(NO_PROGRESS);
        CommandLineRun run = CommandLineRun.of(quiet.toArray());
        add(input, new Result(exit, cause, run.exit(), run.out(), run.err()));
    }

    /** Records a case that ran in a separate process. */
    void process(String input, int exit, String cause, CommandResult result) {
        add(input, new Result(exit, cause, result.exit(), result.out(), result.err()));
    }

    /** Returns the results by description, in execution order. */
    Map<String, Result> results() {
        return Collections.unmodifiableMap(results);
    }

    void assertExitCodes() {
        results.forEach((input, ending) ->
                assertThat(ending.exit()).as(input + ": " + ending).isEqualTo(ending.expected()));
    }

    void assertEachReportsCause() {
        assertThat(results)
                .allSatisfy((input, ending) ->
                        assertThat(error(ending.err())).as(input).containsPattern("(?i)" + ending.cause()));
    }

    /** Asserts that each error has a next step, no stack trace and none of the secrets. */
    void assertErrorFormatWithout(String... secrets) {
        results.forEach((input, ending) -> {
            String error = error(ending.err());
            assertThat(error).as(input).contains("\n  next:     ").doesNotContain("Exception", "\tat ");
            assertThat(error.lines()).as(input).allMatch(line -> line.matches("(error:|  (expected|found|next):) .+"));
        });
        results.forEach((input, ending) ->
                assertThat(ending.out() + ending.err()).as(input).doesNotContain(secrets));
    }

    private void add(String input, Result ending) {
        if (results.put(input, ending) != null) {
            throw new IllegalStateException("duplicate case: " + input);
        }
    }

    /** Skips notes that precede the error. */
    private static String error(String err) {
        int start = err.indexOf("error: ");
        return start < 0 ? err : err.substring(start);
    }
}
