package dev.rekindle.policy;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rekindle.testing.kubernetes.ApiServer;
import dev.rekindle.testing.kubernetes.ApiUser;
import dev.rekindle.testing.kubernetes.ForeignKind;
import dev.rekindle.testing.kubernetes.KubernetesApi;
import dev.rekindle.testing.kubernetes.TestNamespace;
import io.fabric8.kubernetes.api.model.rbac.PolicyRule;
import io.fabric8.kubernetes.api.model.rbac.PolicyRuleBuilder;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Nobody stops a client, pauses an owner or gets a pod through a restore who could not do that directly. */
@ApiServer
class ClientAccessIT {
    private static final String KUBERMATIC = "kubermatic.k8c.io/v1";

    private KubernetesApi api;
    private TestNamespace namespace;
    private AdmissionFixture policies;

    @BeforeEach
    void install(KubernetesApi api, TestNamespace namespace) {
        this.api = api;
        this.namespace = namespace;
        policies = AdmissionFixture.install(api, namespace);
    }

    @Test
    void authorNeedsTheRightToScaleEveryClient() {
        String eight = IntStream.range(0, 8)
                .mapToObj(i -> "{kind: Deployment, name: c" + i + "}")
                .collect(Collectors.joining(", ", "clients: [", "]"));
        ApiUser almost = restorer(
                "almost",
                rule("apps", "deployments/scale", "patch")
                        .edit()
                        .withResourceNames("c0", "c1", "c2", "c3", "c4", "c5", "c6")
                        .build());

        assertThat(restore(almost, "", "clients: [{kind: Deployment, name: c0}]"))
                .isEmpty();
        assertThat(restore(almost, "", eight)).contains("subresource scale");
        assertThat(restore(almost, "", "clients: [{kind: StatefulSet, name: c0}]"))
                .contains("subresource scale");
        assertThat(restore(restorer("all", rule("apps", "deployments/scale", "patch")), "", eight))
                .isEmpty();
    }

    @Test
    void authorNeedsTheRightToPauseAndToCreatePods() {
        ApiUser user = restorer("local", rule("hypershift.openshift.io", "hostedclusters", "patch"));

        assertThat(restore(user, "", "pause: [{kind: HostedCluster, name: shop, namespace: " + namespace.name() + "}]"))
                .isEmpty();
        assertThat(restore(user, "", "pause: [{kind: HostedCluster, name: shop, namespace: clusters}]"))
                .contains("owners that this pauses");
        assertThat(restore(user, "", "pause: [{kind: Cluster, name: shop}]")).contains("owners that this pauses");
        assertThat(restore(user, "memberPod: '{}'", "")).contains("create on pods");
        assertThat(restore(restorer("creator", rule("", "pods", "create")), "memberPod: '{}'", ""))
                .isEmpty();
    }

    @Test
    void undoNeedsTheSameRights() {
        policies.admin()
                .resource(yaml("", "clients: [{kind: Deployment, name: api}]"))
                .create();
        var restore = policies.as(restorer("other", rule("rekindle.dev", "etcdrestores", "get")))
                .genericKubernetesResources("rekindle.dev/v1alpha1", "EtcdRestore")
                .inNamespace(namespace.name())
                .withName("back");

        assertThat(AdmissionFixture.rejection(() -> ResourceRequests.patch(restore, "{\"spec\": {\"undo\": true}}")))
                .contains("subresource scale");
        assertThat(AdmissionFixture.rejection(() -> ResourceRequests.patch(restore, "{\"spec\": {\"cancel\": true}}")))
                .isEmpty();
    }

    @Test
    void controllerOnlyScalesToZeroAndPauses() {
        try (var _ = ForeignKind.install(policies.admin(), KUBERMATIC, "Cluster", "Cluster")) {
            policies.admin()
                    .resource("---\n{apiVersion: " + KUBERMATIC
                            + ", kind: Cluster, metadata: {name: shop}, spec: {version: one}}")
                    .create();
            policies.admin()
                    .resource(
                            "---\n{apiVersion: apps/v1, kind: Deployment, metadata: {name: api}, spec: {replicas: 2, selector: {matchLabels: {a: b}}, template: {metadata: {labels: {a: b}}, spec: {containers: [{name: any, image: any}]}}}}")
                    .inNamespace(namespace.name())
                    .create();
            var cluster = policies.controller()
                    .genericKubernetesResources(KUBERMATIC, "Cluster")
                    .withName("shop");
            var deployment = policies.controller()
                    .apps()
                    .deployments()
                    .inNamespace(namespace.name())
                    .withName("api");

            assertThat(AdmissionFixture.rejection(
                            () -> ResourceRequests.patch(cluster, "{\"spec\": {\"pause\": true}}")))
                    .isEmpty();
            assertThat(AdmissionFixture.rejection(
                            () -> ResourceRequests.patch(cluster, "{\"spec\": {\"version\": \"two\"}}")))
                    .contains("only spec.pause");
            assertThat(AdmissionFixture.rejection(
                            () -> ResourceRequests.patch(deployment, "{\"spec\": {\"replicas\": 0}}")))
                    .contains("changes only annotations");
            assertThat(AdmissionFixture.rejection(() -> deployment.scale(5))).contains("only to zero and back");
            assertThat(AdmissionFixture.rejection(() -> deployment.scale(0))).isEmpty();
        }
    }

    private ApiUser restorer(String name, PolicyRule more) {
        return api.user(
                name + "-" + namespace.name(),
                namespace,
                rule("rekindle.dev", "etcdrestores", "create"),
                rule("rekindle.dev", "etcdrestores", "patch"),
                rule("rekindle.dev", "etcdbackups", "restore"),
                rule("operator.etcd.io", "etcdclusters", "restore"),
                more);
    }

    private String restore(ApiUser user, String target, String spec) {
        return AdmissionFixture.rejection(
                () -> policies.as(user).resource(yaml(target, spec)).dryRun().create());
    }

    private String yaml(String target, String spec) {
        return """
                apiVersion: rekindle.dev/v1alpha1
                kind: EtcdRestore
                metadata: {name: back, namespace: %s}
                spec: {source: {backup: {name: any}}, existingData: Archive, target: {etcdCluster: {name: etcd, %s}}, %s}
                """.formatted(namespace.name(), target, spec);
    }

    private static PolicyRule rule(String group, String resource, String verb) {
        return new PolicyRuleBuilder()
                .withApiGroups(group)
                .withResources(resource)
                .withVerbs(verb)
                .build();
    }
}
