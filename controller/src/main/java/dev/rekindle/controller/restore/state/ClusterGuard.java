package dev.rekindle.controller.restore.state;

import dev.rekindle.api.internal.BootstrapGuard;
import dev.rekindle.api.internal.BootstrapGuardSpec;
import dev.rekindle.api.internal.PodOwner;
import dev.rekindle.api.restore.GuardChoice;
import dev.rekindle.controller.restore.target.ObservedTarget;
import io.fabric8.kubernetes.api.model.ObjectMetaBuilder;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.dsl.Resource;
import java.util.Optional;

/**
 * Manages the BootstrapGuard of a cluster whose operator would start an empty member as a new cluster. The guard has
 * the target's name, is owned by the target and outlives the restore.
 */
public final class ClusterGuard {
    private final KubernetesClient client;

    public ClusterGuard(KubernetesClient client) {
        this.client = client;
    }

    /** Creates the guard if the target needs one and has none. Returns whether the target needs one and has it now. */
    public boolean createIfWanted(RestoreContext context) {
        return isWanted(context) && (exists(context.target()) || ensure(context.target(), Optional.empty()));
    }

    private static boolean isWanted(RestoreContext context) {
        return context.restore().getSpec().bootstrapGuard() == GuardChoice.AUTO
                && switch (context.target().layout()) {
                    case OPERATOR_STATEFUL_SET, OPERATOR_BARE_PODS -> true;
                    case OPERATOR_MEMBERS, COZYSTACK, DEPLOYMENT, PLAIN_STATEFUL_SET, OTHER -> false;
                };
    }

    /** Returns whether the guard exists and belongs to this cluster, not to an earlier one of the same name. */
    public boolean exists(ObservedTarget target) {
        BootstrapGuard found = resource(target).get();
        return found != null && found.getSpec().owner().equals(target.podOwner());
    }

    /**
     * Clears the member list of an existing guard before the cluster scales out again. A joiner whose list names future
     * members exits with "member count is unequal". The guard still prevents a new bootstrap.
     */
    public void clearMembers(ObservedTarget target) {
        BootstrapGuard found = resource(target).get();
        if (found != null
                && found.getSpec().owner().equals(target.podOwner())
                && found.getSpec().initialCluster() != null) {
            ensure(target, Optional.empty());
        }
    }

    /**
     * Creates the guard or updates its member list. The list stays empty during scale-out, because each new pod needs a
     * longer one.
     *
     * @param initialCluster all members as etcd lists them; empty to use the owner's value
     * @return whether the guard exists now
     */
    public boolean ensure(ObservedTarget target, Optional<String> initialCluster) {
        PodOwner owner = target.podOwner();
        if (target.uid().isEmpty() || owner.uid() == null) {
            return false;
        }
        BootstrapGuard found = resource(target).get();
        var wanted = new BootstrapGuardSpec(owner, target.container(), initialCluster.orElse(null));
        if (found != null && !found.getSpec().owner().equals(owner)) {
            // Left by an earlier cluster of the same name and not yet garbage-collected.
            resource(target)
                    .lockResourceVersion(found.getMetadata().getResourceVersion())
                    .delete();
            found = null;
        }
        if (found == null) {
            client.resource(of(target, wanted)).create();
        } else if (!found.getSpec().equals(wanted)) {
            found.setSpec(wanted);
            client.resource(found).update();
        }
        return true;
    }

    private static BootstrapGuard of(ObservedTarget target, BootstrapGuardSpec spec) {
        var guard = new BootstrapGuard();
        guard.setMetadata(new ObjectMetaBuilder()
                .withName(target.reference().name())
                .withNamespace(target.reference().namespace())
                .addNewOwnerReference()
                .withApiVersion(target.reference().apiVersion())
                .withKind(target.reference().kind())
                .withName(target.reference().name())
                .withUid(target.uid().orElseThrow())
                .endOwnerReference()
                .build());
        guard.setSpec(spec);
        return guard;
    }

    private Resource<BootstrapGuard> resource(ObservedTarget target) {
        return client.resources(BootstrapGuard.class)
                .inNamespace(target.reference().namespace())
                .withName(target.reference().name());
    }
}
