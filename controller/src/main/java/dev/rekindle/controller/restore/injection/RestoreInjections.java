package dev.rekindle.controller.restore.injection;

import dev.rekindle.api.Reason;
import dev.rekindle.api.internal.OrderedPod;
import dev.rekindle.api.internal.OrderedRole;
import dev.rekindle.api.internal.PodOwner;
import dev.rekindle.api.internal.RestoreInjection;
import dev.rekindle.api.internal.RestoreInjectionSpec;
import dev.rekindle.api.restore.EtcdRestore;
import dev.rekindle.api.restore.PodRole;
import dev.rekindle.api.restore.Role;
import dev.rekindle.controller.restore.state.RestoreContext;
import dev.rekindle.controller.restore.state.RestoreContext.RestoreOwnership;
import dev.rekindle.controller.restore.target.ExpectedPod.QuorumProbe;
import dev.rekindle.controller.restore.target.ObservedTarget;
import dev.rekindle.controller.restore.target.ObservedTarget.OwnerLayout;
import dev.rekindle.controller.status.ProblemException;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.dsl.Resource;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Manages the RestoreInjections from which the API server injects a restore's pods.
 *
 * <p>The first has the restore's name and lists all pods. If members join a seed, a second lists only the joiners, so
 * that the first can be deleted once the seed is verified. An API server sees both through one watch, so it never sees
 * that deletion before the creation of the second. A third is used for a rollback.
 */
public final class RestoreInjections {
    private static final String PROBE = "-rekindle-probe";
    private static final String JOINERS = "-joiners";
    private static final String ROLLBACK = "-rollback";

    private final KubernetesClient client;

    public RestoreInjections(KubernetesClient client) {
        this.client = client;
    }

    /** Returns the name of the pod that is only created in dry runs. */
    public static String probePodName(ObservedTarget target) {
        return target.podOwner().name() + PROBE;
    }

    public static RestoreInjection forAllPods(RestoreContext context) {
        long members = context.roles().stream()
                .filter(role -> role.role() == Role.MEMBER)
                .count();
        return of(
                context,
                context.restore().getMetadata().getName(),
                ordered(context.roles()),
                context.target().deadlockingProbes(members),
                held(context));
    }

    /**
     * Returns the joiners that keep their old data until the seed is verified, because a rollback could not recreate
     * their pods. A StatefulSet recreates all its pods, so it needs none.
     */
    private static List<String> held(RestoreContext context) {
        return context.target().layout() == OwnerLayout.OPERATOR_BARE_PODS
                ? context.joiners().stream().map(PodRole::pod).toList()
                : List.of();
    }

    public static RestoreInjection forJoiners(RestoreContext context) {
        return of(
                context,
                context.restore().getMetadata().getName() + JOINERS,
                ordered(context.joiners()),
                List.of(),
                List.of());
    }

    public static RestoreInjection forRollback(RestoreContext context) {
        Stream<String> pods =
                Stream.concat(context.roles().stream().map(PodRole::pod), Stream.of(probePodName(context.target())));
        return of(
                context,
                context.restore().getMetadata().getName() + ROLLBACK,
                pods.map(pod -> new OrderedPod(pod, OrderedRole.ROLLBACK)).toList(),
                context.target().deadlockingProbes(context.roles().size()),
                List.of());
    }

    private static List<OrderedPod> ordered(List<PodRole> roles) {
        return roles.stream()
                .map(role -> new OrderedPod(
                        role.pod(),
                        switch (role.role()) {
                            case SEED -> OrderedRole.SEED;
                            case MEMBER -> OrderedRole.MEMBER;
                            case JOINER -> OrderedRole.JOINER;
                        }))
                .toList();
    }

    private static RestoreInjection of(
            RestoreContext context,
            String name,
            List<OrderedPod> roles,
            List<QuorumProbe> deadlock,
            List<String> held) {
        EtcdRestore restore = context.restore();
        ObservedTarget target = context.target();
        List<String> pods = Stream.concat(roles.stream().map(OrderedPod::pod), Stream.of(probePodName(target)))
                .distinct()
                .toList();
        var injection = new RestoreInjection();
        injection.setMetadata(RestoreOwnership.metadata(restore, name));
        injection.setSpec(new RestoreInjectionSpec(
                restore.getMetadata().getName(),
                context.token(),
                target.container(),
                pods,
                roles,
                target.podOwner(),
                TicketSecret.nameOf(restore),
                deadlock.stream().map(QuorumProbe::probe).toList(),
                held,
                context.options()));
        return injection;
    }

    /** Returns the restore's first injection, if it exists. */
    public Optional<RestoreInjection> find(EtcdRestore restore) {
        return find(restore, restore.getMetadata().getName());
    }

    public Optional<RestoreInjection> findRollback(EtcdRestore restore) {
        return find(restore, restore.getMetadata().getName() + ROLLBACK);
    }

    /** Creates the injection if it is missing. */
    public RestoreInjection ensure(EtcdRestore restore, RestoreInjection injection) throws ProblemException {
        String name = injection.getMetadata().getName();
        RestoreInjection found = resource(restore, name).get();
        if (found != null && !RestoreOwnership.owns(restore, found)) {
            throw new ProblemException(
                    Reason.BAD_REQUEST,
                    "RestoreInjection " + name + " belongs to EtcdRestore "
                            + found.getSpec().restore()
                            + "; wait until that has ended, or create an EtcdRestore with another name");
        }
        return found == null ? client.resource(injection).create() : found;
    }

    public void deleteFirst(EtcdRestore restore) {
        delete(restore, restore.getMetadata().getName());
    }

    /** Deletes all injections except that of the rollback. */
    public void deleteAllButRollback(EtcdRestore restore) {
        deleteFirst(restore);
        delete(restore, restore.getMetadata().getName() + JOINERS);
    }

    public void deleteAll(EtcdRestore restore) {
        deleteAllButRollback(restore);
        delete(restore, restore.getMetadata().getName() + ROLLBACK);
    }

    private void delete(EtcdRestore restore, String name) {
        find(restore, name)
                .ifPresent(injection -> resource(restore, name)
                        .lockResourceVersion(injection.getMetadata().getResourceVersion())
                        .delete());
    }

    private Optional<RestoreInjection> find(EtcdRestore restore, String name) {
        return Optional.ofNullable(resource(restore, name).get())
                .filter(found -> RestoreOwnership.owns(restore, found));
    }

    /** Returns whether the pods still have the owner that the injection names. */
    public static boolean matchesOwner(RestoreInjection injection, ObservedTarget target) {
        PodOwner named = injection.getSpec().owner();
        PodOwner found = target.podOwner();
        return named.kind().equals(found.kind())
                && named.name().equals(found.name())
                && (named.uid() == null || found.uid() == null || named.uid().equals(found.uid()));
    }

    private Resource<RestoreInjection> resource(EtcdRestore restore, String name) {
        return client.resources(RestoreInjection.class)
                .inNamespace(restore.getMetadata().getNamespace())
                .withName(name);
    }
}
