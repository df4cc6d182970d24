package dev.rekindle.controller.backup;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rekindle.controller.backup.BackupExecutor.Task;
import dev.rekindle.controller.backup.BackupStatuses.BackupId;
import dev.rekindle.testing.Await;
import dev.rekindle.testing.Core;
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
 * Tests the queue order with simulated tasks. {@code BackupControllerIT} and {@code CopyControllerIT} run real
 * ones.
 */
class BackupExecutorIT {
    private static final Duration TIMEOUT = Duration.ofSeconds(30);

    private final List<String> started = new CopyOnWriteArrayList<>();
    private final List<String> notified = new CopyOnWriteArrayList<>();
    private final Map<String, CompletableFuture<Task.StoreHealth>> ends = new ConcurrentHashMap<>();
    private final BackupExecutor executor = new BackupExecutor(2, id -> notified.add(id.name()));

    @AfterEach
    void end() {
        executor.close();
    }

    @Test
    void triesUnavailableStoreLastAndOneAtATime() {
        submit("one", "silent");
        submit("two", "silent");
        submit("three", "silent");
        submit("four", "silent");
        submit("five", "healthy");
        awaitStarted("one", "two");

        end("one", Task.StoreHealth.UNAVAILABLE);
        awaitStarted("one", "two", "five");
        end("two", Task.StoreHealth.UNAVAILABLE);
        awaitStarted("one", "two", "five", "three");
        end("five", Task.StoreHealth.AVAILABLE);
        submit("six", "healthy");
        awaitStarted("one", "two", "five", "three", "six");

        end("three", Task.StoreHealth.AVAILABLE);
        awaitStarted("one", "two", "five", "three", "six", "four");
    }

    @Core
    @Test
    void sharesSlotsBetweenNamespaces() {
        Stream.of("a/1", "a/2", "a/3", "a/4", "b/1", "b/2", "c/1").forEach(name -> submit(name, "healthy"));
        awaitStarted("a/1", "a/2", "b/1");
        assertThat(executor.position(new BackupId("a", "a/4", "a/4"))).hasValue(3);

        end("b/1", Task.StoreHealth.AVAILABLE);
        awaitStarted("a/1", "a/2", "b/1", "c/1");

        end("a/1", Task.StoreHealth.AVAILABLE);
        end("c/1", Task.StoreHealth.AVAILABLE);
        awaitStarted("a/1", "a/2", "b/1", "c/1", "b/2");
    }

    /** The API server rejects the first write. An immediate requeue would be a busy loop. */
    @Test
    void failedStartFreesSlotAndDelaysRequeue() {
        submit("refused", "healthy");
        submit("one", "healthy");
        submit("two", "healthy");
        awaitStarted("refused", "one");

        future("refused").completeExceptionally(new KubernetesClientException("no", 422, null));
        awaitStarted("refused", "one", "two");

        assertThat(notified).doesNotContain("refused");
        Await.pollSlowly("the requeue", TIMEOUT, () -> notified.contains("refused"));
    }

    private void submit(String name, String destination) {
        CompletableFuture<Task.StoreHealth> end = future(name);
        executor.submit(destination, new Task() {
            @Override
            public BackupId id() {
                return new BackupId(name.contains("/") ? name.substring(0, 1) : "here", name, name);
            }

            @Override
            public StoreHealth run() {
                started.add(name);
                try {
                    return end.join();
                } catch (CompletionException e) {
                    throw (RuntimeException) e.getCause();
                }
            }

            @Override
            public void cancel(CancelReason why) {
                end.complete(StoreHealth.UNKNOWN);
            }
        });
    }

    private void end(String name, Task.StoreHealth store) {
        future(name).complete(store);
    }

    private CompletableFuture<Task.StoreHealth> future(String name) {
        return ends.computeIfAbsent(name, _ -> new CompletableFuture<>());
    }

    private void awaitStarted(String... names) {
        Await.until("runs to begin", TIMEOUT, () -> started.size() >= names.length);
        assertThat(started).containsExactlyInAnyOrder(names);
    }
}
