package dev.rekindle.node;

import dev.rekindle.common.text.ShellWord;
import dev.rekindle.localize.failure.RestoreException;
import dev.rekindle.node.controlplane.Distribution;
import dev.rekindle.node.controlplane.FileArchive;
import dev.rekindle.node.controlplane.LocalEtcd;
import dev.rekindle.node.controlplane.NodeRoot;
import dev.rekindle.node.controlplane.SystemdUnit;
import dev.rekindle.repository.catalogue.CatalogueEntry;
import dev.rekindle.source.SelectedSnapshot;
import dev.rekindle.source.failure.CommandFailedException;
import dev.rekindle.source.failure.ErrorReport;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * Restores the control plane of this node, which must be Linux. Each call may be killed anywhere, and the next one goes on.
 *
 * @param timeout for each wait, such as that for the other nodes
 */
public record NodeCommands(NodeRoot root, NodeUser user, Duration timeout, String toolVersion) {

    /** The first node needs a moment between its last download and its quorum. */
    private static final Duration FIRST_NODE_TIMEOUT = Duration.ofSeconds(45);

    /**
     * Restores a backup, or goes on with the same request if it was interrupted.
     *
     * @param given empty to go on with whatever was interrupted
     * @param distribution overrides that of this node and of the backup
     * @param directory where the files for a distribution's own restore go
     */
    public NodeOutcome restore(
            Optional<NodeRequest> given, Optional<Distribution> distribution, Optional<Path> directory)
            throws IOException, RestoreException, CommandFailedException, InterruptedException {
        if (given.isPresent() && given.get().join().isEmpty()) {
            Optional<NodeOutcome> written = writeForOwnRestore(given.get(), distribution, directory);
            if (written.isPresent()) {
                return written.get();
            }
        }
        try (NodeState state = NodeState.open(root)) {
            Session session = session(state);
            Optional<Journal> interrupted = state.unfinished();
            if (interrupted
                    .filter(journal -> journal.phase() == Journal.Phase.UNDOING)
                    .isPresent()) {
                throw Refusals.refused(
                        "UndoInterrupted",
                        "an undo of this node was interrupted",
                        "complete it first: rekindle node undo");
            }
            NodeRequest request = given.or(() -> interrupted.map(Journal::request))
                    .orElseThrow(() -> ErrorReport.usage(
                                    "no restore of this node was interrupted, and no backup is named",
                                    "pass --latest, --at, --from, --roll-forward or --join")
                            .asException());
            Optional<Journal> same =
                    interrupted.filter(journal -> journal.request().equals(request));
            if (same.isPresent()
                    && same.get().role() != Journal.Role.REJOIN
                    && same.get().hasReplacedData()) {
                return user.confirms(
                                List.of("Go on with the interrupted restore, whose data is in place."),
                                NodeUser.Consent.NONE)
                        ? new RestoreCompletion(session).run(same.get())
                        : NodeOutcome.DRY_RUN;
            }
            boolean isRejoin = given.isEmpty() && same.orElseThrow().role() == Journal.Role.REJOIN;
            return run(session, same.map(Journal::request).orElse(request), isRejoin);
        }
    }

    /** Makes this node a member of the cluster that serves. */
    public NodeOutcome rejoin(NodeRequest request)
            throws IOException, RestoreException, CommandFailedException, InterruptedException {
        try (NodeState state = NodeState.open(root)) {
            return run(session(state), request, true);
        }
    }

    /** Puts back the data that the last restore of this node has replaced. */
    public NodeOutcome undo() throws IOException, RestoreException, CommandFailedException, InterruptedException {
        try (NodeState state = NodeState.open(root)) {
            return new Undo(session(state)).run();
        }
    }

    private Session session(NodeState state) {
        return new Session(root, state, user, timeout, toolVersion);
    }

    private Optional<NodeOutcome> writeForOwnRestore(
            NodeRequest request, Optional<Distribution> given, Optional<Path> directory)
            throws IOException, RestoreException, CommandFailedException, InterruptedException {
        Optional<Distribution> detected = given.isPresent() ? given : Distribution.detect(root);
        if (directory.isEmpty()
                && given.isEmpty()
                && detected.filter(Distribution::isRestoredHere).isPresent()) {
            return Optional.empty();
        }
        try (BackupSource backups = BackupSource.open(root, request, user)) {
            Optional<Distribution> distribution = detected.or(backups::distribution);
            if (directory.isEmpty()
                    && (distribution.orElse(Distribution.KUBEADM) == Distribution.KUBEADM
                            || (given.isEmpty() && canStartUnit(backups)))) {
                return Optional.empty();
            }
            if (distribution.orElse(Distribution.KUBEADM) == Distribution.KUBEADM) {
                throw ErrorReport.usage(
                                "--write-to is for distributions that have a restore of their own",
                                "name one with --distribution, or omit --write-to on a node of kubeadm")
                        .asException();
            }
            if (request.rollForward()) {
                throw ErrorReport.usage(
                                "--roll-forward is not for a distribution that has a restore of its own",
                                "stop etcd, save its data with rekindle salvage, and pass that file with --from")
                        .asException();
            }
            if (request.name().isPresent() || request.address().isPresent() || request.onlyThisNode()) {
                throw ErrorReport.usage(
                                "--name, --address and --only-this-node are not for a distribution that has a restore of its own",
                                "omit them")
                        .asException();
            }
            Path target = directory
                    .orElseGet(() -> root.resolve("/var/lib/rekindle-restore"))
                    .toAbsolutePath()
                    .normalize();
            SelectedSnapshot selected = backups.selectAny(request.command(root) + " --distribution "
                    + distribution.orElseThrow() + " --write-to " + ShellWord.quote(target.toString()));
            return Optional.of(new OwnRestore(backups, selected, target).write(distribution.orElseThrow(), user));
        }
    }

    /** Returns whether a backup has etcd's unit, and this empty machine the program. */
    private boolean canStartUnit(BackupSource backups) throws IOException, CommandFailedException {
        Optional<CatalogueEntry> newest = backups.withFiles().stream()
                .filter(entry -> BackupSource.manifest(entry)
                        .controlPlane()
                        .orElseThrow()
                        .distribution()
                        .equals(Distribution.KUBESPRAY.toString()))
                .findFirst();
        return newest.isPresent()
                && Session.find("etcd", user).isPresent()
                && FileArchive.parse(backups.files(newest.get()))
                        .entries()
                        .containsKey(new SystemdUnit(root, "etcd").file());
    }

    private NodeOutcome run(Session session, NodeRequest request, boolean isRejoin)
            throws IOException, RestoreException, CommandFailedException, InterruptedException {
        Optional<JoinTicket> ticket = request.join().flatMap(JoinTicket::decode);
        if (request.join().isPresent() && ticket.isEmpty()) {
            throw ErrorReport.usage(
                            "the value of --join is incomplete, or from a later release",
                            "copy the whole command that the first node has printed")
                    .asException();
        }
        Optional<Journal> replaced;
        try (BackupSource backups = BackupSource.open(root, request, user)) {
            Placement placement = Placement.find(session, request, backups, isRejoin);
            Optional<LocalEtcd> etcd = LocalEtcd.find(placement.root());
            if (etcd.isEmpty()) {
                if (!isRejoin) {
                    throw Refusals.refused(
                            "NoMember",
                            "this host's etcd runs on other hosts",
                            "restore there. Then run here: rekindle node rejoin" + request.options());
                }
                return new ApiHost(session, placement).rejoin(request);
            }
            Machine machine = Machine.of(placement, etcd.get(), root);
            try (var probe = new MemberProbe(machine.etcd(), machine.self())) {
                ClusterSituation cluster = survey(session, machine, probe, backups, ticket);
                if (isRejoin
                        || (ticket.isPresent()
                                && servingIn(cluster, ticket.get().clusterId()).isPresent())) {
                    return rejoin(new Rejoin(session, request, machine, probe, cluster), ticket);
                }
                var restore = new SnapshotRestore(session, request, backups, machine, probe, cluster);
                Optional<Journal> interrupted =
                        session.state().unfinished().filter(journal -> journal.role() != Journal.Role.REJOIN);
                replaced = ticket.isPresent()
                        ? restore.join(ticket.get())
                        : request.rollForward()
                                ? new RollForwardRestore(restore).begin(interrupted)
                                : restore.begin(interrupted);
            }
        }
        return replaced.isPresent() ? new RestoreCompletion(session).run(replaced.get()) : NodeOutcome.DRY_RUN;
    }

    /** With a ticket, waits until its first node offers the snapshot or its cluster serves. */
    private ClusterSituation survey(
            Session session, Machine machine, MemberProbe probe, BackupSource backups, Optional<JoinTicket> ticket)
            throws IOException, RestoreException, CommandFailedException, InterruptedException {
        List<ClusterSituation.Membership> recorded = new ArrayList<>(backups.memberships());
        // The revision 0 only gets these asked: they are older than any backup.
        machine.etcd()
                .flags()
                .get("initial-cluster")
                .ifPresent(members -> recorded.add(new ClusterSituation.Membership(0, Peer.parse(members))));
        for (Journal journal : session.state().journals()) {
            recorded.add(new ClusterSituation.Membership(
                    journal.phase() == Journal.Phase.DONE && journal.ticket().isPresent()
                            ? journal.joinTicket().revision()
                            : 0,
                    journal.peers()));
        }
        user.note("asking the members");
        if (ticket.isEmpty()) {
            return ClusterSituation.survey(probe, recorded, machine.target());
        }
        recorded.add(new ClusterSituation.Membership(0, ticket.get().members()));
        long clusterId = ticket.get().clusterId();
        String first = ticket.get().first().name();
        try {
            return session.await(first, FIRST_NODE_TIMEOUT, () -> {
                ClusterSituation cluster = ClusterSituation.survey(probe, recorded, machine.target());
                if (servingIn(cluster, clusterId).isEmpty()
                        && cluster.states().stream()
                                .noneMatch(state -> state.offered().equals(ticket))) {
                    throw new IOException("it neither offers this restore nor serves it (" + cluster.describe() + ")");
                }
                return cluster;
            });
        } catch (CommandFailedException e) {
            throw e.error()
                    .withNext("nothing was changed here. Run rekindle node restore on " + first
                            + ", and use the command that it prints")
                    .asException();
        }
    }

    private static Optional<MemberState> servingIn(ClusterSituation cluster, long clusterId) {
        return cluster.states().stream()
                .filter(state -> state.hasQuorum() && state.isOf(clusterId))
                .findFirst();
    }

    private static NodeOutcome rejoin(Rejoin rejoin, Optional<JoinTicket> ticket)
            throws IOException, RestoreException, CommandFailedException, InterruptedException {
        ClusterSituation cluster = rejoin.cluster();
        MemberState serving = (ticket.isPresent()
                        ? servingIn(cluster, ticket.get().clusterId())
                        : cluster.serving())
                .orElseThrow(() -> Refusals.refused(
                        "NoQuorum",
                        "no cluster serves that this node could join (" + cluster.describe() + ")",
                        "bring the other members back, or restore: rekindle node restore"
                                + rejoin.request().options() + " --latest"));
        return serving.equals(cluster.self()) ? rejoin.finish(serving, ticket.isPresent()) : rejoin.run(serving);
    }
}
