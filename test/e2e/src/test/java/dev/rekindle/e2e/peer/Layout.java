package dev.rekindle.e2e.peer;

import java.util.List;
import org.jspecify.annotations.Nullable;

/** How members are run. A reconcile adds or removes at most one. */
interface Layout {
    Names names(EtcdCluster cluster);

    /** Returns the members that should be running, in order. Empty before the bootstrap. */
    List<Integer> ordinals(EtcdCluster cluster);

    /** Takes one step towards a single-member cluster. */
    void bootstrap(EtcdCluster cluster);

    /** Resets the workload to the operator's desired spec. */
    void resetSpec(EtcdCluster cluster, List<Integer> ordinals);

    void scaleOut(EtcdCluster cluster, List<Integer> ordinals);

    /** Stops the last member. */
    void scaleIn(EtcdCluster cluster, List<Integer> ordinals);

    /** Returns the Service's publishNotReadyAddresses, or null if unset. */
    @Nullable Boolean publishesNotReady();

    OnUnreachable onUnreachable();

    /** How an unreachable member affects the status. */
    enum OnUnreachable {
        FREEZES_THE_STATUS,
        IS_REPORTED
    }
}
