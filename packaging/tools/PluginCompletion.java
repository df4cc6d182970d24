import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;

/** Renders the script that kubectl runs to complete a plugin's commands and flags. It starts no JVM. */
class PluginCompletion {
    /** Takes the root command first. */
    static String render(List<CommandSpec> commands) {
        String cases = commands.stream()
                .skip(1)
                .map(command -> "    '%s %s') command='%s'; %s ;;"
                        .formatted(command.parent().qualifiedName(), command.name(), command.qualifiedName(), candidates(command)))
                .collect(Collectors.joining("\n"));
        return """
                #!/bin/sh
                # kubectl passes the words after the plugin's name. The last one is being completed.
                command='%s'; %s
                while [ $# -gt 1 ]; do
                  case "$command $1" in
                %s
                  esac
                  shift
                done
                case ${1:-} in -*) words=$flags ;; esac
                for word in $words; do
                  case $word in "${1:-}"*) printf '%%s\\n' "$word" ;; esac
                done
                # The directive 4 turns off the completion of file names.
                if [ -n "$words" ]; then echo :4; else echo :0; fi
                """.formatted(commands.getFirst().qualifiedName(), candidates(commands.getFirst()), cases);
    }

    private static String candidates(CommandSpec command) {
        return "words=" + quoted(Manuals.children(command).map(CommandSpec::name)) + "; flags="
                + quoted(command.options().stream().filter(option -> !option.hidden()).map(OptionSpec::longestName));
    }

    private static String quoted(Stream<String> words) {
        return words.collect(Collectors.joining(" ", "'", "'"));
    }
}
