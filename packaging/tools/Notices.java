import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import java.io.File;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import java.util.zip.ZipEntry;
import java.util.zip.ZipFile;

/**
 * Prints the libraries with their licences and notices: {@code java Notices.java JARS TEXTS SBOM...}. The directory TEXTS has the licences of libraries whose
 * jars include none.
 */
class Notices {
    private static final Pattern NOTICE = Pattern.compile("(?i)(META-INF/)?[\\w-]*(LICENSE|NOTICE)[\\w-]*(\\.txt|\\.md)?");

    public static void main(String[] arguments) throws IOException {
        System.out.println("Rekindle includes OpenJDK (GPL-2.0 with the Classpath Exception; see runtime/legal; sources: https://github.com/openjdk/jdk25u),");
        System.out.println("Mozilla's CA certificates (MPL-2.0), and these libraries. The file LICENSE has the text of Apache-2.0.");
        System.out.println("The class files of picocli are converted to a newer format. All other libraries are unmodified.\n");
        libraries(List.of(arguments).subList(2, arguments.length)).forEach(System.out::println);
        for (Path text : files(arguments[1])) {
            print(text.getFileName().toString(), Files.readString(text));
        }
        jarsByNotice(files(arguments[0])).forEach((text, jars) -> print(String.join("\n", jars), text));
    }

    private static Set<String> libraries(List<String> sboms) throws IOException {
        var lines = new TreeSet<String>();
        for (String sbom : sboms) {
            for (JsonNode library : new ObjectMapper().readTree(new File(sbom)).path("components")) {
                String licences = Stream.of("id", "name", "expression")
                        .flatMap(field -> library.path("licenses").findValuesAsText(field).stream())
                        .collect(Collectors.joining(", "));
                String name = Stream.of("group", "name", "version").map(field -> library.path(field).asText()).collect(Collectors.joining(":"));
                if (!name.startsWith("dev.rekindle:")) {
                    lines.add(name + "  " + licences);
                }
            }
        }
        return lines;
    }

    private static Map<String, Set<String>> jarsByNotice(List<Path> jars) throws IOException {
        var notices = new LinkedHashMap<String, Set<String>>();
        for (Path jar : jars) {
            try (var zip = new ZipFile(jar.toFile())) {
                for (ZipEntry entry : Collections.list(zip.entries())) {
                    if (NOTICE.matcher(entry.getName()).matches()) {
                        String text = new String(zip.getInputStream(entry).readAllBytes(), StandardCharsets.UTF_8);
                        notices.computeIfAbsent(text.replace("\r", "").strip(), _ -> new TreeSet<>()).add(jar.getFileName().toString());
                    }
                }
            }
        }
        return notices;
    }

    private static List<Path> files(String directory) throws IOException {
        try (Stream<Path> files = Files.list(Path.of(directory))) {
            return files.sorted().toList();
        }
    }

    private static void print(String heading, String text) {
        System.out.printf("%n%s%n%s%n%n%s%n", "=".repeat(80), heading, text);
    }
}
