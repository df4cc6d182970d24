package dev.rekindle.node.controlplane;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.dataformat.yaml.YAMLMapper;
import dev.rekindle.common.text.UserInput;
import dev.rekindle.localize.disk.PosixDisk;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.attribute.BasicFileAttributes;
import java.security.cert.X509Certificate;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.IntStream;

/**
 * The file system of a node. Its configuration names absolute paths, which are resolved below this directory.
 *
 * @param directory {@code /}, or where the node's files are mounted or unpacked
 */
public record NodeRoot(Path directory) {
    private static final YAMLMapper YAML = new YAMLMapper();
    private static final Pattern VARIABLE = Pattern.compile("\\s*(?:export\\s+)?(\\w+)=(.*)");

    private static final int MAX_LINKS = 40;

    /** Returns where a path of the node is found. An absolute link leads to the node's file, not out of the directory. */
    public Path resolve(String path) {
        return walk(path, true);
    }

    /** Resolves a path whose last part may be a link that is not to be followed. */
    public Path locate(String path) {
        return walk(path, false);
    }

    private Path walk(String path, boolean followsLast) {
        Path relative = Path.of("/").relativize(Path.of("/").resolve(path).normalize());
        var pending = new ArrayDeque<Path>();
        relative.forEach(pending::add);
        var found = new ArrayList<>(List.of(directory));
        for (int links = 0; directory.getNameCount() > 0 && links < MAX_LINKS; ) {
            if (pending.isEmpty()) {
                return found.getLast();
            }
            Path name = pending.remove();
            Path next = found.getLast().resolve(name);
            Optional<Path> target = followsLast || !pending.isEmpty() ? targetOf(next) : Optional.empty();
            if (target.isPresent()) {
                links++;
                // An unpacked archive's links have the directory already.
                Path rest = target.get().startsWith(directory) ? directory.relativize(target.get()) : target.get();
                IntStream.range(0, rest.getNameCount())
                        .mapToObj(rest::getName)
                        .toList()
                        .reversed()
                        .forEach(pending::addFirst);
                found.subList(target.get().isAbsolute() ? 1 : found.size(), found.size())
                        .clear();
            } else if (name.toString().equals("..")) {
                found.subList(Math.max(1, found.size() - 1), found.size()).clear();
            } else if (!name.toString().equals(".")) {
                found.add(next);
            }
        }
        // The kernel follows the links of the real root, and reports a loop.
        return directory.resolve(relative);
    }

    private static Optional<Path> targetOf(Path link) {
        try {
            return Files.isSymbolicLink(link) ? Optional.of(Files.readSymbolicLink(link)) : Optional.empty();
        } catch (IOException _) {
            return Optional.empty(); // it has just been removed
        }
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

    /** Returns the names of a directory's files in order, or none if it does not exist. */
    List<String> filesIn(String path) throws IOException {
        return Files.isDirectory(resolve(path))
                ? new PosixDisk()
                        .list(resolve(path)).stream()
                                .sorted()
                                .map(name -> Path.of(path, name).toString())
                                .filter(file -> Files.isRegularFile(resolve(file)))
                                .toList()
                : List.of();
    }

    /** Joins the text of those files that exist, and of the drop-ins in those that are directories. */
    String text(List<String> paths) throws IOException {
        var text = new StringBuilder();
        for (String path : paths) {
            for (String file : Files.isRegularFile(resolve(path)) ? List.of(path) : filesIn(path)) {
                if (file.equals(path) || file.endsWith(".conf")) {
                    text.append(new String(Files.readAllBytes(resolve(file)), StandardCharsets.UTF_8))
                            .append('\n');
                }
            }
        }
        return text.toString();
    }

    /** Returns the first certificate of a file, if it exists and has one. */
    public Optional<X509Certificate> certificate(String path) throws IOException {
        return has(path) ? FileArchive.certificate(Files.readAllBytes(resolve(path))) : Optional.empty();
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
