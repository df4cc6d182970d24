package dev.rekindle.recovery.objects;

import static dev.rekindle.recovery.objects.ObjectName.ACCOUNTS;
import static dev.rekindle.recovery.objects.ObjectName.CLAIMS;
import static dev.rekindle.recovery.objects.ObjectName.CONFIG_MAPS;
import static dev.rekindle.recovery.objects.ObjectName.CRDS;
import static dev.rekindle.recovery.objects.ObjectName.JOBS;
import static dev.rekindle.recovery.objects.ObjectName.NAMESPACES;
import static dev.rekindle.recovery.objects.ObjectName.RBAC;
import static dev.rekindle.recovery.objects.ObjectName.SECRETS;
import static dev.rekindle.recovery.objects.ObjectName.SERVICES;
import static dev.rekindle.recovery.objects.ObjectName.VOLUMES;

import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** Decides which objects come back, in which order, and what to say about them. */
final class ObjectRules {
    private static final Set<String> TRANSIENT = Set.of(
            "events",
            "events.events.k8s.io",
            "leases.coordination.k8s.io",
            "leasecandidates.coordination.k8s.io",
            "endpoints",
            "endpointslices.discovery.k8s.io",
            "nodes");

    /** An owner would create these empty, or too late for their contents. */
    private static final Set<String> CONTAINERS = Set.of(NAMESPACES, CRDS, VOLUMES, CLAIMS);

    /** Without their status, these are new orders. */
    private static final Set<String> ORDERS = Set.of(
            "etcdrestores.rekindle.dev",
            "etcdbackups.rekindle.dev",
            "certificatesigningrequests.certificates.k8s.io",
            "deletebackuprequests.velero.io",
            "restores.velero.io",
            "volumesnapshots.snapshot.storage.k8s.io");

    private static final Set<String> FINAL_PHASES = Set.of("Succeeded", "Completed", "Complete", "Failed");

    /** Labels, annotations and field managers. */
    private static final Map<String, String> GITOPS = Map.of(
            "argocd.argoproj.io/tracking-id",
            "Argo CD",
            "argocd.argoproj.io/instance",
            "Argo CD",
            "argocd-controller",
            "Argo CD",
            "kustomize.toolkit.fluxcd.io/name",
            "Flux",
            "helm.toolkit.fluxcd.io/name",
            "Flux",
            "fleetagent",
            "Fleet",
            "configmanagement.gke.io/managed",
            "Config Sync");

    /** The order of writes. */
    enum Wave {
        DEFINITIONS,
        /** What must hold for the first pod. */
        POLICIES,
        /** What pods use, before a controller recreates it. */
        DATA,
        WORKLOADS,
        /** What could refuse the other writes. */
        GUARDS
    }

    private ObjectRules() {}

    static boolean isTransient(String resource) {
        return TRANSIENT.contains(resource);
    }

    static Optional<String> whyLeftOut(KubeObject object) {
        Optional<String> controller = object.at("/metadata/ownerReferences")
                .valueStream()
                .filter(owner -> owner.path("controller").asBoolean())
                .map(owner -> owner.path("kind").asText())
                .findFirst();
        if (CONTAINERS.contains(object.resource()) && !controller.equals(Optional.of("Pod"))) {
            return Optional.empty();
        }
        if (controller.isPresent()) {
            return Optional.of("its " + controller.get() + " creates it"
                    + (object.is(SECRETS)
                            ? ", perhaps with new values; to keep the old ones, recover it by name first"
                            : ""));
        }
        if (object.is(CONFIG_MAPS) && object.name().name().equals("kube-root-ca.crt")) {
            return Optional.of("the cluster creates it");
        }
        if (object.isTerminating()) {
            return Optional.of("it was being deleted; name it to bring it back");
        }
        return runsAgain(object) ? Optional.of("it would run again; name it to bring it back") : Optional.empty();
    }

    /** Returns why an object must not go into another namespace. Helm finds its records by the label, with either driver. */
    static Optional<String> whyNotCopied(KubeObject object) {
        boolean isHelmRecord = object.text("/type").equals("helm.sh/release.v1")
                || (object.text("/metadata/labels/owner").equals("helm")
                        && object.at("/data").has("release"));
        return isHelmRecord && (object.is(SECRETS) || object.is(CONFIG_MAPS))
                ? Optional.of("Helm's record of a release names the originals, so helm uninstall of a copy would"
                        + " delete them; manage the copies without Helm")
                : Optional.empty();
    }

    private static boolean runsAgain(KubeObject object) {
        return ORDERS.contains(object.resource())
                || FINAL_PHASES.contains(object.text("/status/phase"))
                || object.at("/status").hasNonNull("completionTime")
                || (object.is(JOBS)
                        && object.at("/status/conditions")
                                .valueStream()
                                .anyMatch(condition -> FINAL_PHASES.contains(
                                                condition.path("type").asText())
                                        && condition.path("status").asText().equals("True")));
    }

    /** Returns what will differ from the backup once the object is created. */
    static Optional<String> creationNote(KubeObject stored) {
        if (stored.is(VOLUMES)) {
            return Optional.of(
                    "only the object comes back; check that its disk exists and that no other volume uses it");
        }
        if (stored.is(JOBS) || runsAgain(stored)) {
            return Optional.of("it runs again, from its start");
        }
        if (stored.is(ObjectName.PODS)) {
            return Optional.of("it is scheduled again, perhaps to another node");
        }
        if (ObjectEdits.isToken(stored)) {
            return Optional.of("it gets a new token");
        }
        String type = stored.is(SERVICES) ? stored.text("/spec/type") : "";
        if (stored.is(SERVICES) && stored.at("/spec/selector").isEmpty() && !type.equals("ExternalName")) {
            return Optional.of("it has no selector; recover its endpoints or endpointslices by name");
        }
        return type.equals("LoadBalancer") ? Optional.of("its load balancer may get a new address") : Optional.empty();
    }

    static Optional<String> gitOpsNote(KubeObject object) {
        List<String> managers = object.at("/metadata/managedFields").findValuesAsText("manager");
        return GITOPS.entrySet().stream()
                .filter(sign -> managers.contains(sign.getKey())
                        || object.at("/metadata/labels").has(sign.getKey())
                        || object.at("/metadata/annotations").has(sign.getKey()))
                .map(sign -> sign.getValue()
                        + " manages it, and will overwrite or prune it unless Git agrees; see --write-to")
                .min(Comparator.naturalOrder());
    }

    static Wave wave(ObjectName name) {
        return switch (name.resource()) {
            case NAMESPACES, CRDS -> Wave.DEFINITIONS;
            case ACCOUNTS, "roles" + RBAC, "limitranges", "networkpolicies.networking.k8s.io" -> Wave.POLICIES;
            case SECRETS, CONFIG_MAPS, CLAIMS, SERVICES, "rolebindings" + RBAC, "clusterrolebindings" + RBAC ->
                Wave.DATA;
            case "resourcequotas", "apiservices.apiregistration.k8s.io" -> Wave.GUARDS;
            case String other when other.endsWith(".admissionregistration.k8s.io") -> Wave.GUARDS;
            default -> name.namespace().isEmpty() ? Wave.POLICIES : Wave.WORKLOADS;
        };
    }
}
