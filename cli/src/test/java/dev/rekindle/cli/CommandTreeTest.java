package dev.rekindle.cli;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rekindle.cli.terminal.OutputOptions;
import java.io.Writer;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import picocli.CommandLine;

class CommandTreeTest {
    @Test
    void buildsOnlyTheNamedCommand() {
        CommandLine root =
                CommandTree.build(new OutputOptions(), Writer.nullWriter(), List.of("snapshot", "status", "a.db"));

        assertThat(root.getSubcommands().values())
                .singleElement()
                .satisfies(snapshot -> assertThat(snapshot.getSubcommands()).containsOnlyKeys("status"));
    }

    @Test
    void printsTheSameHelpAsTheWholeTree() {
        for (CommandLine command : ReferencePageTest.commands()) {
            String[] words = (command.getCommandSpec().qualifiedName() + " --help").split(" ", -1);

            assertThat(CommandLineRun.of(Stream.of(words).skip(1).toArray())
                            .orFail()
                            .out())
                    .isEqualTo(command.getUsageMessage());
        }
    }
}
