package dev.rekindle.e2e.pods;

import dev.rekindle.testing.Await;
import io.fabric8.kubernetes.api.model.ConfigMapBuilder;
import java.time.Duration;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** A pod that writes to etcd until it is stopped, and a second one that later verifies the keys. */
public record Writer(Apps apps) {
    private static final Duration DEADLINE = Duration.ofMinutes(5);
    private static final Pattern ACKNOWLEDGED = Pattern.compile("(?m)^\\d+ \\d+$");

    public static Writer start(Apps apps) {
        apps.create("writer", Map.of());
        return new Writer(apps);
    }

    /** Waits until this many more keys are acknowledged. */
    public void awaitMore(int keys) {
        long before = acknowledged();
        Await.pollSlowly(
                keys + " more keys",
                DEADLINE,
                () -> acknowledged() >= before + keys,
                () -> "; it printed: " + apps.log("writer"));
    }

    /** Stops the writer and returns its log. Call it after etcd is gone, so that the log has every acknowledged key. */
    public String stop() {
        // Drop the connection errors, because a ConfigMap holds only 1 MiB.
        String log = apps.log("writer")
                .lines()
                .filter(line -> line.matches("(\\?|\\d+) \\d+"))
                .collect(Collectors.joining("\n", "", "\n"));
        apps.remove("writer");
        return log;
    }

    /**
     * Checks that every key acknowledged up to a revision exists, and no later one.
     *
     * @param log the writer's log
     * @return the result as one line of JSON
     */
    public static String check(Apps apps, String log, long revision) {
        apps.client()
                .resource(new ConfigMapBuilder()
                        .withNewMetadata()
                        .withName("check")
                        .withNamespace(apps.namespace())
                        .endMetadata()
                        .addToData("log", log)
                        .build())
                .create();
        apps.create("check", Map.of("revision", String.valueOf(revision)));
        return apps.awaitSuccess("check");
    }

    private long acknowledged() {
        return ACKNOWLEDGED.matcher(apps.log("writer")).results().count();
    }
}
