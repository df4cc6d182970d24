package dev.rekindle.architecture;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** OpenShift, KKP and etcd-operator have kinds with our names, and kubectl prefers theirs. So commands in messages and pages name the group. */
class PrintedCommandsTest {
    private static final Pattern WITHOUT_GROUP = Pattern.compile(
            "\\b(get|wait|describe|patch|annotate|delete|edit|label)( --\\S+)*\\s+etcd(backup|restore|cluster)[a-z]*+(?!\\.[a-z])");

    @ParameterizedTest
    @ValueSource(
            strings = {
                "docs",
                "config",
                "api/src/main",
                "controller/src/main",
                "cli/src/main",
                "kubectl/src/main",
                "console/src/main"
            })
    void commandsNameTheApiGroup(String directory) throws IOException {
        try (Stream<Path> files = Files.walk(Path.of("..", "..", directory))) {
            assertThat(files.filter(file -> file.toString().matches(".*\\.(java|jte|md|yaml|json)")))
                    .isNotEmpty()
                    .allSatisfy(file -> assertThat(WITHOUT_GROUP
                                    .matcher(Files.readString(file))
                                    .results()
                                    .map(MatchResult::group))
                            .as("%s", file)
                            .isEmpty());
        }
    }
}
