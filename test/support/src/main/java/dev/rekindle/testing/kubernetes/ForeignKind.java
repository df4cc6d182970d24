package dev.rekindle.testing.kubernetes;

import dev.rekindle.testing.Await;
import io.fabric8.kubernetes.client.KubernetesClient;
import java.time.Duration;
import java.util.Locale;

/** The CRD of another product, without a schema. Closing it deletes the CRD, because its presence changes what Rekindle does. */
public record ForeignKind(KubernetesClient admin, String apiVersion, String kind) implements AutoCloseable {
    private static final Duration TIMEOUT = Duration.ofMinutes(2);

    /** Installs a namespaced kind, and waits until it is served. */
    public static ForeignKind install(KubernetesClient admin, String apiVersion, String kind) {
        return install(admin, apiVersion, kind, "Namespaced");
    }

    /** Installs a kind with the scope {@code Namespaced} or {@code Cluster}, and waits until it is served. */
    public static ForeignKind install(KubernetesClient admin, String apiVersion, String kind, String scope) {
        var foreign = new ForeignKind(admin, apiVersion, kind);
        admin.resource("""
                apiVersion: apiextensions.k8s.io/v1
                kind: CustomResourceDefinition
                metadata: {name: %4$s.%1$s}
                spec:
                  group: %1$s
                  scope: %5$s
                  names: {kind: %3$s, plural: %4$s}
                  versions:
                  - {name: %2$s, served: true, storage: true, subresources: {status: {}}, schema: {openAPIV3Schema: {type: object, x-kubernetes-preserve-unknown-fields: true}}}
                """.formatted(foreign.group(), apiVersion.split("/", 2)[1], kind, foreign.plural(), scope))
                .serverSideApply();
        Await.pollSlowly(
                kind + " to be served",
                TIMEOUT,
                () -> foreign.isListed()
                        && admin.raw("/apis/" + apiVersion + "/" + foreign.plural() + "?limit=1") != null);
        return foreign;
    }

    private String group() {
        return apiVersion.split("/", 2)[0];
    }

    private String plural() {
        return kind.toLowerCase(Locale.ROOT) + "s";
    }

    private boolean isListed() {
        return String.valueOf(admin.raw("/apis/" + apiVersion)).contains("\"" + plural() + "\"");
    }

    @Override
    public void close() {
        var definition = admin.apiextensions().v1().customResourceDefinitions().withName(plural() + "." + group());
        definition.delete();
        Await.pollSlowly(kind + " to be gone", TIMEOUT, () -> definition.get() == null && !isListed());
    }
}
