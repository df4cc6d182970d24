package dev.rekindle.engine.concurrency;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rekindle.engine.LocalizeCall;
import dev.rekindle.engine.LocalizeResult;
import dev.rekindle.engine.SourceSnapshot;
import dev.rekindle.testing.Await;
import dev.rekindle.testing.ClusterPlan;
import dev.rekindle.testing.Command;
import dev.rekindle.testing.Core;
import dev.rekindle.testing.EtcdProcess;
import dev.rekindle.testing.EtcdVersion;
import dev.rekindle.testing.RunningCommand;
import dev.rekindle.testing.Slow;
import dev.rekindle.testing.SnapshotShape;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.RepeatedTest;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Runs two {@code restore-localize} processes on one data directory, as when a pod is replaced before the old one has
 * exited.
 */
@Slow
class TwoRestoresIT {
    private static final Duration DEADLINE = Duration.ofSeconds(90);

    private final ClusterPlan plan = ClusterPlan.loopback(1);
    private final SourceSnapshot origin = SourceSnapshot.of(SnapshotShape.LARGE_VALUES.of(EtcdVersion.V3_6));

    @TempDir
    private Path work;

    private Path dataDir;

    @BeforeEach
    void setUp() throws IOException {
        work = work.toRealPath();
        dataDir = work.resolve("data");
    }

    @AfterEach
    void release() {
        plan.close();
    }

    @Core
    @Test
    void secondWaitsAndFindsRestoreDone() throws Exception {
        // Stop the first process when it opens its receipt, just before publishing, until the second is waiting for
        // it.
        var receipt = dataDir.resolve(".rekindle/staging-one/member/rekindle-receipt.json");
        var held = List.of(
                "strace",
                "-f",
                "-qqq",
                "-o",
                "/dev/null",
                "-P",
                receipt.toString(),
                "-e",
                "trace=openat",
                "-e",
                "inject=openat:signal=SIGSTOP:when=1",
                "--");

        try (var first = localize("one", "Refuse").under(held).start()) {
            Await.until("the first to stage", DEADLINE, () -> Files.exists(receipt), first::output);
            try (var second = localize("one", "Refuse").start()) {
                Await.until(
                        "the second to meet the first",
                        DEADLINE,
                        () -> second.output().contains("another restore is running here"),
                        second::output);
                resume(first);
                var secondResult = second.await(DEADLINE);

                assertThat(end(first)).isEqualTo(new LocalizeResult(0, "Restored"));
                assertThat(LocalizeResult.of(secondResult)).isEqualTo(new LocalizeResult(0, "AlreadyDone"));
            }
        }
        assertOneWholeMember();
    }

    @RepeatedTest(5)
    void sameTokenRestoresOnce() throws Exception {
        try (var first = localize("one", "Refuse").start();
                var second = localize("one", "Refuse").start()) {
            assertThat(List.of(end(first), end(second)))
                    .containsExactlyInAnyOrder(new LocalizeResult(0, "Restored"), new LocalizeResult(0, "AlreadyDone"));
        }
        assertOneWholeMember();
    }

    @RepeatedTest(3)
    void differentTokenIsRefused() throws Exception {
        try (var first = localize("one", "Refuse").start();
                var second = localize("two", "Refuse").start()) {
            assertThat(List.of(end(first), end(second)))
                    .containsExactlyInAnyOrder(
                            new LocalizeResult(0, "Restored"), new LocalizeResult(30, "TargetNotEmpty"));
        }
        assertOneWholeMember();
    }

    /** Resumes the traced process, which is strace's child. */
    private static void resume(RunningCommand traced) {
        traced.process()
                .children()
                .forEach(child -> Command.of(Path.of("kill"), "-CONT", Long.toString(child.pid()))
                        .run()
                        .orFail());
    }

    private Command localize(String token, String existingData) throws IOException {
        var ticket = LocalizeCall.writeTicket(
                Files.createTempDirectory(work, "ticket"),
                origin.snapshot(),
                Map.of("existing-data", existingData, "cluster-token", plan.token()));
        var member = plan.members().getFirst();
        var etcd = List.of(
                "--name=" + member.name(),
                "--data-dir=" + dataDir,
                "--initial-cluster=" + plan.initialCluster(),
                "--initial-advertise-peer-urls=" + member.advertisedPeerUrls());
        var log = Files.createTempFile(work, "termination", ".log");
        return new LocalizeCall(ticket, token, log, etcd, LocalizeCall.NativeAccess.ALLOWED).command();
    }

    private static LocalizeResult end(RunningCommand running) {
        return LocalizeResult.of(running.await(DEADLINE));
    }

    private void assertOneWholeMember() throws IOException {
        assertThat(dataDir).isDirectoryNotContaining("glob:**/.rekindle");
        try (var etcd = EtcdProcess.of(origin.version())
                .plan(plan.members().getFirst())
                .cluster(plan)
                .dataDir(dataDir)
                .start()) {
            origin.assertHeldBy(etcd);
        }
    }
}
