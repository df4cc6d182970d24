package dev.rekindle.kubectl.install;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.fabric8.kubernetes.client.KubernetesClientException;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.regex.Pattern;

/** Applies manifests in an order in which each finds what it needs. */
record Installer(ApiObjects api, Poller poller) {
    /** With kubectl's name, the fields of an earlier {@code kubectl apply} are removed if this release lacks them. */
    private static final String REPLACING_MANAGER = "kubectl";

    private static final String ADDING_MANAGER = "kubectl-rekindle";
    private static final String CLIENT_SIDE_MANAGER = "kubectl-client-side-apply";
    /** Overlays add settings to these, such as a cloud identity. An upgrade keeps them. */
    private static final Set<String> CUSTOMIZED_KINDS = Set.of("Deployment", "ServiceAccount", "Namespace");

    /** Puts the admission policies before the roles and the controller, which they restrict. */
    static List<ApiObject> ordered(List<ApiObject> objects) {
        return objects.stream()
                .sorted(Comparator.comparingInt(object -> switch (object.kind().name()) {
                    case "Namespace", "CustomResourceDefinition" -> 0;
                    case "EtcdBackupDestination" -> 3;
                    case "EtcdBackupPolicy", "EtcdBackupSchedule" -> 4;
                    case "DaemonSet" -> 5;
                    case "Deployment" -> 6;
                    default -> object.kind().apiVersion().equals(ObjectKind.ADMISSION) ? 1 : 2;
                }))
                .toList();
    }

    void install(List<ApiObject> objects) throws InterruptedException {
        List<ApiObject> first = objects.stream()
                .filter(object -> object.is(ObjectKind.NAMESPACE) || object.is(ObjectKind.CRD))
                .toList();
        for (ApiObject object : first) {
            awaitWhile(object.id(), ApiObject::isDeleted, "the deletion of the previous ");
            apply(object);
        }
        for (ApiObject object : first) {
            awaitWhile(
                    object.id(),
                    live -> live.is(ObjectKind.CRD)
                            && live.condition("Established", "True").isEmpty(),
                    "the API server to serve ");
        }
        for (ApiObject object : ordered(objects).subList(first.size(), objects.size())) {
            poller.await(() -> tryApply(object));
        }
    }

    /** For a moment after an upgrade, the older CRD and admission policy still reject the control plane's schedule. */
    private Optional<Poller.Pending> tryApply(ApiObject object) {
        try {
            apply(object);
            return Optional.empty();
        } catch (KubernetesClientException e) {
            if (!object.is(ObjectKind.SCHEDULE)
                    || !Pattern.compile("controlPlane|schedule-access")
                            .matcher(String.valueOf(e.getMessage()))
                            .find()) {
                throw e;
            }
            return Optional.of(new Poller.Pending(
                    "the API server to accept " + object.id(),
                    "repeat the install; the last answer was: " + e.getMessage()));
        }
    }

    private void awaitWhile(ObjectId id, Predicate<ApiObject> pending, String what) throws InterruptedException {
        poller.await(() -> api.get(id)
                .filter(pending)
                .map(_ -> new Poller.Pending(
                        what + id, "kubectl describe " + id.kind().plural() + " " + id.name())));
    }

    private void apply(ApiObject object) {
        if (CUSTOMIZED_KINDS.contains(object.kind().name())) {
            api.apply(object, ADDING_MANAGER);
        } else if (api.edit(api.apply(object, REPLACING_MANAGER), Installer::adoptClientSideFields)) {
            api.apply(object, REPLACING_MANAGER);
        }
    }

    private static ApiObject adoptClientSideFields(ApiObject live) {
        String entries = "/metadata/managedFields";
        if (live.items(entries).noneMatch(managedBy(CLIENT_SIDE_MANAGER))) {
            return live;
        }
        return live.withoutItems(entries, managedBy(REPLACING_MANAGER))
                .with(json -> json.at(entries)
                        .valueStream()
                        .filter(managedBy(CLIENT_SIDE_MANAGER))
                        .forEach(entry -> ((ObjectNode) entry)
                                .put("manager", REPLACING_MANAGER)
                                .put("operation", "Apply")));
    }

    private static Predicate<JsonNode> managedBy(String manager) {
        return entry -> entry.path("manager").asText().equals(manager);
    }
}
