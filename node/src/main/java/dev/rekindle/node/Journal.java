package dev.rekindle.node;

import dev.rekindle.localize.datadir.DataDirectoryState;
import dev.rekindle.localize.datadir.RestorePaths;
import dev.rekindle.localize.disk.PosixDisk;
import dev.rekindle.localize.request.ExistingData;
import dev.rekindle.localize.request.Ownership;
import dev.rekindle.localize.request.Target;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/**
 * How far one restore of this node has come.
 *
 * @param number counts the node's restores from 1
 * @param token names the restore's receipt and archive in the data directory
 * @param ticket absent for {@link Role#REJOIN}
 * @param backup the key of the backup in the request's store, for {@link Role#FIRST} unless it rolls forward
 * @param members of the cluster that this node becomes a member of, as {@code --initial-cluster}
 * @param clusterId of that cluster, in hex
 * @param begun the time; earlier releases wrote none
 * @param undone present once the old data is back
 * @param move present if the node gets another name or address
 */
record Journal(
        int format,
        int number,
        Phase phase,
        Role role,
        Machine.Kind machine,
        String token,
        NodeRequest request,
        Optional<String> ticket,
        Optional<String> backup,
        String members,
        String clusterId,
        String dataDir,
        Optional<String> walDir,
        Optional<String> begun,
        Optional<Undone> undone,
        Optional<Move> move) {
    static final int FORMAT = 1;

    /** The names are stored. */
    enum Phase {
        /** The user has agreed. The control plane may be stopped, and the data may be replaced. */
        CONFIRMED,
        /** Data and files are in place. */
        REPLACED,
        /** The new cluster has served. */
        SERVED,
        DONE,
        UNDOING,
        UNDONE
    }

    /** The names are stored. */
    enum Role {
        /** Chooses the backup, and gives it to the others. */
        FIRST,
        /** Restores the backup of the first node. */
        JOIN,
        /** Starts empty, and is filled by a cluster that serves. */
        REJOIN
    }

    /** @param endedCluster whether the restored cluster is known not to go on without this node */
    record Undone(String time, boolean endedCluster) {}

    Journal in(Phase next) {
        return with(next, begun, undone);
    }

    /** Notes that the old data is back. The first time stays, because a backup may have published it. */
    Journal undoneAt(Instant time, boolean othersWereUndone) {
        Undone first = undone.orElseGet(() -> new Undone(time.toString(), role != Role.REJOIN && peers().size() == 1));
        return with(phase, begun, Optional.of(new Undone(first.time(), first.endedCluster() || othersWereUndone)));
    }

    /** Fills in the times that an earlier release has not written. */
    Journal writtenAt(Instant time) {
        Journal dated = with(phase, begun.or(() -> Optional.of(time.toString())), undone);
        return phase == Phase.UNDONE ? dated.undoneAt(time, false) : dated;
    }

    /** Replaces the snapshot. The ticket must lead to the same cluster. */
    Journal withTicket(JoinTicket other) {
        return new Journal(
                format,
                number,
                phase,
                role,
                machine,
                token,
                request,
                Optional.of(other.encode()),
                backup,
                members,
                clusterId,
                dataDir,
                walDir,
                begun,
                undone,
                move);
    }

    private Journal with(Phase next, Optional<String> newBegun, Optional<Undone> newUndone) {
        return new Journal(
                format, number, next, role, machine, token, request, ticket, backup, members, clusterId, dataDir,
                walDir, newBegun, newUndone, move);
    }

    boolean hasMoved() {
        return move.filter(Move::changesAddress).isPresent();
    }

    boolean isUnfinished() {
        return phase != Phase.DONE && phase != Phase.UNDONE;
    }

    JoinTicket joinTicket() {
        return ticket.flatMap(JoinTicket::decode).orElseThrow();
    }

    List<Peer> peers() {
        return Peer.parse(members);
    }

    Target target() {
        return new Target(Path.of(dataDir), walDir.map(Path::of), ExistingData.ARCHIVE, new Ownership.Inherited());
    }

    /** Returns where the data is that this restore has replaced, if there was any. */
    Optional<Path> archive() throws IOException {
        return Optional.of(RestorePaths.find(target(), token, new PosixDisk()).archivedMember())
                .filter(Files::isDirectory);
    }

    /** Returns whether the data directory has this restore's data. */
    boolean hasReplacedData() throws IOException {
        var disk = new PosixDisk();
        return new DataDirectoryState(disk, RestorePaths.find(target(), token, disk)).hasToken();
    }
}
