package dev.rekindle.node;

import dev.rekindle.common.names.ControlPlaneNames;
import dev.rekindle.common.text.ShellWord;
import dev.rekindle.etcd.MemberStatus;
import dev.rekindle.localize.disk.PosixDisk;
import dev.rekindle.localize.failure.RestoreException;
import dev.rekindle.localize.request.Progress;
import dev.rekindle.localize.restore.Rollback;
import dev.rekindle.node.controlplane.LocalEtcd;
import dev.rekindle.source.failure.CommandFailedException;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

/** Puts back the data that this node's last restore has replaced. It deletes nothing. */
record Undo(Session session) {
    /** Old data of a single member either serves soon, or is as broken as it was. */
    private static final Duration SINGLE_MEMBER_TIMEOUT = Duration.ofMinutes(2);

    NodeOutcome run() throws IOException, RestoreException, CommandFailedException, InterruptedException {
        List<Journal> journals = undone(session.state().journals());
        if (journals.isEmpty()) {
            return NodeOutcome.of(NodeOutcome.Result.UNCHANGED, "this node has no restore to undo");
        }
        Journal newest = journals.getFirst();
        Journal oldest = journals.getLast();
        if (newest.phase() != Journal.Phase.UNDOING) {
            requireOldData(journals);
            for (Journal journal : journals.reversed()) {
                // Without an archive, the restore was interrupted before it replaced anything.
                Optional<Path> archive = journal.archive();
                if (archive.isPresent()) {
                    requireNoSecondCluster(archive.get(), newest.peers());
                    break;
                }
            }
            List<String> plan = List.of(
                    "Put back the etcd data that this node had before its last restore. What was written since is moved aside.",
                    "This node's control plane is stopped."
                            + (oldest.peers().size() == 1
                                    ? ""
                                    : " The API is down until most of " + Peer.names(oldest.peers())
                                            + " have their old data."));
            if (!session.user().confirms(plan, NodeUser.Consent.PROCEED)) {
                return NodeOutcome.DRY_RUN;
            }
            session.state().write(newest.in(Journal.Phase.UNDOING));
        }
        var components = new Components(session);
        components.stop(newest.target());
        for (Journal journal : journals) {
            var _ = Rollback.run(journal.token(), journal.target(), new PosixDisk(), Progress.SILENT);
        }
        update(journal -> journal.undoneAt(Instant.now(), false));
        boolean hasOtherMembers = NodeHistory.hasOtherMembers(session.root());
        components.startEtcd();
        if (oldest.peers().size() > 1) {
            session.user()
                    .note(
                            "the old data is back. Unless they have it still, run this on the other members: rekindle node undo");
        }
        var startup = new Startup(session);
        try {
            MemberStatus status = startup.awaitEtcd(
                    Optional.empty(), 0, oldest.peers().size() > 1 ? session.timeout() : SINGLE_MEMBER_TIMEOUT);
            String serving = Long.toHexString(status.clusterId());
            update(journal -> journal.undoneAt(
                    Instant.now(), hasOtherMembers && !journal.clusterId().equals(serving)));
            NodeOutcome outcome = startup.complete(oldest, status, NodeOutcome.Result.UNDONE);
            update(journal -> journal.in(Journal.Phase.UNDONE));
            return outcome;
        } catch (CommandFailedException e) {
            // The node is as it was, and it may have been broken.
            components.startClients();
            update(journal -> journal.in(Journal.Phase.UNDONE));
            throw e.error()
                    .during("the old data is back, but does not serve")
                    .withNext("undo the other members too, or restore again")
                    .asException();
        }
    }

    private void update(UnaryOperator<Journal> change) throws IOException {
        // The newest comes last, so that an interrupted undo goes on.
        for (Journal journal : undone(session.state().journals()).reversed()) {
            session.state().write(change.apply(journal));
        }
    }

    /** Returns the newest restore that is not undone, and the interrupted ones that it has superseded. */
    private static List<Journal> undone(List<Journal> newestFirst) {
        List<Journal> rest = newestFirst.stream()
                .dropWhile(journal -> journal.phase() == Journal.Phase.UNDONE)
                .toList();
        return Stream.concat(rest.stream().limit(1), rest.stream().skip(1).takeWhile(Journal::isUnfinished))
                .toList();
    }

    private void requireOldData(List<Journal> journals) throws IOException, CommandFailedException {
        for (Journal journal : journals) {
            Optional<Path> archive = journal.archive();
            if (journal.hasMoved() && archive.isPresent()) {
                throw Refusals.refused(
                        "AddressChanged",
                        "the old data is that of a member at "
                                + journal.move().orElseThrow().oldAddress(),
                        "save it, and restore that file: rekindle salvage "
                                + ShellWord.quote(
                                        archive.get().resolveSibling("").toString()) + " --from "
                                + ControlPlaneNames.DIRECTORY + " --to old.db");
            }
            boolean hadNoData = journal.archive().isEmpty()
                    && (journal.hasReplacedData() || journal.phase() != Journal.Phase.CONFIRMED);
            if (hadNoData || journal.machine() != Machine.Kind.CONFIGURED) {
                throw Refusals.refused(
                        "NothingToUndo",
                        "this node had no etcd data before its restore, or that data has been deleted",
                        "to go on, run: rekindle node restore. For other data, name its backup with --from");
            }
        }
    }

    /** The old cluster has other members than one that was restored on fewer nodes, so both could have a quorum. */
    private void requireNoSecondCluster(Path archive, List<Peer> restored)
            throws IOException, CommandFailedException, InterruptedException {
        LocalEtcd etcd = session.etcd();
        Peer self = Peer.of(etcd);
        List<Peer> old = ClusterSituation.ofData(archive.resolveSibling(""))
                .map(ClusterSituation.Membership::peers)
                .orElse(List.of(self));
        try (var probe = new MemberProbe(etcd, self)) {
            for (MemberState state :
                    probe.survey(Stream.concat(old.stream(), restored.stream()).toList())) {
                List<Peer> voters = Peer.voters(state.members());
                boolean isSameMembers =
                        voters.size() == old.size() && voters.stream().allMatch(peer -> peer.isAmong(old));
                if (state.hasQuorum()
                        && !state.peer().is(self)
                        && !isSameMembers
                        && 2 * (voters.size() - (self.isAmong(voters) ? 1 : 0)) > voters.size()) {
                    throw Refusals.refused(
                            "OtherMembersAlive",
                            state.peer().name() + " serves in a cluster of " + Peer.names(voters)
                                    + ", beside which the old cluster of " + Peer.names(old) + " could take writes",
                            "undo or stop that cluster's members first");
                }
            }
        }
    }
}
