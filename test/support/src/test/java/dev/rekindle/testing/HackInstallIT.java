package dev.rekindle.testing;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests {@code hack/install}. */
class HackInstallIT {
    private static final Path REPOSITORY = Path.of("../..").toAbsolutePath().normalize();

    @TempDir
    private Path directory;

    @Test
    @Tag("soak")
    void replacesAnInstallationFromAGitUrlAndUninstalls() throws IOException {
        create("lib/rekindle/installed-links", "bin/former\n");
        Path other = create("bin/other", "mine");
        Files.createSymbolicLink(prefix().resolve("bin/former"), create("lib/rekindle/bin/former", ""));

        install("file://" + REPOSITORY).orFail();

        for (String program : List.of("rekindle", "kubectl-rekindle")) {
            assertThat(Command.of(prefix().resolve("bin/" + program), "--version")
                            .environment("REKINDLE_JAVA_OPTS", "-XX:AOTMode=on")
                            .run()
                            .orFail()
                            .out())
                    .matches(program + " \\d.*\n");
            assertThat(prefix().resolve("share/man/man1/" + program + ".1.gz")).exists();
        }
        install("--uninstall").orFail();
        try (var files = Files.walk(prefix())) {
            assertThat(files.filter(file -> !Files.isDirectory(file))).containsExactly(other);
        }
    }

    @ParameterizedTest
    @CsvSource({"lib/rekindle/backup.db, --uninstall", "lib/rekindle/backup.db, ''", "bin/rekindle, ''"})
    void keepsFilesOfOthers(String name, String argument) throws IOException {
        Path file = create(name, "mine");

        CommandResult result = argument.isEmpty() ? install() : install(argument);

        assertThat(result.err()).contains("is not from hack/install");
        assertThat(file).hasContent("mine");
    }

    @ParameterizedTest
    @CsvSource({
        "--prefix, needs a value",
        "--ref=v1, needs a URL",
        "--force, unknown option",
        "--uninstall, nothing is installed",
        "file:///no/such/repository, could not clone"
    })
    void explainsBadInput(String argument, String message) {
        CommandResult result = install(argument);

        assertThat(result.exit()).isEqualTo(1);
        assertThat(result.err()).contains(message);
    }

    private Path prefix() {
        return directory.resolve("my tools");
    }

    private Path create(String name, String content) throws IOException {
        Path file = prefix().resolve(name);
        Files.createDirectories(file.resolveSibling(""));
        return Files.writeString(file, content);
    }

    private CommandResult install(String... arguments) {
        return Command.of(REPOSITORY.resolve("hack/install"), "--prefix", prefix().toString())
                .with(List.of(arguments))
                .within(Duration.ofMinutes(30))
                .run();
    }
}
