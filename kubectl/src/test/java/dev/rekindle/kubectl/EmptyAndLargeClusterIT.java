package dev.rekindle.kubectl;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rekindle.testing.CommandResult;
import dev.rekindle.testing.kubernetes.ApiServer;
import dev.rekindle.testing.kubernetes.KubernetesApi;
import dev.rekindle.testing.kubernetes.TestNamespace;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The audit log gives this class an API server of its own, which starts without CRDs. */
@Tag("soak")
@ApiServer(audit = ApiServer.Audit.SERVICE_ACCOUNTS, mutation = ApiServer.Mutation.IGNORED)
class EmptyAndLargeClusterIT {
    @Test
    void reportsMissingCrdsAndThenReadsSeveralPages(KubernetesApi api, TestNamespace namespace) {
        for (String command : List.of("status", "list", "destinations")) {
            CommandResult result = PluginFixture.bare(api, namespace).run(command);
            assertThat(result.exit()).isEqualTo(30);
            assertThat(result.err()).contains("CRDs are missing", "next: kubectl rekindle install");
        }

        PluginFixture plugin = PluginFixture.installed(api, namespace);
        var reports = new Reports(plugin);
        String label = reports.schedule("etcd", false, Reports.succeeded("b0"));
        IntStream.range(0, 501).forEach(age -> reports.backup("b" + age, "etcd", label, Reports.completed(age)));

        assertThat(plugin.run("list", "-o", "json").json().path("items")).hasSize(501);
        assertThat(plugin.run("status").out()).containsPattern("Protected +b0 ");
    }
}
