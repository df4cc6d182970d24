package dev.rekindle.policy;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rekindle.testing.Await;
import dev.rekindle.testing.Slow;
import dev.rekindle.testing.kubernetes.ApiServer;
import dev.rekindle.testing.kubernetes.KubernetesApi;
import dev.rekindle.testing.kubernetes.TestNamespace;
import java.time.Duration;
import org.junit.jupiter.api.Test;

/** {@code config/before-1.36} installs on an API server without mutating policies, and the gate works there too. */
@ApiServer(mutation = ApiServer.Mutation.UNKNOWN)
@Slow
class InstallBefore136IT {
    private static final Duration SOON = Duration.ofSeconds(60);

    @Test
    void installsWithoutMutatingPolicies(KubernetesApi api, TestNamespace namespace) {
        AdmissionFixture policies = AdmissionFixture.installBefore136(api, namespace);

        policies.injection(TestInjection.of(SamplePod.PLAIN_FLAGS));

        Await.until(
                "the gate to refuse a pod without the init container",
                SOON,
                () -> policies.rejection(SamplePod.PLAIN_FLAGS.pod())
                        .contains("its init container restore-localize is not there"));
        assertThat(policies.admin()
                        .apps()
                        .deployments()
                        .inNamespace("rekindle-system")
                        .withName("rekindle-controller")
                        .get())
                .isNotNull();
    }
}
