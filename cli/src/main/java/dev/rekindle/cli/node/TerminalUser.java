package dev.rekindle.cli.node;

import dev.rekindle.cli.terminal.Console;
import dev.rekindle.common.process.ExitCode;
import dev.rekindle.common.text.UserInput;
import dev.rekindle.recovery.failure.CommandFailedException;
import dev.rekindle.recovery.failure.ErrorReport;
import dev.rekindle.recovery.node.NodeUser;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStream;
import java.io.InputStreamReader;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/** Shows a node command's plan on stderr, and reads the answer from stdin. */
final class TerminalUser implements NodeUser {
    private final Console console;
    private final boolean dryRun;
    private final boolean yes;
    private final boolean allowsRollback;
    private List<String> shown = List.of();

    TerminalUser(Console console, boolean dryRun, boolean yes, boolean allowsRollback) {
        this.console = console;
        this.dryRun = dryRun;
        this.yes = yes;
        this.allowsRollback = allowsRollback;
    }

    List<String> plan() {
        return shown;
    }

    @Override
    public boolean confirms(List<String> plan, Consent consent) throws IOException, CommandFailedException {
        boolean isRollback = consent == Consent.ROLL_BACK;
        shown = Stream.concat(
                        plan.stream(),
                        Stream.of("WARNING: this cluster works. The restore rolls it back.")
                                .filter(_ -> isRollback))
                .toList();
        console.note("");
        shown.forEach(line -> console.note("  " + line));
        console.note("");
        if (dryRun || consent == Consent.NONE || (yes && (allowsRollback || !isRollback))) {
            return !dryRun;
        }
        String expected = isRollback ? "roll back" : "yes";
        if (yes || !ask("Type '" + expected + "' to go on:").equalsIgnoreCase(expected)) {
            throw new ErrorReport(
                            ExitCode.TARGET,
                            "NotConfirmed",
                            "the plan was not confirmed, so nothing was stopped or changed",
                            "",
                            "",
                            "type '" + expected + "', or pass " + (isRollback ? "--yes --roll-back" : "--yes"))
                    .asException();
        }
        return true;
    }

    private String ask(String question) throws IOException {
        console.note(question);
        String line = new BufferedReader(new InputStreamReader(
                        console.takeIn().orElseGet(InputStream::nullInputStream), StandardCharsets.UTF_8))
                .readLine();
        return line == null ? "" : UserInput.value(line);
    }

    @Override
    public Map<String, String> environment() {
        return console.environment();
    }

    @Override
    public void note(String text) {
        console.note(text);
    }
}
