package dev.rekindle.node.controlplane;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.dataformat.yaml.YAMLMapper;
import dev.rekindle.common.text.UserInput;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.attribute.BasicFileAttributes;
import java.util.HashMap;
import java.util.Locale;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The file system of a node. Its configuration names absolute paths, which are resolved below this directory.
 *
 * @param directory {@code /}, or where the node's files are mounted or unpacked
 */
public record NodeRoot(Path directory) {
    private static final YAMLMapper YAML = new YAMLMapper();
    private static final Pattern VARIABLE = Pattern.compile("\\s*(?:export\\s+)?(\\w+)=(.*)");

    /** Returns where a path of the node is found. */
    public Path resolve(String path) {
        return directory.resolve(
                Path.of("/").relativize(Path.of("/").resolve(path).normalize()));
    }

    /** Returns the node's own name for a path below this root. */
    public String nameOf(Path path) {
        return "/" + directory.relativize(path);
    }

    /** Fails if that cannot be told, as for a user who is not root. */
    public boolean has(String path) throws IOException {
        try {
            Files.readAttributes(resolve(path), BasicFileAttributes.class);
            return true;
        } catch (NoSuchFileException _) {
            return false;
        }
    }

    /** Reads a YAML or JSON file. An error quotes no content, which may be a key. */
    public JsonNode yaml(String path) throws IOException {
        return parseYaml(Files.readAllBytes(resolve(path)), resolve(path).toString());
    }

    /** Parses the first document. */
    public static JsonNode parseYaml(byte[] text, String name) throws IOException {
        try {
            return YAML.readTree(text);
        } catch (JsonProcessingException e) {
            throw new IOException(name + " is not valid YAML"
                    + (e.getLocation() == null
                            ? ""
                            : " near line " + e.getLocation().getLineNr()) + "; correct it");
        }
    }

    /** Returns a document that starts with {@code ---}. */
    public static String toYaml(JsonNode document) throws IOException {
        return YAML.writeValueAsString(document);
    }

    /** Reads the assignments of a file for systemd or a shell. */
    Map<String, String> variables(String path) throws IOException {
        Map<String, String> variables = new HashMap<>();
        for (String line : Files.readAllLines(resolve(path))) {
            Matcher assignment = VARIABLE.matcher(line);
            if (assignment.matches()) {
                variables.put(assignment.group(1), UserInput.value(assignment.group(2)));
            }
        }
        return variables;
    }

    /** Returns the host name in lower case, which is a node's default name. */
    public String hostname() throws IOException {
        String file = has("/proc/sys/kernel/hostname") ? "/proc/sys/kernel/hostname" : "/etc/hostname";
        return String.join("", Files.readAllLines(resolve(file))).strip().toLowerCase(Locale.ROOT);
    }
}
