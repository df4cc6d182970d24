package dev.rekindle.e2e.restore;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.rekindle.kubectl.KubectlRekindle;
import dev.rekindle.kubectl.terminal.Streams;
import dev.rekindle.testing.CommandResult;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;

/** Runs {@code kubectl rekindle} in this JVM for one namespace, and prints the transcript. */
record Plugin(String namespace, String kubeconfig) {
    Plugin(String namespace) {
        this(namespace, HowTo.run("echo \"$KUBECONFIG\"").strip());
    }

    CommandResult run(String arguments) {
        return run(arguments, "");
    }

    CommandResult run(String arguments, String typed) {
        List<String> words = Pattern.compile("'[^']*'|\\S+")
                .matcher(arguments + " -n " + namespace)
                .results()
                .map(word -> word.group().replace("'", ""))
                .toList();
        // Both streams share one buffer, as on a terminal.
        var terminal = new ByteArrayOutputStream();
        Instant start = Instant.now();
        int exit = KubectlRekindle.run(
                words,
                new Streams(
                        new ByteArrayInputStream(typed.getBytes(UTF_8)),
                        terminal,
                        terminal,
                        Map.of("KUBECONFIG", kubeconfig),
                        !typed.isEmpty()));
        String text = terminal.toString(UTF_8);
        Duration took = Duration.between(start, Instant.now());
        System.out.printf("$ kubectl rekindle %s%n%s[exit %d, %d s]%n%n", arguments, text, exit, took.toSeconds());
        assertThat(text.lines()).last().asString().startsWith("next: ");
        return new CommandResult(words, exit, text, text, took);
    }
}
