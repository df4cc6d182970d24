package dev.rekindle.policy;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rekindle.testing.Await;
import dev.rekindle.testing.Slow;
import dev.rekindle.testing.kubernetes.ApiServer;
import dev.rekindle.testing.kubernetes.ApiUser;
import dev.rekindle.testing.kubernetes.KubernetesApi;
import dev.rekindle.testing.kubernetes.TestNamespace;
import io.fabric8.kubernetes.api.model.GenericKubernetesResource;
import io.fabric8.kubernetes.api.model.rbac.RoleBinding;
import io.fabric8.kubernetes.api.model.rbac.RoleBindingBuilder;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientException;
import java.time.Duration;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Tests the objects and permissions that {@code config/protection} adds. */
@ApiServer
@Slow
class ProtectionInstallIT {
    private static final Duration SOON = Duration.ofSeconds(60);
    private static final String API = "rekindle.dev/v1alpha1";

    private KubernetesClient admin;
    private KubernetesClient controller;
    private TestNamespace namespace;
    private AdmissionFixture policies;

    @BeforeEach
    void install(KubernetesApi api, TestNamespace namespace) {
        this.admin = api.client();
        this.namespace = namespace;
        this.policies = AdmissionFixture.installAll(api, namespace);
        ApiUser account = api.serviceAccount("rekindle-system", "rekindle-controller");
        this.controller = api.server().client(account);
        policies.applyDirectory("protection", "");
        Await.until("the controller's rights", SOON, () -> mayLookEverywhere(controller));
    }

    /** Other tests on this server expect an install without it. */
    @AfterEach
    void remove() {
        admin.rbac().clusterRoleBindings().withName("rekindle-protection").delete();
        admin.rbac().clusterRoles().withName("rekindle-protection").delete();
        admin.rbac()
                .roleBindings()
                .inNamespace("kube-system")
                .withName("rekindle-protection")
                .delete();
        admin.rbac()
                .roles()
                .inNamespace("kube-system")
                .withName("rekindle-protection")
                .delete();
        policies.delete(admin, API, "EtcdBackupPolicy", "default");
        policies.delete(admin, API, "EtcdBackupDestination", "default");
        Await.until("the rights to be gone", SOON, () -> !mayLookEverywhere(controller));
    }

    private static boolean mayLookEverywhere(KubernetesClient client) {
        try {
            client.apps().statefulSets().inAnyNamespace().list();
            return true;
        } catch (KubernetesClientException refused) {
            return false;
        }
    }

    @Test
    void installsPolicyAndDestinationForAllNamespacesIdempotently() {
        GenericKubernetesResource policy = only("EtcdBackupPolicy");

        policies.applyDirectory("protection", "");

        assertThat(only("EtcdBackupPolicy")).isEqualTo(policy);
        assertThat(policy.<String>get("spec", "destination", "name"))
                .isEqualTo(only("EtcdBackupDestination").getMetadata().getName());
        assertThat(policy.<String>get("spec", "namespaces", "from")).isEqualTo("All");
        assertThat(policy.<Integer>get("spec", "retention", "keepHourly")).isPositive();
        String claim = only("EtcdBackupDestination").get("spec", "pvc", "claimName");
        assertThat(admin.persistentVolumeClaims()
                        .inNamespace("rekindle-system")
                        .withName(claim)
                        .get())
                .isNotNull();
    }

    private GenericKubernetesResource only(String kind) {
        return admin.genericKubernetesResources(API, kind).withName("default").require();
    }

    @Test
    void controllerCanBindItsNamespaceRole() {
        assertThat(AdmissionFixture.rejection(() -> controller
                        .secrets()
                        .inNamespace(namespace.name())
                        .withName("any")
                        .get()))
                .contains("forbidden");

        controller.resource(binding("rekindle-enabled-namespace")).create();

        Await.until(
                "the right to be in force",
                SOON,
                () -> AdmissionFixture.rejection(() -> controller
                                .secrets()
                                .inNamespace(namespace.name())
                                .withName("any")
                                .get())
                        .isEmpty());
    }

    @Test
    void controllerCannotBindOtherRoles() {
        assertThat(AdmissionFixture.rejection(
                        () -> controller.resource(binding("cluster-admin")).create()))
                .contains("attempting to grant RBAC permissions not currently held");
        assertThat(AdmissionFixture.rejection(
                        () -> controller.resource(binding("rekindle-restore")).create()))
                .contains("attempting to grant RBAC permissions not currently held");
        assertThat(AdmissionFixture.rejection(
                        () -> controller.secrets().inAnyNamespace().list()))
                .contains("forbidden");
    }

    private RoleBinding binding(String role) {
        return new RoleBindingBuilder()
                .withNewMetadata()
                .withName("rekindle-controller")
                .withNamespace(namespace.name())
                .endMetadata()
                .withNewRoleRef("rbac.authorization.k8s.io", "ClusterRole", role)
                .addNewSubject("", "ServiceAccount", "rekindle-controller", "rekindle-system")
                .build();
    }
}
