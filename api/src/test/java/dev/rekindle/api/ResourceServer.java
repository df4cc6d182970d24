package dev.rekindle.api;

import com.fasterxml.jackson.databind.JsonNode;
import dev.rekindle.api.crd.GeneratedCrds;
import dev.rekindle.testing.Await;
import dev.rekindle.testing.Command;
import dev.rekindle.testing.CommandResult;
import dev.rekindle.testing.TestCache;
import dev.rekindle.testing.kubernetes.KubernetesApi;
import dev.rekindle.testing.kubernetes.TestNamespace;
import io.fabric8.kubernetes.api.model.StatusCause;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientException;
import io.fabric8.kubernetes.client.utils.Serialization;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.Callable;

/** A real API server with Rekindle's CRDs, accessed by HTTP and {@code kubectl}. */
final class ResourceServer {
    private static final Duration SOON = Duration.ofSeconds(60);

    /** A note that the server adds when it stops validating early. It is not an error. */
    private static final String STOPPED_EARLY = "some validation rules were not checked";

    private final KubernetesApi api;
    private final KubernetesClient client;
    private final TestNamespace namespace;
    private boolean installed;

    private ResourceServer(KubernetesApi api, KubernetesClient client, TestNamespace namespace) {
        this.api = api;
        this.client = client;
        this.namespace = namespace;
    }

    /** A validation error. The field is empty if the error concerns the whole request. */
    record ValidationError(String field, String message) {}

    /** Applies the committed CRDs, and waits until they are served. */
    static ResourceServer install(KubernetesApi api, KubernetesClient client, TestNamespace namespace) {
        var server = new ResourceServer(api, client, namespace);
        server.kubectl("apply", "--server-side", "-k", GeneratedCrds.COMMITTED.toString())
                .orFail();
        for (String name : GeneratedCrds.trees().keySet()) {
            Await.until(name + " to be served", SOON, () -> server.isServed(name));
        }
        server.installed = true;
        return server;
    }

    private boolean isServed(String name) {
        JsonNode crd = crd(name);
        String version = "/apis/" + crd.at("/spec/group").asText() + "/v1alpha1";
        String plural = crd.at("/spec/names/plural").asText();
        // kubectl needs the discovery document, which is updated later.
        return isTrue(crd, "Established")
                && refusals(() -> client.raw(version + "/" + plural, "GET", null))
                        .isEmpty()
                && String.valueOf(client.raw(version)).contains("\"" + plural + "\"");
    }

    static boolean isTrue(JsonNode crd, String condition) {
        for (JsonNode one : crd.at("/status/conditions")) {
            if (one.path("type").asText().equals(condition)) {
                return one.path("status").asText().equals("True");
            }
        }
        return false;
    }

    JsonNode crd(String name) {
        return tree(
                Objects.requireNonNull(client.raw("/apis/apiextensions.k8s.io/v1/customresourcedefinitions/" + name)));
    }

    /** Runs kubectl as the administrator, in the namespace of the test. */
    CommandResult kubectl(String... arguments) {
        return kubectl(List.of("--namespace", namespace.name()), arguments);
    }

    /** Runs kubectl without a namespace flag. */
    CommandResult kubectlAnywhere(String... arguments) {
        return kubectl(List.of(), arguments);
    }

    private CommandResult kubectl(List<String> more, String... arguments) {
        return Command.of(TestCache.binary("kube-api", "kubectl"), arguments)
                .with(more)
                .environment("KUBECACHEDIR", discoveryCache().toString())
                .environment("KUBECONFIG", api.server().kubeconfig(api.admin()).toString())
                .within(Duration.ofMinutes(2))
                .run();
    }

    /** Returns a separate discovery cache for kubectl, since one from before the CRDs were installed is stale. */
    private Path discoveryCache() {
        return Path.of("target", "kubectl", namespace.name(), installed ? "after" : "before")
                .toAbsolutePath();
    }

    /** Returns the validation errors for creating the object. */
    List<ValidationError> refusalsToCreate(JsonNode object) {
        return refusals(() -> client.raw(collection(object) + "?dryRun=All&fieldValidation=Strict", "POST", object));
    }

    /** Returns the validation errors for replacing the object. */
    List<ValidationError> refusalsToReplace(JsonNode object) {
        return refusals(() -> client.raw(path(object) + "?dryRun=All&fieldValidation=Strict", "PUT", object));
    }

    /** Creates an object, and returns the stored version. */
    JsonNode create(JsonNode object) {
        return tree(Objects.requireNonNull(client.raw(collection(object) + "?fieldValidation=Strict", "POST", object)));
    }

    /** Replaces an object or, with {@code /status}, its status. */
    JsonNode replace(JsonNode object, String subresource) {
        return tree(Objects.requireNonNull(
                client.raw(path(object) + subresource + "?fieldValidation=Strict", "PUT", object)));
    }

    JsonNode get(JsonNode object) {
        return tree(Objects.requireNonNull(client.raw(path(object))));
    }

    /** Deletes a cluster-scoped object, which outlives the test's namespace. */
    void delete(JsonNode object) {
        // raw() in fabric8 7.5.2 sends a GET if there is no body.
        client.genericKubernetesResources(
                        object.path("apiVersion").asText(), object.path("kind").asText())
                .withName(object.at("/metadata/name").asText())
                .delete();
    }

    private static List<ValidationError> refusals(Callable<?> request) {
        try {
            request.call();
            return List.of();
        } catch (KubernetesClientException e) {
            return refusals(e);
        } catch (Exception e) {
            throw new AssertionError(e);
        }
    }

    private static List<ValidationError> refusals(KubernetesClientException refused) {
        var status = refused.getStatus();
        if (status == null
                || status.getDetails() == null
                || status.getDetails().getCauses().isEmpty()) {
            return List.of(new ValidationError("", status == null ? refused.toString() : status.getMessage()));
        }
        return status.getDetails().getCauses().stream()
                .filter(cause -> !cause.getMessage().contains(STOPPED_EARLY))
                .map(ResourceServer::refusal)
                .toList();
    }

    private static ValidationError refusal(StatusCause cause) {
        return new ValidationError(
                Objects.requireNonNullElse(cause.getField(), "").replace("<nil>", ""), cause.getMessage());
    }

    private String path(JsonNode object) {
        return collection(object) + "/" + object.at("/metadata/name").asText();
    }

    private String collection(JsonNode object) {
        String kind = object.path("kind").asText();
        String where = isClusterScoped(object) ? "" : "/namespaces/" + namespace.name();
        String plural = (kind.toLowerCase(Locale.ROOT) + "s").replaceFirst("ys$", "ies");
        return "/apis/" + object.path("apiVersion").asText() + where + "/" + plural;
    }

    static boolean isClusterScoped(JsonNode object) {
        return Set.of("EtcdBackupDestination", "EtcdBackupPolicy")
                .contains(object.path("kind").asText());
    }

    private static JsonNode tree(String json) {
        return Serialization.unmarshal(json, JsonNode.class);
    }
}
