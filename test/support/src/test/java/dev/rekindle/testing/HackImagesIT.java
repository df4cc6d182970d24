package dev.rekindle.testing;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Tests the argument handling of {@code hack/images}, with a stub for the program in the image. Its {@code --check}
 * tests the images themselves.
 */
class HackImagesIT {
    @TempDir
    Path directory;

    private Path repository;

    @BeforeEach
    void aCopyOfTheScriptsAndAProgram() throws IOException {
        repository = directory.resolve("a repository");
        Path hack = Files.createDirectories(repository.resolve("hack"));
        for (String name : List.of("images", "images.lib.sh", "images.check.sh", "images.sbom.sh", "lib.sh")) {
            Command.of(Path.of("cp"), "-R", original().resolve(name).toString(), hack.toString())
                    .run()
                    .orFail();
        }
        Command.of(Path.of("cp"), "-R", original().resolve("../packaging").toString(), repository.toString())
                .run()
                .orFail();
        Files.writeString(repository.resolve("pom.xml"), """
                <revision>1</revision>
                <project.build.outputTimestamp>2026-01-01T00:00:00Z</project.build.outputTimestamp>
                """);
        Path tool = Files.createDirectories(directory.resolve("writer"));
        Files.writeString(tool.resolve(".recipe"), "1\n");
        StubScript.program(tool.resolve("writer"), "exit 0\n" + "#".repeat(1 << 20));
        StubScript.program(hack.resolve("tools"), """
                case $1 in
                  --print) echo '%s' ;;
                  --list) echo 'writer 1 -' ;;
                esac
                """.formatted(tool));
    }

    @Test
    void serializesConcurrentRuns() {
        List<CommandResult> both =
                Stream.generate(() -> CompletableFuture.supplyAsync(() -> images("writer"))).limit(2).toList().stream()
                        .map(CompletableFuture::join)
                        .toList();

        assertThat(both)
                .allSatisfy(one -> assertThat(one.orFail().out())
                        .contains("rekindle-test/writer:1  sha256:", "target/images/writer.tar"));
        assertThat(both.getFirst().out()).isEqualTo(both.getLast().out());
    }

    @Test
    void validatesBeforeBuilding() throws IOException {
        assertThat(images("writer", "nobody").err()).contains("unknown image 'nobody'; known: localize cli");
        assertThat(images("--platform").err()).contains("--platform takes linux/");
        assertThat(images("--platform", "linux/s390x").err()).contains("linux/amd64,linux/arm64");
        assertThat(images("--check", "--record", "writer").err()).contains("--record builds no image");
        StubScript.program(directory.resolve("bin/id"), "echo 1000\n");
        assertThat(images("--check", "writer").err()).contains("--check needs root");

        assertThat(repository.resolve("target")).doesNotExist();
    }

    @Test
    void reportsUnwritableDirectory() throws IOException {
        Files.createFile(repository.resolve("target"));

        assertThat(images("writer").err()).contains("target/images is no directory that ");
    }

    private CommandResult images(String... arguments) {
        return Command.of(Path.of("bash"), repository.resolve("hack/images").toString())
                .with(List.of(arguments))
                .environment("PATH", directory.resolve("bin") + ":" + System.getenv("PATH"))
                .run();
    }

    private static Path original() {
        Path at = Path.of("").toAbsolutePath();
        while (!Files.exists(at.resolve("hack/images"))) {
            at = Objects.requireNonNull(at.getParent(), "no hack/images above the working directory");
        }
        return at.resolve("hack");
    }
}
