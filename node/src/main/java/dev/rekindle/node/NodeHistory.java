package dev.rekindle.node;

import dev.rekindle.node.controlplane.LocalEtcd;
import dev.rekindle.node.controlplane.NodeRoot;
import dev.rekindle.repository.history.HistoryRecord;
import dev.rekindle.source.failure.ErrorReports;
import java.io.IOException;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;

/** Turns a node's journals into history records. It takes no lock, and leaves out what it cannot read. */
public final class NodeHistory {
    private final List<HistoryRecord> known = new ArrayList<>();

    /** Undos of this node alone: the other members may have gone on with the restored cluster. */
    private final List<HistoryRecord> unconfirmed = new ArrayList<>();

    private NodeHistory(NodeRoot root, Consumer<String> warn) {
        List<Path> files = List.of();
        try {
            files = NodeState.journalFiles(root.resolve(NodeState.DIRECTORY));
        } catch (NoSuchFileException _) {
            // No node command has run here.
        } catch (IOException e) {
            warn.accept(ErrorReports.of(e).message());
        }
        boolean hasOldData = true;
        for (Path file : files) {
            try {
                Journal journal = NodeState.read(file);
                hasOldData &= journal.undone().isPresent();
                add(journal, hasOldData);
            } catch (IOException | RuntimeException _) {
                hasOldData = false;
                warn.accept(file + " is unreadable");
            }
        }
    }

    private void add(Journal journal, boolean hasOldData) {
        // A member that comes late to a restore rejoins with its ticket. Any other rejoin says nothing of the cluster.
        Optional<JoinTicket> ticket =
                journal.ticket().or(journal.request()::join).flatMap(JoinTicket::decode);
        if (ticket.isEmpty()) {
            return;
        }
        known.add(new HistoryRecord(
                HistoryRecord.Kind.RESTORED,
                Instant.parse(journal.begun().orElseThrow()),
                journal.clusterId(),
                ticket.get().revision(),
                true,
                Optional.of(journal.backup()
                                .orElse((journal.request().rollForward() ? "the WAL of " : "the snapshot of ")
                                        + ticket.get().first().name())
                        + (journal.request().point().isPresent() ? " up to" : " at") + " revision "
                        + (ticket.get().revision() - ticket.get().bump()))));
        journal.undone()
                .filter(undone -> undone.endedCluster() || hasOldData)
                .ifPresent(undone -> (undone.endedCluster() ? known : unconfirmed)
                        .add(HistoryRecord.undone(Instant.parse(undone.time()), journal.clusterId())));
    }

    /** Returns the node's restores, and the undos that have ended a restored cluster. */
    public static List<HistoryRecord> read(NodeRoot root) {
        return List.copyOf(new NodeHistory(root, _ -> {}).known);
    }

    /**
     * Returns what a backup of the node's own member publishes. If the old cluster has a quorum for that backup, the other
     * members were undone too.
     */
    public static List<HistoryRecord> forBackup(NodeRoot root, Consumer<String> warn) {
        var history = new NodeHistory(root, warn);
        if (!history.unconfirmed.isEmpty() && hasOtherMembers(root)) {
            history.known.addAll(history.unconfirmed);
        }
        return List.copyOf(history.known);
    }

    /** On an empty disk, kubeadm's first node begins a cluster of one, whose quorum says nothing of the other nodes. */
    static boolean hasOtherMembers(NodeRoot root) {
        return dataDir(root)
                .flatMap(ClusterSituation::ofData)
                .filter(members -> members.peers().size() > 1)
                .isPresent();
    }

    /** Returns etcd's data directory on a node of kubeadm or kubespray. */
    public static Optional<Path> dataDir(NodeRoot root) {
        try {
            return LocalEtcd.find(root).flatMap(etcd -> etcd.path("data-dir")).map(root::resolve);
        } catch (IOException _) {
            return Optional.empty(); // another distribution has set up this etcd
        }
    }
}
