package dev.rekindle.controller.restore.injection;

import dev.rekindle.api.internal.OrderedRole;
import dev.rekindle.api.internal.RestoreInjection;
import dev.rekindle.api.internal.RestoreInjectionSpec;
import dev.rekindle.api.restore.EtcdRestore;
import dev.rekindle.api.restore.InjectionWay;
import dev.rekindle.controller.restore.injection.LocalizeContainer.LocalizeImages;
import dev.rekindle.controller.restore.state.InjectedPod;
import dev.rekindle.controller.restore.state.RestoreContext;
import dev.rekindle.controller.restore.target.ObservedTarget;
import dev.rekindle.controller.restore.target.Targets;
import dev.rekindle.controller.restore.target.Targets.TargetReference;
import io.fabric8.kubernetes.api.model.Container;
import io.fabric8.kubernetes.api.model.PodSpec;
import io.fabric8.kubernetes.api.model.apps.StatefulSet;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientException;
import io.fabric8.kubernetes.client.dsl.RollableScalableResource;
import io.fabric8.kubernetes.client.dsl.base.PatchContext;
import io.fabric8.kubernetes.client.dsl.base.PatchType;
import java.net.HttpURLConnection;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Adds the init container to the template of a plain StatefulSet if the API server cannot inject it. Uses server-side
 * apply with its own field manager, so applying an empty object reverts the template exactly.
 */
public final class TemplateInjection {
    private static final String MANAGER = "rekindle-restore";
    private static final String DRY_RUN_ALL = "All";
    private static final int UNPROCESSABLE = 422;

    private final KubernetesClient client;
    private final Optional<LocalizeImages> images;

    public TemplateInjection(KubernetesClient client, Optional<LocalizeImages> images) {
        this.client = client;
        this.images = images;
    }

    /** Returns whether the template has the init container with the expected image and arguments. */
    public boolean isApplied(ObservedTarget target, RestoreInjection injection, OrderedRole role) {
        Optional<Container> wanted = wanted(target, injection, role).map(LocalizeContainer::container);
        Optional<Container> found = target.set()
                .flatMap(set -> initContainers(set).stream()
                        .filter(one -> InjectedPod.LOCALIZE.equals(one.getName()))
                        .findFirst());
        return wanted.isPresent()
                && found.filter(one -> one.getArgs().equals(wanted.get().getArgs())
                                && one.getImage().equals(wanted.get().getImage()))
                        .isPresent();
    }

    /**
     * Returns the StatefulSet as a dry run patches it.
     *
     * @throws KubernetesClientException if the API server rejects the patch
     */
    public StatefulSet dryRun(ObservedTarget target, RestoreInjection injection, OrderedRole role) {
        return patch(
                target.reference(),
                applying().withDryRun(List.of(DRY_RUN_ALL)).build(),
                patchBody(target, injection, role));
    }

    /** Returns the message if the API server rejected the patch, and rethrows any other failure. */
    static String rejection(KubernetesClientException e) {
        if (e.getCode() != HttpURLConnection.HTTP_CONFLICT && e.getCode() != UNPROCESSABLE) {
            throw e;
        }
        return String.valueOf(e.getMessage());
    }

    /** Returns whether the restore uses template injection and the template is not up to date. */
    public boolean needsPatch(RestoreContext context, RestoreInjection injection, OrderedRole role) {
        return context.injectionMethod() == InjectionWay.TEMPLATE && !isApplied(context.target(), injection, role);
    }

    /** Patches the template, which starts a rollout like any template change. */
    public void apply(ObservedTarget target, RestoreInjection injection, OrderedRole role) {
        patch(target.reference(), applying().build(), patchBody(target, injection, role));
    }

    /** Reverts whatever is left of the patch. */
    public void revert(EtcdRestore restore) {
        TargetReference target = Targets.reference(restore);
        if (RestoreContext.injectionMethod(restore) != InjectionWay.TEMPLATE) {
            return;
        }
        StatefulSet found = resource(target).get();
        if (found != null && isOurs(found)) {
            patch(
                    target,
                    applying().withForce(true).build(),
                    body(target, found.getMetadata().getUid(), Map.of()));
        }
    }

    private static boolean isOurs(StatefulSet set) {
        return set.getMetadata().getManagedFields().stream().anyMatch(entry -> MANAGER.equals(entry.getManager()));
    }

    private static PatchContext.Builder applying() {
        return new PatchContext.Builder()
                .withPatchType(PatchType.SERVER_SIDE_APPLY)
                .withFieldManager(MANAGER)
                .withForce(false);
    }

    private Map<String, Object> patchBody(ObservedTarget target, RestoreInjection injection, OrderedRole role) {
        LocalizeContainer localize = wanted(target, injection, role)
                .orElseThrow(() -> new IllegalStateException(
                        "template injection needs a StatefulSet and an image, but one is missing"));
        return body(
                target.reference(),
                target.uid().orElseThrow(),
                Map.of(
                        "template",
                        Map.of(
                                "spec",
                                Map.of(
                                        "initContainers", List.of(localize.container()),
                                        "volumes", List.of(localize.ticket())))));
    }

    private Optional<LocalizeContainer> wanted(ObservedTarget target, RestoreInjection injection, OrderedRole role) {
        return images.flatMap(known -> target.set()
                .flatMap(set ->
                        LocalizeContainer.of(set.getSpec().getTemplate().getSpec(), injection.getSpec(), role, known)));
    }

    /** Includes the UID so that no other StatefulSet of this name is created or changed. */
    private static Map<String, Object> body(TargetReference target, String uid, Map<String, Object> spec) {
        Map<String, Object> metadata = Map.of("name", target.name(), "namespace", target.namespace(), "uid", uid);
        return spec.isEmpty()
                ? Map.of("apiVersion", target.apiVersion(), "kind", target.kind(), "metadata", metadata)
                : Map.of("apiVersion", target.apiVersion(), "kind", target.kind(), "metadata", metadata, "spec", spec);
    }

    private StatefulSet patch(TargetReference target, PatchContext context, Map<String, Object> body) {
        return resource(target)
                .patch(context, client.getKubernetesSerialization().asJson(body));
    }

    private static List<Container> initContainers(StatefulSet set) {
        PodSpec spec = set.getSpec().getTemplate().getSpec();
        return Optional.ofNullable(spec.getInitContainers()).orElse(List.of());
    }

    private RollableScalableResource<StatefulSet> resource(TargetReference target) {
        return client.apps().statefulSets().inNamespace(target.namespace()).withName(target.name());
    }

    /** Checks by dry run whether the API server accepts the init container in a StatefulSet's template. Thread-safe. */
    public static final class TemplateDryRun {

        private final TemplateInjection template;
        private final boolean possible;

        /**
         * Creates the check. The caller keeps ownership of the client.
         *
         * @param images empty if none are configured
         */
        public TemplateDryRun(KubernetesClient client, Optional<LocalizeImages> images) {
            this.template = new TemplateInjection(client, images);
            this.possible = images.isPresent();
        }

        /** Returns whether the init container images are configured. */
        public boolean hasImages() {
            return possible;
        }

        /**
         * Returns the API server's rejection, or empty if it accepts the patch.
         *
         * @param target a StatefulSet with an etcd container
         */
        public Optional<String> findRejection(EtcdRestore restore, ObservedTarget target) {
            var injection = new RestoreInjection();
            injection.setSpec(new RestoreInjectionSpec(
                    restore.getMetadata().getName(),
                    "preflight",
                    target.container(),
                    List.of(RestoreInjections.probePodName(target)),
                    List.of(),
                    target.podOwner(),
                    TicketSecret.nameOf(restore),
                    List.of()));
            try {
                template.dryRun(target, injection, OrderedRole.MEMBER);
                return Optional.empty();
            } catch (KubernetesClientException e) {
                return Optional.of(TemplateInjection.rejection(e));
            }
        }
    }
}
