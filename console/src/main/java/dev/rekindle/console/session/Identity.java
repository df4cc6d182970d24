package dev.rekindle.console.session;

import dev.rekindle.kubectl.cluster.Cluster;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * A user and their connection to the API server.
 *
 * @param name as the API server reports it
 * @param namespace the one to show first; empty for all
 */
public record Identity(Cluster cluster, String name, Optional<String> namespace) {
    private static final Pattern SERVICE_ACCOUNT = Pattern.compile("system:serviceaccount:([^:]+):.*");

    /** Asks the API server who the user is. Users who may not list all backups start in their own namespace. */
    public static Identity of(Cluster cluster, Optional<String> chosenNamespace) {
        String name = cluster.post(
                        "/apis/authentication.k8s.io/v1/selfsubjectreviews",
                        Map.of("apiVersion", "authentication.k8s.io/v1", "kind", "SelfSubjectReview"))
                .at("/status/userInfo/username")
                .asText("unknown");
        Matcher account = SERVICE_ACCOUNT.matcher(name);
        return new Identity(
                cluster,
                name,
                chosenNamespace.or(
                        () -> Permission.of("list", "etcdbackups", "", "").isGranted(cluster)
                                ? Optional.empty()
                                : Optional.of(account.matches() ? account.group(1) : cluster.namespace())));
    }
}
