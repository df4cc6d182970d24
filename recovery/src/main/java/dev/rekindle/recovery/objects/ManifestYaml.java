package dev.rekindle.recovery.objects;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.TextNode;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** Writes YAML in kubectl's layout. Text is quoted unless every YAML version reads it back unchanged, which {@code on} and {@code 1e3} are not. */
final class ManifestYaml {
    private static final String UNPRINTABLE =
            "\\x00-\\x08\\x0b-\\x1f\\x7f-\\x9f\\x{2028}\\x{2029}\\x{feff}\\x{fffe}\\x{ffff}";
    private static final Pattern ESCAPED = Pattern.compile("[" + UNPRINTABLE + "]");
    private static final Pattern BLOCK = Pattern.compile("(?!\\s)[^" + UNPRINTABLE + "]*[^\\s" + UNPRINTABLE + "]\n?");
    private static final Pattern PLAIN = Pattern.compile(
            "(?i)(?!(y|n|yes|no|on|off|true|false|null|e[-+]?\\d+)$|.*: )(--)?[a-z/][\\w ./:@=+,-]*(?<![ :])|\\d+([m%]|[kmgt]i)");

    private ManifestYaml() {}

    static String of(JsonNode object) {
        return node(object, "") + "\n";
    }

    /** Indents all lines but the first. */
    private static String node(JsonNode node, String indent) {
        if (node.isEmpty()) {
            return node.isTextual() ? text(node.asText(), indent) : node.toString();
        }
        return (node.isArray()
                        ? node.valueStream().map(item -> "- " + node(item, indent + "  "))
                        : node.propertyStream()
                                .sorted(Map.Entry.comparingByKey())
                                .map(field -> field(field.getKey(), field.getValue(), indent)))
                .collect(Collectors.joining("\n" + indent));
    }

    private static String field(String key, JsonNode value, String indent) {
        String inner = value.isArray() ? indent : indent + "  ";
        return line(key) + (value.isEmpty() ? ": " : ":\n" + inner) + node(value, inner);
    }

    private static String text(String text, String indent) {
        if (!text.contains("\n") || !BLOCK.matcher(text).matches()) {
            return line(text);
        }
        return text.lines()
                .map(line -> line.isEmpty() ? "" : indent + line)
                .collect(Collectors.joining("\n", text.endsWith("\n") ? "|\n" : "|-\n", ""));
    }

    private static String line(String text) {
        return PLAIN.matcher(text).matches()
                ? text
                : ESCAPED.matcher(TextNode.valueOf(text).toString())
                        .replaceAll(found ->
                                "\\\\u%04x".formatted((int) found.group().charAt(0)));
    }
}
