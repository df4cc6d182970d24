package dev.rekindle.node;

import dev.rekindle.etcd.MemberStatus;
import dev.rekindle.localize.failure.RestoreException;
import dev.rekindle.node.controlplane.LocalEtcd;
import dev.rekindle.source.failure.CommandFailedException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;

/** Takes a restore from replaced data to a verified control plane. It starts from any phase of the journal. */
record RestoreCompletion(Session session) {
    NodeOutcome run(Journal begun) throws IOException, RestoreException, CommandFailedException, InterruptedException {
        Journal journal = begun;
        JoinTicket ticket = journal.joinTicket();
        var files = new FileInstaller(session);
        if (journal.phase() == Journal.Phase.CONFIRMED
                || (journal.phase() == Journal.Phase.REPLACED && files.awaitsKubeadm(journal))) {
            files.install(journal);
            journal = advance(journal, Journal.Phase.REPLACED);
        }
        if (journal.phase() == Journal.Phase.REPLACED && journal.role() == Journal.Role.FIRST) {
            serveOthers(journal);
        }
        new Components(session).startEtcd();
        var startup = new Startup(session);
        MemberStatus status = startup.awaitEtcd(Optional.of(journal.clusterId()), ticket.revision(), session.timeout());
        journal = advance(journal, Journal.Phase.SERVED);
        NodeOutcome outcome = startup.complete(journal, status, NodeOutcome.Result.RESTORED);
        session.state().write(journal.in(Journal.Phase.DONE));
        return outcome;
    }

    private Journal advance(Journal journal, Journal.Phase phase) throws IOException {
        session.state().write(journal.in(phase));
        return journal.in(phase);
    }

    private SnapshotServer.Opener snapshot(Journal journal, BackupSource backups)
            throws IOException, CommandFailedException {
        if (journal.request().point().isPresent() || journal.request().rollForward()) {
            Path built = session.state().builtSnapshot(journal.joinTicket()).toRealPath();
            return () -> Files.newInputStream(built);
        }
        return backups.opener(journal.backup().orElseThrow());
    }

    /** Gives the snapshot to the other members until enough of them run for a quorum with this one. */
    private void serveOthers(Journal journal)
            throws IOException, RestoreException, CommandFailedException, InterruptedException {
        JoinTicket ticket = journal.joinTicket();
        List<Peer> others = ticket.members().subList(1, ticket.members().size());
        int needed = ticket.members().size() / 2;
        long clusterId = ticket.clusterId();
        LocalEtcd etcd = session.etcd();
        try (var probe = new MemberProbe(etcd, ticket.first())) {
            if (probe.running(others, clusterId).size() >= needed) {
                return;
            }
            if (probe.isListening(ticket.first())) {
                // An interrupted run, or a reboot, has started etcd.
                new Components(session).stop(journal.target());
            }
            try (BackupSource backups = BackupSource.open(session.root(), journal.request(), session.user())) {

                try (var _ = new SnapshotServer(
                        probe.clientEndpoint(ticket.first()), etcd, ticket, snapshot(journal, backups))) {
                    session.user()
                            .note("this node is restored. Leave this command running, and run this on "
                                    + Peer.names(others) + ":");
                    session.user()
                            .note("    " + ticket.command(journal.request().recoveryFile()));
                    session.await("the other members", () -> {
                        int running = probe.running(others, clusterId).size();
                        if (running < needed) {
                            throw new IOException(
                                    (needed - running) + " more of " + Peer.names(others)
                                            + " must run the command. If they are gone for good, restore with --only-this-node");
                        }
                        return running;
                    });
                }
            }
        }
    }
}
