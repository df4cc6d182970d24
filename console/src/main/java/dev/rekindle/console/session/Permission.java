package dev.rekindle.console.session;

import dev.rekindle.common.names.ControlPlaneNames;
import dev.rekindle.kubectl.cluster.Cluster;
import java.util.Map;
import java.util.Set;

/**
 * A verb on a resource. The console asks only to decide which buttons to show; the API server checks each change.
 *
 * @param namespace empty for all
 * @param name empty for all
 */
public record Permission(String verb, String group, String resource, String namespace, String name) {

    /** What admission demands in addition for each change in the nodes' namespace. */
    public static final Permission CONTROL_PLANE = of(ControlPlaneNames.VERB, "controlplanes", "", "");

    /** Returns a permission on one of Rekindle's own kinds. */
    public static Permission of(String verb, String resource, String namespace, String name) {
        return new Permission(verb, "rekindle.dev", resource, namespace, name);
    }

    public boolean changesControlPlane() {
        return namespace.equals(ControlPlaneNames.NAMESPACE)
                && Set.of("create", "patch", "delete").contains(verb);
    }

    public boolean isGranted(Cluster cluster) {
        Map<String, String> attributes =
                Map.of("verb", verb, "group", group, "resource", resource, "namespace", namespace, "name", name);
        return cluster.post(
                        "/apis/authorization.k8s.io/v1/selfsubjectaccessreviews",
                        Map.of(
                                "apiVersion",
                                "authorization.k8s.io/v1",
                                "kind",
                                "SelfSubjectAccessReview",
                                "spec",
                                Map.of("resourceAttributes", attributes)))
                .at("/status/allowed")
                .asBoolean();
    }
}
