package dev.rekindle.controller.restore.steps;

import dev.rekindle.api.internal.RestoreInjection;
import dev.rekindle.controller.InstalledCrds;
import dev.rekindle.controller.restore.injection.LocalizeContainer.LocalizeImages;
import dev.rekindle.testing.Await;
import dev.rekindle.testing.Command;
import dev.rekindle.testing.TestCache;
import dev.rekindle.testing.kubernetes.ApiUser;
import dev.rekindle.testing.kubernetes.CrashingClient;
import dev.rekindle.testing.kubernetes.KubernetesApi;
import dev.rekindle.testing.kubernetes.TestNamespace;
import io.fabric8.kubernetes.api.model.NamespaceBuilder;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.PodBuilder;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientException;
import io.fabric8.kubernetes.client.utils.Serialization;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** An API server with {@code config/crd} and {@code config/policy}, and a namespace that has opted in. */
public record InstalledApi(KubernetesApi api, String namespace) {
    private static final String CONTROLLER = "system:serviceaccount:rekindle-system:rekindle-controller";
    /** The images in {@code config/policy/values.yaml}. */
    public static final Optional<LocalizeImages> IMAGES = Optional.of(
            new LocalizeImages("rekindle/localize:0.3.0-SNAPSHOT", "rekindle/localize:0.3.0-SNAPSHOT-root"));

    private static final Path CONFIG = Path.of("..", "config");
    private static final Duration SOON = Duration.ofMinutes(3);
    private static final String GATE = "rekindle.dev/restore-gate";
    private static final String TRIAL = "rekindle.dev/restore-trial";

    /** Installs the CRDs and policies, and opts the namespace in. */
    public static InstalledApi complete(KubernetesApi api, TestNamespace namespace) {
        api.client()
                .namespaces()
                .withName(namespace.name())
                .edit(one -> new NamespaceBuilder(one)
                        .editMetadata()
                        .addToLabels("rekindle.dev/restore", "enabled")
                        .endMetadata()
                        .build());
        var installed = new InstalledApi(api, namespace.name());
        installed.install();
        return installed;
    }

    /** Installs whatever earlier tests removed, and waits until it takes effect in this namespace. */
    public void install() {
        InstalledCrds.install(api.client());
        if (!hasPolicies()) {
            applyPolicies();
        }
        Await.until("the policies to be in force", SOON, this::areInForce);
    }

    /**
     * Right after the policies are created, the API server rejects every pod, because it has not read the injections
     * yet.
     */
    private boolean areInForce() {
        return isRefused(Map.of(GATE, "none")) && !isRefused(Map.of()) && (!mutates() || isMutated());
    }

    private boolean areInactive() {
        return !isRefused(Map.of(GATE, "none")) && !isMutated();
    }

    private boolean isRefused(Map<String, String> labels) {
        return dryRun(labels).isEmpty();
    }

    /** Returns whether the last mutating policy has taken effect. */
    private boolean isMutated() {
        return dryRun(Map.of(TRIAL, "none"))
                .map(pod -> pod.getMetadata().getAnnotations())
                .filter(annotations -> annotations.containsKey(TRIAL))
                .isPresent();
    }

    /** Creates a pod with these labels in a dry run. Empty if it is rejected. */
    private Optional<Pod> dryRun(Map<String, String> labels) {
        Pod pod = new PodBuilder()
                .withNewMetadata()
                .withName("in-force")
                .withNamespace(namespace)
                .withLabels(labels)
                .endMetadata()
                .withNewSpec()
                .addNewContainer()
                .withName("none")
                .withImage("none")
                .endContainer()
                .endSpec()
                .build();
        try {
            return Optional.of(api.client().resource(pod).dryRun().create());
        } catch (KubernetesClientException refused) {
            return Optional.empty();
        }
    }

    /** Applies the parts of {@code config/policy} that this API server supports. */
    public void applyPolicies() {
        try {
            String policies = kustomized();
            Path file = Files.writeString(Files.createTempFile(Path.of("target"), "policies", ".yaml"), policies);
            kubectl("apply", "--server-side", "-f", file.toString());
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        Await.until("policies", SOON, this::hasPolicies);
    }

    private String kustomized() {
        boolean mutating = mutates();
        return Stream.of(kubectl("kustomize", CONFIG.resolve("policy").toString())
                        .split("\n---\n"))
                .filter(document -> mutating || !document.contains("kind: Mutating"))
                .collect(Collectors.joining("\n---\n"));
    }

    private boolean mutates() {
        return api.client().getApiResources("admissionregistration.k8s.io/v1").getResources().stream()
                .anyMatch(resource -> resource.getName().equals("mutatingadmissionpolicies"));
    }

    private boolean hasPolicies() {
        return api.client()
                        .genericKubernetesResources("admissionregistration.k8s.io/v1", "ValidatingAdmissionPolicy")
                        .withName("restore-gate.rekindle.dev")
                        .get()
                != null;
    }

    /** Deletes the policies and waits until the API server stops applying them. */
    void removePolicies() {
        kubectl(
                "delete",
                "mutatingadmissionpolicies,mutatingadmissionpolicybindings,validatingadmissionpolicies,validatingadmissionpolicybindings",
                "--all");
        Await.until("the policies to be forgotten", SOON, this::areInactive);
    }

    /** Leaves the policies of {@code config/before-1.36}. */
    public void removeMutatingPolicies() {
        kubectl("delete", "mutatingadmissionpolicies,mutatingadmissionpolicybindings", "--all");
        Await.until("the mutating policies to be forgotten", SOON, () -> !isMutated());
    }

    /** Deletes the gate and waits until the API server stops applying it. */
    void removeGate() {
        RestoreInjection order = Serialization.unmarshal("""
                apiVersion: internal.rekindle.dev/v1alpha1
                kind: RestoreInjection
                metadata: {name: gated, namespace: %s}
                spec:
                  restore: gated
                  token: gated
                  container: none
                  podNames: [in-force]
                  owner: {kind: StatefulSet, name: none}
                  ticketSecret: none
                """.formatted(namespace), RestoreInjection.class);
        controller().resource(order).create();
        Await.until("the gate to act", SOON, () -> isRefused(Map.of()));
        kubectl("delete", "validatingadmissionpolicies,validatingadmissionpolicybindings", "restore-gate.rekindle.dev");
        Await.until("the gate to be forgotten", SOON, () -> !isRefused(Map.of()));
        controller().resource(order).delete();
    }

    KubernetesClient admin() {
        return api.client();
    }

    /** Returns the controller's user, whose name the policies match. */
    public ApiUser user() {
        return api.user(CONTROLLER, "system:masters");
    }

    KubernetesClient controller() {
        return api.server().client(user());
    }

    /** Returns a controller client that dies after this many writes. The caller closes it. */
    CrashingClient mortal(int writes) {
        return CrashingClient.of(api.server().config(user()), writes);
    }

    private String kubectl(String... arguments) {
        return Command.of(TestCache.binary("kube-api", "kubectl"), arguments)
                .environment(
                        "KUBECACHEDIR",
                        Path.of("target", "kubectl", namespace).toAbsolutePath().toString())
                .environment("KUBECONFIG", api.server().kubeconfig(api.admin()).toString())
                .within(Duration.ofMinutes(5))
                .run()
                .orFail()
                .out();
    }
}
