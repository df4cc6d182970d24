package dev.rekindle.kubectl.view;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.rekindle.common.names.ControlPlaneNames;
import dev.rekindle.kubectl.cluster.Cluster;
import dev.rekindle.kubectl.failure.PluginException;
import java.net.URLEncoder;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Supplier;

/**
 * Lists resources in one namespace or in all.
 *
 * @param namespace empty for all namespaces, and for cluster-scoped resources
 */
public record Scope(Cluster cluster, Optional<String> namespace) {
    private static final int PAGE_SIZE = 500;

    public static Scope all(Cluster cluster) {
        return new Scope(cluster, Optional.empty());
    }

    /** Returns the namespace of the control plane's schedule and backups. */
    public static Scope ofNodes(Cluster cluster) {
        return new Scope(cluster, Optional.of(ControlPlaneNames.NAMESPACE));
    }

    /** Returns the result of a query, or empty if the user lacks the right. */
    public static <T> Optional<T> ifAllowed(Supplier<T> query) {
        try {
            return Optional.of(query.get());
        } catch (PluginException e) {
            if (e.reason().equals("Forbidden")) {
                return Optional.empty();
            }
            throw e;
        }
    }

    public List<Resource> list(String api, String plural) {
        return list(api, plural, "", Function.identity());
    }

    /** Lists page by page, and keeps only the summaries in memory. A kind that is not served has no objects. */
    public <T> List<T> list(String api, String plural, String labelSelector, Function<Resource, T> summary) {
        String path = api + namespace.map(name -> "/namespaces/" + name).orElse("") + "/" + plural + "?limit="
                + PAGE_SIZE + "&labelSelector=" + URLEncoder.encode(labelSelector, UTF_8);
        var items = new ArrayList<T>();
        String next = "";
        do {
            var page = new Resource(cluster.get(path + "&continue=" + URLEncoder.encode(next, UTF_8)));
            page.each("/items").map(summary).forEach(items::add);
            next = page.text("/metadata/continue");
        } while (!next.isEmpty());
        return items;
    }

    /** Rejects a mistyped namespace, whose lists are merely empty. */
    void requireExists() {
        namespace.ifPresent(name -> {
            if (ifAllowed(() -> cluster.get("/api/v1/namespaces/" + name).isMissingNode())
                    .orElse(false)) {
                throw PluginException.notFound(
                        "there is no namespace '" + name + "' in context '" + cluster.context() + "'",
                        "kubectl get namespaces");
            }
        });
    }
}
