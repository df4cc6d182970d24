package dev.rekindle.repository.replay;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rekindle.backup.recorder.ContinuousBackup;
import dev.rekindle.backup.recorder.RecorderOptions;
import dev.rekindle.etcd.ConnectionOptions;
import dev.rekindle.testing.Await;
import dev.rekindle.testing.Bytes;
import dev.rekindle.testing.EtcdApi;
import dev.rekindle.testing.EtcdKeyValue;
import dev.rekindle.testing.EtcdProcess;
import dev.rekindle.testing.EtcdVersion;
import dev.rekindle.testing.Seed;
import dev.rekindle.testing.TxnOperation;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Random;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Records a random history, and checks that an etcd restored to a random revision equals the original at that revision. */
class ReplayPropertyIT {
    private static final Duration TIMEOUT = Duration.ofMinutes(2);
    private static final int STEPS = 150;

    @TempDir
    private Path directory;

    @Test
    void restoredEtcdEqualsTheOriginal() throws Exception {
        for (EtcdVersion version : EtcdVersion.values()) {
            check(version, version.minor().hashCode());
        }
    }

    @Tag("soak")
    @ParameterizedTest
    @EnumSource
    void restoredEtcdEqualsTheOriginalForManySeeds(EtcdVersion version) throws Exception {
        for (int seed = 0; seed < 20; seed++) {
            check(version, seed);
        }
    }

    private void check(EtcdVersion version, long seed) throws Exception {
        var random = new Random(Seed.of(seed));
        try (EtcdProcess etcd = EtcdProcess.of(version).start();
                var source = new LoggedEtcd(etcd, directory.resolve(version.minor() + "-" + seed))) {
            Map<Long, List<EtcdKeyValue>> states = record(source, random);
            var targets = new ArrayList<>(states.keySet());
            Collections.shuffle(targets, random);
            for (long target : targets.subList(0, 3)) {
                source.build(target);
                source.boot(source.built(), target, Objects.requireNonNull(states.get(target)), _ -> {});
            }
        } catch (IOException | RuntimeException | AssertionError e) {
            throw new AssertionError(version + ", seed " + seed, e);
        }
    }

    /** Returns the keys at each revision after the first backup. */
    private static Map<Long, List<EtcdKeyValue>> record(LoggedEtcd source, Random random) throws Exception {
        var states = new TreeMap<Long, List<EtcdKeyValue>>();
        var watching = new CountDownLatch(1);
        var events = new ConcurrentLinkedQueue<String>();
        Duration soon = Duration.ofMillis(50);
        var config = new ContinuousBackup.Config(
                source.log,
                source.encoding,
                Optional.empty(),
                () -> new ContinuousBackup.Access(source.endpoints(), ConnectionOptions.DEFAULTS, () -> {}),
                Duration.ofDays(1),
                0,
                RecorderOptions.DEFAULTS
                        .withMarkInterval(soon)
                        .withSealInterval(soon)
                        .withCheckpointInterval(soon));
        var listener = new ContinuousBackup.Listener() {
            @Override
            public void baseNeeded(String why) {
                watching.countDown();
            }

            @Override
            public void event(String message) {
                events.add(message);
            }
        };
        source.api.leases().grant(Duration.ofHours(1), 1);
        try (var http = HttpClient.newBuilder()
                        .version(HttpClient.Version.HTTP_1_1)
                        .build();
                var recorder = ContinuousBackup.start(config, listener)) {
            assertThat(watching.await(TIMEOUT.toSeconds(), TimeUnit.SECONDS))
                    .as("%s", events)
                    .isTrue();
            int firstBackup = random.nextInt(30);
            long compacted = 0;
            for (int step = 0; step <= STEPS; step++) {
                write(source, http, random);
                if (step < firstBackup) {
                    continue;
                }
                long revision = source.api.revision();
                states.put(revision, source.api.list(""));
                if (step == firstBackup || step == STEPS || random.nextInt(100) == 0) {
                    source.backUp();
                    recorder.backupCompleted();
                }
                if (step == STEPS || random.nextInt(25) == 0) {
                    Await.until(
                            "revision " + revision + " is stored",
                            TIMEOUT,
                            () -> recorder.status().window().ranges().stream()
                                    .anyMatch(range -> range.lastRevision() >= revision),
                            events::toString);
                    if (compacted < revision) {
                        compacted = random.nextLong(compacted, revision) + 1;
                        source.api.compact(compacted);
                    }
                }
            }
        }
        return states;
    }

    private static void write(LoggedEtcd source, HttpClient http, Random random) throws Exception {
        EtcdApi api = source.api;
        String key = "/" + random.nextInt(3) + "/" + random.nextInt(8);
        var value = new byte[random.nextInt(10) == 0 ? random.nextInt(10_000) : random.nextInt(3) * 20];
        random.nextBytes(value);
        var put = new TxnOperation.Put(Bytes.of(key), Bytes.of(value), random.nextInt(4) == 0 ? 1 : 0);
        switch (random.nextInt(20)) {
            case 0, 1 -> api.delete(key);
            case 2 -> api.deletePrefix(key.substring(0, random.nextInt(5) == 0 ? 1 : 3));
            case 3 -> {
                api.leases().revoke(1);
                api.leases().grant(Duration.ofHours(2), 1);
            }
            case 4, 5 -> api.txn(List.of(put, TxnOperation.delete(key + "x"), TxnOperation.put(key + "y", "")));
            case 6, 7 -> {
                // A deletion from a key on escapes etcd's check for duplicates, so one revision changes the key twice.
                var both = new ArrayList<>(List.of(
                        put.json().toString(),
                        "{\"requestDeleteRange\":{\"key\":\"%s\",\"range_end\":\"AA==\"}}"
                                .formatted(put.key().base64())));
                Collections.shuffle(both, random);
                HttpResponse<String> response = http.send(
                        HttpRequest.newBuilder(URI.create(source.etcd.clientUrl() + "/v3/kv/txn"))
                                .POST(HttpRequest.BodyPublishers.ofString("{\"success\":" + both + "}"))
                                .build(),
                        HttpResponse.BodyHandlers.ofString());
                assertThat(response.statusCode()).as(response.body()).isEqualTo(200);
            }
            default -> api.put(put);
        }
    }
}
