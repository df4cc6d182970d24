package dev.rekindle.e2e.peer;

import java.util.List;
import org.jspecify.annotations.Nullable;

/** How members are run. A reconcile adds or removes at most one. */
interface Layout {
    Names names(EtcdCluster cluster);

    /** Returns the members that should be running, in order. Empty before the bootstrap. */
    List<Integer> ordinals(EtcdCluster cluster);

    /** Takes one step towards a single-member cluster. */
    void found(EtcdCluster cluster);

    /** Resets the workload to the operator's desired spec. */
    void keep(EtcdCluster cluster, List<Integer> ordinals);

    void runOneMore(EtcdCluster cluster, List<Integer> ordinals);

    /** Stops the last member. */
    void runOneLess(EtcdCluster cluster, List<Integer> ordinals);

    /** Returns the Service's publishNotReadyAddresses, or null if unset. */
    @Nullable Boolean publishesNotReady();

    Silence silence();

    /** How an unreachable member affects the status. */
    enum Silence {
        FREEZES_THE_STATUS,
        IS_REPORTED
    }
}
