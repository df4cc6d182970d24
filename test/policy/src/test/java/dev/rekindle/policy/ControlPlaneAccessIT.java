package dev.rekindle.policy;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rekindle.testing.Await;
import dev.rekindle.testing.Slow;
import dev.rekindle.testing.kubernetes.ApiServer;
import dev.rekindle.testing.kubernetes.KubernetesApi;
import dev.rekindle.testing.kubernetes.TestNamespace;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.client.dsl.Resource;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The rules that hold even for an administrator. {@link AccessPageIT} tries each role. */
@ApiServer
@Slow
class ControlPlaneAccessIT {
    private static final String NODES = ControlPlaneProbes.NODES;

    @Test
    void refusesWhatNoNodeWouldDo(KubernetesApi api, TestNamespace namespace) {
        AdmissionFixture policies = AdmissionFixture.installAll(api, namespace);
        policies.applyDirectory("control-plane", "");

        assertRefusals(policies);
    }

    /** Has a server of its own, since nothing there finishes the deletion of a namespace. */
    @Tag("soak")
    @Test
    void namespaceCanBeDeletedAlsoWithoutMutatingPolicies() {
        try (var api = KubernetesApi.startEmpty(ApiServer.Mutation.UNKNOWN)) {
            api.client()
                    .resource(
                            "{\"apiVersion\": \"v1\", \"kind\": \"ServiceAccount\", \"metadata\": {\"name\": \"default\"}}")
                    .inNamespace("default")
                    .serverSideApply();
            AdmissionFixture policies = AdmissionFixture.installBefore136(api, new TestNamespace("default"));
            policies.applyDirectory("control-plane", "");
            assertRefusals(policies);
            var admin = new ControlPlaneProbes(api.client());
            admin.prepare();
            var controller =
                    new ControlPlaneProbes(policies.as(api.serviceAccount("rekindle-system", "rekindle-controller")));
            assertThat(controller.allowed()).containsExactly("sees them");
            assertThat(new ControlPlaneProbes(policies.as(api.serviceAccount(NODES, "rekindle-node"))).allowed())
                    .contains("requests one", "reports their state");
            ResourceRequests.patch(
                    admin.backup("taken"), "{\"metadata\": {\"finalizers\": [\"rekindle.dev/backup\"]}}");

            policies.as(api.user("system:serviceaccount:kube-system:namespace-controller"))
                    .genericKubernetesResources("rekindle.dev/v1alpha1", "EtcdBackup")
                    .inNamespace(NODES)
                    .delete();
            Runnable release = ControlPlaneProbes.patch(controller.backup("taken"), "metadata: {finalizers: null}");
            assertThat(AccessProbes.isAllowed(release)).isFalse();
            api.client().namespaces().withName(NODES).delete();
            Await.until("the finalizer to be removable", Duration.ofMinutes(1), () -> AccessProbes.isAllowed(release));
        }
    }

    private static void assertRefusals(AdmissionFixture policies) {
        var admin = new ControlPlaneProbes(policies.admin());
        String team = policies.namespace();
        assertThat(List.of(
                        admin.schedule(team, "control-plane"),
                        admin.resource("EtcdBackup", team, "a", ControlPlaneProbes.SOURCE),
                        admin.resource("EtcdBackup", NODES, "a", ControlPlaneProbes.OTHER_SOURCE)))
                .allSatisfy(
                        object -> assertThat(rejection(object)).contains("belongs in the namespace rekindle-nodes"));
        assertThat(rejection(admin.schedule(NODES, "second"))).contains("only the schedule named control-plane");
        assertThat(rejection(admin.resource(
                        "EtcdRestore",
                        team,
                        "a",
                        "source: {backup: {name: a}}, target: {controlPlane: {}}, existingData: Archive")))
                .contains("rekindle node restore --latest", "kubectl rekindle restore --into control-plane");
        assertThat(rejection(policies.controller().resource("""
                apiVersion: rbac.authorization.k8s.io/v1
                kind: RoleBinding
                metadata: {name: rekindle-controller, namespace: rekindle-nodes}
                roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: rekindle-enabled-namespace}
                subjects: [{kind: ServiceAccount, name: rekindle-controller, namespace: rekindle-system}]
                """))).contains("gets no rights in rekindle-nodes");
    }

    private static String rejection(Resource<HasMetadata> object) {
        return AdmissionFixture.rejection(() -> object.dryRun().create());
    }
}
