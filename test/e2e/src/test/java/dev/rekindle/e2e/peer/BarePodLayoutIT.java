package dev.rekindle.e2e.peer;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rekindle.testing.kubernetes.ApiServer;
import dev.rekindle.testing.kubernetes.TestNamespace;
import io.fabric8.kubernetes.api.model.Container;
import io.fabric8.kubernetes.api.model.PodBuilder;
import io.fabric8.kubernetes.api.model.VolumeMount;
import io.fabric8.kubernetes.client.KubernetesClient;
import java.util.List;
import org.junit.jupiter.api.Test;

/** The contract of upstream's bare-pod layout as seen from the API server, including its hazards. */
@ApiServer
class BarePodLayoutIT {

    @Test
    void bootstrapsClusterFromFirstPod(KubernetesClient client, TestNamespace namespace) {
        try (PeerFixture fixture = fixture(client, namespace, EtcdClusterSpec.of(3, "v3.6.16"))) {
            fixture.step();

            assertThat(fixture.pods()).containsExactly("ec-0");
            assertThat(fixture.pod(0).getSpec().getHostname()).isEqualTo("ec-0");
            assertThat(fixture.pod(0).getSpec().getSubdomain()).isEqualTo("ec");
            assertThat(fixture.pod(0).getMetadata().getAnnotations().get("operator.etcd.io/spec-hash"))
                    .matches("[0-9a-f]{12}");
            Container etcd = fixture.pod(0).getSpec().getContainers().getFirst();
            assertThat(environment(etcd))
                    .contains(
                            "ETCD_INITIAL_CLUSTER_STATE=new",
                            "ETCD_INITIAL_CLUSTER=ec-0=http://ec-0.ec." + namespace + ".svc.cluster.local:2380");
            assertThat(etcd.getVolumeMounts())
                    .filteredOn(mount -> mount.getName().equals("etcd-data"))
                    .singleElement()
                    .extracting(VolumeMount::getMountPath, VolumeMount::getSubPathExpr)
                    .containsExactly("/var/lib/etcd", null);
            assertThat(fixture.claims()).singleElement().satisfies(claim -> {
                assertThat(claim.getMetadata().getName()).isEqualTo("etcd-data-ec-0");
                assertThat(claim.getMetadata().getOwnerReferences())
                        .singleElement()
                        .satisfies(owner -> assertThat(owner.getUid())
                                .isEqualTo(fixture.cluster().getMetadata().getUid()));
            });
            assertThat(client.services()
                            .inNamespace(namespace.name())
                            .withName("ec")
                            .get()
                            .getSpec()
                            .getPublishNotReadyAddresses())
                    .isTrue();
        }
    }

    @Test
    void scalesOneMemberAtATime(KubernetesClient client, TestNamespace namespace) {
        try (PeerFixture fixture = fixture(client, namespace, EtcdClusterSpec.of(3, "v3.6.16"))) {
            fixture.settle();
            assertThat(fixture.pods()).containsExactly("ec-0", "ec-1", "ec-2");
            assertThat(environment(fixture.pod(2).getSpec().getContainers().getFirst()))
                    .contains("ETCD_INITIAL_CLUSTER_STATE=existing");
            fixture.resize(5);
            fixture.settle();
            assertThat(fixture.pods()).hasSize(5);

            fixture.resize(3);
            fixture.settle();

            assertThat(fixture.pods()).containsExactly("ec-0", "ec-1", "ec-2");
            assertThat(fixture.claims()).hasSize(5);
            assertThat(fixture.cluster().getStatus().memberCount()).isEqualTo(3);
        }
    }

    @Test
    void recreatesLostPod(KubernetesClient client, TestNamespace namespace) {
        try (PeerFixture fixture = fixture(client, namespace, EtcdClusterSpec.of(3, "v3.6.16"))) {
            fixture.settle();
            fixture.deletePod(1);

            fixture.settle();

            assertThat(fixture.pods()).containsExactly("ec-0", "ec-1", "ec-2");
        }
    }

    /** An etcd that lost all its pods therefore stays down until someone creates enough for a quorum. */
    @Test
    void createsOnlyFirstPodWithoutQuorum(KubernetesClient client, TestNamespace namespace) {
        try (PeerFixture fixture = fixture(client, namespace, EtcdClusterSpec.of(3, "v3.6.16"))) {
            fixture.settle();
            for (int ordinal = 0; ordinal < 3; ordinal++) {
                fixture.deletePod(ordinal);
            }
            fixture.etcd().disconnect(1);
            fixture.etcd().disconnect(2);

            for (int i = 0; i < 5; i++) {
                fixture.step();
            }
            assertThat(fixture.pods()).containsExactly("ec-0");

            client.resource(new PodBuilder(fixture.pod(0))
                            .editMetadata()
                            .withName("ec-1")
                            .withResourceVersion(null)
                            .endMetadata()
                            .build())
                    .create();
            fixture.etcd().reconnect(1);
            fixture.step();
            assertThat(fixture.pods()).containsExactly("ec-0", "ec-1", "ec-2");
        }
    }

    @Test
    void reportsUnreachableMember(KubernetesClient client, TestNamespace namespace) {
        try (PeerFixture fixture = fixture(client, namespace, EtcdClusterSpec.of(3, "v3.6.16"))) {
            fixture.settle();
            fixture.etcd().disconnect(1);

            fixture.step();

            assertThat(fixture.cluster().getStatus().is("Available")).isTrue();
            assertThat(fixture.cluster().getStatus().is("Degraded")).isTrue();
        }
    }

    @Test
    void deletesOtherMembersIfFirstBootstrapsNewCluster(KubernetesClient client, TestNamespace namespace) {
        try (PeerFixture fixture = fixture(client, namespace, EtcdClusterSpec.of(3, "v3.6.16"))) {
            fixture.settle();
            fixture.deletePod(0);
            fixture.step();
            assertThat(environment(fixture.pod(0).getSpec().getContainers().getFirst()))
                    .contains("ETCD_INITIAL_CLUSTER_STATE=new");

            fixture.etcd().bootstrapAgain();
            fixture.step();
            fixture.step();

            assertThat(fixture.pods()).containsExactly("ec-0");
        }
    }

    @Test
    void servesTlsFromSecrets(KubernetesClient client, TestNamespace namespace) {
        try (PeerFixture fixture =
                fixture(client, namespace, EtcdClusterSpec.of(1, "v3.6.16").withTls())) {
            fixture.step();

            Container etcd = fixture.pod(0).getSpec().getContainers().getFirst();
            assertThat(etcd.getArgs())
                    .contains(
                            "--listen-client-urls=https://0.0.0.0:2379",
                            "--client-cert-auth=true",
                            "--trusted-ca-file=/etc/etcd-certs/server/ca.crt",
                            "--peer-client-cert-auth=true");
            assertThat(etcd.getVolumeMounts())
                    .extracting(VolumeMount::getMountPath)
                    .contains("/etc/etcd-certs/server", "/etc/etcd-certs/peer");
            assertThat(client.secrets()
                            .inNamespace(namespace.name())
                            .withName("ec-server-tls")
                            .get()
                            .getData())
                    .containsOnlyKeys("tls.crt", "tls.key", "ca.crt");
        }
    }

    private static PeerFixture fixture(KubernetesClient client, TestNamespace namespace, EtcdClusterSpec spec) {
        return new PeerFixture(client, namespace.name(), OwnerLayout.BARE_PODS, spec);
    }

    private static List<String> environment(Container container) {
        return container.getEnv().stream()
                .filter(variable -> variable.getValue() != null)
                .map(variable -> variable.getName() + "=" + variable.getValue())
                .toList();
    }
}
