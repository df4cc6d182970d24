package dev.rekindle.controller;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rekindle.controller.SimulatedStatefulSet.Owner;
import dev.rekindle.controller.kube.ApiClients;
import dev.rekindle.testing.EtcdProcess;
import dev.rekindle.testing.EtcdVersion;
import dev.rekindle.testing.MemberPlan;
import dev.rekindle.testing.Slow;
import dev.rekindle.testing.fault.TcpFaultProxy;
import dev.rekindle.testing.kubernetes.ApiServer;
import dev.rekindle.testing.kubernetes.KubernetesApi;
import dev.rekindle.testing.kubernetes.TestNamespace;
import dev.rekindle.testing.store.ObjectStore;
import dev.rekindle.testing.store.S3Bucket;
import dev.rekindle.testing.store.StoreServer;
import io.fabric8.kubernetes.client.ConfigBuilder;
import java.time.Duration;
import java.time.Instant;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;

/** The controller keeps working after it loses its connections to the API server, including watches. */
@ApiServer
@Slow
class LostConnectionsIT {
    private static final ApiClients.ClientTimeouts IMPATIENCE =
            new ApiClients.ClientTimeouts(Duration.ofSeconds(2), Duration.ofSeconds(20));

    private static Installation installation;
    private static TcpFaultProxy way;
    private static RunningController controller;
    private static EtcdProcess etcd;
    private static SimulatedStatefulSet set;
    private static String store;

    @BeforeAll
    static void install(KubernetesApi api, TestNamespace namespace, @ObjectStore(StoreServer.MINIO) S3Bucket bucket) {
        installation = Installation.of(api, namespace);
        way = TcpFaultProxy.inFrontOf(api.server().url().getPort());
        controller = RunningController.start(
                ApiClients.of(
                        new ConfigBuilder(installation.controller())
                                .withMasterUrl("https://127.0.0.1:" + way.port())
                                .build(),
                        IMPATIENCE),
                Installation.SYSTEM);
        etcd = EtcdProcess.of(EtcdVersion.V3_6)
                .plan(MemberPlan.loopback("etcd-0"))
                .start();
        etcd.api().put("name", "rekindle");
        set = SimulatedStatefulSet.of(installation, etcd, Owner.NONE);
        store = installation.store(bucket);
    }

    @AfterAll
    static void uninstall() {
        set.close();
        controller.close();
        installation.close();
        way.close();
        etcd.close();
    }

    @Test
    void reconnectsAfterReset() {
        worksAfter(way::resetAll, "reset");
    }

    @Test
    void reconnectsAfterSilentConnectionLoss() {
        worksAfter(way::freezeAll, "frozen");
    }

    private static void worksAfter(Runnable harm, String name) {
        var job = new Workflows(installation);
        job.backUp(name + "-before", "{statefulSet: {name: etcd}}", store);

        long before = way.connections();
        harm.run();
        Instant begun = Instant.now();
        job.backUp(name + "-after", "{statefulSet: {name: etcd}}", store);
        System.out.println(
                "a backup after " + Duration.between(begun, Instant.now()).toMillis() + " ms");

        harm.run();
        begun = Instant.now();
        installation.restore(name, Workflows.inPlace("{backup: {name: " + name + "-before}}", set, ""));
        job.awaitRestore(name);
        System.out.println(
                "a restore after " + Duration.between(begun, Instant.now()).toMillis() + " ms");
        assertThat(way.connections()).as("new ones were made").isGreaterThan(before);
    }
}
