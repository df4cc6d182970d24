package dev.rekindle.released;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rekindle.kubectl.KubectlRekindle;
import dev.rekindle.kubectl.terminal.Streams;
import java.io.ByteArrayOutputStream;
import java.io.InputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Released commands and flags stay, because users' scripts and CronJobs use them. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class CommandsTest {
    /** Matches all names of a flag at the start of a help line. */
    private static final Pattern FLAG = Pattern.compile("(?m)^ +(-[\\w-]+(?:, -[\\w-]+)*)");

    /** These commands never had the flag. It was recorded because it began a wrapped line in the help of --decrypt-key. */
    private static final Pattern NEVER_A_FLAG = Pattern.compile(
            "(verify|restore|drill|log|key recovery|snapshot build|node restore|node rejoin)\t--recipient");

    private final Map<String, Set<String>> known = new HashMap<>();

    @ParameterizedTest
    @MethodSource("dev.rekindle.released.Release#all")
    void keepsEveryReleasedCommandAndFlag(Release release) {
        assertKeeps(release, "flags.tsv", "rekindle", CommandsTest::runCli);
    }

    static Stream<Release> withPlugin() {
        return Release.with("plugin-flags.tsv");
    }

    @ParameterizedTest
    @MethodSource("withPlugin")
    void keepsEveryReleasedCommandAndFlagOfPlugin(Release release) {
        assertKeeps(release, "plugin-flags.tsv", "kubectl rekindle", CommandsTest::runPlugin);
    }

    private void assertKeeps(Release release, String file, String program, Function<List<String>, String> run) {
        var missing = new ArrayList<String>();
        for (String line : Release.text(release.file(file)).lines().toList()) {
            String[] released = line.split("\t", 2);
            String command = program + " " + released[0];
            List<String> help = List.of((released[0] + " --help").split(" "));
            Set<String> flags = known.computeIfAbsent(command, _ -> flags(command, run.apply(help)));
            if (!flags.contains(released[1]) && !NEVER_A_FLAG.matcher(line).matches()) {
                missing.add(command + " " + released[1]);
            }
        }

        assertThat(missing)
                .as("flags that scripts written for release %s use and today's command line does not know", release)
                .isEmpty();
    }

    /** Returns a command's flags; empty if the command does not exist, and the help is that of its parent. */
    private static Set<String> flags(String command, String help) {
        if (!help.contains("Usage: " + command + " ")) {
            return Set.of();
        }
        return FLAG.matcher(help)
                .results()
                .flatMap(flag -> Stream.of(flag.group(1).split(", ")))
                .collect(Collectors.toSet());
    }

    private static String runCli(List<String> arguments) {
        return RekindleCommand.run(arguments).out();
    }

    private static String runPlugin(List<String> arguments) {
        var printed = new ByteArrayOutputStream();
        var out = new PrintStream(printed, true, StandardCharsets.UTF_8);
        KubectlRekindle.run(arguments, new Streams(InputStream.nullInputStream(), out, out, Map.of(), false));
        return printed.toString(StandardCharsets.UTF_8);
    }
}
