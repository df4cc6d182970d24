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
    static List<String> behindVerb(CommandLine root, List<String> arguments) {
        int verb = verb(root, arguments);
        if (root.getCommandSpec().optionsMap().keySet().containsAll(names(arguments.subList(0, verb)))) {
            return arguments;
        }
        int end = verb + verbs(root, arguments.subList(verb, arguments.size()));
        List<String> ordered = new ArrayList<>(arguments.subList(verb, end));
        ordered.addAll(arguments.subList(0, verb));
        ordered.addAll(arguments.subList(end, arguments.size()));
        return ordered;
    }

    /** Returns the index of the subcommand, or 0 if there is none. */
    private static int verb(CommandLine root, List<String> arguments) {
        int at = 0;
        while (at < arguments.size() && arguments.get(at).startsWith("-")) {
            at += takesNextWord(root, arguments.get(at)) ? 2 : 1;
        }
        return at < arguments.size() && root.getSubcommands().containsKey(arguments.get(at)) ? at : 0;
    }

    /** Counts the words of the command name, such as two for {@code snapshot save}. */
    private static int verbs(CommandLine command, List<String> words) {
        CommandLine below = words.isEmpty() ? null : command.getSubcommands().get(words.getFirst());
        return below == null ? 0 : 1 + verbs(below, words.subList(1, words.size()));
    }

    private static boolean takesNextWord(CommandLine root, String option) {
        return find(root, option).filter(spec -> spec.arity().min() > 0).isPresent();
    }

    private static Optional<OptionSpec> find(CommandLine command, String name) {
        return Optional.ofNullable(command.getCommandSpec().optionsMap().get(name))
                .or(() -> command.getSubcommands().values().stream()
                        .map(below -> find(below, name).orElse(null))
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
