package dev.rekindle.controller.backup;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rekindle.controller.backup.Runs.Run;
import dev.rekindle.testing.Await;
import io.fabric8.kubernetes.client.KubernetesClientException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/**
 * Tests the queue order with simulated tasks. {@code BackupControllerTest} and {@code CopyControllerTest} run real
 * ones.
 */
class RunsTest {
    private static final Duration PATIENCE = Duration.ofSeconds(30);

    private final List<String> begun = new CopyOnWriteArrayList<>();
    private final List<String> heard = new CopyOnWriteArrayList<>();
    private final Map<String, CompletableFuture<Run.Store>> ends = new ConcurrentHashMap<>();
    private final Runs runs = new Runs(2, id -> heard.add(id.name()));

    @AfterEach
    void end() {
        runs.close();
    }

    @Test
    void triesUnavailableStoreLastAndOneAtATime() {
        submit("one", "silent");
        submit("two", "silent");
        submit("three", "silent");
        submit("four", "silent");
        submit("five", "healthy");
        awaitBegun("one", "two");

        end("one", Run.Store.AWAY);
        awaitBegun("one", "two", "five");
        end("two", Run.Store.AWAY);
        awaitBegun("one", "two", "five", "three");
        end("five", Run.Store.THERE);
        submit("six", "healthy");
        awaitBegun("one", "two", "five", "three", "six");

        end("three", Run.Store.THERE);
        awaitBegun("one", "two", "five", "three", "six", "four");
    }

    @Test
    void sharesSlotsBetweenNamespaces() {
        Stream.of("a/1", "a/2", "a/3", "a/4", "b/1", "b/2", "c/1").forEach(name -> submit(name, "healthy"));
        awaitBegun("a/1", "a/2", "b/1");
        assertThat(runs.position(new BackupId("a", "a/4", "a/4"))).hasValue(3);

        end("b/1", Run.Store.THERE);
        awaitBegun("a/1", "a/2", "b/1", "c/1");

        end("a/1", Run.Store.THERE);
        end("c/1", Run.Store.THERE);
        awaitBegun("a/1", "a/2", "b/1", "c/1", "b/2");
    }

    /** The API server rejects the first write. An immediate requeue would be a busy loop. */
    @Test
    void failedStartFreesSlotAndDelaysRequeue() {
        submit("refused", "healthy");
        submit("one", "healthy");
        submit("two", "healthy");
        awaitBegun("refused", "one");

        future("refused").completeExceptionally(new KubernetesClientException("no", 422, null));
        awaitBegun("refused", "one", "two");

        assertThat(heard).doesNotContain("refused");
        Await.patiently("the requeue", PATIENCE, () -> heard.contains("refused"));
    }

    private void submit(String name, String destination) {
        CompletableFuture<Run.Store> end = future(name);
        runs.submit(destination, new Run() {
            @Override
            public BackupId id() {
                return new BackupId(name.contains("/") ? name.substring(0, 1) : "here", name, name);
            }

            @Override
            public Store run() {
                begun.add(name);
                try {
                    return end.join();
                } catch (CompletionException e) {
                    throw (RuntimeException) e.getCause();
                }
            }

            @Override
            public void cancel(Cancel why) {
                end.complete(Store.UNKNOWN);
            }
        });
    }

    private void end(String name, Run.Store store) {
        future(name).complete(store);
    }

    private CompletableFuture<Run.Store> future(String name) {
        return ends.computeIfAbsent(name, _ -> new CompletableFuture<>());
    }

    private void awaitBegun(String... names) {
        Await.until("runs to begin", PATIENCE, () -> begun.size() >= names.length);
        assertThat(begun).containsExactlyInAnyOrder(names);
    }
}
