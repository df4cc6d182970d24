import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import picocli.AutoComplete;
import picocli.CommandLine;
import picocli.CommandLine.Model.CommandSpec;

/**
 * Writes a program's man pages and completions: {@code java Manuals.java MAIN_CLASS PROGRAM VERSION DATE FOLDER}. The main class has a static method
 * {@code commandLine} that returns its picocli model.
 */
class Manuals {
    public static void main(String[] arguments) throws Exception {
        CommandLine root = model(Class.forName(arguments[0]));
        String program = arguments[1];
        Path folder = Path.of(arguments[4]);

        List<CommandSpec> commands = withDescendants(root.getCommandSpec()).toList();
        for (CommandSpec command : commands) {
            write(folder.resolve("share/man/man1/" + ManPage.name(command) + ".1"), ManPage.render(command, arguments[2], arguments[3]));
        }
        if (program.startsWith("kubectl-")) {
            write(folder.resolve("bin/" + program.replace("kubectl-", "kubectl_complete-")), PluginCompletion.render(commands));
        } else {
            String bash = AutoComplete.bash(program, root);
            write(folder.resolve("share/bash-completion/completions/" + program), bash);
            write(folder.resolve("share/zsh/site-functions/_" + program), zsh(program, bash));
        }
    }

    /** Calls {@code commandLine}. Its parameters, if any, are holders of options. */
    private static CommandLine model(Class<?> main) throws Exception {
        var method = Stream.of(main.getDeclaredMethods()).filter(candidate -> candidate.getName().equals("commandLine")).findFirst().orElseThrow();
        var holders = new ArrayList<>();
        for (Class<?> type : method.getParameterTypes()) {
            holders.add(CommandLine.defaultFactory().create(type));
        }
        method.setAccessible(true);
        return (CommandLine) method.invoke(null, holders.toArray());
    }

    /** Wraps the script for zsh, which loads the file at the first completion and expects it to complete at once. */
    private static String zsh(String program, String bash) {
        // zsh has no compopt, and the script's alias for it has no effect in a file that is parsed as a whole.
        String script = bash.replace("compopt ", ": ");
        return "#compdef %1$s\nautoload -U +X bashcompinit && bashcompinit\n%2$s\n_bash_complete -o default -F _complete_%1$s\n".formatted(program, script);
    }

    static Stream<CommandSpec> children(CommandSpec command) {
        return command.subcommands().values().stream()
                .distinct()
                .map(CommandLine::getCommandSpec)
                .filter(child -> !child.usageMessage().hidden());
    }

    private static Stream<CommandSpec> withDescendants(CommandSpec command) {
        return Stream.concat(Stream.of(command), children(command).flatMap(Manuals::withDescendants));
    }

    private static void write(Path file, String text) throws IOException {
        Files.createDirectories(file.getParent());
        Files.writeString(file, text);
    }
}
