package dev.rekindle.policy;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rekindle.testing.Await;
import dev.rekindle.testing.kubernetes.ApiServer;
import dev.rekindle.testing.kubernetes.KubernetesApi;
import dev.rekindle.testing.kubernetes.TestNamespace;
import io.fabric8.kubernetes.api.model.Container;
import io.fabric8.kubernetes.api.model.Pod;
import java.time.Duration;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests other mutating policies that run before or after Rekindle's. All policies are invoked twice. */
@ApiServer
class ReinvocationIT {
    private static final SamplePod SHAPE = SamplePod.CHART;

    private AdmissionFixture policies;

    @BeforeEach
    void install(KubernetesApi api, TestNamespace namespace) {
        policies = AdmissionFixture.install(api, namespace);
    }

    @ParameterizedTest
    @ValueSource(strings = {"aaa", "zzz"})
    void coexistsWithAnotherInitContainer(String first) {
        try (OtherPolicy _ = installOtherPolicy(
                first,
                "JSONPatch{op: \"add\", path: \"/spec/initContainers/-\", value: Object.spec.initContainers{name: \"meddler\", image: \"x\"}}")) {
            policies.injection(TestInjection.of(SHAPE), SHAPE);

            Pod pod = policies.dryRun(SHAPE.pod());

            assertThat(pod.getSpec().getInitContainers())
                    .extracting(Container::getName)
                    .containsExactlyInAnyOrder("volume-permissions", AdmissionFixture.LOCALIZE, "meddler");
        }
    }

    /** In either order, the init container gets etcd's final arguments, or the pod is rejected. */
    @ParameterizedTest
    @ValueSource(strings = {"aaa", "zzz"})
    void copiesAddedEtcdArgumentOrRejectsPod(String first) {
        policies.injection(TestInjection.of(SHAPE), SHAPE);
        try (OtherPolicy _ = installOtherPolicy(
                first,
                "JSONPatch{op: \"add\", path: \"/spec/containers/1/args/-\", value: \"--data-dir=/data/moved\"}")) {
            String refusal = policies.rejection(SHAPE.pod());

            if (refusal.isEmpty()) {
                Pod pod = policies.dryRun(SHAPE.pod());
                assertThat(InjectedPods.etcd(pod).getArgs()).endsWith("--data-dir=/data/moved");
                assertThat(InjectedPods.container(pod).getArgs()).endsWith("--data-dir=/data/moved");
            } else {
                assertThat(refusal).contains("was changed after restore-localize had been given it");
            }
        }
    }

    /** Installs a third-party policy for the test's namespace until the result is closed. */
    private OtherPolicy installOtherPolicy(String first, String patch) {
        var meddler = new OtherPolicy(policies, first + "-" + policies.namespace());
        policies.apply("""
                apiVersion: admissionregistration.k8s.io/v1
                kind: MutatingAdmissionPolicy
                metadata: {name: "%1$s"}
                spec:
                  failurePolicy: Fail
                  reinvocationPolicy: IfNeeded
                  matchConstraints:
                    namespaceSelector: {matchLabels: {kubernetes.io/metadata.name: "%2$s"}}
                    resourceRules: [{apiGroups: [""], apiVersions: [v1], operations: [CREATE], resources: [pods]}]
                  matchConditions:
                  - {name: once, expression: "!object.metadata.?annotations[?'meddled'].hasValue()"}
                  mutations:
                  - patchType: JSONPatch
                    jsonPatch:
                      expression: >-
                        [JSONPatch{op: "add", path: "/metadata/annotations", value: {"meddled": "yes"}}, %3$s]
                ---
                apiVersion: admissionregistration.k8s.io/v1
                kind: MutatingAdmissionPolicyBinding
                metadata: {name: "%1$s"}
                spec: {policyName: "%1$s"}
                """.formatted(meddler.name(), policies.namespace(), patch));
        Pod probe = SHAPE.pod();
        probe.getMetadata().setName("unrelated");
        Await.until(
                meddler.name() + " to be in force",
                Duration.ofSeconds(60),
                () -> "yes"
                        .equals(policies.dryRun(probe)
                                .getMetadata()
                                .getAnnotations()
                                .get("meddled")));
        return meddler;
    }

    private record OtherPolicy(AdmissionFixture policies, String name) implements AutoCloseable {
        @Override
        public void close() {
            String version = "admissionregistration.k8s.io/v1";
            policies.delete(policies.admin(), version, "MutatingAdmissionPolicyBinding", name);
            policies.delete(policies.admin(), version, "MutatingAdmissionPolicy", name);
        }
    }
}
