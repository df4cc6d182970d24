package dev.rekindle.released;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rekindle.api.Condition;
import dev.rekindle.snapshot.SnapshotFile;
import dev.rekindle.testing.Command;
import java.io.File;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.spi.ToolProvider;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Programs that use {@code bbolt-reader} and {@code api} keep working. */
class LibrariesIT {
    @ParameterizedTest
    @MethodSource("dev.rekindle.released.Release#all")
    void compilesAndRunsProgramWrittenForRelease(Release release, @TempDir Path work) throws Exception {
        Path snapshot = ReleasedStore.copy(release, work).plainSnapshot();

        var program = Command.java()
                .with(List.of("-cp", ClassPath.of(SnapshotFile.class).toString()))
                .with(List.of(release.file("java/ReadSnapshot.java").toString(), snapshot.toString()))
                .run();

        assertThat(release.assertAccepted("a program", program).out())
                .as("what a program prints that was written for bbolt-reader of release %s", release)
                .isEqualTo(Release.text(release.file("java/expected.txt")));
    }

    @ParameterizedTest
    @MethodSource("dev.rekindle.released.Release#all")
    void keepsEveryReleasedPublicMember(Release release) {
        Map<String, Set<String>> released = members(Release.text(release.file("java/types.txt")));

        Map<String, Set<String>> today = members(javap(released.keySet()));

        var missing = new ArrayList<String>();
        released.forEach((type, members) -> {
            if (today.containsKey(type)) {
                members.removeAll(today.get(type));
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
