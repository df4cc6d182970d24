package dev.rekindle.kubectl.install;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.rekindle.kubectl.cluster.Cluster;
import io.fabric8.kubernetes.api.model.GenericKubernetesResource;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientException;
import io.fabric8.kubernetes.client.dsl.base.ResourceDefinitionContext;
import java.net.HttpURLConnection;
import java.net.URLEncoder;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;

/** Reads and writes objects of any kind. A kind that the server lacks has no objects. */
record ApiObjects(KubernetesClient client) {
    private static final ObjectMapper JSON = new ObjectMapper();
    private static final int MAX_CONFLICTS = 20;

    Optional<ObjectNode> read(String path) {
        String body = client.raw(path);
        try {
            return body == null ? Optional.empty() : Optional.of(JSON.readValue(body, ObjectNode.class));
        } catch (JsonProcessingException e) {
            throw new KubernetesClientException("the answer to " + path + " is not JSON", e);
        }
    }

    Optional<ApiObject> get(ObjectId id) {
        return read(path(id)).map(json -> new ApiObject(id.kind(), json));
    }

    boolean exists(ObjectId id) {
        return get(id).isPresent();
    }

    List<ApiObject> all(ObjectKind kind) {
        return list(kind, "");
    }

    List<ApiObject> inSystemNamespace(ObjectKind kind) {
        return list(kind, Cluster.SYSTEM_NAMESPACE);
    }

    List<ApiObject> list(ObjectKind kind, String namespace) {
        var objects = new ArrayList<ApiObject>();
        String token = "";
        do {
            JsonNode page = read(kind.path(namespace) + "?limit=500&continue=" + URLEncoder.encode(token, UTF_8))
                    .orElseGet(JSON::createObjectNode);
            page.path("items").forEach(item -> objects.add(new ApiObject(kind, (ObjectNode) item)));
            token = page.at("/metadata/continue").asText("");
        } while (!token.isEmpty());
        return objects;
    }

    /** Applies on the server, and takes the fields over from other managers. */
    ApiObject apply(ApiObject object, String manager) {
        GenericKubernetesResource resource = JSON.convertValue(object.json(), GenericKubernetesResource.class);
        String namespace = object.id().namespace();
        String apiVersion = object.kind().apiVersion();
        int slash = apiVersion.indexOf('/');
        var resources = client.genericKubernetesResources(new ResourceDefinitionContext.Builder()
                .withGroup(apiVersion.substring(0, Math.max(0, slash)))
                .withVersion(apiVersion.substring(slash + 1))
                .withKind(object.kind().name())
                .withPlural(object.kind().plural())
                .withNamespaced(!namespace.isEmpty())
                .build());
        var target = namespace.isEmpty()
                ? resources.resource(resource)
                : resources.inNamespace(namespace).resource(resource);
        return new ApiObject(
                object.kind(),
                JSON.valueToTree(target.fieldManager(manager).forceConflicts().serverSideApply()));
    }

    /** Writes a change with optimistic locking. Returns false if it changes nothing or the object is gone. */
    boolean edit(ApiObject read, Function<ApiObject, ApiObject> change) {
        Optional<ApiObject> live = Optional.of(read);
        for (int attempt = 1; live.isPresent(); attempt++) {
            ApiObject changed = change.apply(live.get());
            if (changed.equals(live.get())) {
                return false;
            }
            try {
                client.raw(
                        path(read.id()) + "?fieldManager=kubectl-rekindle",
                        "PUT",
                        changed.json().toString());
                return true;
            } catch (KubernetesClientException e) {
                boolean outdated = e.getCode() == HttpURLConnection.HTTP_CONFLICT
                        || e.getCode() == HttpURLConnection.HTTP_NOT_FOUND;
                if (!outdated || attempt == MAX_CONFLICTS) {
                    throw e;
                }
            }
            live = get(read.id());
        }
        return false;
    }

    void delete(ObjectId id) {
        try {
            // By default a Job would leave its pods running.
            client.raw(path(id), "DELETE", "{\"propagationPolicy\": \"Background\"}");
        } catch (KubernetesClientException e) {
            if (e.getCode() != HttpURLConnection.HTTP_NOT_FOUND) {
                throw e;
            }
        }
    }

    void deleteAll(Stream<ApiObject> objects) {
        objects.map(ApiObject::id).forEach(this::delete);
    }

    private static String path(ObjectId id) {
        return id.kind().path(id.namespace()) + "/"
                + URLEncoder.encode(id.name(), UTF_8).replace("+", "%20");
    }
}
