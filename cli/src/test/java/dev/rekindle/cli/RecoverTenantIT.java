package dev.rekindle.cli;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rekindle.testing.Await;
import dev.rekindle.testing.Bytes;
import dev.rekindle.testing.Command;
import dev.rekindle.testing.EtcdApi;
import dev.rekindle.testing.EtcdProcess;
import dev.rekindle.testing.EtcdVersion;
import dev.rekindle.testing.RunningCommand;
import dev.rekindle.testing.Sample;
import dev.rekindle.testing.Slow;
import dev.rekindle.testing.TxnOperation;
import dev.rekindle.testing.fault.TcpFault;
import dev.rekindle.testing.fault.TcpFault.Direction;
import dev.rekindle.testing.fault.TcpFaultProxy;
import java.net.URI;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.FutureTask;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.Gatherers;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.TestInstance.Lifecycle;
import org.junit.jupiter.api.io.TempDir;

/** Takes one of ten tenants back while the others write, connections break, or the process is killed. */
@TestInstance(Lifecycle.PER_CLASS)
class RecoverTenantIT {
    private static final Duration DEADLINE = Duration.ofMinutes(3);
    private static final String TENANT = "/tenants/0/";
    private static final int KEYS = 1000;
    private static final int VALUE_BYTES = 200;
    private static final long LEASE = 7;

    private EtcdProcess etcd;
    private EtcdApi api;
    private Path backup;
    private List<TxnOperation.Put> saved;

    @BeforeAll
    void start(@TempDir Path directory) {
        etcd = EtcdProcess.of(EtcdVersion.V3_6).start();
        api = etcd.api();
        api.leases().grant(Duration.ofHours(1), LEASE);
        fill(TENANT, KEYS, "s", LEASE);
        IntStream.range(1, 10).forEach(tenant -> fill("/tenants/" + tenant + "/", 100, "s", 0));
        backup = directory.resolve("backup.db");
        etcd.etcdctl().snapshotSave(backup);
        saved = contents();
    }

    @AfterAll
    void stop() {
        etcd.close();
    }

    @Test
    void leavesNineTenantsUntouched() throws Exception {
        damage();
        long from = api.revision() + 1;
        var done = new AtomicBoolean();
        var written = new ConcurrentLinkedQueue<String>();
        var load = new FutureTask<>(() -> {
            for (int i = 0; !done.get(); i++) {
                String key = "/tenants/" + (1 + i % 9) + "/" + (i % 200);
                api.put(key, "load");
                written.add(key);
            }
            return api.put("/end", "");
        });
        Thread.ofPlatform().start(load);
        try {
            Await.until("load on all tenants", DEADLINE, () -> written.size() >= 9);
            assertThat(CommandLineRun.of(command(etcd.clientUrl())).orFail().out())
                    .contains("900 created, 100 replaced, 100 deleted.");
        } finally {
            done.set(true);
        }
        load.get();

        assertThat(contents()).isEqualTo(saved);
        try (RunningCommand watch = Command.of(etcd.version().binaries().etcdctl())
                .with(List.of("--endpoints", etcd.clientUrl(), "watch", "--prefix", "/", "--rev=" + from))
                .start()) {
            Await.until("the last event", DEADLINE, () -> watch.output().contains("/end"));
            assertThat(watch.output().lines().filter(line -> line.matches("/tenants/[1-9].*")))
                    .containsExactlyElementsOf(written);
        }
    }

    @Test
    void writesOnceIfAnAnswerIsLost() {
        api.deletePrefix(TENANT);
        try (TcpFaultProxy proxy = proxy().arm(TcpFault.reset(Direction.TO_CLIENT, 3000))) {
            assertThat(CommandLineRun.of(command(proxy.url())).orFail().out()).contains("1000 created.");
            assertThat(proxy.injectedFaults()).isOne();
        }
        assertThat(api.list(TENANT)).hasSize(KEYS).allMatch(kv -> kv.version() == 1);
    }

    @Test
    void readsLargeValuesThatFollowSmallOnes() {
        damage();
        IntStream.range(0, 18).forEach(i -> api.put(TENANT + "new/" + (80 + i), "x".repeat(1 << 20)));
        CommandLineRun.of(command(etcd.clientUrl())).orFail();
        assertThat(contents()).isEqualTo(saved);
    }

    @Slow
    @Test
    void continuesAfterKills() {
        Sample.oneIn(10).of(IntStream.range(0, 20).boxed().toList()).forEach(this::killAndContinue);
    }

    /** Holds the process at a byte between its first and last transaction, so that load cannot move the moment. */
    private void killAndContinue(int moment) {
        damage();
        long before = api.revision();
        try (TcpFaultProxy proxy = proxy().arm(TcpFault.freeze(Direction.TO_SERVER, 40_000 + 10_900L * moment));
                RunningCommand running =
                        RealProcess.command(command(proxy.url())).start()) {
            Await.until("moment " + moment, DEADLINE, () -> proxy.injectedFaults() > 0, running::output);
            running.process().destroyForcibly().onExit().join();
        }
        assertThat(api.revision()).isGreaterThan(before);
        assertThat(contents()).isNotEqualTo(saved);

        CommandLineRun.of(command(etcd.clientUrl())).orFail();
        assertThat(contents()).as("after moment %d", moment).isEqualTo(saved);
    }

    private void damage() {
        api.leases().ids().forEach(api.leases()::revoke);
        api.deletePrefix(TENANT);
        fill(TENANT, 100, "c", 0);
        fill(TENANT + "new/", 100, "n", 0);
    }

    /** Writes keys, every tenth with the lease. */
    private void fill(String prefix, int keys, String letter, long lease) {
        IntStream.range(0, keys)
                .<TxnOperation>mapToObj(i -> new TxnOperation.Put(
                        Bytes.of(prefix + i), Bytes.of(letter.repeat(VALUE_BYTES) + i), i % 10 == 0 ? lease : 0))
                .gather(Gatherers.windowFixed(EtcdApi.MAX_TXN_OPERATIONS))
                .forEach(api::txn);
    }

    private List<TxnOperation.Put> contents() {
        return api.list(TENANT).stream()
                .map(kv -> new TxnOperation.Put(kv.key(), kv.value(), kv.lease()))
                .toList();
    }

    private TcpFaultProxy proxy() {
        return TcpFaultProxy.inFrontOf(URI.create(etcd.clientUrl()).getPort());
    }

    private Object[] command(String endpoint) {
        return new Object[] {
            "recover",
            "--file",
            backup,
            "--endpoints",
            endpoint,
            "--prefix",
            TENANT,
            "--exact",
            "--confirm-deletions=100",
            "--apply"
        };
    }
}
