package dev.rekindle.architecture.stores;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.json.JsonMapper;
import dev.rekindle.testing.Await;
import dev.rekindle.testing.CommandResult;
import dev.rekindle.testing.EtcdProcess;
import dev.rekindle.testing.Seed;
import dev.rekindle.testing.Slow;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Runs seeded histories on a real etcd through the command line, and compares what restored etcds serve with a model.
 * {@code -Dsimulation.realHistories=N} runs more. The repository's {@code SimulationTest} runs thousands without etcd.
 */
@Slow
class RealHistoriesIT {
    private static final Duration TIMEOUT = Duration.ofMinutes(2);
    private static final Pattern CHOICE = Pattern.compile("(--from .*?) \\(revision");

    private enum Event {
        WRITE,
        BACKUP,
        KEEP,
        COMPACT,
        RESTORE,
        UNDO,
        EMPTY,
        SECOND_ETCD,
        FOLLOW_ADVICE,
        PRUNE,
        COPY
    }

    @TempDir
    private Path work = Path.of("");

    static LongStream seeds() {
        return LongStream.rangeClosed(1, Long.getLong("simulation.realHistories", 3));
    }

    @ParameterizedTest
    @MethodSource("seeds")
    @Timeout(value = 15, unit = TimeUnit.MINUTES)
    void restoresWhatWasAskedForOrRefusesWithWorkingAdvice(long seed) throws Exception {
        var random = new Random(Seed.of(seed));
        var events = new ArrayList<>(List.of(Event.values()));
        events.add(Event.KEEP);
        Collections.shuffle(events, random);
        events.add(Event.FOLLOW_ADVICE);
        Site.generateKeys(work);
        try (var site = new Site(work, work.resolve("store"))) {
            var history = new Run(site, random);
            history.backUp();
            for (int i = 0; i < events.size(); i++) {
                try {
                    history.apply(events.get(i));
                } catch (AssertionError e) {
                    throw new AssertionError("after " + events.subList(0, i + 1) + ": " + e.getMessage(), e);
                }
            }
            history.checkEveryBackupAndTime();
        }
    }

    /** The keys of an etcd's last full backup, and the last that are stored at all. */
    private record Stored(Map<String, String> backup, Map<String, String> end) {}

    /** One history and its model. Each write has a new value, so equal keys mean the same state. */
    private final class Run {
        private final Site site;
        private final Random random;
        private final Map<Path, Map<String, String>> backups = new LinkedHashMap<>();
        private final Map<Instant, Map<String, String>> times = new LinkedHashMap<>();
        private final Map<String, Map<String, String>> servedByDigest = new HashMap<>();
        private Map<String, String> keys = Map.of();
        private Stored own = new Stored(Map.of(), Map.of());

        /** What the user may mean instead: the etcd before it was emptied, or the second one. */
        private Optional<Stored> rival = Optional.empty();

        Run(Site site, Random random) {
            this.site = site;
            this.random = random;
        }

        void apply(Event event) throws Exception {
            switch (event) {
                case WRITE -> write(5);
                case BACKUP -> backUp();
                case KEEP -> keep();
                case COMPACT -> site.etcd().api().compact(write(1));
                case RESTORE -> restore(random.nextBoolean());
                case UNDO -> restoreAndUndo();
                case EMPTY -> empty();
                case SECOND_ETCD -> backUpSecondEtcd();
                case FOLLOW_ADVICE -> followAdvice();
                case PRUNE ->
                    site.rekindle("prune", site.store().toUri(), site.trust(), "--keep-last=1", "--min-age=0")
                            .orFail();
                case COPY -> {
                    Path copy = Files.createDirectory(site.newPath());
                    site.rekindle(
                                    "copy",
                                    site.store().toUri(),
                                    copy.toUri(),
                                    site.trust(),
                                    "--sign-key",
                                    site.signKey())
                            .orFail();
                    check(copy);
                }
            }
            check(site.store());
        }

        private long write(int count) {
            var changed = new HashMap<>(keys);
            String deleted = "/k" + random.nextInt(6);
            site.etcd().api().delete(deleted);
            changed.remove(deleted);
            for (int i = 0; i < count; i++) {
                String key = "/k" + random.nextInt(6);
                String value = Long.toHexString(random.nextLong());
                site.etcd().api().put(key, value);
                changed.put(key, value);
            }
            keys = Map.copyOf(changed);
            return site.etcd().api().revision();
        }

        void backUp() {
            write(1);
            backups.put(site.backUp(), keys);
            own = new Stored(keys, keys);
        }

        /** Records two states, and notes a time of the first. */
        private void keep() throws Exception {
            var out = new ByteArrayOutputStream();
            var run = new FutureTask<>(() ->
                    Site.run(work, out, "keep", site.backupFlags(site.store()), "--continuous", "--schedule=@yearly"));
            Map<String, String> atStart = keys;
            Thread thread = Thread.ofPlatform().start(run);
            try {
                Await.until(
                        "keep to record",
                        TIMEOUT,
                        () -> out.toString(UTF_8).contains("\"Recording\""),
                        () -> out.toString(UTF_8));
                awaitRecorded(write(2));
                times.put(SelectionCases.awaitNextSecond(), keys);
                awaitRecorded(write(2));
            } finally {
                thread.interrupt();
                thread.join();
            }
            own = new Stored(own.backup(), keys);
            for (String line : run.get()
                    .out()
                    .lines()
                    .filter(one -> one.contains("\"BackedUp\""))
                    .toList()) {
                own = new Stored(atStart, keys);
                backups.put(
                        Path.of(URI.create(
                                new JsonMapper().readTree(line).path("object").asText())),
                        atStart);
            }
        }

        private void awaitRecorded(long revision) {
            Instant written = Instant.now();
            Await.pollSlowly(
                    "list to show revision " + revision,
                    TIMEOUT,
                    () -> site.rekindle("list", site.store())
                            .json()
                            .at("/logs/0/ranges")
                            .valueStream()
                            .anyMatch(range -> range.path("lastRevision").asLong() == revision
                                    && Instant.parse(range.path("to").asText()).isAfter(written.minusSeconds(2))));
        }

        private void restore(boolean newClusterId) {
            List<Path> left = backups.keySet().stream().filter(Files::exists).toList();
            Path backup = left.get(random.nextInt(left.size()));
            site.restore(newClusterId, random.nextBoolean(), "--from", backup);
            keys = requireNonNull(backups.get(backup));
            rival = Optional.empty();
            backUp();
        }

        private void restoreAndUndo() throws IOException {
            Path oldData = site.etcd().dataDir();
            Map<String, String> oldKeys = keys;
            Stored oldOwn = own;
            Optional<Stored> oldRival = rival;
            restore(true);
            site.undo(oldData);
            keys = oldKeys;
            own = oldOwn;
            rival = oldRival;
        }

        /** Only a fall of the revision shows a loss, so etcd first gets some writes. */
        private void empty() throws IOException {
            followAdvice();
            write(10);
            backUp();
            rival = Optional.of(own);
            site.empty();
            keys = Map.of();
            backUp();
        }

        private void backUpSecondEtcd() throws IOException {
            followAdvice();
            Map<String, String> foreign = Map.of("/second", "etcd");
            try (var second = new Site(work, site.store())) {
                foreign.forEach(second.etcd().api()::put);
                backups.put(second.backUp(), foreign);
            }
            rival = Optional.of(new Stored(foreign, foreign));
            backUp();
        }

        /** Ends a doubt in one of the two ways that the refusal prints. */
        private void followAdvice() throws IOException {
            if (rival.isEmpty()) {
                return;
            }
            String advice = advice(tryRestore("--from", site.store()));
            if (random.nextBoolean()) {
                String command = advice.substring(advice.indexOf("rekindle accept ") + "rekindle ".length());
                site.rekindle(words(command.replace("FILE", site.signKey().toString())))
                        .orFail();
            } else {
                site.restore(
                        random.nextBoolean(),
                        random.nextBoolean(),
                        choices(advice).getFirst());
                keys = rival.get().backup();
                backUp();
            }
            rival = Optional.empty();
            check(site.store());
        }

        private void check(Path store) throws IOException {
            CommandResult latest = tryRestore("--from", store);
            check(latest, Stored::backup);
            if (rival.isEmpty() && !own.end().equals(own.backup())) {
                assertThat(latest.err()).contains("newer changes");
            }
            if (!times.isEmpty()) {
                check(tryRestore("--from", store, "--at=end"), Stored::end);
            }
        }

        private void check(CommandResult restore, Function<Stored, Map<String, String>> wanted) throws IOException {
            if (rival.isEmpty()) {
                assertThat(served(restore)).as("%s", restore).isEqualTo(wanted.apply(own));
                return;
            }
            List<Map<String, String>> offered = choices(advice(restore)).stream()
                    .map(flags -> served(tryRestore(flags)))
                    .toList();
            assertThat(offered.getFirst()).as("%s", restore).isEqualTo(wanted.apply(rival.get()));
            assertThat(offered.getLast()).as("%s", restore).isEqualTo(wanted.apply(own));
        }

        void checkEveryBackupAndTime() {
            site.rekindle("verify", "--deep", site.store(), site.trust()).orFail();
            backups.keySet().removeIf(Files::notExists);
            backups.forEach((backup, state) -> assertThat(served(tryRestore("--from", backup)))
                    .as("%s", backup)
                    .isEqualTo(state));
            times.forEach((time, state) -> assertThat(served(tryRestore("--from", site.store(), "--at", time)))
                    .as("%s", time)
                    .isEqualTo(state));
        }

        private CommandResult tryRestore(Object... source) {
            return site.rekindle("restore", List.of(source), site.trust(), "--data-dir", site.newPath());
        }

        /** Starts an etcd on the restored data, once for each snapshot. */
        private Map<String, String> served(CommandResult restore) {
            JsonNode result = restore.orFail().json();
            return servedByDigest.computeIfAbsent(result.required("sha256").asText(), _ -> {
                try (EtcdProcess etcd = EtcdProcess.of(Site.VERSION)
                        .dataDir(Path.of(result.path("dataDir").asText()))
                        .start()) {
                    return etcd.api().list("/").stream()
                            .collect(Collectors.toMap(
                                    one -> one.key().text(), one -> one.value().text()));
                }
            });
        }
    }

    private static String advice(CommandResult refused) throws IOException {
        JsonNode error = Site.json(refused).path("error");
        assertThat(error.path("reason").asText()).as("%s", refused).isEqualTo("BackupAmbiguous");
        return error.path("next").asText();
    }

    private static List<List<String>> choices(String advice) {
        return CHOICE.matcher(advice)
                .results()
                .map(choice -> words(choice.group(1)))
                .toList();
    }

    private static List<String> words(String printed) {
        return List.of(printed.replace("'", "").split(" ", -1));
    }
}
