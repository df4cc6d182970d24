package dev.rekindle.e2e.console;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.rekindle.kubectl.KubectlRekindle;
import dev.rekindle.kubectl.terminal.Streams;
import dev.rekindle.testing.Await;
import java.io.ByteArrayOutputStream;
import java.io.InputStream;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** {@code kubectl rekindle console} in a thread of this JVM. */
public final class RunningConsole implements AutoCloseable {
    private static final Duration TIMEOUT = Duration.ofMinutes(2);

    private final ByteArrayOutputStream terminal = new ByteArrayOutputStream();
    private final CompletableFuture<Integer> exit = new CompletableFuture<>();
    private final Thread thread;

    public RunningConsole(Map<String, String> environment, String... flags) {
        List<String> arguments =
                Stream.concat(Stream.of("console"), Stream.of(flags)).toList();
        thread = Thread.ofPlatform()
                .start(() -> exit.complete(KubectlRekindle.run(
                        arguments,
                        new Streams(InputStream.nullInputStream(), terminal, terminal, environment, false))));
        Await.until("the console to start", TIMEOUT, () -> exit.isDone() || output().contains("Ctrl-C"), this::output);
    }

    public static RunningConsole withoutBrowser(Path kubeconfig, String... flags) {
        return new RunningConsole(
                Map.of("KUBECONFIG", kubeconfig.toString()),
                Stream.concat(Stream.of("--no-browser"), Stream.of(flags)).toArray(String[]::new));
    }

    public String output() {
        return terminal.toString(UTF_8);
    }

    public String url() {
        return printed(" is at (\\S+)");
    }

    public String code() {
        return printed("One-time code: (\\S+)");
    }

    private String printed(String pattern) {
        Matcher found = Pattern.compile(pattern).matcher(output());
        assertThat(found.find()).as("%s in: %s", pattern, output()).isTrue();
        return found.group(1);
    }

    public Tab signIn(Chromium chromium, Tab.Input input) {
        return chromium.newTab(input).signIn(url(), code());
    }

    public int awaitExit() {
        Await.until("the console to end", TIMEOUT, exit::isDone, this::output);
        return exit.join();
    }

    @Override
    public void close() {
        thread.interrupt();
        awaitExit();
        assertThat(output()).doesNotContain("error: java.", "error: gg.", "error: dev.", "error: io.");
    }
}
