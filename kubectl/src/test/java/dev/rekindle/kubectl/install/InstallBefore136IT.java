package dev.rekindle.kubectl.install;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rekindle.testing.kubernetes.ApiServer;
import dev.rekindle.testing.kubernetes.KubernetesApi;
import dev.rekindle.testing.kubernetes.TestNamespace;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("soak")
@ApiServer(mutation = ApiServer.Mutation.UNKNOWN)
class InstallBefore136IT extends InstallFixture {
    InstallBefore136IT(KubernetesApi server, TestNamespace namespace) {
        super(server, namespace);
    }

    @Test
    void installsAndUninstallsWithoutMutatingPolicies() {
        assertThat(install().orFail().err()).contains("restores only StatefulSets");
        assertThat(api.all(VALIDATING_POLICY)).isNotEmpty();

        plugin.run("uninstall").orFail();

        assertThat(api.all(VALIDATING_POLICY)).isEmpty();
        assertThat(get(ObjectId.SYSTEM_NAMESPACE).isDeleted())
                .as("a namespace without claims or Secrets")
                .isTrue();
    }
}
