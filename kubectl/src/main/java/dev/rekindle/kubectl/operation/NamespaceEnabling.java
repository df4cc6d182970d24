package dev.rekindle.kubectl.operation;

import dev.rekindle.api.Reason;
import dev.rekindle.common.names.MetadataKeys;
import dev.rekindle.common.process.ExitCode;
import dev.rekindle.kubectl.cluster.Cluster;
import dev.rekindle.kubectl.failure.PluginException;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.Namespace;
import io.fabric8.kubernetes.api.model.NamespaceBuilder;
import io.fabric8.kubernetes.api.model.authorization.v1.SubjectAccessReviewBuilder;
import io.fabric8.kubernetes.api.model.rbac.RoleBinding;
import io.fabric8.kubernetes.api.model.rbac.RoleBindingBuilder;
import io.fabric8.kubernetes.client.dsl.base.PatchContext;
import io.fabric8.kubernetes.client.dsl.base.PatchType;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Lets the controller work in a namespace, with the RoleBinding of config/namespace and the label for restores. */
public final class NamespaceEnabling {
    private static final String CONTROLLER = "rekindle-controller";
    private static final Map<String, String> RESTORE_LABEL = Map.of(MetadataKeys.RESTORE_LABEL, "enabled");

    private NamespaceEnabling() {}

    /** Returns the resources to apply. */
    public static List<HasMetadata> resources(String namespace, boolean restores) {
        return restores ? List.of(binding(namespace), labelled(namespace)) : List.of(binding(namespace));
    }

    /** Adds what is missing. With {@code dryRun}, the API server only validates the changes. */
    public static void enable(NamespaceClient namespace, boolean restores, boolean dryRun) {
        boolean hasLabel = labels(namespace).entrySet().containsAll(RESTORE_LABEL.entrySet());
        RoleBinding wanted = binding(namespace.name());
        Optional<RoleBinding> existing = namespace.find(RoleBinding.class, CONTROLLER);
        if (existing.isEmpty()) {
            namespace.client().resource(wanted).dryRun(dryRun).create();
        } else if (!existing.get().getRoleRef().equals(wanted.getRoleRef())
                || !existing.get().getSubjects().containsAll(wanted.getSubjects())) {
            throw new PluginException(
                    ExitCode.TARGET,
                    "AlreadyExists",
                    "the RoleBinding " + CONTROLLER + " has another role or subject; delete it if nothing needs it",
                    "kubectl describe rolebinding " + CONTROLLER + " -n " + namespace.name());
        }
        if (restores && !hasLabel) {
            namespace
                    .client()
                    .namespaces()
                    .withName(namespace.name())
                    .dryRun(dryRun)
                    .patch(
                            PatchContext.of(PatchType.JSON_MERGE),
                            namespace.client().getKubernetesSerialization().asJson(labelled(namespace.name())));
        }
    }

    /** Fails if the controller certainly has no rights in the namespace. It would find that out only after retries. */
    public static void checkEnabled(NamespaceClient namespace) {
        if (NamespaceClient.ifPermitted(
                        () -> namespace.find(RoleBinding.class, CONTROLLER).isEmpty() && !isBoundOtherwise(namespace))
                .orElse(false)) {
            throw new PluginException(
                    ExitCode.TARGET,
                    Reason.NAMESPACE_NOT_ENABLED.toString(),
                    "Rekindle is not enabled in namespace " + namespace.name(),
                    "kubectl rekindle enable " + namespace.name());
        }
    }

    static Map<String, String> labels(NamespaceClient namespace) {
        return Optional.ofNullable(namespace
                        .client()
                        .namespaces()
                        .withName(namespace.name())
                        .get())
                .orElseThrow(() -> PluginException.notFound(
                        "there is no namespace '" + namespace.name() + "'", "kubectl get namespaces"))
                .getMetadata()
                .getLabels();
    }

    private static boolean isBoundOtherwise(NamespaceClient namespace) {
        return namespace
                .client()
                .authorization()
                .v1()
                .subjectAccessReview()
                .create(new SubjectAccessReviewBuilder()
                        .withNewSpec()
                        .withUser("system:serviceaccount:" + Cluster.SYSTEM_NAMESPACE + ":" + CONTROLLER)
                        .withGroups("system:serviceaccounts:" + Cluster.SYSTEM_NAMESPACE)
                        .withNewResourceAttributes()
                        .withNamespace(namespace.name())
                        .withVerb("list")
                        .withResource("pods")
                        .endResourceAttributes()
                        .endSpec()
                        .build())
                .getStatus()
                .getAllowed();
    }

    private static RoleBinding binding(String namespace) {
        return new RoleBindingBuilder()
                .withMetadata(ResourceNames.metadata(namespace, CONTROLLER))
                .withNewRoleRef("rbac.authorization.k8s.io", "ClusterRole", "rekindle-enabled-namespace")
                .addNewSubject()
                .withKind("ServiceAccount")
                .withName(CONTROLLER)
                .withNamespace(Cluster.SYSTEM_NAMESPACE)
                .endSubject()
                .build();
    }

    private static Namespace labelled(String namespace) {
        return new NamespaceBuilder()
                .withNewMetadata()
                .withName(namespace)
                .withLabels(RESTORE_LABEL)
                .endMetadata()
                .build();
    }
}
