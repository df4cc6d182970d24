package dev.rekindle.node;

import dev.rekindle.localize.datadir.MemberFiles;
import dev.rekindle.localize.disk.PosixDisk;
import dev.rekindle.localize.request.Target;
import dev.rekindle.snapshot.Member;
import dev.rekindle.snapshot.MemberRole;
import dev.rekindle.snapshot.SnapshotFile;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.LongStream;
import java.util.stream.Stream;

/**
 * Judges a cluster from what its members answer and what backups and old data record.
 *
 * <p>Two clusters cannot both take writes if they have the same members: each needs a majority, and a node runs one
 * etcd. So a restore must know the current members, which a backup may predate.
 *
 * @param states this node's first
 * @param recorded memberships from backups and from this node's data
 */
record ClusterSituation(List<MemberState> states, List<Membership> recorded) {
    /** The voters at some revision. */
    record Membership(long revision, List<Peer> peers) {
        static Membership of(long revision, List<Member> stored) {
            return new Membership(
                    revision,
                    stored.stream()
                            .filter(member -> member.role() != MemberRole.LEARNER)
                            .map(member -> new Peer(
                                    member.name().isEmpty() ? Long.toHexString(member.id()) : member.name(),
                                    member.peerUrls()))
                            .toList());
        }
    }

    MemberState self() {
        return states.getFirst();
    }

    /** Returns the newest known voters. On an empty disk, kubeadm's first node begins a cluster of one, which has a low revision. */
    List<Peer> members() {
        return states.stream()
                .filter(state ->
                        state.hasQuorum() && Peer.voters(state.members()).size() > 1)
                .findFirst()
                .map(state -> Peer.voters(state.members()))
                .or(() -> Stream.concat(
                                states.stream()
                                        .map(state -> new Membership(state.revision(), Peer.voters(state.members()))),
                                recorded.stream())
                        .filter(membership -> !membership.peers().isEmpty())
                        .max(Comparator.comparingLong(Membership::revision))
                        .map(Membership::peers))
                .orElseGet(() -> List.of(self().peer()));
    }

    /** Returns a member through which the cluster of {@link #members} takes writes, this node if possible. */
    Optional<MemberState> serving() {
        List<Peer> members = members();
        return states.stream()
                .filter(state -> state.hasQuorum()
                        && state.peer().isAmong(members)
                        && Peer.voters(state.members()).size() == members.size())
                .findFirst();
    }

    boolean isSelfServing() {
        return serving().equals(Optional.of(self()));
    }

    /** Returns a restore that another node has begun. */
    Optional<JoinTicket> offered() {
        return states.stream()
                .skip(1)
                .flatMap(state -> state.offered().stream())
                .findFirst();
    }

    /** Returns the member with the newest data that can be read, if that is newer than a revision. */
    Optional<MemberState> newerThan(long revision) {
        return states.stream()
                .filter(state -> state.revision() > revision)
                .max(Comparator.comparingLong(MemberState::revision));
    }

    long highestRevision() {
        return LongStream.concat(
                        states.stream().mapToLong(MemberState::revision),
                        recorded.stream().mapToLong(Membership::revision))
                .max()
                .orElse(0);
    }

    /** Returns the members, present or former, that a new cluster would leave out. */
    List<MemberState> outside(List<Peer> cluster) {
        return states.stream()
                .skip(1)
                .filter(state -> !state.peer().isAmong(cluster))
                .toList();
    }

    String describe() {
        List<Peer> members = members();
        return states.stream()
                .filter(state -> state.runsEtcd() || state.peer().isAmong(members))
                .map(state -> state.describe()
                        + (states.stream()
                                                .filter(other -> other.peer()
                                                        .name()
                                                        .equals(state.peer().name()))
                                                .count()
                                        > 1
                                ? " at " + state.peer().peerEndpoint().host()
                                : ""))
                .sorted()
                .collect(Collectors.joining("; "));
    }

    /** Asks the members that are recorded anywhere, also in this node's own data. */
    static ClusterSituation survey(MemberProbe probe, List<Membership> recorded, Target target)
            throws InterruptedException {
        List<Membership> all = new ArrayList<>(recorded);
        ofData(target.dataDir()).ifPresent(all::add);
        return new ClusterSituation(
                probe.survey(all.stream()
                        .flatMap(membership -> membership.peers().stream())
                        .toList()),
                all);
    }

    /** Adds a membership, and asks again if it has a member that was not asked. */
    ClusterSituation knowing(Membership membership, MemberProbe probe) throws InterruptedException {
        List<Peer> asked = states.stream().map(MemberState::peer).toList();
        return new ClusterSituation(
                membership.peers().stream().allMatch(peer -> peer.isAmong(asked))
                        ? states
                        : probe.survey(Stream.concat(asked.stream(), membership.peers().stream())
                                .toList()),
                Stream.concat(Stream.of(membership), recorded.stream()).toList());
    }

    /** Reads the members that a data directory records. */
    static Optional<Membership> ofData(Path dataDir) {
        try (SnapshotFile data = SnapshotFile.open(new MemberFiles(dataDir, new PosixDisk()).database())) {
            return Optional.of(Membership.of(data.revision(), data.members()));
        } catch (IOException _) {
            return Optional.empty(); // it is lost or damaged, or etcd has just overwritten a page
        }
    }
}
