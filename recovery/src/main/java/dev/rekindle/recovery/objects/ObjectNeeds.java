package dev.rekindle.recovery.objects;

import static dev.rekindle.recovery.objects.KubeObject.annotation;
import static dev.rekindle.recovery.objects.ObjectName.ACCOUNTS;
import static dev.rekindle.recovery.objects.ObjectName.CLAIMS;
import static dev.rekindle.recovery.objects.ObjectName.CONFIG_MAPS;
import static dev.rekindle.recovery.objects.ObjectName.CRDS;
import static dev.rekindle.recovery.objects.ObjectName.JOBS;
import static dev.rekindle.recovery.objects.ObjectName.NAMESPACES;
import static dev.rekindle.recovery.objects.ObjectName.PODS;
import static dev.rekindle.recovery.objects.ObjectName.RBAC;
import static dev.rekindle.recovery.objects.ObjectName.SECRETS;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Finds the objects that another one refers to. */
final class ObjectNeeds {
    /** A field of a pod's spec, at any depth, and the resource that it names. */
    private static final Map<String, String> POD_FIELDS = Map.of(
            "configMap",
            CONFIG_MAPS,
            "configMapRef",
            CONFIG_MAPS,
            "configMapKeyRef",
            CONFIG_MAPS,
            "secret",
            SECRETS,
            "secretName",
            SECRETS,
            "secretRef",
            SECRETS,
            "secretKeyRef",
            SECRETS,
            "imagePullSecrets",
            SECRETS,
            "claimName",
            CLAIMS,
            "serviceAccountName",
            ACCOUNTS);

    private static final Set<String> WITH_POD_FIELDS = Set.of(
            PODS,
            JOBS,
            "cronjobs.batch",
            "deployments.apps",
            "statefulsets.apps",
            "daemonsets.apps",
            "replicasets.apps",
            "replicationcontrollers",
            "ingresses.networking.k8s.io");

    private ObjectNeeds() {}

    /** Returns the objects without which it cannot exist. */
    static Set<ObjectName> required(KubeObject object) {
        var needs = new TreeSet<ObjectName>();
        String namespace = object.name().namespace();
        if (!namespace.isEmpty()) {
            needs.add(ObjectName.global(NAMESPACES, namespace));
        }
        // Even a CRD that is served may be terminating, or left unfinished by an interrupted run.
        if (!object.protobuf()) {
            needs.add(ObjectName.global(CRDS, object.resource()));
        }
        if (ObjectEdits.isToken(object)) {
            needs.add(
                    new ObjectName(ACCOUNTS, namespace, object.text(annotation("kubernetes.io/service-account.name"))));
        }
        return needs;
    }

    /** Returns the objects without which it does not work. */
    static Set<ObjectName> used(KubeObject object) {
        var needs = new TreeSet<ObjectName>();
        String namespace = object.name().namespace();
        JsonNode spec = object.at("/spec");
        if (WITH_POD_FIELDS.contains(object.resource())) {
            POD_FIELDS.forEach((field, resource) ->
                    names(spec, field).forEach(name -> needs.add(new ObjectName(resource, namespace, name))));
            names(spec, "priorityClassName")
                    .forEach(name -> needs.add(ObjectName.global("priorityclasses.scheduling.k8s.io", name)));
            for (JsonNode template : spec.path("volumeClaimTemplates")) {
                String prefix = template.at("/metadata/name").asText() + "-"
                        + object.name().name() + "-";
                IntStream.range(0, Math.min(spec.path("replicas").asInt(), BackupObjects.MAX_OBJECTS))
                        .forEach(i -> needs.add(new ObjectName(
                                CLAIMS,
                                namespace,
                                prefix + (spec.at("/ordinals/start").asInt() + i))));
            }
        } else if (object.is(ACCOUNTS)) {
            names(object.tree(), "imagePullSecrets")
                    .forEach(name -> needs.add(new ObjectName(SECRETS, namespace, name)));
        } else if (object.resource().endsWith("rolebindings" + RBAC)) {
            String role = object.text("/roleRef/name");
            needs.add(
                    object.text("/roleRef/kind").equals("Role")
                            ? new ObjectName("roles" + RBAC, namespace, role)
                            : ObjectName.global("clusterroles" + RBAC, role));
        }
        return needs;
    }

    private static Stream<String> names(JsonNode tree, String field) {
        return tree.findValues(field).stream()
                .flatMap(value ->
                        value.isTextual() ? Stream.of(value.asText()) : value.findValuesAsText("name").stream())
                .filter(name -> !name.isEmpty());
    }
}
