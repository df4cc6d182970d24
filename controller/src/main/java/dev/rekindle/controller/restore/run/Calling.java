package dev.rekindle.controller.restore.run;

import dev.rekindle.api.Reason;
import dev.rekindle.api.internal.OrderedRole;
import dev.rekindle.api.internal.RestoreInjection;
import dev.rekindle.api.restore.EtcdClusterTemplate;
import dev.rekindle.api.restore.RestoreTarget.EtcdClusterTarget;
import dev.rekindle.api.restore.Role;
import dev.rekindle.api.restore.TargetMode;
import dev.rekindle.controller.restore.run.PodRemoval.Haste;
import dev.rekindle.controller.restore.run.RestoreStep.StepResult;
import dev.rekindle.controller.restore.target.Targets.RestoreLock;
import dev.rekindle.controller.restore.target.Targets.TargetReference;
import io.fabric8.kubernetes.api.model.GenericKubernetesResource;
import io.fabric8.kubernetes.api.model.ObjectMetaBuilder;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientException;
import java.net.HttpURLConnection;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Replaces the target's pods with injected ones. Once the API servers apply the injection, it deletes every pod without
 * this restore's token, both old pods and pods that slipped through, and the owner recreates them.
 */
final class Calling implements RestoreStep {
    /**
     * A pod occasionally wins the race against the injection. Retrying cannot beat a webhook that removes the init
     * container.
     */
    private static final int MOST_ATTEMPTS = 6;

    private final KubernetesClient client;
    private final InjectionOrder orders;
    private final TemplateInjection template;
    private final Handshake handshake;
    private final PodWatches watches;
    private final PodRemoval removal;

    Calling(
            KubernetesClient client,
            InjectionOrder orders,
            TemplateInjection template,
            Handshake handshake,
            PodWatches watches,
            PodRemoval removal) {
        this.client = client;
        this.orders = orders;
        this.template = template;
        this.handshake = handshake;
        this.watches = watches;
        this.removal = removal;
    }

    @Override
    public StepResult run(Run context) throws InterruptedException {
        RestoreInjection order = orders.find(context.restore()).orElse(null);
        if (order == null) {
            return new StepResult.Again();
        }
        List<Pod> strangers = context.uninjectedPods(context.roles());
        if (context.attempts() == 0) {
            return firstTime(context, order);
        }
        if (template.needsPatch(context, order, OrderedRole.MEMBER)) {
            return again(context, order);
        }
        watches.ensure(
                context,
                context.roles(),
                strangers.stream().filter(pod -> wasBefore(pod, order)).toList());
        int slipped = watches.slipped(context.restore())
                + Math.toIntExact(strangers.stream()
                        .filter(pod -> !watches.isOld(context.restore(), pod))
                        .filter(pod -> pod.getMetadata().getDeletionTimestamp() == null)
                        .filter(pod -> removal.remove(pod, Haste.AT_ONCE))
                        .count());
        if (slipped > 0) {
            return slippedThrough(context, slipped);
        }
        createTarget(context);
        dismiss(context, strangers);
        return new StepResult.Done();
    }

    private StepResult firstTime(Run context, RestoreInjection order) throws InterruptedException {
        Optional<String> problem = handshake.ask(context, order, OrderedRole.MEMBER);
        if (problem.isPresent()) {
            return new StepResult.Wait(
                    Reason.WAITING_FOR_POLICY, "nothing was touched yet: the API server reports: " + problem.get());
        }
        context.status().attempts(1);
        return new StepResult.Again();
    }

    /**
     * Adds the init container to a template that lacks it. Members are only reported while it is there, so reported
     * members mean that another writer removed it. Pods cannot show this, because the gate rejects those without it.
     */
    private StepResult again(Run context, RestoreInjection order) {
        if (!context.status().members().isEmpty()) {
            context.status().attempts(context.attempts() + 1);
        }
        if (context.attempts() > MOST_ATTEMPTS) {
            return new StepResult.Failed(
                    Reason.POD_SLIPPED_THROUGH,
                    "another writer removed " + InjectedPod.LOCALIZE + " from the template of "
                            + context.target().reference().text() + " " + (context.attempts() - 1)
                            + " times; pause the tool that manages this object (see metadata.managedFields) during a restore");
        }
        template.apply(context.target(), order, OrderedRole.MEMBER);
        return new StepResult.Again();
    }

    private static StepResult slippedThrough(Run context, int slipped) {
        context.status().attempts(context.attempts() + slipped);
        return context.attempts() <= MOST_ATTEMPTS
                ? new StepResult.Again()
                : new StepResult.Failed(
                        Reason.POD_SLIPPED_THROUGH,
                        "pods of " + context.target().reference().text() + " were created without "
                                + InjectedPod.LOCALIZE
                                + " "
                                + (context.attempts() - 1)
                                + " times, and were deleted before their etcd started; check for a webhook or policy that"
                                + " changes init containers");
    }

    /**
     * Deletes the old pods, joiners before the seed. A joiner that still runs could mistake the new seed for the old
     * one.
     */
    private void dismiss(Run context, List<Pod> strangers) {
        List<Pod> others =
                strangers.stream().filter(pod -> !isSeed(context, pod)).toList();
        List<Pod> next = others.isEmpty() || context.joiners().isEmpty() ? strangers : others;
        removal.deleteAll(next, Haste.ORDERLY);
    }

    private static boolean isSeed(Run context, Pod pod) {
        return context.roles().stream()
                .anyMatch(role -> role.role() == Role.SEED
                        && role.pod().equals(pod.getMetadata().getName()));
    }

    /** Kubernetes timestamps have whole seconds. A pod from the same second counts as old; it is deleted either way. */
    private static boolean wasBefore(Pod pod, RestoreInjection order) {
        return pod.getMetadata()
                        .getCreationTimestamp()
                        .compareTo(order.getMetadata().getCreationTimestamp())
                <= 0;
    }

    /** Creates the EtcdCluster for {@code mode: Created} if it is missing, with the lock already set. */
    private void createTarget(Run context) {
        EtcdClusterTarget wanted = context.restore().getSpec().target().etcdCluster();
        if (wanted == null
                || wanted.mode() != TargetMode.CREATED
                || context.target().exists()) {
            return;
        }
        EtcdClusterTemplate template = wanted.template();
        if (template == null) {
            throw new IllegalStateException("mode: Created without a template, which the CRD rejects");
        }
        TargetReference target = context.target().reference();
        var cluster = new GenericKubernetesResource();
        cluster.setApiVersion(target.apiVersion());
        cluster.setKind(target.kind());
        cluster.setMetadata(new ObjectMetaBuilder()
                .withName(target.name())
                .withNamespace(target.namespace())
                .withLabels(template.labels())
                .withAnnotations(Optional.ofNullable(template.annotations()).orElse(Map.of()))
                .addToAnnotations(RestoreLock.ANNOTATION, context.lock().text())
                .build());
        cluster.setAdditionalProperty("spec", template.spec());
        try {
            client.resource(cluster).create();
        } catch (KubernetesClientException e) {
            // On a conflict, the next reconcile finds the cluster and checks its lock.
            if (e.getCode() != HttpURLConnection.HTTP_CONFLICT) {
                throw e;
            }
        }
    }
}
