package dev.rekindle.node;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rekindle.etcd.EtcdMember;
import dev.rekindle.etcd.MemberStatus;
import dev.rekindle.node.ClusterSituation.Membership;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import org.junit.jupiter.api.Test;

class ClusterSituationTest {
    private static final List<Peer> THREE =
            Peer.parse("m1=https://10.0.0.1:2380,m2=https://10.0.0.2:2380,m3=https://10.0.0.3:2380");
    private static final List<Peer> ONE = THREE.subList(0, 1);

    @Test
    void ignoresTheClusterOfOneThatAnEmptiedFirstNodeBegins() {
        var cluster = new ClusterSituation(
                List.of(serving(0, 300, ONE), silent(1), silent(2)), List.of(new Membership(9000, THREE)));

        assertThat(cluster.members()).isEqualTo(THREE);
        assertThat(cluster.serving()).isEmpty();
    }

    @Test
    void takesTheMembersThatJoinedAfterTheBackup() {
        var cluster =
                new ClusterSituation(List.of(silent(0)), List.of(new Membership(500, ONE), new Membership(900, THREE)));

        assertThat(cluster.members()).isEqualTo(THREE);
    }

    @Test
    void prefersAQuorumToTheBackupOfAnUndoneCluster() {
        var cluster = new ClusterSituation(
                List.of(serving(0, 10, ONE), serving(1, 900, THREE), silent(2)),
                List.of(new Membership(2_000_000_000, ONE)));

        assertThat(cluster.serving()).map(MemberState::peer).contains(THREE.get(1));
        assertThat(cluster.isSelfServing()).isFalse();
    }

    @Test
    void ticketRefusesEveryTruncationAndChange() {
        var ticket = new JoinTicket("node-1", "ab".repeat(32), 20_512, 1_800_000_000_000L, 1_799_999_999_000L, THREE);
        String word = ticket.encode();

        assertThat(JoinTicket.decode(word)).contains(ticket);
        for (int i = 0; i < word.length() - 1; i++) {
            assertThat(JoinTicket.decode(word.substring(0, i))).isEmpty();
            assertThat(JoinTicket.decode(
                            word.substring(0, i) + (word.charAt(i) == 'A' ? 'B' : 'A') + word.substring(i + 1)))
                    .isEmpty();
        }
    }

    private static MemberState silent(int index) {
        return new MemberState(
                THREE.get(index), OptionalLong.empty(), Optional.empty(), false, List.of(), Optional.empty());
    }

    private static MemberState serving(int index, long revision, List<Peer> peers) {
        var status = new MemberStatus(
                1,
                index,
                revision,
                "3.6.0",
                1,
                1,
                1,
                1,
                1,
                1,
                EtcdMember.Role.VOTER,
                List.of(),
                Optional.empty(),
                OptionalLong.empty());
        List<EtcdMember> members = peers.stream()
                .map(peer -> new EtcdMember(1, peer.name(), peer.urls(), List.of(), EtcdMember.Role.VOTER))
                .toList();
        return new MemberState(
                THREE.get(index), OptionalLong.of(1), Optional.of(status), true, members, Optional.empty());
    }
}
