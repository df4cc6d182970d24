package dev.rekindle.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import picocli.CommandLine;

/** Checks the help texts and generates {@code docs/reference/cli.md} from them. */
class ReferencePageTest {
    @Test
    void isUpToDate() {
        Docs.assertUpToDate("cli.md", page());
    }

    @Test
    void everyCommandHasDescriptionAndExamples() {
        for (CommandLine command : commands()) {
            var usage = command.getCommandSpec().usageMessage();

            assertThat(usage.header()).as(name(command)).hasSize(1);
            assertThat(usage.description()).as(name(command)).isNotEmpty();
            assertThat(usage.footer()).as(name(command)).isNotEmpty();
        }
    }

    @Test
    void examplesAreNotWrapped() {
        for (CommandLine command : commands()) {
            for (String line : command.getCommandSpec().usageMessage().footer()) {
                assertThat(line).as(name(command)).hasSizeLessThan(command.getUsageHelpWidth());
                assertThat(command.getUsageMessage().lines()).as(name(command)).contains(line);
            }
        }
    }

    @Test
    void everyOptionHasDescription() {
        for (CommandLine command : commands()) {
            for (var option : command.getCommandSpec().options()) {
                assertThat(option.description())
                        .as(name(command) + " " + option.longestName())
                        .isNotEmpty();
            }
        }
    }

    /** Returns all commands, parents first. */
    static List<CommandLine> commands() {
        var all = new ArrayList<CommandLine>();
        collect(Rekindle.commandLine(), all);
        return all;
    }

    private static void collect(CommandLine command, List<CommandLine> all) {
        all.add(command);
        command.getSubcommands().values().forEach(child -> collect(child, all));
    }

    private static String name(CommandLine command) {
        return command.getCommandSpec().qualifiedName();
    }

    private static String page() {
        var page = new StringBuilder("""
                # rekindle: commands

                Generated from the commands' own `--help`; do not edit. Every command line shown here is run by a test.

                | exit code | meaning |
                |---|---|
                """);
        Rekindle.commandLine()
                .getCommandSpec()
                .usageMessage()
                .exitCodeList()
                .forEach((code, meaning) -> page.append("| ")
                        .append(code)
                        .append(" | ")
                        .append(meaning)
                        .append(" |\n"));
        page.append("""

                With `-o json` stdout contains one JSON object: the result, or `{"error": {"reason", "exitCode", "message", "expected", "found",
                "next"}}`. Errors are always printed to stderr as text. A closed stdout, as with `head`, is not an error. Progress goes to stderr, and only for work of more than two seconds: a bar on a terminal, elsewhere a line every five
                seconds, or nothing with `--no-progress`.
                """);
        for (CommandLine command : commands()) {
            page.append("\n## ").append(name(command)).append("\n\n```\n").append(command.getUsageMessage());
            page.append("```\n");
        }
        return page.toString();
    }
}
