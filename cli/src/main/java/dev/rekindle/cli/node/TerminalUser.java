package dev.rekindle.cli.node;

import dev.rekindle.cli.terminal.Console;
import dev.rekindle.common.process.ExitCode;
import dev.rekindle.node.NodeUser;
import dev.rekindle.source.failure.CommandFailedException;
import dev.rekindle.source.failure.ErrorReport;
import java.io.IOException;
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
        if (yes || !console.ask("Type '" + expected + "' to go on:").equalsIgnoreCase(expected)) {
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

    @Override
    public Map<String, String> environment() {
        return console.environment();
    }

    @Override
    public void note(String text) {
        console.note(text);
    }
}
