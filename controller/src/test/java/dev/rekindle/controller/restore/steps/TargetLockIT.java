package dev.rekindle.controller.restore.steps;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rekindle.api.Reason;
import dev.rekindle.api.restore.EtcdRestore;
import dev.rekindle.api.restore.RestorePhase;
import dev.rekindle.controller.restore.state.RestoreContext;
import dev.rekindle.controller.restore.state.RestoreStatusDraft;
import dev.rekindle.controller.restore.state.RestoreStatusStore;
import dev.rekindle.controller.restore.state.TargetLock;
import dev.rekindle.controller.restore.state.TargetLock.LockOutcome;
import dev.rekindle.controller.restore.target.Targets.RestoreLock;
import dev.rekindle.testing.EtcdProcess;
import dev.rekindle.testing.EtcdVersion;
import dev.rekindle.testing.kubernetes.ApiServer;
import dev.rekindle.testing.kubernetes.KubernetesApi;
import dev.rekindle.testing.kubernetes.TestNamespace;
import java.time.Clock;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.CyclicBarrier;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

@ApiServer
class TargetLockIT {
    private EtcdProcess etcd;
    private SingleMemberFixture fixture;
    private TargetLock locks;

    @BeforeEach
    void prepare(KubernetesApi api, TestNamespace namespace) {
        etcd = EtcdProcess.of(EtcdVersion.V3_6).start();
        fixture = new SingleMemberFixture(InstalledApi.complete(api, namespace), etcd);
        locks = new TargetLock(fixture.installed().controller());
    }

    @AfterEach
    void end() {
        etcd.close();
    }

    @Test
    void grantsLockToOneOfConcurrentCallers() throws Exception {
        List<RestoreLock> wanted = new ArrayList<>();
        for (int i = 0; i < 8; i++) {
            wanted.add(lockOf(fixture.pinned("r-" + i, "token-" + i, "30m")));
        }
        var start = new CyclicBarrier(wanted.size());

        List<LockOutcome> outcomes = new ArrayList<>();
        try (var threads = Executors.newFixedThreadPool(wanted.size())) {
            List<Callable<LockOutcome>> calls = wanted.stream()
                    .map(lock -> (Callable<LockOutcome>) () -> {
                        start.await();
                        return locks.acquire(fixture.target(), lock);
                    })
                    .toList();
            for (Future<LockOutcome> future : threads.invokeAll(calls)) {
                outcomes.add(future.get());
            }
        }

        assertThat(outcomes).filteredOn(LockOutcome.Held.class::isInstance).hasSize(1);
        assertThat(outcomes).filteredOn(LockOutcome.Busy.class::isInstance).hasSize(wanted.size() - 1);
        assertThat(fixture.lock())
                .hasValue(wanted.get(outcomes.indexOf(new LockOutcome.Held())).text());
    }

    @Test
    void isReentrant() {
        RestoreLock lock = lockOf(fixture.pinned());

        assertThat(locks.acquire(fixture.target(), lock)).isEqualTo(new LockOutcome.Held());
        assertThat(locks.acquire(fixture.target(), lock)).isEqualTo(new LockOutcome.Held());
    }

    @Test
    void isReleasedOnlyByHolder() {
        RestoreLock mine = lockOf(fixture.pinned());
        RestoreLock other = lockOf(fixture.pinned("other", "other", "30m"));
        locks.acquire(fixture.target(), mine);

        locks.release(fixture.target(), other);
        assertThat(fixture.lock()).hasValue(mine.text());

        locks.release(fixture.target(), mine);
        assertThat(fixture.lock()).isEmpty();
    }

    @Test
    void takesOverLockOfDeletedOrFinishedRestore() {
        EtcdRestore gone = fixture.pinned("gone", "gone", "30m");
        locks.acquire(fixture.target(), lockOf(gone));
        fixture.installed().admin().resource(gone).delete();
        EtcdRestore over = fixture.pinned("over", "over", "30m");

        assertThat(locks.acquire(fixture.target(), lockOf(over))).isEqualTo(new LockOutcome.Held());

        RestoreStatusDraft draft = RestoreStatusDraft.of(over, Clock.systemUTC());
        draft.finish(RestorePhase.FAILED, Reason.BOOT_FAILED, "over");
        new RestoreStatusStore(fixture.installed().controller()).write(over, draft);
        assertThat(locks.acquire(fixture.target(), lockOf(fixture.pinned()))).isEqualTo(new LockOutcome.Held());
    }

    private static RestoreLock lockOf(EtcdRestore restore) {
        return RestoreContext.lock(restore);
    }
}
