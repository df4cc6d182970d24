package dev.rekindle.controller.kube;

import io.fabric8.kubernetes.api.model.ListOptionsBuilder;
import io.fabric8.kubernetes.api.model.OwnerReference;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientException;
import io.fabric8.kubernetes.client.dsl.base.ResourceDefinitionContext;
import java.net.HttpURLConnection;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** The EtcdCluster CRD of etcd-operator, which may not be installed. */
public final class EtcdClusters {
    public static final String KIND = "EtcdCluster";

    public static final String API_VERSION = "operator.etcd.io/v1alpha1";

    /** Includes the plural to avoid API discovery, which fails like a lost connection if the CRD is missing. */
    public static final ResourceDefinitionContext CONTEXT = PodOwners.resource(API_VERSION, KIND, "etcdclusters", true);

    private EtcdClusters() {}

    /** Returns whether the CRD is served. Queries one namespace, because the controller may lack access to others. */
    public static boolean areServed(KubernetesClient client, String namespace) {
        try {
            client.genericKubernetesResources(CONTEXT)
                    .inNamespace(namespace)
                    .list(new ListOptionsBuilder().withLimit(1L).build());
            return true;
        } catch (KubernetesClientException e) {
            if (e.getCode() == HttpURLConnection.HTTP_NOT_FOUND) {
                return false;
            }
            throw e;
        }
    }

    /** Returns whether an owner is an EtcdMember of a cluster. In the operator's newest layout, these own the pods and claims. */
    public static boolean isMember(OwnerReference owner, String cluster) {
        return owner.getKind().equals(PodOwners.ETCD_MEMBER)
                && owner.getApiVersion().startsWith("operator.etcd.io/")
                && owner.getName().matches(Pattern.quote(cluster) + "-[0-9]+");
    }

    /** Returns whether the installed operator has EtcdMembers. API discovery needs no special permission. */
    public static boolean areMembersServed(KubernetesClient client) {
        return Stream.ofNullable(client.getApiResources(API_VERSION))
                .flatMap(served -> served.getResources().stream())
                .anyMatch(resource -> PodOwners.ETCD_MEMBER.equals(resource.getKind()));
    }
}
