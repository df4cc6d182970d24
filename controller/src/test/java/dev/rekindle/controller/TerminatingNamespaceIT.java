package dev.rekindle.controller;

import dev.rekindle.api.restore.EtcdRestore;
import dev.rekindle.testing.Await;
import dev.rekindle.testing.kubernetes.ApiServer;
import dev.rekindle.testing.kubernetes.KubernetesApi;
import dev.rekindle.testing.kubernetes.TestNamespace;
import io.fabric8.kubernetes.api.model.GenericKubernetesResource;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientBuilder;
import io.fabric8.kubernetes.client.KubernetesClientException;
import java.net.HttpURLConnection;
import java.time.Duration;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** Objects of a terminating namespace are deleted in any order, so the controller may lose its RoleBinding first. */
@ApiServer
class TerminatingNamespaceIT {
    private static final Duration PATIENCE = Duration.ofMinutes(4);
    private static final String NAME = "over";

    @Test
    void isNotHeldByARestoreThatIsOver(KubernetesApi api, TestNamespace namespace) {
        try (var installation = Installation.of(api, namespace);
                KubernetesClient account = new KubernetesClientBuilder()
                        .withConfig(installation.controller())
                        .build();
                RunningController _ = RunningController.start(installation.controller(), Installation.SYSTEM)) {
            installation.restore(NAME, """
                    source: {backup: {name: missing}}
                    target: {statefulSet: {name: missing}}
                    cancel: true
                    """);
            installation.await(
                    EtcdRestore.class,
                    NAME,
                    "to be over",
                    restore -> restore.getStatus() != null
                            && Boolean.TRUE.equals(restore.getStatus().terminal()));
            giveToken(account, namespace);

            KubernetesClient admin = installation.admin();
            admin.rbac()
                    .roleBindings()
                    .inNamespace(namespace.name())
                    .withName("rekindle-controller")
                    .delete();
            Await.until("the rights to be gone", PATIENCE, () -> !mayReadSecrets(account, namespace));
            // No namespace controller runs here, so the namespace stays in Terminating.
            admin.namespaces().withName(namespace.name()).delete();

            installation.delete(EtcdRestore.class, NAME);
        }
    }

    /** A restore with a token may have changed its target, and needs cleanup. */
    private static void giveToken(KubernetesClient account, TestNamespace namespace) {
        GenericKubernetesResource restore = account.genericKubernetesResources("rekindle.dev/v1alpha1", "EtcdRestore")
                .inNamespace(namespace.name())
                .withName(NAME)
                .get();
        Map<String, Object> status = restore.get("status");
        status.put("token", "played");
        account.resource(restore).updateStatus();
    }

    private static boolean mayReadSecrets(KubernetesClient account, TestNamespace namespace) {
        try {
            account.secrets().inNamespace(namespace.name()).withName("any").get();
            return true;
        } catch (KubernetesClientException e) {
            if (e.getCode() == HttpURLConnection.HTTP_FORBIDDEN) {
                return false;
            }
            throw e;
        }
    }
}
