package dev.rekindle.controller.restore.guard;

import dev.rekindle.api.internal.BootstrapGuard;
import dev.rekindle.api.internal.BootstrapGuardSpec;
import dev.rekindle.api.internal.RestoreInjection;
import dev.rekindle.controller.etcd.InitialClusterFlag;
import dev.rekindle.controller.etcd.PodMemberResolver;
import dev.rekindle.controller.kube.NamespaceLimit;
import dev.rekindle.controller.kube.PrivateFiles;
import dev.rekindle.controller.status.ProblemException;
import dev.rekindle.etcd.EtcdConnection;
import dev.rekindle.etcd.EtcdException;
import dev.rekindle.etcd.EtcdMember;
import dev.rekindle.etcd.MemberList;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.javaoperatorsdk.operator.api.config.ControllerConfigurationOverrider;
import io.javaoperatorsdk.operator.api.reconciler.Context;
import io.javaoperatorsdk.operator.api.reconciler.Reconciler;
import io.javaoperatorsdk.operator.api.reconciler.UpdateControl;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Keeps each guard's member list equal to etcd's. It only trusts a stable cluster, in which every member votes and has
 * a pod. If etcd is unreachable, the old list stays, which still prevents a new bootstrap.
 */
public final class GuardReconciler implements Reconciler<BootstrapGuard> {
    private static final Logger LOG = LoggerFactory.getLogger(GuardReconciler.class);
    private static final Duration REFRESH_INTERVAL = Duration.ofMinutes(1);

    private static final Duration BUSY_RETRY = Duration.ofSeconds(5);

    private final NamespaceLimit limit = new NamespaceLimit(4);
    private final KubernetesClient client;
    private final PodMemberResolver members;
    private final Path work;

    /**
     * Creates a reconciler that keeps keys and certificates in the private directory {@code work} while they are in
     * use.
     */
    public GuardReconciler(KubernetesClient client, PodMemberResolver members, Path work) {
        this.client = client;
        this.members = members;
        this.work = work;
    }

    /** Sets the name. No finalizer is needed, because a guard is garbage-collected with its cluster. */
    public static void configure(ControllerConfigurationOverrider<BootstrapGuard> overrider) {
        overrider.withName("bootstrapguard");
    }

    @Override
    public UpdateControl<BootstrapGuard> reconcile(BootstrapGuard cached, Context<BootstrapGuard> context) {
        BootstrapGuard guard = client.resource(cached).get();
        if (guard == null || guard.getMetadata().getDeletionTimestamp() != null) {
            return UpdateControl.noUpdate();
        }
        Duration next = limit.tryRun(guard, () -> {
                    refresh(guard);
                    return REFRESH_INTERVAL;
                })
                .orElse(BUSY_RETRY);
        return UpdateControl.<BootstrapGuard>noUpdate().rescheduleAfter(next);
    }

    /**
     * Updates the guard from the first member that responds. Skips it during a restore, which writes the guard itself.
     */
    void refresh(BootstrapGuard guard) {
        if (isBeingRestored(guard)) {
            return;
        }
        List<Pod> pods = pods(guard);
        for (Pod pod : pods) {
            try {
                initialCluster(listMembers(guard, pod), pods)
                        .filter(list -> !list.equals(guard.getSpec().initialCluster()))
                        .ifPresent(list -> write(guard, list));
                return;
            } catch (EtcdException | ProblemException e) {
                LOG.debug("guard {}: {}", guard.getMetadata().getName(), e.getMessage());
            }
        }
    }

    /** Formats the members for {@code --initial-cluster}. Empty while the membership is changing. */
    static Optional<String> initialCluster(MemberList list, List<Pod> pods) {
        boolean stable = list.members().stream()
                .allMatch(member -> member.role() == EtcdMember.Role.VOTER
                        && pods.stream()
                                .anyMatch(pod -> pod.getMetadata().getName().equals(member.name())));
        return stable && list.members().size() == pods.size()
                ? Optional.of(InitialClusterFlag.of(list).text())
                : Optional.empty();
    }

    private void write(BootstrapGuard guard, String initialCluster) {
        guard.setSpec(
                new BootstrapGuardSpec(guard.getSpec().owner(), guard.getSpec().container(), initialCluster));
        client.resource(guard).update();
        LOG.info(
                "guard {}/{} now lists {}",
                guard.getMetadata().getNamespace(),
                guard.getMetadata().getName(),
                initialCluster);
    }

    private MemberList listMembers(BootstrapGuard guard, Pod pod) throws EtcdException, ProblemException {
        try (PrivateFiles files = PrivateFiles.createIn(work)) {
            PodMemberResolver.MemberAccess access =
                    members.resolve(pod, guard.getSpec().container(), null, null, files);
            try (EtcdConnection etcd = EtcdConnection.open(access.endpoint(), access.options())) {
                return etcd.maintenance().members();
            }
        }
    }

    private boolean isBeingRestored(BootstrapGuard guard) {
        return client
                .resources(RestoreInjection.class)
                .inNamespace(guard.getMetadata().getNamespace())
                .list()
                .getItems()
                .stream()
                .anyMatch(injection ->
                        injection.getSpec().owner().equals(guard.getSpec().owner()));
    }

    private List<Pod> pods(BootstrapGuard guard) {
        return client.pods().inNamespace(guard.getMetadata().getNamespace()).list().getItems().stream()
                .filter(pod -> pod.getMetadata().getOwnerReferences().stream()
                        .anyMatch(owner -> Boolean.TRUE.equals(owner.getController())
                                && owner.getUid().equals(guard.getSpec().owner().uid())))
                .toList();
    }
}
