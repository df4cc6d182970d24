package dev.rekindle.console.session;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;
import org.junit.jupiter.api.Test;

class ReadCacheTest {
    private final ReadCache cache = new ReadCache();

    @Test
    void keepsTheLastValueWhileAQueryHangsAndStartsItOnlyOnce() {
        var answer = new CompletableFuture<String>();
        read(() -> "old");

        ReadCache.Result<String> hanging = cache.read("key", answer::join, false, Instant.now());
        ReadCache.Result<String> again =
                cache.read("key", () -> "second query", false, Instant.now().plusMillis(200));
        answer.complete("new");

        assertThat(List.of(hanging, again))
                .allMatch(result -> result.running() && result.value().equals(Optional.of("old")));
    }

    @Test
    void reportsAFailureUntilTheNextSuccess() {
        read(() -> "old");

        ReadCache.Result<String> failed = read(() -> {
            throw new IllegalStateException("silent");
        });

        assertThat(failed.value()).contains("old");
        assertThat(failed.failure()).isPresent();
        assertThat(read(() -> "new").failure()).isEmpty();
    }

    @Test
    void afterAChangeIgnoresAQueryThatBeganBeforeIt() {
        var answer = new CompletableFuture<String>();
        cache.read("key", answer::join, true, Instant.now());

        cache.expire();
        answer.complete("before the change");

        assertThat(read(() -> "after the change").value()).contains("after the change");
    }

    private ReadCache.Result<String> read(Supplier<String> query) {
        return cache.read("key", query, false, Instant.now().plus(Duration.ofMinutes(1)));
    }
}
