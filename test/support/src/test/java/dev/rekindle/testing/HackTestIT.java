package dev.rekindle.testing;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Tests {@code hack/test} with stubs for Maven, Java, the tools and {@code hack/e2e}. Two modules have three classes
 * with one test each; two more tests run in pods.
 */
class HackTestIT {
    @TempDir
    Path directory;

    private Path repository;
    private Path calls;

    @BeforeEach
    void aCopyOfTheScriptAmongStandIns() throws IOException {
        repository = directory.resolve("repository");
        calls = Files.createFile(directory.resolve("calls"));
        Path hack = Files.createDirectories(repository.resolve("hack"));
        for (String name : List.of("test", "tests.lib.sh", "lib.sh")) {
            Files.copy(original().resolve(name), hack.resolve(name));
        }
        Files.writeString(Files.createDirectories(hack.resolve("test.d")).resolve("seconds"), "20 some.SlowTest\n");
        Files.writeString(repository.resolve("pom.xml"), "<module>one</module>\n<module>two</module>\n");
        for (String module : List.of("one", "two")) {
            Files.createFile(Files.createDirectories(repository.resolve(module)).resolve("pom.xml"));
        }
        StubScript.program(hack.resolve("tools"), "");
        e2e(pods(0));
        StubScript.program(
                directory.resolve("bin/mvn"), compiled("one", "QuickTest") + compiled("two", "SlowTest", "OtherTest"));
        for (String name : List.of("strace", "docker", "unshare")) {
            StubScript.program(directory.resolve("bin").resolve(name), "");
        }
        StubScript.program(directory.resolve("bin/uname"), "echo Linux\n");
        Files.writeString(
                Files.createDirectories(directory.resolve("jdk")).resolve("release"), "JAVA_VERSION=\"25\"\n");
        StubScript.program(directory.resolve("jdk/bin/javac"), "");
        java("");
    }

    @Test
    void runsAndCountsModuleAndPodTests() throws IOException {
        CommandResult result = test();

        assertThat(result.out()).isEqualTo("5 passed, 0 failed, 0 skipped\n");
        assertThat(result.exit()).isZero();
        assertThat(ran()).containsExactlyInAnyOrder("QuickTest", "SlowTest", "OtherTest");
        assertThat(result.err()).contains("left: 1 groups, about 1 min");
        assertThat(repository.resolve("target/tests/seconds")).content().startsWith("7.5 some.");
    }

    @Test
    void compilesNothingThatHasNotChanged() {
        test();

        assertThat(test().err()).doesNotContain("compiling");
    }

    @Test
    void reportsFailureWithRerunCommandAndContinues() throws IOException {
        java("case $* in *QuickTest*) failed=1 ;; esac\n");

        CommandResult result = test();

        assertThat(result.out()).isEqualTo("4 passed, 1 failed, 0 skipped\n");
        assertThat(result.err()).contains("run again what failed: hack/test QuickTest", "some message");
        assertThat(result.exit()).isNotZero();
        assertThat(ran()).contains("SlowTest");
    }

    /** Simulates the kernel's OOM killer. */
    @Test
    void countsKilledJvmAsFailure() throws IOException {
        java("case $* in *QuickTest*) kill -KILL $$ ;; esac\n");

        CommandResult result = test();

        assertThat(result.out()).isEqualTo("4 passed, 1 failed, 0 skipped\n");
        assertThat(result.exit()).isNotZero();
    }

    @Test
    void testsOtherModulesAfterCompileError() throws IOException {
        StubScript.program(
                directory.resolve("bin/mvn"),
                compiled("one", "QuickTest") + "echo '[ERROR] two does not compile'; exit 1\n");

        CommandResult result = test();

        assertThat(result.out()).isEqualTo("1 passed, 0 failed, 0 skipped; NOT RUN in pods: not everything compiled\n");
        assertThat(result.err()).contains("two does not compile");
        assertThat(result.exit()).isNotZero();
    }

    @Test
    void skipsSlowTestsInQuickMode() throws IOException {
        CommandResult result = test("--quick");

        assertThat(result.out()).isEqualTo("2 passed, 0 failed, 0 skipped\n");
        assertThat(ran()).containsExactlyInAnyOrder("QuickTest", "OtherTest");
    }

    @ParameterizedTest
    @ValueSource(strings = {"one", "Quick*", "some.QuickTest", "QuickTest#works"})
    void runsOnlySelectedTests(String wanted) throws IOException {
        CommandResult result = test("-Dsome=thing", wanted);

        assertThat(result.out()).isEqualTo("1 passed, 0 failed, 0 skipped\n");
        assertThat(ran()).containsExactly("QuickTest");
        assertThat(Files.readString(calls)).contains("-Dsome=thing").doesNotContain("in pods");
        assertThat(Files.readString(calls).contains("--include-methodname=some\\.QuickTest#works"))
                .isEqualTo(wanted.contains("#"));
    }

    @Test
    void failsIfFilterMatchesNothing() {
        CommandResult result = test("Quik*");

        assertThat(result.err()).contains("no test ran");
        assertThat(result.exit()).isNotZero();
    }

    @Test
    void failsIfPodTestFails() throws IOException {
        e2e(pods(1) + "exit 1\n");

        CommandResult result = test();

        assertThat(result.out()).isEqualTo("4 passed, 1 failed, 0 skipped\n");
        assertThat(result.exit()).isNotZero();
    }

    @Test
    void reportsSkippedTestsIfNoClusterCanRun() throws IOException {
        StubScript.program(directory.resolve("bin/docker"), "exit 1\n");
        StubScript.program(directory.resolve("bin/id"), "echo 1000\n");

        CommandResult result = test();

        assertThat(result.err()).contains("NOT RUN: our images as pods").contains("hack/e2e --images");
        assertThat(result.out()).startsWith("3 passed, 0 failed, 0 skipped; NOT RUN in pods: Docker does not run");
        assertThat(result.exit()).isZero();
    }

    /** Images that do not build, a cluster that does not come up; or a filter that matches nothing. */
    @ParameterizedTest
    @ValueSource(strings = {"exit 1\n", ""})
    void failsIfPodTestsCouldRunButDidNot(String e2e) throws IOException {
        e2e(e2e);

        CommandResult result = test();

        assertThat(result.out())
                .isEqualTo("3 passed, 0 failed, 0 skipped; NOT RUN in pods: images or cluster failed, see above\n");
        assertThat(result.exit()).isNotZero();
    }

    /** Returns the simple names of the classes that Java was told to run. */
    private List<String> ran() throws IOException {
        return Files.readString(calls)
                .lines()
                .flatMap(line -> List.of(line.split(" ", -1)).stream())
                .filter(word -> word.startsWith("--select-class="))
                .map(word -> word.substring(word.lastIndexOf('.') + 1))
                .toList();
    }

    private CommandResult test(String... arguments) {
        return Command.of(
                        Path.of("bash"),
                        repository.resolve("hack").resolve("test").toString())
                .environment("PATH", directory.resolve("bin") + ":" + System.getenv("PATH"))
                .environment("JAVA_HOME", directory.resolve("jdk").toString())
                .with(List.of(arguments))
                .run();
    }

    /** Stubs a {@code hack/e2e} whose checks pass. */
    private void e2e(String work) throws IOException {
        StubScript.program(repository.resolve("hack/e2e"), "[ -z \"${REKINDLE_CHECK_ONLY:-}\" ] || exit 0\n" + work);
    }

    /** Stubs a JVM that runs one test per class. The script in {@code first} may set {@code failed}. */
    private void java(String first) throws IOException {
        StubScript.program(directory.resolve("jdk/bin/java"), """
                failed=0
                echo "$*" >>%s
                %sfor word; do
                  case $word in
                    --reports-dir=*) reports=${word#*=} ;;
                    --select-class=*)
                      class=${word#*=}
                      echo "<testsuite tests=\\"1\\" skipped=\\"0\\" failures=\\"$failed\\" errors=\\"0\\">
                        <testcase name=\\"works()\\" classname=\\"$class\\" time=\\"7.5\\">" >"$reports/TEST-$class.xml"
                      [ "$failed" = 0 ] || echo '<failure message="x">' >>"$reports/TEST-$class.xml"
                      ;;
                  esac
                done
                [ "$failed" = 0 ] || printf 'Failures (1):\\n  some message\\nTest run finished\\n'
                exit "$failed"
                """.formatted(calls, first));
    }

    private String compiled(String module, String... classes) {
        return """
                mkdir -p %1$s/%2$s/target/test-classes/some
                for class in %3$s; do touch %1$s/%2$s/target/test-classes/some/$class.class; done
                touch %1$s/%2$s/target/test.classpath %1$s/%2$s/target/x.jar %1$s/%2$s/target/bom.json
                """.formatted(repository, module, String.join(" ", classes));
    }

    private String pods(int failed) {
        return """
                echo "$* in pods" >>%s
                mkdir -p "$REKINDLE_RESULTS/pods"
                echo %2$d >"$REKINDLE_RESULTS/pods/exit"
                echo '<testsuite tests="2" errors="0" skipped="0" failures="%2$d">' >"$REKINDLE_RESULTS/pods/TEST-pods.xml"
                """.formatted(calls, failed);
    }

    private static Path original() {
        Path at = Path.of("").toAbsolutePath();
        while (!Files.exists(at.resolve("hack/test"))) {
            at = Objects.requireNonNull(at.getParent(), "no hack/test above the working directory");
        }
        return at.resolve("hack");
    }
}
