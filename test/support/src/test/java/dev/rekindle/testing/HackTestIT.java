package dev.rekindle.testing;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.regex.Pattern;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Tests {@code hack/test} with stubs for Maven, Java, the tools and {@code hack/e2e}. Two modules have three integration
 * tests and one unit test; two more tests run in pods.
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
        for (String name : List.of("test", "tests.lib.sh", "progress.lib.sh", "lib.sh")) {
            Files.copy(original().resolve(name), hack.resolve(name));
        }
        Files.writeString(
                Files.createDirectories(hack.resolve("test.d")).resolve("seconds"),
                "20 10 some.SlowIT\n1 200 tool-etcd\n");
        Files.writeString(hack.resolve("test.d/modules"), "one *.Other*\n");
        Files.writeString(repository.resolve("pom.xml"), "<module>one</module>\n<module>two</module>\n");
        for (String module : List.of("one", "two")) {
            Files.createFile(Files.createDirectories(repository.resolve(module)).resolve("pom.xml"));
        }
        for (String name : List.of("one/QuickIT", "one/UnitTest", "two/SlowIT", "two/OtherIT")) {
            Path source = repository.resolve(name.replace("/", "/src/test/java/some/") + ".java");
            Files.createDirectories(source.getParent());
            Files.createFile(source);
        }
        StubScript.program(hack.resolve("tools"), "echo \"tools $*\" >>" + calls + "\n");
        e2e(pods(0));
        maven(compiled("one") + compiled("two"), unitTests(0));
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
    void runsAndCountsUnitModuleAndPodTests() throws IOException {
        CommandResult result = test();

        assertThat(result.out()).isEqualTo("6 passed, 0 failed\n");
        assertThat(result.exit()).isZero();
        assertThat(ran()).containsExactlyInAnyOrder("QuickIT", "SlowIT", "OtherIT");
        assertThat(calls)
                .content()
                .contains("tools core", "--include-tag=core & ")
                .doesNotContain("allCases");
        assertThat(result.err())
                .containsPattern("(?m)^compiling +\\d+ +\\d+$")
                .containsPattern("(?m)^unit-core +\\d+ +\\d+$")
                .containsPattern("(?m)^two-1 +\\d+ +\\d+$");
    }

    @Test
    void runsEveryCaseWithAllAndRecordsTheSeconds() {
        assertThat(test("--all").out()).isEqualTo("6 passed, 0 failed\n");
        assertThat(calls).content().contains("tools tests", "-Dtests.allCases=true", "--include-tag=!(soak ");
        assertThat(repository.resolve("target/tests/seconds"))
                .content()
                .contains("7.5 3.0 some.SlowIT\n", "1 200 tool-etcd\n");
    }

    @Test
    void repeatsNothingOfTheCoreInTheSecondTier() {
        assertThat(test("--second-tier").out()).isEqualTo("3 passed, 0 failed\n");
        assertThat(calls).content().contains("--include-tag=!(core | slow) & ");
    }

    @Test
    void countsWhatItLeavesOut() throws IOException {
        java("""
                for word; do
                  case $word in -Dtests.inventory=*) printf '%s\\n' 'core a' 'second b' 'second c' 'slow d' 'soak e' 'cluster f' >"${word#*=}" ;; esac
                done
                """);

        assertThat(test().out()).isEqualTo("""
                left out: 3 test methods, which hack/test --all runs
                left out: 2 test methods, which hack/nightly runs
                6 passed, 0 failed
                """);
        assertThat(test("--all").out()).startsWith("left out: 2 test methods, which hack/nightly runs\n");
    }

    /** One group takes nearly all of the known time, and Java does not end before the report says so. */
    @Test
    void reportsProgressWhileAGroupRuns() throws IOException {
        int cores = Runtime.getRuntime().availableProcessors();
        Files.writeString(repository.resolve("hack/test.d/seconds"), "2000 %d two-1\n".formatted(600 * cores));
        Path go = directory.resolve("go");
        java("case $* in *SlowIT*) until [ -e %s ]; do sleep 0.1; done ;; esac\n".formatted(go));

        try (RunningCommand running =
                command().environment("REKINDLE_PROGRESS_INTERVAL", "1").start()) {
            Await.until(
                    "an estimate",
                    Duration.ofMinutes(1),
                    () -> Pattern.compile("0% done, about 1\\d min left; running: two-1\n")
                            .matcher(running.output())
                            .find());
            Files.createFile(go);

            assertThat(running.await(Duration.ofMinutes(1)).exit()).isZero();
        }
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void failsIfAUnitTestOrMavenFails(boolean test) throws IOException {
        maven(compiled("one") + compiled("two"), test ? unitTests(1) : unitTests(0) + "exit 1\n");

        CommandResult result = test("--quick");

        assertThat(result.out()).endsWith(" passed, 1 failed\n");
        assertThat(result.exit()).isNotZero();
    }

    @Test
    void compilesNothingThatHasNotChanged() {
        test();

        assertThat(test().err()).doesNotContain("compiling");
    }

    @Test
    void reportsFailureWithRerunCommandAndContinues() throws IOException {
        java("case $* in *QuickIT*) failed=1 ;; esac\n");

        CommandResult result = test();

        assertThat(result.out()).isEqualTo("5 passed, 1 failed\n");
        assertThat(result.err()).contains("run again what failed: hack/test QuickIT", "some message");
        assertThat(result.exit()).isNotZero();
        assertThat(ran()).contains("SlowIT");
    }

    /** Simulates the kernel's OOM killer. */
    @Test
    void countsKilledJvmAsFailure() throws IOException {
        java("case $* in *QuickIT*) kill -KILL $$ ;; esac\n");

        CommandResult result = test();

        assertThat(result.out()).isEqualTo("5 passed, 1 failed\n");
        assertThat(result.exit()).isNotZero();
    }

    @Test
    void testsOtherModulesAfterCompileError() throws IOException {
        maven(compiled("one") + "echo '[ERROR] two does not compile'; exit 1\n", unitTests(0));

        CommandResult result = test();

        assertThat(result.out()).isEqualTo("2 passed, 0 failed; NOT RUN in pods: not everything compiled\n");
        assertThat(result.err()).contains("two does not compile");
        assertThat(result.exit()).isNotZero();
    }

    @Test
    void runsOnlyUnitTestsInQuickMode() throws IOException {
        CommandResult result = test("--quick");

        assertThat(result.out())
                .isEqualTo("left out: the integration tests, which hack/test --all runs\n1 passed, 0 failed\n");
        assertThat(ran()).isEmpty();
        assertThat(calls).content().doesNotContain("tools");
    }

    @Test
    void leavesPodsOutOnRequest() {
        assertThat(test("--no-cluster").out()).isEqualTo("4 passed, 0 failed\n");
    }

    @Test
    void runsEveryTestOfANamedModule() throws IOException {
        test("one");

        assertThat(ran()).containsExactlyInAnyOrder("QuickIT", "UnitTest", "OtherIT");
        assertThat(calls).content().contains("-Dtests.allCases=true", "--include-tag=!(soak ");
    }

    @ParameterizedTest
    @ValueSource(strings = {"Quick*", "some.QuickIT", "QuickIT#works"})
    void runsOnlySelectedTests(String wanted) throws IOException {
        CommandResult result = test("-Dsome=thing", wanted);

        assertThat(result.out()).isEqualTo("1 passed, 0 failed\n");
        assertThat(ran()).containsExactly("QuickIT");
        assertThat(Files.readString(calls)).contains("-Dsome=thing").doesNotContain("in pods");
        assertThat(Files.readString(calls).contains("--include-methodname=some\\.QuickIT#works"))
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

        assertThat(result.out()).isEqualTo("5 passed, 1 failed\n");
        assertThat(result.exit()).isNotZero();
    }

    @Test
    void passesTheRestIfNoClusterCanRunExceptInCi() throws IOException {
        StubScript.program(directory.resolve("bin/docker"), "exit 1\n");
        StubScript.program(directory.resolve("bin/id"), "echo 1000\n");

        CommandResult result = test();

        assertThat(result.err()).contains("NOT RUN: a restore in pods").contains("hack/e2e --smoke");
        assertThat(result.out()).startsWith("4 passed, 0 failed; NOT RUN in pods: Docker does not run");
        assertThat(result.exit()).isZero();

        CommandResult inCi = command().environment("CI", "true").run();

        assertThat(inCi.err()).contains("CI=true requires the restore in pods");
        assertThat(inCi.exit()).isNotZero();
    }

    /** Images that do not build, a cluster that does not come up; or a filter that matches nothing. */
    @ParameterizedTest
    @ValueSource(strings = {"exit 1\n", ""})
    void failsIfPodTestsCouldRunButDidNot(String e2e) throws IOException {
        e2e(e2e);

        CommandResult result = test();

        assertThat(result.out())
                .isEqualTo("4 passed, 0 failed; NOT RUN in pods: images or cluster failed, see above\n");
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
        return command().with(List.of(arguments)).run();
    }

    private Command command() {
        return Command.of(Path.of("bash"), repository.resolve("hack/test").toString())
                .environment("PATH", directory.resolve("bin") + ":" + System.getenv("PATH"))
                .environment("REKINDLE_AS_BUILT", "")
                .environment("CI", "")
                .environment("JAVA_HOME", directory.resolve("jdk").toString());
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
                      echo "7.5 3.0 $class" >>"$reports/costs"
                      [ "$failed" = 0 ] || echo '<failure message="x">' >>"$reports/TEST-$class.xml"
                      ;;
                  esac
                done
                [ "$failed" = 0 ] || printf 'Failures (1):\\n  some message\\nTest run finished\\n'
                exit "$failed"
                """.formatted(calls, first));
    }

    private void maven(String build, String tests) throws IOException {
        StubScript.program(directory.resolve("bin/mvn"), """
                echo "mvn $*" >>%s
                case $* in
                  *package*) %s ;;
                  *) %s ;;
                esac
                """.formatted(calls, build, tests));
    }

    private static String compiled(String module) {
        return "mkdir -p %1$s/target && touch %1$s/target/test.classpath\n".formatted(module);
    }

    private static String unitTests(int failed) {
        return """
                mkdir one/target/surefire-reports
                echo '<testsuite tests="1" errors="0" skipped="0" failures="%d">' >one/target/surefire-reports/TEST-unit.xml
                """.formatted(failed);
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
