import java.util.Locale;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import picocli.CommandLine.Help;
import picocli.CommandLine.Model.ArgSpec;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;

/** Renders a command's help as roff. picocli's own generator writes AsciiDoc, which would add Ruby to the build. */
class ManPage {
    static String name(CommandSpec command) {
        return command.qualifiedName().replace(' ', '-');
    }

    static String render(CommandSpec command, String version, String date) {
        var usage = command.usageMessage();
        String synopsis = new Help(command, Help.defaultColorScheme(Help.Ansi.OFF)).synopsis(0);
        return ".TH %s 1 %s \"Rekindle %s\" \"Rekindle Manual\"\n.nh\n.ad l\n".formatted(name(command).toUpperCase(Locale.ROOT), date, version)
                + section("NAME", Stream.of(line(name(command) + " - " + summary(command))))
                + section("SYNOPSIS", Stream.of(line(synopsis.strip().replaceAll("\\s+", " "))))
                + section("DESCRIPTION", Stream.of(paragraphs(formatted(usage.description()), ".PP\n")))
                + section("COMMANDS", Manuals.children(command).map(child -> item(name(child) + "(1)", summary(child))))
                + section("PARAMETERS", arguments(command.positionalParameters().stream()))
                + section("OPTIONS", arguments(command.options().stream()))
                + section("EXIT STATUS", usage.exitCodeList().entrySet().stream().map(code -> item(code.getKey(), code.getValue())))
                + section("EXAMPLES", Stream.of(verbatim(formatted(usage.footer()))))
                + section("SEE ALSO", Stream.ofNullable(command.parent()).map(parent -> line(name(parent) + "(1)")));
    }

    private static String summary(CommandSpec command) {
        return formatted(command.usageMessage().header()).replace('\n', ' ');
    }

    private static Stream<String> arguments(Stream<? extends ArgSpec> arguments) {
        return arguments.filter(argument -> !argument.hidden()).map(argument -> item(label(argument), formatted(argument.description())));
    }

    private static String label(ArgSpec argument) {
        if (!(argument instanceof OptionSpec option)) {
            return argument.paramLabel();
        }
        String names = String.join(", ", option.names());
        if (option.arity().max() == 0) {
            return names;
        }
        return names + (option.arity().min() == 0 ? "[=%s]" : "=%s").formatted(option.paramLabel());
    }

    /** Expands picocli's help texts, which are format strings. */
    private static String formatted(String[] lines) {
        return String.join("\n", lines).replace("%n", "\n").replace("%%", "%");
    }

    private static String section(String title, Stream<String> parts) {
        String body = parts.collect(Collectors.joining());
        return body.isEmpty() ? "" : ".SH " + title + "\n" + body;
    }

    private static String item(String term, String text) {
        return ".TP\n.B " + line(term) + paragraphs(text, ".br\n");
    }

    private static String paragraphs(String text, String separator) {
        return text.lines().map(String::strip).filter(part -> !part.isEmpty()).map(ManPage::line).collect(Collectors.joining(separator));
    }

    private static String verbatim(String text) {
        return text.isBlank() ? "" : text.stripIndent().lines().map(ManPage::line).collect(Collectors.joining("", ".nf\n", ".fi\n"));
    }

    private static String line(String text) {
        return text.codePoints().mapToObj(ManPage::escaped).collect(Collectors.joining("", text.startsWith(".") ? "\\&" : "", "\n"));
    }

    /** Escapes what roff would interpret or turn into typographic characters, so that examples can be pasted. */
    private static String escaped(int character) {
        return switch (character) {
            case '\\' -> "\\e";
            case '-' -> "\\-";
            case '\'' -> "\\(aq";
            case '"' -> "\\(dq";
            case '`' -> "\\(ga";
            case '~' -> "\\(ti";
            case '^' -> "\\(ha";
            default -> character < 128 ? Character.toString(character) : "\\[u%04X]".formatted(character);
        };
    }
}
