package dev.rekindle.testing;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests {@code hack/nightly} in a repository whose four parts are stubs with one group each. */
class HackNightlyIT {
    private static final String HOLDS = "echo 0 >group/exit\n";

    @TempDir
    Path repository;

    @BeforeEach
    void createRepository() throws IOException {
        Path hack = Files.createDirectories(repository.resolve("hack"));
        for (String name : List.of("nightly", "tests.lib.sh", "lib.sh")) {
            Files.copy(Path.of("../../hack", name), hack.resolve(name));
        }
        for (String name : List.of("test", "soak", "e2e", "readme")) {
            part(name, HOLDS);
        }
        Files.writeString(repository.resolve(".gitignore"), "*\n");
        git("init");
        commit();
    }

    @Test
    void addsUpThePartsOfOneCommitAndThenStartsOver() throws IOException {
        CommandResult first = nightly("soak");
        CommandResult rest = nightly();
        nightly("soak");

        assertThat(first.err()).contains("2 held, 0 failed, 3 open");
        assertThat(first.exit()).isZero();
        assertThat(rest.err()).contains("8 held, 0 failed, 0 open");
        assertThat(rest.exit()).isZero();
        assertThat(calls())
                .containsExactly(
                        "soak --go-on SEED",
                        "test --all SEED",
                        "e2e --go-on --nightly",
                        "readme --go-on",
                        "soak --go-on SEED");
    }

    @Test
    void dropsTheResultsOfAnotherCommit() {
        nightly("soak");
        commit();

        assertThat(nightly("e2e").out()).contains("| soak | hack/soak | open |");
    }

    @Test
    void keepsAFailureOutsideAnyGroupAndDoesNotRetry() throws IOException {
        part("test", HOLDS + "exit 1\n");
        nightly("test");
        part("test", HOLDS);

        CommandResult result = nightly();

        assertThat(result.err()).contains("7 held, 1 failed, 0 open");
        assertThat(result.exit()).isOne();
    }

    @Test
    void resumesAnInterruptedPart() throws IOException {
        part("soak", HOLDS + "exit 130\n");
        assertThat(nightly().exit()).isEqualTo(130);
        part("soak", HOLDS);

        assertThat(nightly().exit()).isZero();
        assertThat(calls()).startsWith("test --all SEED", "soak --go-on SEED", "soak --go-on SEED");
    }

    @Test
    void doesNotSucceedWhileAGroupIsOpen() throws IOException {
        part("e2e", "");

        assertThat(nightly().exit()).isEqualTo(2);
    }

    private void part(String name, String work) throws IOException {
        StubScript.program(repository.resolve("hack").resolve(name), """
                [ -z "${REKINDLE_CHECK_ONLY:-}" ] || exit 0
                echo "${0##*/} $*" >>calls
                mkdir -p "$REKINDLE_RESULTS/group" && cd "$REKINDLE_RESULTS" && echo '1 group module' >plan
                """ + work);
    }

    private List<String> calls() throws IOException {
        return Files.readString(repository.resolve("calls"))
                .replaceAll("-Dtests.seed=\\d+", "SEED")
                .lines()
                .toList();
    }

    private CommandResult nightly(String... parts) {
        return Command.of(Path.of("bash"), repository.resolve("hack/nightly").toString())
                .with(List.of(parts))
                .environment("UNTIL", "")
                .run();
    }

    private void commit() {
        git(
                "-c",
                "user.name=test",
                "-c",
                "user.email=test@example.com",
                "commit",
                "--no-gpg-sign",
                "--allow-empty",
                "-m",
                "next");
    }

    private void git(String... arguments) {
        Command.of(Path.of("git"), "-C", repository.toString())
                .with(List.of(arguments))
                .run()
                .orFail();
    }
}
