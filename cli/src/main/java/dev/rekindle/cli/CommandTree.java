package dev.rekindle.cli;

import dev.rekindle.cli.archive.ArchiveCommand;
import dev.rekindle.cli.drill.DrillCommand;
import dev.rekindle.cli.keep.KeepCommand;
import dev.rekindle.cli.node.NodeCommand;
import dev.rekindle.cli.recover.RecoverCommand;
import dev.rekindle.cli.salvage.DiagnoseCommand;
import dev.rekindle.cli.salvage.SalvageCommand;
import dev.rekindle.cli.snapshot.SnapshotCommand;
import dev.rekindle.cli.store.SnapshotBuildCommand;
import dev.rekindle.cli.store.StoreCommands;
import dev.rekindle.cli.terminal.CommandGroup;
import dev.rekindle.cli.terminal.OutputOptions;
import dev.rekindle.cli.terminal.PathConverter;
import dev.rekindle.cli.terminal.ToolVersion;
import java.io.PrintWriter;
import java.io.Writer;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Help.Ansi;

/** Registers all commands of {@code rekindle}. */
final class CommandTree {
    private static final int HELP_WIDTH = 100;

    private CommandTree() {}

    /**
     * Builds the commands that these arguments can reach, since building all of them takes most of the start-up time.
     * Help is printed to {@code out}.
     */
    static CommandLine build(OutputOptions options, Writer out, List<String> args) {
        var root = new CommandLine(new RootCommand(options));
        if (!args.equals(List.of("--version"))) {
            // A completion script describes all commands.
            add(root, topLevel(), args.contains("completion") ? List.of() : args);
        }
        RootCommand.describe(root.getCommandSpec().usageMessage());

        root.registerConverter(Path.class, new PathConverter());
        root.setOut(new PrintWriter(out));
        root.setUsageHelpWidth(HELP_WIDTH);
        root.setColorScheme(CommandLine.Help.defaultColorScheme(Ansi.OFF));
        root.setCaseInsensitiveEnumValuesAllowed(true);
        root.setExpandAtFiles(false);
        return root;
    }

    private static List<Object> topLevel() {
        var commands = new ArrayList<>(StoreCommands.all());
        commands.addAll(List.of(
                new DiagnoseCommand(),
                new SalvageCommand(),
                new RecoverCommand(),
                new KeepCommand(),
                new NodeCommand(),
                new SnapshotCommand(new SnapshotBuildCommand()),
                new ArchiveCommand(),
                new DrillCommand(ToolVersion.text()),
                new CompletionCommand()));
        return commands;
    }

    /** Adds the command that the first word names, or else all. */
    private static void add(CommandLine parent, List<Object> commands, List<String> words) {
        for (Object command : commands) {
            if (!words.isEmpty()
                    && command.getClass().getAnnotation(Command.class).name().equals(words.getFirst())) {
                addWithSubcommands(parent, command, words.subList(1, words.size()));
                return;
            }
        }
        commands.forEach(command -> addWithSubcommands(parent, command, List.of()));
    }

    private static void addWithSubcommands(CommandLine parent, Object command, List<String> words) {
        var child = new CommandLine(command);
        // Top-down, because a command inherits options and --help from its parent when it is added.
        parent.addSubcommand(child);
        if (command instanceof CommandGroup group) {
            add(child, group.subcommands(), words);
        }
    }
}
