package dev.rekindle.node;

import dev.rekindle.localize.disk.PosixDisk;
import dev.rekindle.localize.failure.RestoreException;
import dev.rekindle.localize.request.Acceptance;
import dev.rekindle.localize.request.Content;
import dev.rekindle.localize.request.Expectations;
import dev.rekindle.localize.source.FileSource;
import dev.rekindle.localize.source.SnapshotSource;
import dev.rekindle.node.controlplane.DurableFiles;
import dev.rekindle.node.controlplane.FileArchive;
import dev.rekindle.node.controlplane.NodeRoot;
import dev.rekindle.node.controlplane.StaticPod;
import dev.rekindle.repository.catalogue.CatalogueEntry;
import dev.rekindle.repository.manifest.ControlPlane;
import dev.rekindle.repository.manifest.Manifest;
import dev.rekindle.repository.replay.ReplayResult;
import dev.rekindle.repository.select.Chosen;
import dev.rekindle.snapshot.TrailerPolicy;
import dev.rekindle.source.SelectedSnapshot;
import dev.rekindle.source.failure.CommandFailedException;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Restores a snapshot on the first node of a new cluster, or on one that joins it before it has a quorum. */
record SnapshotRestore(
        Session session,
        NodeRequest request,
        BackupSource backups,
        Machine machine,
        MemberProbe probe,
        ClusterSituation cluster) {
    /** Exceeds what any cluster writes between two backups. The controller recognizes a restore by it. */
    private static final long BUMP = 1_000_000_000;

    /** Returns the journal of the replaced member, or empty after a dry run. */
    Optional<Journal> begin(Optional<Journal> interrupted)
            throws IOException, RestoreException, CommandFailedException, InterruptedException {
        refuseIfOthersServe(interrupted.isPresent());
        SelectedSnapshot selected = backups.select(request.command(session.root()));
        if (request.point().isEmpty()) {
            return begin(interrupted, selected, Optional.empty());
        }
        session.user().note("building " + selected.describe());
        Path scratch = builtFile().resolveSibling("");
        new PosixDisk().deleteTree(scratch);
        try {
            DurableFiles.privateDirectory(scratch);
            // The build may get around damage with another base or state, so the plan follows it.
            return begin(
                    interrupted,
                    selected,
                    Optional.of(selected.build(builtFile()).result()));
        } finally {
            new PosixDisk().deleteTree(scratch);
        }
    }

    Path builtFile() throws IOException {
        return session.state().work().resolve("replay/snapshot.db");
    }

    private Optional<Journal> begin(
            Optional<Journal> interrupted, SelectedSnapshot selected, Optional<ReplayResult> built)
            throws IOException, RestoreException, CommandFailedException, InterruptedException {
        Chosen choice = selected.chosen().orElseThrow();
        CatalogueEntry entry = choice.backup();
        Manifest manifest = choice.manifest();
        long revision = choice.revision();
        long bumped = bumpedRevision(Math.max(cluster.highestRevision(), choice.highestRevision()), entry.time());
        var ticket = new JoinTicket(
                Machine.newToken(),
                built.map(result -> result.report().sha256())
                        .orElse(manifest.plain().sha256()),
                built.map(result -> result.report().size())
                        .orElse(manifest.plain().size()),
                bumped,
                bumped - revision,
                newMembers());
        Journal journal = machine.journal(
                session.state(),
                Journal.Role.FIRST,
                request,
                Optional.of(ticket),
                Optional.of(entry.key().value()),
                ticket.members(),
                ticket.clusterId());
        boolean isRollback = cluster.serving()
                        .filter(member -> member.revision() >= revision)
                        .isPresent()
                && interrupted.filter(old -> old.request().equals(request)).isEmpty();
        Optional<NodeRoot> saved = savedFiles(entry);
        session.user().note("verifying and staging " + (built.isPresent() ? "it" : backups.url(entry)));
        SnapshotSource source = built.isPresent()
                ? new FileSource(builtFile())
                : selected.stream().orElseThrow();
        Expectations expectations = built.isPresent() ? ticket.expectations() : selected.expectations();
        return replace(journal, source, expectations, saved, checked -> {
            List<String> plan = new ArrayList<>(describe(selected));
            built.ifPresent(result -> result.notes().forEach(note -> plan.add("Note: " + note + ".")));
            plan.addAll(checked);
            plan.addAll(describe(ticket));
            if (!session.user().confirms(plan, isRollback ? NodeUser.Consent.ROLL_BACK : NodeUser.Consent.PROCEED)) {
                return false;
            }
            if (built.isPresent()) {
                DurableFiles.rename(builtFile(), session.state().builtSnapshot(ticket));
            }
            saveNewerData(revision);
            return true;
        });
    }

    Optional<String> describeSaving(long revision) {
        return cluster.newerThan(revision)
                .map(member -> "The newer data of " + member.peer().name() + " is saved first, in "
                        + new NodeBackups(session).newerData() + ".");
    }

    void saveNewerData(long revision) throws InterruptedException {
        Optional<MemberState> newer = cluster.newerThan(revision);
        if (newer.isPresent()) {
            new NodeBackups(session).saveNewerData(probe, newer.get());
        }
    }

    /** Returns the journal of the replaced member, or empty after a dry run. */
    Optional<Journal> join(JoinTicket ticket)
            throws IOException, RestoreException, CommandFailedException, InterruptedException {
        if (machine.hasNewAddress() || !machine.self().isAmong(ticket.members())) {
            throw Refusals.refused(
                    "NotAMember",
                    "this machine is none of the members that " + ticket.first().name()
                            + " waits for, or no backup has its files",
                    "run this command again when the cluster serves. If too few of " + Peer.names(ticket.members())
                            + " are left for that, restore with --only-this-node");
        }
        long clusterId = ticket.clusterId();
        Journal journal = machine.journal(
                session.state(),
                Journal.Role.JOIN,
                request,
                Optional.of(ticket),
                Optional.empty(),
                ticket.members(),
                clusterId);
        var source = new SnapshotServer.Download(probe.https(), probe.clientEndpoint(ticket.first()), ticket.size());
        session.user().note("verifying and staging " + source.describe());
        return replace(journal, source, ticket.expectations(), Optional.empty(), checked -> {
            List<String> plan = new ArrayList<>(List.of(
                    "Join the restore that " + ticket.first().name() + " has begun, at revision "
                            + (ticket.revision() - ticket.bump()) + ". Later writes are lost.",
                    "Now: " + cluster.describe() + "."));
            plan.addAll(checked);
            plan.addAll(machine.plan());
            boolean isConfirmed = session.user().confirms(plan, NodeUser.Consent.PROCEED);
            // A member must not forget what it has acknowledged.
            if (isConfirmed
                    && !probe.running(List.of(machine.self()), clusterId).isEmpty()) {
                throw Refusals.refused(
                        "AlreadyJoined",
                        "this node's etcd has meanwhile joined the restored cluster",
                        "run the same command again");
            }
            return isConfirmed;
        });
    }

    interface Question {
        boolean ask(List<String> checked) throws IOException, CommandFailedException, InterruptedException;
    }

    private Optional<Journal> replace(
            Journal journal,
            SnapshotSource source,
            Expectations expectations,
            Optional<NodeRoot> saved,
            Question question)
            throws IOException, RestoreException, CommandFailedException, InterruptedException {
        boolean replaced = new MemberReplacer(session, machine, journal)
                .replace(
                        content(journal.joinTicket(), source, expectations),
                        database -> question.ask(check(database, saved)));
        return replaced ? Optional.of(journal) : Optional.empty();
    }

    Content content(JoinTicket ticket, SnapshotSource source, Expectations expectations) {
        var acceptance = new Acceptance(
                expectations,
                TrailerPolicy.REQUIRED,
                Acceptance.EmptyKeyspace.REFUSED,
                machine.etcd().version());
        return new Content.FromSnapshot(
                source, ticket.planFor(machine.self()), acceptance, OptionalLong.of(ticket.bump()));
    }

    /** Refuses a staged database that does not fit this node, and returns the plan's lines on that. */
    List<String> check(Path database, Optional<NodeRoot> saved)
            throws IOException, CommandFailedException, InterruptedException {
        try (var snapshot = new StagedSnapshot(database, machine.etcd().root())) {
            List<String> checked = new ArrayList<>(snapshot.requireFit(saved));
            snapshot.unfinishedRestores().ifPresent(checked::add);
            return checked;
        }
    }

    void refuseIfOthersServe(boolean hasStoppedItself) throws CommandFailedException {
        Optional<JoinTicket> offered = cluster.offered();
        if (offered.isPresent()) {
            throw Refusals.refused(
                    "RestoreBegun",
                    offered.get().first().name() + " has already begun a restore, and waits for this node",
                    "run: " + offered.get().command(request.recoveryFile()));
        }
        Optional<MemberState> serving = cluster.serving();
        if (serving.isPresent() && !cluster.isSelfServing() && !hasStoppedItself) {
            throw Refusals.refused(
                    "QuorumServes",
                    "the cluster serves without this node (" + cluster.describe()
                            + "), so no data is lost and nothing needs a restore",
                    "make this node a member again: rekindle node rejoin" + request.options());
        }
    }

    /** Returns the members with this node first. */
    List<Peer> newMembers() throws CommandFailedException {
        List<Peer> members = cluster.members();
        boolean isAlone = request.onlyThisNode() || machine.hasNewAddress() || lacksFilesForQuorum(members);
        if (!isAlone && !machine.self().isAmong(members)) {
            throw Refusals.refused(
                    "NotAMember",
                    "this node (" + Peer.initialCluster(List.of(machine.self())) + ") is not among the members "
                            + Peer.initialCluster(members),
                    "restore on one of them. If they are gone for good, add --only-this-node");
        }
        List<Peer> chosen = Stream.concat(
                        Stream.of(machine.self()),
                        members.stream().filter(peer -> !isAlone && !peer.is(machine.self())))
                .toList();
        List<Peer> alive = cluster.outside(chosen).stream()
                .filter(state -> !machine.isFormerSelf(state.peer()) || state.runsEtcd())
                .filter(state -> state.runsEtcd() || (state.peer().isAmong(members) && probe.isAlive(state.peer())))
                .map(MemberState::peer)
                .toList();
        if (!alive.isEmpty()) {
            throw Refusals.refused(
                    "OtherMembersAlive",
                    "a cluster of " + Peer.names(chosen) + " would leave out " + Peer.names(alive)
                            + ", which may form a second cluster from its old data",
                    "restore on a former member without --only-this-node, or first run kubeadm reset there");
        }
        return chosen;
    }

    /** An empty machine cannot start as its old member without that member's files. */
    private boolean lacksFilesForQuorum(List<Peer> members) {
        List<Peer> saved = machine.placement().savedMembers();
        return machine.kind() == Machine.Kind.OLD_ADDRESS
                && 2
                                * members.stream()
                                        .filter(peer -> peer.isAmong(saved) || probe.isAlive(peer))
                                        .count()
                        <= members.size();
    }

    private Optional<NodeRoot> savedFiles(CatalogueEntry entry) throws IOException, CommandFailedException {
        entry.filesDefect().ifPresent(defect -> session.user().note("warning: " + entry.key() + ": " + defect));
        if (!entry.hasFiles()) {
            return Optional.empty();
        }
        var root = new NodeRoot(session.state().work().resolve("backup"));
        new PosixDisk().deleteTree(root.directory());
        FileArchive.parse(backups.files(entry)).unpack(root);
        return Optional.of(root);
    }

    private List<String> describe(SelectedSnapshot selected) throws IOException, CommandFailedException {
        Chosen choice = selected.chosen().orElseThrow();
        CatalogueEntry entry = choice.backup();
        Manifest manifest = choice.manifest();
        long revision = choice.revision();
        Instant time = choice.time();
        Duration age = age(time);
        String count = cluster.newerThan(revision)
                .filter(member ->
                        member.isOf(Long.parseUnsignedLong(manifest.source().clusterId(), 16)))
                .map(member -> ": " + (member.revision() - revision) + " revisions")
                .orElse("");
        List<String> plan = new ArrayList<>(List.of(
                "Restore " + backups.url(entry) + (choice.replay().isPresent() ? " with later changes" : "")
                        + ", which is verified.",
                (choice.replay().isPresent() ? "That is the state at " : "It was taken at ")
                        + time.truncatedTo(ChronoUnit.SECONDS) + ", "
                        + (age.toHours() == 0 ? "" : age.toHours() + " h ") + age.toMinutesPart()
                        + " min ago, at revision " + revision + ". Later writes are lost" + count + ".",
                "Now: " + cluster.describe() + "."));
        var own = new OwnData(machine, cluster);
        plan.addAll(own.faults());
        describeSaving(revision).ifPresent(plan::add);
        plan.addAll(own.newerThan(choice, backups.rollForward(request.command(session.root()), request)));
        plan.addAll(BackupSource.warnings(selected));
        Optional<String> version =
                StaticPod.find(machine.etcd().root(), StaticPod.API_SERVER).flatMap(StaticPod::tag);
        manifest.controlPlane()
                .flatMap(ControlPlane::kubernetesVersion)
                .filter(old -> !version.orElse(old).equals(old))
                .ifPresent(old -> plan.add("WARNING: the backup is of Kubernetes " + old + ", and this node runs "
                        + version.orElseThrow() + "."));
        return plan;
    }

    List<String> describe(JoinTicket ticket) {
        List<String> plan = new ArrayList<>(machine.plan());
        List<Peer> others = ticket.members().subList(1, ticket.members().size());
        List<Peer> left = cluster.members().stream()
                .filter(peer -> !peer.isAmong(ticket.members()) && !machine.isFormerSelf(peer))
                .toList();
        if (!others.isEmpty()) {
            plan.add("Then you run one command on " + Peer.names(others)
                    + ". The API is down until most members have run it.");
        }
        if (!left.isEmpty()) {
            plan.add("The new cluster has only this node. The old disks of "
                    + left.stream()
                            .map(peer ->
                                    peer.name() + " at " + peer.peerEndpoint().host())
                            .collect(Collectors.joining(", "))
                    + " must never start again.");
        }
        return plan;
    }

    /** The age stands in for the revisions of an earlier restore that left no backup: no etcd averages 1,000 writes a second. */
    static long bumpedRevision(long highest, Instant written) {
        return highest + BUMP + age(written).toMillis();
    }

    private static Duration age(Instant time) {
        Duration age = Duration.between(time, Instant.now());
        return age.isNegative() ? Duration.ZERO : age;
    }
}
