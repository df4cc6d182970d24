package dev.rekindle.e2e.restore;

import dev.rekindle.testing.Command;
import dev.rekindle.testing.CommandResult;
import dev.rekindle.testing.TestCache;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** Reads a page of {@code docs/how-to} and runs its commands. */
public record HowTo(String text) {
    private static final Path ROOT = Path.of("..", "..").toAbsolutePath().normalize();
    private static final Pattern BLOCK = Pattern.compile("(?ms)^```\\w*\n(.*?)^```$");
    private static final Duration TIMEOUT = Duration.ofMinutes(8);
    /** Replaces the caller's KUBECONFIG, as {@code @Cluster} does. It takes two steps, since eval would hide a failure. */
    private static final String SELECT_CLUSTER = """
            export KUBECONFIG=${REKINDLE_TEST_KUBECONFIG:-}
            if [ -z "$KUBECONFIG" ]; then exports=$(hack/cluster env); eval "$exports"; fi
            """;

    /** Reads the page with this name, such as {@code install}. */
    public static HowTo page(String name) {
        try {
            return new HowTo(
                    Files.readString(ROOT.resolve("docs").resolve("how-to").resolve(name + ".md")));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Returns the kubectl blocks between a heading and the next. */
    public String commands(String heading) {
        String section =
                ("\n" + text).split(Pattern.quote("\n" + heading + "\n"), 2)[1].split("\n#", 2)[0];
        return Arrays.stream(section.split(Pattern.quote("\n```\n"), -1))
                .skip(1)
                .filter(block -> block.startsWith("kubectl "))
                .collect(Collectors.joining("\n"));
    }

    /** Returns all code blocks between a heading and the next. */
    public List<String> blocks(String heading) {
        String section =
                ("\n" + text).split(Pattern.quote("\n" + heading + "\n"), 2)[1].split("\n##", 2)[0];
        return BLOCK.matcher(section).results().map(block -> block.group(1)).toList();
    }

    /** Runs commands, all of which have to succeed; returns what they print. */
    public static String run(String commands) {
        String out = tryRun(commands).orFail().out();
        System.out.println(out);
        return out;
    }

    /** Runs commands in a shell at the root of the repository, up to the first that fails. */
    public static CommandResult tryRun(String commands) {
        Path kubectl = TestCache.binary("kube-api", "kubectl").resolveSibling("");
        return Command.of(
                        Path.of("bash"),
                        "-c",
                        "set -e; cd '" + ROOT + "'\n" + SELECT_CLUSTER + "PATH=\"" + kubectl + ":$PATH\"\n" + commands)
                .within(TIMEOUT)
                .run();
    }
}
