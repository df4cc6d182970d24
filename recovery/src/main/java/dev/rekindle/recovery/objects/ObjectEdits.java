package dev.rekindle.recovery.objects;

import static dev.rekindle.recovery.objects.KubeObject.annotation;
import static dev.rekindle.recovery.objects.KubeObject.label;
import static dev.rekindle.recovery.objects.ObjectName.ACCOUNTS;
import static dev.rekindle.recovery.objects.ObjectName.CLAIMS;
import static dev.rekindle.recovery.objects.ObjectName.JOBS;
import static dev.rekindle.recovery.objects.ObjectName.NAMESPACES;
import static dev.rekindle.recovery.objects.ObjectName.PODS;
import static dev.rekindle.recovery.objects.ObjectName.RBAC;
import static dev.rekindle.recovery.objects.ObjectName.SECRETS;
import static dev.rekindle.recovery.objects.ObjectName.SERVICES;
import static dev.rekindle.recovery.objects.ObjectName.VOLUMES;

import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Separates what an object's author wrote from what the cluster assigned to it. */
final class ObjectEdits {
    /** Marks an object that still lacks its owners or field managers, so that another run completes it. */
    static final String UNFINISHED = label("rekindle.dev/recovering");

    static final String OWNERS = "/metadata/ownerReferences";
    static final String VOLUME = "/spec/volumeName";
    static final String LAST_APPLIED = "kubectl.kubernetes.io/last-applied-configuration";

    private static final String FINALIZERS = "/metadata/finalizers";
    private static final List<String> JOB_LABELS =
            List.of("controller-uid", "job-name", "batch.kubernetes.io/controller-uid", "batch.kubernetes.io/job-name");

    private ObjectEdits() {}

    static boolean isUnfinished(KubeObject object) {
        return !object.at(UNFINISHED).isMissingNode();
    }

    static boolean isToken(KubeObject object) {
        return object.is(SECRETS) && object.text("/type").equals("kubernetes.io/service-account-token");
    }

    /** Returns the fields that belong to one life of an object. A new one gets its own, and a replaced one keeps them. */
    private static List<String> assigned(KubeObject object) {
        return switch (object.resource()) {
            case NAMESPACES -> List.of(label("kubernetes.io/metadata.name"));
            case "deployments.apps" -> List.of(annotation("deployment.kubernetes.io/revision"));
            case "daemonsets.apps" -> List.of(annotation("deprecated.daemonset.template.generation"));
            case PODS -> List.of("/spec/nodeName", "/spec/ephemeralContainers");
            // With the uid of a deleted claim, the volume would be released at once, and perhaps deleted.
            case VOLUMES ->
                List.of(
                        "/spec/claimRef/uid",
                        "/spec/claimRef/resourceVersion",
                        annotation("pv.kubernetes.io/bound-by-controller"));
            case CLAIMS ->
                List.of(
                        VOLUME,
                        annotation("pv.kubernetes.io/bind-completed"),
                        annotation("pv.kubernetes.io/bound-by-controller"),
                        annotation("volume.kubernetes.io/selected-node"),
                        annotation("volume.kubernetes.io/storage-provisioner"),
                        annotation("volume.beta.kubernetes.io/storage-provisioner"));
            case SECRETS ->
                isToken(object)
                        ? List.of(
                                "/data/token",
                                "/data/ca.crt",
                                "/data/namespace",
                                annotation("kubernetes.io/service-account.uid"),
                                label("kubernetes.io/legacy-token-last-used"))
                        : List.of();
            case JOBS ->
                object.at("/spec/manualSelector").asBoolean()
                        ? List.of()
                        : Stream.concat(
                                        Stream.of("/spec/selector"),
                                        JOB_LABELS.stream()
                                                .flatMap(key -> Stream.of(label(key), "/spec/template" + label(key))))
                                .toList();
            default -> List.of();
        };
    }

    /** Returns a copy that the API server takes as a new object. */
    static KubeObject forCreation(KubeObject stored, boolean hasStatus) {
        KubeObject object = stored.copy();
        object.metadata()
                .retain("name", "generateName", "namespace", "labels", "annotations", "ownerReferences", "finalizers");
        if (hasStatus) {
            // It is field 3 of every kind that has this subresource.
            object.tree().remove(List.of("status", ProtobufTree.UNNAMED + 3));
        }
        if (object.at(FINALIZERS) instanceof ArrayNode finalizers && stored.isTerminating()) {
            finalizers.removeIf(name -> Set.of("foregroundDeletion", "orphan").contains(name.asText()));
        }
        assigned(stored).forEach(object::remove);
        object.remove(UNFINISHED);
        return object;
    }

    /** A Job without labels gets those of its pods, including the generated ones. */
    static KubeObject withoutInheritedLabels(KubeObject draft) {
        KubeObject object = draft.copy();
        if (object.is(JOBS) && object.at("/metadata/labels").equals(object.at("/spec/template/metadata/labels"))) {
            object.remove("/metadata/labels");
        }
        return object;
    }

    /** Returns a copy of a draft that replaces the living object. */
    static KubeObject forReplacement(KubeObject draft, KubeObject live) {
        KubeObject object = draft.copy();
        assigned(live).forEach(field -> object.take(field, live));
        Stream.of("/metadata/uid", "/metadata/resourceVersion", FINALIZERS).forEach(field -> object.take(field, live));
        if (object.is(VOLUMES)) {
            // Another claim may use it now, and an old policy could delete its data.
            object.take("/spec/claimRef", live);
            object.take(ClaimVolume.POLICY, ClaimVolume.isRetained(live) ? live : draft);
        }
        releaseAddress(object);
        return object;
    }

    /** Returns a copy with only what its author wrote. */
    static KubeObject authored(KubeObject stored, boolean hasStatus) {
        KubeObject object = forCreation(stored, hasStatus);
        object.remove(FINALIZERS);
        releaseAddress(object);
        Stream.of("/metadata/labels", "/metadata/annotations", OWNERS, object.is(SECRETS) ? "/data" : OWNERS)
                .filter(field -> object.at(field).isEmpty())
                .forEach(object::remove);
        return object;
    }

    /** Gives an object the name of a copy in another namespace. */
    static void move(KubeObject object, ObjectName target) {
        String from = object.name().namespace();
        if (object.is("rolebindings" + RBAC)) {
            object.at("/subjects")
                    .valueStream()
                    .filter(subject -> subject.path("namespace").asText().equals(from))
                    .forEach(subject -> ((ObjectNode) subject).put("namespace", target.namespace()));
        }
        rename(object, target);
    }

    /** Renames an object, and gives up what only the original can have. */
    static void rename(KubeObject object, ObjectName target) {
        object.metadata().put("name", target.name());
        if (!target.namespace().isEmpty()) {
            object.metadata().put("namespace", target.namespace());
        }
        releaseAddress(object);
        nodePorts(object).forEach(object::remove);
    }

    /** Gives up the address or port of a Service that a refusal names. Returns a note, or empty if that cannot help. */
    static Optional<String> releaseRefused(KubeObject object, RefusedException refusal) {
        KubeObject before = object.copy();
        String why = refusal.getMessage();
        String note;
        if (why.startsWith("spec.clusterIP")) {
            note = "its cluster IP is not free, so it gets a new one";
            releaseAddress(object);
        } else {
            note = "a node port is not free, so it gets a new one";
            nodePorts(object).stream()
                    .filter(port -> why.matches("(?i).*(nodePort: Invalid value:|NodePort) "
                            + object.at(port).asInt() + ":.*"))
                    .forEach(object::remove);
        }
        return Optional.of(note).filter(_ -> !object.equals(before));
    }

    static List<String> nodePorts(KubeObject object) {
        return object.is(SERVICES)
                ? Stream.concat(
                                IntStream.range(0, object.at("/spec/ports").size())
                                        .mapToObj(i -> "/spec/ports/" + i + "/nodePort"),
                                Stream.of("/spec/healthCheckNodePort"))
                        .toList()
                : List.of();
    }

    private static void releaseAddress(KubeObject object) {
        if (object.is(SERVICES) && !object.text("/spec/clusterIP").equals("None")) {
            object.remove("/spec/clusterIP");
            object.remove("/spec/clusterIPs");
        }
    }

    /** Returns whether a living object is only the empty account that the cluster adds to a new namespace. */
    static boolean isPlaceholder(KubeObject live, KubeObject stored) {
        KubeObject object = authored(live, false);
        object.metadata().remove(List.of("name", "namespace"));
        return live.is(ACCOUNTS)
                && live.name().name().equals("default")
                && !live.uid().equals(stored.uid())
                && object.metadata().isEmpty()
                && object.tree()
                        .remove(List.of("apiVersion", "kind", "metadata"))
                        .isEmpty();
    }
}
