package dev.rekindle.controller.restore.preflight;

import static dev.rekindle.controller.restore.preflight.PreflightFindings.at;

import dev.rekindle.api.Reason;
import dev.rekindle.api.internal.RestoreInjection;
import dev.rekindle.common.names.MetadataKeys;
import dev.rekindle.controller.restore.preflight.PreflightFindings.Blocker;
import dev.rekindle.controller.restore.target.ExpectedPod;
import dev.rekindle.controller.status.Problems.ApiUnreachable;
import dev.rekindle.controller.status.Problems.NamespacePermissions;
import io.fabric8.kubernetes.api.model.APIResourceList;
import io.fabric8.kubernetes.api.model.ListOptionsBuilder;
import io.fabric8.kubernetes.api.model.Namespace;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.PodBuilder;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientException;
import java.net.HttpURLConnection;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Checks that the pods of a namespace can be injected: the namespace has opted in, the RestoreInjection CRD exists,
 * and the gate rejects a probe pod in a dry run. Another probe pod shows whether the mutating policies work.
 *
 * <p>The injection itself is tested later, once the RestoreInjection exists.
 */
final class AdmissionProbe {
    private static final String GATE_LABEL = "rekindle.dev/restore-gate";
    private static final String INJECTION_POLICY = "restore-injection.rekindle.dev";

    /** The policy that annotates probe pods. */
    private static final String PROBE_POLICY = "restore-injection-trial.rekindle.dev";

    private static final String PROBE_LABEL = "rekindle.dev/restore-trial";
    private static final String GROUP_VERSION = "admissionregistration.k8s.io/v1";
    private static final String RESOURCE = "mutatingadmissionpolicies";
    private static final String POLICIES = "/apis/admissionregistration.k8s.io/v1/mutatingadmissionpolicies/";
    private static final String BINDINGS = "/apis/admissionregistration.k8s.io/v1/mutatingadmissionpolicybindings/";

    private final KubernetesClient client;

    AdmissionProbe(KubernetesClient client) {
        this.client = client;
    }

    /**
     * The result of the probe.
     *
     * @param obstacles these block both injection methods
     * @param whyNoMutation a clause that says why the API server cannot mutate pods; empty if it can
     */
    record AdmissionResult(List<Blocker> obstacles, Optional<String> whyNoMutation) {}

    AdmissionResult check(String namespace) {
        var found = new ArrayList<Blocker>();
        label(namespace).ifPresent(found::add);
        checkCrd(namespace).ifPresent(found::add);
        Optional<String> whyNoMutation = servesMutatingPolicies()
                ? checkPolicies().or(() -> checkEnforcement(namespace))
                : Optional.of("the API server does not serve MutatingAdmissionPolicy (Kubernetes 1.36 or newer)");
        checkGate(namespace).ifPresent(found::add);
        return new AdmissionResult(found, whyNoMutation);
    }

    private Optional<Blocker> label(String name) {
        Map<String, String> labels = Optional.ofNullable(
                        client.namespaces().withName(name).get())
                .map(Namespace::getMetadata)
                .flatMap(metadata -> Optional.ofNullable(metadata.getLabels()))
                .orElseGet(Map::of);
        String value = labels.getOrDefault(MetadataKeys.RESTORE_LABEL, "");
        return value.equals("enabled")
                ? Optional.empty()
                : Optional.of(at(
                        "Namespace/" + name,
                        Reason.NAMESPACE_NOT_ENABLED,
                        "restores are not enabled in namespace " + name + "; run: kubectl label namespace " + name + " "
                                + MetadataKeys.RESTORE_LABEL + "=enabled",
                        MetadataKeys.RESTORE_LABEL + "=enabled",
                        value.isEmpty() ? "no such label" : MetadataKeys.RESTORE_LABEL + "=" + value));
    }

    /** Checks the CRD. A policy whose parameter kind is not served would reject every pod of the namespace. */
    private Optional<Blocker> checkCrd(String namespace) {
        try {
            client.resources(RestoreInjection.class)
                    .inNamespace(namespace)
                    .list(new ListOptionsBuilder().withLimit(1L).build());
            return Optional.empty();
        } catch (KubernetesClientException e) {
            if (e.getCode() != HttpURLConnection.HTTP_NOT_FOUND) {
                throw e;
            }
            return Optional.of(at(
                    "CustomResourceDefinition/restoreinjections.internal.rekindle.dev",
                    Reason.POLICY_MISSING,
                    "the RestoreInjection CRD is not installed; install config/crd, then config/policy"));
        }
    }

    /** Uses API discovery, because the server's version does not show whether the resource is enabled. */
    private boolean servesMutatingPolicies() {
        return Optional.ofNullable(client.getApiResources(GROUP_VERSION))
                .map(APIResourceList::getResources)
                .orElse(List.of())
                .stream()
                .anyMatch(resource -> RESOURCE.equals(resource.getName()));
    }

    /** An install from before Kubernetes 1.36 has no mutating policies, and a provider may upgrade the cluster at any time. */
    private Optional<String> checkPolicies() {
        return Stream.of(INJECTION_POLICY, PROBE_POLICY)
                        .allMatch(name -> client.raw(POLICIES + name) != null && client.raw(BINDINGS + name) != null)
                ? Optional.empty()
                : Optional.of(
                        "a mutating admission policy of Rekindle is missing (repeat the install, as after an upgrade to Kubernetes 1.36)");
    }

    /** Detects a disabled admission plugin: the API server then accepts policies but does not apply them. */
    private Optional<String> checkEnforcement(String namespace) {
        Map<String, String> annotations;
        try {
            Pod tried =
                    client.resource(probePod(namespace, PROBE_LABEL)).dryRun().create();
            annotations =
                    Optional.ofNullable(tried.getMetadata().getAnnotations()).orElse(Map.of());
        } catch (KubernetesClientException e) {
            if (ApiUnreachable.is(e) || e.getCode() >= HttpURLConnection.HTTP_INTERNAL_ERROR) {
                throw e;
            }
            // The injection dry run reports later why pods are rejected.
            return Optional.empty();
        }
        return annotations.containsKey(PROBE_LABEL)
                ? Optional.empty()
                : Optional.of("the API server ignores mutating policies because their admission plugin is disabled");
    }

    /** Expects the gate to reject a probe pod. Acceptance, or a rejection by something else, is an obstacle. */
    private Optional<Blocker> checkGate(String namespace) {
        try {
            client.resource(probePod(namespace, GATE_LABEL)).dryRun().create();
        } catch (KubernetesClientException e) {
            String message = String.valueOf(e.getMessage());
            if (message.contains(GATE_LABEL)) {
                return Optional.empty();
            }
            if (ApiUnreachable.is(e) || e.getCode() >= HttpURLConnection.HTTP_INTERNAL_ERROR) {
                throw e;
            }
            Optional<Blocker> noRights = NamespacePermissions.missing(e)
                    .map(problem -> at("Namespace/" + namespace, problem.reason(), problem.userMessage()));
            if (noRights.isPresent()) {
                return noRights;
            }
            return Optional.of(
                    at(
                            "ValidatingAdmissionPolicy/restore-gate-label.rekindle.dev",
                            Reason.POLICY_MISSING,
                            "cannot check that the admission policies are enforced: a probe pod was rejected for another reason (HTTP "
                                    + e.getCode()
                                    + "); check the webhooks and policies for pods in this namespace, and the controller's permission to create pods"));
        }
        return Optional.of(at(
                "ValidatingAdmissionPolicy/restore-gate-label.rekindle.dev",
                Reason.POLICY_MISSING,
                "the admission policies are not installed or not enforced: a dry run accepted a pod that they must reject; install config/policy and enable the admission plugins",
                "a rejection by restore-gate-label.rekindle.dev",
                "none"));
    }

    private static Pod probePod(String namespace, String label) {
        return new PodBuilder()
                .withNewMetadata()
                .withName("rekindle-preflight-probe")
                .withNamespace(namespace)
                .addToLabels(label, "preflight")
                .endMetadata()
                .withNewSpec()
                .withAutomountServiceAccountToken(false)
                .withContainers(ExpectedPod.placeholderContainer("probe", "rekindle.invalid/never-pulled:0"))
                .endSpec()
                .build();
    }
}
