package dev.rekindle.controller.restore.steps;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rekindle.api.internal.RestoreInjection;
import dev.rekindle.api.restore.RestorePhase;
import dev.rekindle.controller.restore.machine.RestoreStateMachine;
import dev.rekindle.controller.restore.state.InjectedPod;
import dev.rekindle.controller.restore.state.PodWatches;
import dev.rekindle.testing.EtcdProcess;
import dev.rekindle.testing.EtcdVersion;
import dev.rekindle.testing.Sample;
import dev.rekindle.testing.Slow;
import dev.rekindle.testing.kubernetes.ApiServer;
import dev.rekindle.testing.kubernetes.CrashingClient;
import dev.rekindle.testing.kubernetes.KubernetesApi;
import dev.rekindle.testing.kubernetes.TestNamespace;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.OptionalInt;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** If a controller is killed before any one of its writes, the next one can finish the restore. */
@ApiServer
@Slow
class RestartIT {
    private static final Duration SOON = Duration.ofMinutes(3);

    /** Status, lock, ticket, injection and pod. */
    private static final int WRITES = 11;

    /** Adds a second injection and pod, and the deletion of the first ones. */
    private static final int WRITES_WITH_ROLLBACK = 15;

    private static EtcdProcess etcd;

    @BeforeAll
    static void start() {
        etcd = EtcdProcess.of(EtcdVersion.V3_6).start();
    }

    @AfterAll
    static void stop() {
        etcd.close();
    }

    /** Ensures that a controller with fewer allowed writes is really killed. */
    @Test
    void restoreNeedsExpectedWrites(KubernetesApi api, TestNamespace namespace) throws InterruptedException {
        SingleMemberFixture fixture = pinned(api, namespace);

        assertThat(runToEnd(fixture, 1000, fixture::simulate)).hasValue(WRITES);

        assertCompleted(fixture);
    }

    @Test
    void rollbackNeedsExpectedWrites(KubernetesApi api, TestNamespace namespace) throws InterruptedException {
        SingleMemberFixture fixture = pinned(api, namespace);

        assertThat(runToEnd(fixture, 1000, fixture::simulateWithBadData)).hasValue(WRITES_WITH_ROLLBACK);

        assertRolledBack(fixture);
    }

    static List<Integer> writes() {
        return Sample.oneIn(5).of(IntStream.range(0, WRITES).boxed().toList());
    }

    static List<Integer> writesThereAndBack() {
        return Sample.oneIn(5, 1)
                .of(IntStream.range(0, WRITES_WITH_ROLLBACK).boxed().toList());
    }

    @ParameterizedTest
    @MethodSource("writes")
    void completesAfterAKill(int writes, KubernetesApi api, TestNamespace namespace) throws InterruptedException {
        SingleMemberFixture fixture = pinned(api, namespace);

        runToEndWithOneKill(fixture, writes, fixture::simulate);

        assertCompleted(fixture);
    }

    @ParameterizedTest
    @MethodSource("writesThereAndBack")
    void rollsBackAfterAKill(int writes, KubernetesApi api, TestNamespace namespace) throws InterruptedException {
        SingleMemberFixture fixture = pinned(api, namespace);

        runToEndWithOneKill(fixture, writes, fixture::simulateWithBadData);

        assertRolledBack(fixture);
    }

    private static SingleMemberFixture pinned(KubernetesApi api, TestNamespace namespace) {
        var fixture = new SingleMemberFixture(InstalledApi.complete(api, namespace), etcd);
        fixture.pinned();
        return fixture;
    }

    private static void runToEndWithOneKill(SingleMemberFixture fixture, int writes, Runnable others)
            throws InterruptedException {
        assertThat(runToEnd(fixture, writes, others))
                .as("writes of a controller that is to be killed after %d", writes)
                .isEmpty();
        assertThat(runToEnd(fixture, 1000, others)).isPresent();
    }

    /**
     * Runs one controller to the end and returns its number of writes, or empty if it was killed. Writes that only
     * report waiting for the API server depend on timing and are not counted.
     */
    private static OptionalInt runToEnd(SingleMemberFixture fixture, int writes, Runnable others)
            throws InterruptedException {
        try (CrashingClient mortal = fixture.installed().mortal(writes);
                var watches = new PodWatches(mortal.client(), (namespace, name) -> {})) {
            RestoreStateMachine controller = fixture.controller(mortal.client(), watches);
            int waits = 0;
            String told = "";
            Instant end = Instant.now().plus(SOON);
            while (Instant.now().isBefore(end)) {
                try {
                    if (controller.advance(fixture.restore()).isEmpty()) {
                        return OptionalInt.of(writes - mortal.left() - waits);
                    }
                } catch (RuntimeException e) {
                    if (CrashingClient.isKilled(e)) {
                        return OptionalInt.empty();
                    }
                    throw e;
                }
                String now = String.valueOf(fixture.status().message());
                if (now.contains("the API server reports") && !now.equals(told)) {
                    waits++;
                }
                told = now;
                others.run();
            }
            throw new AssertionError("not over after " + SOON + ": " + fixture.status());
        }
    }

    private static void assertRolledBack(SingleMemberFixture fixture) {
        assertThat(fixture.status().phase()).as("%s", fixture.status()).isEqualTo(RestorePhase.ROLLED_BACK);
        assertThat(fixture.status().terminal()).isTrue();
        assertThat(fixture.status().message()).contains("the restored cluster is 1", "in service again");
        assertThat(fixture.status().members())
                .singleElement()
                .satisfies(member -> assertThat(member.state()).isEqualTo("RolledBack"));
        assertThat(fixture.lock()).isEmpty();
        assertThat(fixture.installed()
                        .admin()
                        .resources(RestoreInjection.class)
                        .inNamespace(fixture.installed().namespace())
                        .list()
                        .getItems())
                .isEmpty();
        assertThat(fixture.ticket()).isEmpty();
        assertThat(fixture.pod())
                .hasValueSatisfying(pod -> assertThat(InjectedPod.isRollbackPod(pod, SingleMemberFixture.TOKEN))
                        .isTrue());
    }

    private static void assertCompleted(SingleMemberFixture fixture) {
        assertThat(fixture.status().phase()).isEqualTo(RestorePhase.COMPLETED);
        assertThat(fixture.status().terminal()).isTrue();
        assertThat(fixture.status().members()).singleElement().satisfies(member -> {
            assertThat(member.state()).isEqualTo("Proved");
            assertThat(member.archive()).isEqualTo("/var/lib/etcd/.rekindle/archive-x");
        });
        assertThat(fixture.lock()).isEmpty();
        assertThat(fixture.injection()).isEmpty();
        assertThat(fixture.ticket()).isEmpty();
        assertThat(fixture.pod())
                .hasValueSatisfying(pod -> assertThat(InjectedPod.hasToken(pod, SingleMemberFixture.TOKEN))
                        .isTrue());
    }
}
