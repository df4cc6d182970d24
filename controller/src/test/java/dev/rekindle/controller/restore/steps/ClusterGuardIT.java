package dev.rekindle.controller.restore.steps;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rekindle.api.internal.BootstrapGuard;
import dev.rekindle.api.internal.PodOwner;
import dev.rekindle.controller.restore.state.ClusterGuard;
import dev.rekindle.controller.restore.target.EtcdSettings;
import dev.rekindle.controller.restore.target.ObservedTarget;
import dev.rekindle.controller.restore.target.ObservedTarget.LayoutSource;
import dev.rekindle.controller.restore.target.ObservedTarget.OwnerLayout;
import dev.rekindle.controller.restore.target.ObservedTarget.TargetPresence;
import dev.rekindle.controller.restore.target.Targets.TargetReference;
import dev.rekindle.testing.Core;
import dev.rekindle.testing.kubernetes.ApiServer;
import dev.rekindle.testing.kubernetes.KubernetesApi;
import dev.rekindle.testing.kubernetes.TestNamespace;
import io.fabric8.kubernetes.api.model.Pod;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** An existing guard during another restore of its cluster. */
@ApiServer
@Core
class ClusterGuardIT {
    private static final String MEMBERS = "ec-0=http://ec-0:2380,ec-1=http://ec-1:2380";

    private InstalledApi installed;
    private ClusterGuard guard;

    @BeforeEach
    void prepare(KubernetesApi api, TestNamespace namespace) {
        installed = InstalledApi.complete(api, namespace);
        guard = new ClusterGuard(installed.controller());
    }

    @Test
    void clearsMemberListBeforeScaleOut() {
        guard.ensure(cluster("first"), Optional.of(MEMBERS));

        guard.clearMembers(cluster("first"));

        assertThat(written().getSpec().initialCluster()).isNull();
        assertThat(guard.exists(cluster("first"))).isTrue();
    }

    @Test
    void leavesGuardOfAnotherClusterUnchanged() {
        guard.ensure(cluster("first"), Optional.of(MEMBERS));

        guard.clearMembers(cluster("second"));

        assertThat(written().getSpec().initialCluster()).isEqualTo(MEMBERS);
    }

    private BootstrapGuard written() {
        return installed
                .admin()
                .resources(BootstrapGuard.class)
                .inNamespace(installed.namespace())
                .withName("ec")
                .get();
    }

    private ObservedTarget cluster(String uid) {
        return new ObservedTarget(
                new TargetReference("operator.etcd.io/v1alpha1", "EtcdCluster", installed.namespace(), "ec"),
                Optional.of(uid),
                OwnerLayout.OPERATOR_BARE_PODS,
                LayoutSource.OBSERVED,
                TargetPresence.IN_PLACE,
                new PodOwner("EtcdCluster", "ec", uid),
                Optional.empty(),
                "etcd",
                2,
                List.of("ec-0", "ec-1"),
                List.of(),
                new Pod(),
                List.of(),
                List.of(),
                EtcdSettings.UNKNOWN,
                Optional.empty(),
                Optional.empty(),
                List.of());
    }
}
