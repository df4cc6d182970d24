package dev.rekindle.released;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rekindle.api.Condition;
import dev.rekindle.snapshot.SnapshotFile;
import dev.rekindle.testing.Command;
import dev.rekindle.testing.Core;
import java.io.File;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.spi.ToolProvider;
import java.util.stream.Collectors;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Programs that use {@code bbolt-reader} and {@code api} keep working. */
@Core
class LibrariesIT {
    /** The directory with the classes of each program, by its source. Most releases have the same one. */
    private static final Map<String, Path> COMPILED = new HashMap<>();

    /** The current public members of every type that any release had. */
    private static final Map<String, Set<String>> TODAY = members(javap(Release.all().stream()
            .flatMap(release -> membersOf(release).keySet().stream())
            .collect(Collectors.toSet())));

    @TempDir
    private static Path programs;

    @ParameterizedTest
    @MethodSource("dev.rekindle.released.Release#all")
    void compilesAndRunsProgramWrittenForRelease(Release release, @TempDir Path work) throws Exception {
        Path snapshot = ReleasedStore.copy(release, work).plainSnapshot();
        Path source = release.file("java/ReadSnapshot.java");
        Path classes =
                COMPILED.computeIfAbsent(Release.text(source), _ -> compile(source, programs.resolve("of-" + release)));

        var program = Command.java()
                .with(List.of("-cp", classes + File.pathSeparator + ClassPath.of(SnapshotFile.class)))
                .with(List.of("-XX:TieredStopAtLevel=1", "ReadSnapshot", snapshot.toString()))
                .run();

        assertThat(release.assertAccepted("a program", program).out())
                .as("what a program prints that was written for bbolt-reader of release %s", release)
                .isEqualTo(Release.text(release.file("java/expected.txt")));
    }

    @ParameterizedTest
    @MethodSource("dev.rekindle.released.Release#all")
    void keepsEveryReleasedPublicMember(Release release) {
        Map<String, Set<String>> released = membersOf(release);

        var missing = new ArrayList<String>();
        released.forEach((type, members) -> {
            if (TODAY.containsKey(type)) {
                members.removeAll(TODAY.get(type));
                members.forEach(member -> missing.add(type + ": " + member));
            } else {
                missing.add(type);
            }
        });
        assertThat(missing)
                .as(
                        "public types and members that programs written for release %s use and that are gone."
                                + " A record that gains a field keeps its released constructor beside the new one",
                        release)
                .isEmpty();
    }

    private static Path compile(Path source, Path classes) {
        var printed = new StringWriter();
        var out = new PrintWriter(printed);
        String library = ClassPath.of(SnapshotFile.class).toString();
        int exit = ToolProvider.findFirst("javac")
                .orElseThrow()
                .run(out, out, "-proc:none", "-cp", library, "-d", classes.toString(), source.toString());
        assertThat(exit).as("%s does not compile any more: %s", source, printed).isZero();
        return classes;
    }

    private static Map<String, Set<String>> membersOf(Release release) {
        return members(Release.text(release.file("java/types.txt")));
    }

    /** Returns the output of {@code javap -public} for types that may be missing. */
    private static String javap(Set<String> types) {
        var words = new ArrayList<>(List.of(
                "-public",
                "-cp",
                ClassPath.of(SnapshotFile.class) + File.pathSeparator + ClassPath.of(Condition.class)));
        words.addAll(types);
        var printed = new StringWriter();
        ToolProvider.findFirst("javap")
                .orElseThrow()
                .run(new PrintWriter(printed), new PrintWriter(new StringWriter()), words.toArray(String[]::new));
        return printed.toString();
    }

    /** Parses the output of {@code javap} into the public members of each type. */
    private static Map<String, Set<String>> members(String printed) {
        var types = new LinkedHashMap<String, Set<String>>();
        Set<String> members = Set.of();
        for (String line : printed.lines().toList()) {
            if (line.startsWith("public ") && line.endsWith("{")) {
                members = new LinkedHashSet<>();
                types.put(line.replaceFirst(".*?(class|interface) ([^ <]+).*", "$2"), members);
            } else if (line.startsWith("  ")) {
                members.add(line.strip());
            }
        }
        return types;
    }
}
