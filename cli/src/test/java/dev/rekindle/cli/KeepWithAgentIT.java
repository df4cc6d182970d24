package dev.rekindle.cli;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rekindle.backup.BackupOptions;
import dev.rekindle.backup.keep.AgentFiles;
import dev.rekindle.backup.keep.KeepPlan;
import dev.rekindle.backup.keep.KeepReport;
import dev.rekindle.backup.recorder.LogStatus;
import dev.rekindle.repository.retention.RetentionPolicy;
import dev.rekindle.testing.Await;
import dev.rekindle.testing.RunningCommand;
import dev.rekindle.testing.Slow;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneId;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Runs {@code keep} on a host with a real etcd. The test writes the agent's plan. */
@Slow
class KeepWithAgentIT {
    private static final KeepPlan.RunOptions OPTIONS =
            new KeepPlan.RunOptions(BackupOptions.Comparison.SKIP, Duration.ofMinutes(5));

    @Test
    void followsThePlanAndAnswersEachRequestOnce(@TempDir Path directory) throws IOException {
        try (EtcdHosts hosts = EtcdHosts.start(directory, 1)) {
            EtcdHosts.Host host = hosts.host(1);
            var files = new AgentFiles(Files.createDirectories(host.path("/var/lib/rekindle")));
            files.write(plan(true, "first"));
            try (RunningCommand keep = host.start("keep", "--control-plane", "--with-agent", "--min-free", "1MiB")) {
                KeepReport suspended =
                        await(files, keep, report -> report.answers().containsKey("uid-first"));
                assertThat(suspended.answers()).containsEntry("uid-first", new KeepReport.Answer(Optional.empty()));
                assertThat(suspended.due()).isEmpty();

                files.write(plan(false, "first"));
                assertThat(await(files, keep, report -> report.due().isPresent())
                                .due()
                                .orElseThrow())
                        .asString()
                        .endsWith("-12-31T15:00:00Z");

                host.systemctl("stop");
                files.write(plan(false, "second"));
                KeepReport failed =
                        await(files, keep, report -> report.answers().containsKey("uid-second"));
                assertThat(failed.answers().values())
                        .extracting(answer -> answer.failure().orElseThrow().reason())
                        .containsExactly("EtcdUnreachable");
            }
            assertThat(files.directory().toFile().list())
                    .filteredOn(name -> name.endsWith(".db"))
                    .singleElement()
                    .asString()
                    .startsWith("first-");
        }
    }

    @Test
    void startsAndStopsRecordingAndLetsTheLogAgeOut(@TempDir Path directory) throws IOException {
        try (EtcdHosts hosts = EtcdHosts.start(directory, 1)) {
            EtcdHosts.Host host = hosts.host(1);
            var files = new AgentFiles(Files.createDirectories(host.path("/var/lib/rekindle")));
            Optional<KeepPlan.Schedule> schedule = plan(false, "none").schedule();
            try (RunningCommand keep = host.start("keep", "--control-plane", "--with-agent", "--min-free", "1MiB")) {
                await(files, keep, _ -> keep.output().contains("the next backup starts"));
                Optional<Duration> day = Optional.of(Duration.ofDays(1));
                files.write(new KeepPlan(schedule, List.of(), day, day, Optional.empty()));
                await(
                        files,
                        keep,
                        report ->
                                report.continuous().filter(LogStatus::recording).isPresent());

                var off = new KeepPlan(
                        schedule, List.of(), Optional.empty(), Optional.of(Duration.ofMillis(1)), Optional.empty());
                files.write(off);
                KeepReport stopped = await(files, keep, _ -> keep.output().contains("stopped; restorable to"));
                assertThat(stopped.continuous().orElseThrow().recording()).isFalse();
                Instant end = stopped.continuous()
                        .orElseThrow()
                        .window()
                        .last()
                        .orElseThrow()
                        .to();
                await(files, keep, _ -> Instant.now().isAfter(end.plusSeconds(1)));

                files.write(off.withRequests(plan(false, "later").requests()));
                await(files, keep, report -> report.continuous().isEmpty());
            }
            try (Stream<Path> left = Files.walk(files.directory().resolve("change_log"))) {
                assertThat(left).noneMatch(Files::isRegularFile);
            }
        }
    }

    @Test
    void reportsWalGapOnceAndOnlyWithoutARecorder(@TempDir Path directory) throws IOException {
        try (EtcdHosts hosts = EtcdHosts.start(directory, 1)) {
            EtcdHosts.Host host = hosts.host(1);
            var files = new AgentFiles(Files.createDirectories(host.path("/var/lib/rekindle")));
            Path first = host.path("/var/lib/etcd/member/wal/0000000000000000-0000000000000000.wal");
            Path later = first.resolveSibling("0000000000000005-0000000000100000.wal");
            try (RunningCommand keep = host.start("keep", "--control-plane", "--with-agent", "--min-free", "1MiB")) {
                assertThat(await(files, keep, _ -> keep.output().contains("the next backup starts"))
                                .walGap())
                        .isEmpty();

                // Only names count, so this stands in for 320 MB of writes.
                Files.move(first, later);
                await(files, keep, report -> report.walGap().isPresent());
                await(files, keep, _ -> keep.output().contains("--max-wals"));
                Files.move(later, first);
                await(files, keep, report -> report.walGap().isEmpty());
                assertThat(keep.output()).containsOnlyOnce("warning: etcd's WAL no longer reaches the newest backup");

                Files.move(first, later);
                await(files, keep, report -> report.walGap().isPresent());
                Optional<Duration> day = Optional.of(Duration.ofDays(1));
                files.write(new KeepPlan(plan(false, "none").schedule(), List.of(), day, day, Optional.empty()));
                await(files, keep, report -> report.walGap().isEmpty());
            }
        }
    }

    private static KeepPlan plan(boolean suspended, String request) {
        return new KeepPlan(
                Optional.of(new KeepPlan.Schedule(
                        "@yearly",
                        ZoneId.of("Asia/Tokyo"),
                        suspended,
                        Instant.EPOCH,
                        RetentionPolicy.EVERYTHING.makesRoom(true),
                        OPTIONS)),
                List.of(new KeepPlan.Request(request, "uid-" + request, 1, OPTIONS)),
                Optional.empty(),
                Optional.empty(),
                Optional.empty());
    }

    private static KeepReport await(AgentFiles files, RunningCommand keep, Predicate<KeepReport> condition)
            throws IOException {
        Await.until(
                "the report",
                EtcdHosts.TIMEOUT,
                () -> {
                    try {
                        return condition.test(files.report());
                    } catch (IOException e) {
                        throw new UncheckedIOException(e);
                    }
                },
                keep::output);
        return files.report();
    }
}
