package dev.rekindle.controller.protection;

import dev.rekindle.controller.kube.Install;
import io.fabric8.kubernetes.api.model.Namespace;
import io.fabric8.kubernetes.api.model.rbac.RoleBindingBuilder;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientException;
import java.net.HttpURLConnection;

/** Lets the controller into namespaces where it has found an etcd, as {@code config/namespace} does by hand; the right to do so comes with {@code config/protection}. */
final class Entry {
    private static final String ACCOUNT = "rekindle-controller";
    private static final String RBAC = "rbac.authorization.k8s.io";

    private final KubernetesClient client;
    private final Install install;

    Entry(KubernetesClient client, Install install) {
        this.client = client;
        this.install = install;
    }

    /**
     * Creates the RoleBinding of {@code config/namespace}, with permission from {@code config/protection}. Returns true
     * if it is new, and so may not be effective yet.
     */
    boolean open(String namespace) {
        try {
            client.resource(new RoleBindingBuilder()
                            .withNewMetadata()
                            .withName(ACCOUNT)
                            .withNamespace(namespace)
                            .endMetadata()
                            .withNewRoleRef(RBAC, "ClusterRole", "rekindle-enabled-namespace")
                            .addNewSubject("", "ServiceAccount", ACCOUNT, install.namespace())
                            .build())
                    .create();
            return true;
        } catch (KubernetesClientException e) {
            if (e.getCode() == HttpURLConnection.HTTP_CONFLICT) {
                return false;
            }
            throw e;
        }
    }

    boolean isClosing(String namespace) {
        Namespace found = client.namespaces().withName(namespace).get();
        return found == null || found.getMetadata().getDeletionTimestamp() != null;
    }
}
