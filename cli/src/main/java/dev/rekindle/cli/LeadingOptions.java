package dev.rekindle.cli;

import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import picocli.CommandLine;
import picocli.CommandLine.Model.OptionSpec;

/**
 * Supports options before the subcommand, as in etcd's documentation: {@code etcdctl --endpoints URL snapshot save
 * FILE}.
 */
final class LeadingOptions {
    private LeadingOptions() {}

    /** Moves leading options after the subcommand. */
    static List<String> moveAfterCommand(CommandLine root, List<String> arguments) {
        int commandIndex = commandIndex(root, arguments);
        if (root.getCommandSpec().optionsMap().keySet().containsAll(names(arguments.subList(0, commandIndex)))) {
            return arguments;
        }
        int end = commandIndex + commandLength(root, arguments.subList(commandIndex, arguments.size()));
        List<String> ordered = new ArrayList<>(arguments.subList(commandIndex, end));
        ordered.addAll(arguments.subList(0, commandIndex));
        ordered.addAll(arguments.subList(end, arguments.size()));
        return ordered;
    }

    /** Returns the index of the subcommand, or 0 if there is none. */
    private static int commandIndex(CommandLine root, List<String> arguments) {
        int at = 0;
        while (at < arguments.size() && arguments.get(at).startsWith("-")) {
            at += takesNextWord(root, arguments.get(at)) ? 2 : 1;
        }
        return at < arguments.size() && root.getSubcommands().containsKey(arguments.get(at)) ? at : 0;
    }

    /** Counts the words of the command name, such as two for {@code snapshot save}. */
    private static int commandLength(CommandLine command, List<String> words) {
        CommandLine subcommand =
                words.isEmpty() ? null : command.getSubcommands().get(words.getFirst());
        return subcommand == null ? 0 : 1 + commandLength(subcommand, words.subList(1, words.size()));
    }

    private static boolean takesNextWord(CommandLine root, String option) {
        return find(root, option).filter(spec -> spec.arity().min() > 0).isPresent();
    }

    private static Optional<OptionSpec> find(CommandLine command, String name) {
        return Optional.ofNullable(command.getCommandSpec().optionsMap().get(name))
                .or(() -> command.getSubcommands().values().stream()
                        .map(subcommand -> find(subcommand, name).orElse(null))
                        .filter(Objects::nonNull)
                        .findFirst());
    }

    private static List<String> names(List<String> words) {
        return words.stream()
                .filter(word -> word.startsWith("-"))
                .map(word -> word.contains("=") ? word.substring(0, word.indexOf('=')) : word)
                .toList();
    }
}
