package dev.rekindle.node;

import dev.rekindle.common.text.ShellWord;
import dev.rekindle.etcd.EtcdConnection;
import dev.rekindle.etcd.EtcdMember;
import dev.rekindle.localize.failure.RestoreException;
import dev.rekindle.localize.request.Content;
import dev.rekindle.node.controlplane.StaticPod;
import dev.rekindle.source.failure.CommandFailedException;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;

/** Makes this node a member of a cluster that serves. It starts empty, as a learner, so the cluster never depends on it before it has the data. */
record Rejoin(Session session, NodeRequest request, Machine machine, MemberProbe probe, ClusterSituation cluster) {
    private static final Duration CHANGE_TIMEOUT = Duration.ofMinutes(2);

    /** An interrupted run starts over, because that is right after every step. */
    NodeOutcome run(MemberState serving)
            throws IOException, RestoreException, CommandFailedException, InterruptedException {
        List<Peer> removed = removed(serving);
        Journal journal = journal(serving);
        List<String> plan = new ArrayList<>(List.of(
                "Make " + machine.self().name() + " a member of the cluster that serves. No data is lost.",
                "Now: " + cluster.describe() + "."));
        plan.addAll(machine.plan());
        if (!removed.isEmpty()) {
            plan.add("etcd's old member " + Peer.names(removed) + " is removed first.");
        }
        if (!new MemberReplacer(session, machine, journal)
                .replace(new Content.Nothing(), _ -> session.user().confirms(plan, NodeUser.Consent.PROCEED))) {
            return NodeOutcome.DRY_RUN;
        }
        try (EtcdConnection connection = probe.connect(serving.peer())) {
            remove(connection, removed);
            new FileInstaller(session).install(journal);
            add(connection);
        }
        session.state().write(journal.in(Journal.Phase.SERVED));
        return complete(journal);
    }

    /**
     * Does what is left on a node whose member already serves.
     *
     * @param isRestored the cluster comes from a restore, which an etcd without data joins by itself
     */
    NodeOutcome finish(MemberState self, boolean isRestored)
            throws IOException, CommandFailedException, InterruptedException {
        Journal journal = journal(self);
        Optional<Journal> known = session.state().journals().stream()
                .filter(old -> old.clusterId().equals(journal.clusterId()))
                .findFirst();
        Optional<Journal> interrupted = known.filter(Journal::isUnfinished);
        if (machine.placement().files().isPresent()) {
            throw Refusals.refused(
                    "AlreadyJoined",
                    "this node's etcd serves, so its files are not replaced",
                    "omit --name and --address, or stop etcd first");
        }
        if (interrupted.isEmpty() && (known.isPresent() || !isRestored)) {
            return NodeOutcome.of(
                    NodeOutcome.Result.UNCHANGED,
                    self.peer().name() + " already serves as a member; nothing was changed");
        }
        List<String> plan = List.of(
                "This node's etcd already serves in the cluster. Its API server, controllers and kubelet are restarted.");
        if (!session.user()
                .confirms(plan, interrupted.isPresent() ? NodeUser.Consent.NONE : NodeUser.Consent.PROCEED)) {
            return NodeOutcome.DRY_RUN;
        }
        Journal served = interrupted.orElse(journal).in(Journal.Phase.SERVED);
        session.state().write(served);
        var components = new Components(session);
        components.stopClients();
        components.restartKubelet();
        return complete(served);
    }

    private Journal journal(MemberState serving) throws IOException {
        return machine.journal(
                session.state(),
                Journal.Role.REJOIN,
                request,
                Optional.empty(),
                Optional.empty(),
                Peer.voters(serving.members()),
                serving.status().orElseThrow().clusterId());
    }

    /** Verifies a node that has become a voter. */
    private NodeOutcome complete(Journal journal) throws IOException, CommandFailedException, InterruptedException {
        var startup = new Startup(session);
        NodeOutcome outcome = startup.complete(
                journal,
                startup.awaitEtcd(Optional.of(journal.clusterId()), 0, session.timeout()),
                NodeOutcome.Result.REJOINED);
        session.state().write(journal.in(Journal.Phase.DONE));
        return outcome;
    }

    private List<Peer> removed(MemberState serving) throws CommandFailedException {
        List<Peer> members = serving.members().stream().map(Peer::of).toList();
        Optional<String> unknown = request.replaced()
                .filter(name -> members.stream().map(Peer::name).noneMatch(name::equals));
        if (unknown.isPresent()) {
            // An interrupted run may have removed it.
            session.user()
                    .note("warning: --replace " + unknown.get() + " is none of the members " + Peer.names(members));
        }
        Predicate<Peer> isReplaced = peer -> peer.is(machine.self())
                || peer.name().equals(machine.self().name())
                || request.replaced().equals(Optional.of(peer.name()))
                || machine.isFormerSelf(peer);
        for (MemberState state : cluster.states().subList(1, cluster.states().size())) {
            boolean isMember = state.peer().isAmong(members);
            if (isMember && isReplaced.test(state.peer()) && state.runsEtcd()) {
                throw Refusals.refused(
                        "OtherMembersAlive",
                        state.peer().name() + " still runs, so this machine cannot take its place",
                        "choose another --name, or omit --replace");
            }
            if (isMember
                    && !isReplaced.test(state.peer())
                    && !state.runsEtcd()
                    && !machine.self().isAmong(members)) {
                throw Refusals.refused(
                        "MemberDown",
                        "etcd takes no new member while " + state.peer().name() + " does not answer",
                        "bring it back. If this machine takes its place, run: rekindle node rejoin" + request.options()
                                + " --replace " + ShellWord.quote(state.peer().name()));
            }
        }
        return members.stream().filter(isReplaced).toList();
    }

    /** etcd refuses changes until its members have been connected for five seconds. */
    private void remove(EtcdConnection etcd, List<Peer> removed) throws CommandFailedException, InterruptedException {
        session.await("etcd to remove the old member", CHANGE_TIMEOUT, () -> {
            for (EtcdMember member : etcd.maintenance().members().members()) {
                if (Peer.of(member).isAmong(removed)) {
                    etcd.maintenance().remove(member.id());
                }
            }
            return true;
        });
    }

    private void add(EtcdConnection etcd) throws IOException, CommandFailedException, InterruptedException {
        Peer self = machine.self();
        List<EtcdMember> members = session.await("etcd to add this member", CHANGE_TIMEOUT, () -> {
            // The response to an earlier attempt may have been lost.
            List<EtcdMember> known = etcd.maintenance().members().members();
            return self.isAmong(known.stream().map(Peer::of).toList())
                    ? known
                    : etcd.maintenance().addLearner(self.urls());
        });
        long id = members.stream()
                .filter(member -> self.is(Peer.of(member)))
                .findFirst()
                .orElseThrow()
                .id();
        session.etcd()
                .joinAtNextStart(Peer.initialCluster(members.stream()
                        .map(member -> member.id() == id ? self : Peer.of(member))
                        .toList()));
        new Components(session).startEtcd();
        new ComponentWatch(session, StaticPod.ETCD).await("this member to catch up", session.timeout(), () -> {
            if (!self.isAmong(Peer.voters(etcd.maintenance().members().members()))) {
                etcd.maintenance().promote(id);
            }
            return true;
        });
    }
}
