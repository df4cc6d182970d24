package dev.rekindle.cli.keep;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rekindle.backup.BackupListener;
import dev.rekindle.backup.BackupPipeline;
import dev.rekindle.cli.CommandLineRun;
import dev.rekindle.cli.store.BackupJob;
import dev.rekindle.cli.store.BackupOptionsMixin;
import dev.rekindle.cli.terminal.Console;
import dev.rekindle.cli.terminal.OutputOptions;
import dev.rekindle.cli.terminal.Streams;
import dev.rekindle.etcd.ConnectionOptions;
import dev.rekindle.etcd.Endpoint;
import dev.rekindle.objectstore.file.FileStore;
import dev.rekindle.objectstore.url.StoreUrl;
import dev.rekindle.repository.retention.RetentionPolicy;
import dev.rekindle.repository.retention.RetentionPolicy.Keep;
import dev.rekindle.testing.Await;
import dev.rekindle.testing.Core;
import dev.rekindle.testing.EtcdBinary;
import dev.rekindle.testing.EtcdProcess;
import dev.rekindle.timetable.Timetable;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.time.ZoneOffset;
import java.time.ZonedDateTime;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicReference;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import picocli.CommandLine;

/** Tests the backup loop with an accelerated clock. */
class BackupLoopIT {
    private static final Duration DEADLINE = Duration.ofMinutes(2);
    private static final int FASTER = 1000;
    private static final long MINIMUM = 1_000_000;

    private final Instant realStart = Instant.now();
    private final Instant start = realStart.plus(Duration.ofDays(3));
    private final InstantSource clock =
            () -> start.plus(Duration.between(realStart, Instant.now()).multipliedBy(FASTER));

    private final ByteArrayOutputStream out = new ByteArrayOutputStream();

    private final List<String> flags = new ArrayList<>();
    private final List<Path> verifyKeys = new ArrayList<>();

    @TempDir
    private Path directory = Path.of("");

    @Core
    @Test
    void prunesWhenSpaceIsLowButKeepsNewest(@EtcdBinary EtcdProcess etcd) throws Exception {
        etcd.api().put("k", "v");
        for (int hours = 30; hours > 27; hours--) {
            backUp(etcd, start.minus(Duration.ofHours(hours)));
        }
        String newest = names().getLast();
        long oneByteShort = used()
                + new KeepSource(job(etcd).endpoints(), job(etcd).connection())
                        .inspect()
                        .databaseSize()
                + MINIMUM
                - 1;

        runUntilABackup(
                etcd,
                onceAYear(start.minus(Duration.ofHours(1))),
                new FreeSpaceCheck(() -> oneByteShort - used(), MINIMUM));

        List<String> lines = output().lines()
                .map(line -> line.replaceFirst("^[^ ]+ ([a-z]+ [a-z]+).*", "$1"))
                .toList();
        assertThat(lines.getFirst()).as(output()).isEqualTo("backup not");
        assertThat(lines.stream().filter(line -> !line.equals("backup not")))
                .as(output())
                .startsWith("removed backup", "removed backup", "backed up");
        assertThat(names()).contains(newest).hasSize(2);
    }

    @Test
    void countsOnlySignedBackupsIfItSigns(@EtcdBinary EtcdProcess etcd, @TempDir Path keys) throws Exception {
        backUp(etcd, start.minus(Duration.ofHours(50)));
        backUp(etcd, start.minus(Duration.ofMinutes(1)));
        List<String> unsigned = names();
        for (String key : List.of("old", "new")) {
            CommandLineRun.of(
                            "key",
                            "generate",
                            "--signing",
                            "--private",
                            keys.resolve(key),
                            "--public",
                            keys.resolve(key + ".pub"))
                    .orFail();
        }
        flags.add("--sign-key=" + keys.resolve("old"));
        backUp(etcd, start.minus(Duration.ofHours(40)));
        String rotated = names().get(1);
        flags.set(0, "--sign-key=" + keys.resolve("new"));
        verifyKeys.add(keys.resolve("old.pub"));

        // The unsigned backup of a minute ago must not count as this one.
        runUntilABackup(etcd, onceAYear(start.minus(Duration.ofHours(1))), FreeSpaceCheck.DISABLED);
        Thread thread = run(etcd, Timetable.of("@every 15m", ZoneOffset.UTC), FreeSpaceCheck.DISABLED, clock);
        awaitOutput("removed " + rotated);
        end(thread);

        assertThat(names()).containsAll(unsigned);
        assertThat(output()).contains("neither counted nor deleted (2,");
    }

    /** A clock that was a year ahead must not suspend backups for a year. */
    @Core
    @Test
    void ignoresBackupDatedInFuture(@EtcdBinary EtcdProcess etcd) throws Exception {
        backUp(etcd, start.minus(Duration.ofDays(2)));
        backUp(etcd, start.plus(Duration.ofDays(365)));

        runUntilABackup(etcd, onceAYear(start.minus(Duration.ofHours(1))), FreeSpaceCheck.DISABLED);

        assertThat(names()).hasSize(3);
    }

    /** Simulates a node that boots with its clock ahead and synchronizes it later. */
    @Core
    @Test
    void reschedulesWhenClockMovesBack(@EtcdBinary EtcdProcess etcd) throws Exception {
        Instant due = start.truncatedTo(ChronoUnit.HOURS);
        var time = new AtomicReference<>(due.minusSeconds(2));
        backUp(etcd, due.minus(Duration.ofHours(1)));

        Thread thread = run(etcd, onceAYear(due), FreeSpaceCheck.DISABLED, time::get);
        awaitOutput("the next backup starts at " + due);
        time.set(due.minus(Duration.ofDays(200)));
        awaitOutput("backed up: ");
        end(thread);

        assertThat(names()).hasSize(2);
    }

    private void runUntilABackup(EtcdProcess etcd, Timetable timetable, FreeSpaceCheck freeSpace) throws Exception {
        Thread thread = run(etcd, timetable, freeSpace, clock);
        awaitOutput("backed up: ");
        end(thread);
    }

    private Thread run(EtcdProcess etcd, Timetable timetable, FreeSpaceCheck freeSpace, InstantSource time)
            throws Exception {
        BackupOptionsMixin backupOptions = backupOptions();
        var loop = new BackupLoop(
                new KeepTask(
                        job(etcd),
                        backupOptions,
                        timetable,
                        freeSpace,
                        RetentionPolicy.EVERYTHING.with(Keep.last(1)),
                        Optional.empty(),
                        Optional.empty(),
                        false,
                        Optional.empty(),
                        verifyKeys),
                new Console(Streams.plain(InputStream.nullInputStream(), out, out), new OutputOptions()),
                time);
        return Thread.ofPlatform().name("keeper").start(() -> runUntilInterrupted(loop));
    }

    private void awaitOutput(String word) {
        Await.until(word, DEADLINE, () -> output().contains(word), () -> "; output: " + output());
    }

    private static void end(Thread thread) throws InterruptedException {
        thread.interrupt();
        thread.join(DEADLINE);

        assertThat(thread.isAlive()).isFalse();
    }

    private BackupOptionsMixin backupOptions() {
        var backupOptions = new BackupOptionsMixin();
        CommandLine.populateCommand(
                backupOptions,
                Stream.concat(Stream.of("--to=" + directory.toUri()), flags.stream())
                        .toArray(String[]::new));
        return backupOptions;
    }

    private BackupJob job(EtcdProcess etcd) {
        return new BackupJob(
                StoreUrl.of(directory),
                List.of(Endpoint.parse(etcd.clientUrl(), Endpoint.Scheme.HTTP)),
                ConnectionOptions.DEFAULTS,
                Optional.empty());
    }

    /** Returns a yearly schedule, so that only one backup is due however slow the machine is. */
    private static Timetable onceAYear(Instant time) {
        ZonedDateTime at = time.atZone(ZoneOffset.UTC);
        return Timetable.of(
                "%d %d %d %d *".formatted(at.getMinute(), at.getHour(), at.getDayOfMonth(), at.getMonthValue()),
                ZoneOffset.UTC);
    }

    private void backUp(EtcdProcess etcd, Instant time) throws Exception {
        try (FileStore store = FileStore.open(directory)) {
            var _ = new BackupPipeline(store, backupOptions().signer(), BackupListener.SILENT, () -> time)
                    .run(backupOptions().request(job(etcd), time));
        }
    }

    private static void runUntilInterrupted(BackupLoop loop) {
        try {
            loop.run();
        } catch (Exception e) {
            // The tests assert on the output.
            Thread.currentThread().interrupt();
        }
    }

    private String output() {
        return out.toString(StandardCharsets.UTF_8);
    }

    /** Returns the snapshot names, oldest first. */
    private List<String> names() {
        try (Stream<Path> files = Files.list(directory)) {
            return files.map(file -> file.getFileName().toString())
                    .filter(name -> name.endsWith(".db"))
                    .sorted()
                    .toList();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private long used() throws IOException {
        long bytes = 0;
        try (Stream<Path> files = Files.list(directory)) {
            for (Path file : (Iterable<Path>) files::iterator) {
                bytes += Files.size(file);
            }
        }
        return bytes;
    }
}
