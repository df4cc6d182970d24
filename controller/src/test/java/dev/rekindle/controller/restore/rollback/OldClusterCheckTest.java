package dev.rekindle.controller.restore.rollback;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rekindle.controller.restore.rollback.RollbackProgress.OldClusterCheck;
import dev.rekindle.controller.restore.rollback.RollbackProgress.OldClusterCheck.LeaderReport;
import dev.rekindle.controller.restore.rollback.RollbackProgress.OldClusterCheck.QuorumState;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class OldClusterCheckTest {
    private static final List<String> PODS = List.of("etcd-0", "etcd-1", "etcd-2");
    private static final Optional<String> RESTORED = Optional.of("bad");
    private static final long OLD = 0x01d;

    @Test
    void servesOnceMajorityFollowsOneLeader() {
        assertThat(verdict(answer(0, OLD, 7), answer(1, OLD, 7)))
                .isEqualTo(new QuorumState.Serving("1d", List.of("etcd-2")));
        assertThat(verdict(answer(0, OLD, 7), answer(1, OLD, 7), answer(2, OLD, 0)))
                .isEqualTo(new QuorumState.Serving("1d", List.of("etcd-2")));
        assertThat(verdict(answer(0, OLD, 7), answer(1, OLD, 7), answer(2, OLD, 7)))
                .isEqualTo(new QuorumState.Serving("1d", List.of()));
    }

    @Test
    void doesNotServeWithoutALeaderOrWithTwo() {
        assertThat(verdict(answer(0, OLD, 0), answer(1, OLD, 0), answer(2, OLD, 0)))
                .isInstanceOf(QuorumState.NotYet.class);
        assertThat(verdict(answer(0, OLD, 7))).isInstanceOf(QuorumState.NotYet.class);
        assertThat(verdict(answer(0, OLD, 7), answer(1, OLD, 8))).isInstanceOf(QuorumState.NotYet.class);
    }

    @Test
    void ignoresMembersOfRestoredCluster() {
        assertThat(verdict(answer(0, 0xbad, 7), answer(1, 0xbad, 7), answer(2, 0xbad, 7)))
                .isInstanceOf(QuorumState.NotYet.class);
        assertThat(verdict(answer(0, 0xbad, 7), answer(1, OLD, 7))).isInstanceOf(QuorumState.NotYet.class);
    }

    @Test
    void computesQuorumFromFullSize() {
        QuorumState found = OldClusterCheck.evaluate(List.of("etcd-0"), List.of(answer(0, OLD, 7)), 3, RESTORED);

        assertThat(found)
                .isInstanceOfSatisfying(
                        QuorumState.NotYet.class,
                        notYet -> assertThat(notYet.message()).contains("no quorum of 2 of 3", "1 answer"));
    }

    private static QuorumState verdict(LeaderReport... answers) {
        return OldClusterCheck.evaluate(PODS, List.of(answers), PODS.size(), RESTORED);
    }

    private static LeaderReport answer(int ordinal, long cluster, long leader) {
        return new LeaderReport("etcd-" + ordinal, cluster, leader);
    }
}
