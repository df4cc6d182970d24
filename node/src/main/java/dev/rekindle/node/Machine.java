package dev.rekindle.node;

import com.google.protobuf.ByteString;
import dev.rekindle.localize.request.ExistingData;
import dev.rekindle.localize.request.Ownership;
import dev.rekindle.localize.request.Target;
import dev.rekindle.node.controlplane.FileArchive;
import dev.rekindle.node.controlplane.LocalEtcd;
import dev.rekindle.node.controlplane.NodeAddress;
import dev.rekindle.node.controlplane.NodeRoot;
import dev.rekindle.source.failure.CommandFailedException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.ThreadLocalRandom;

/**
 * This machine as a member.
 *
 * @param etcd the settings and certificates that it will run with
 * @param plan says what happens to it
 */
record Machine(Placement placement, Peer self, LocalEtcd etcd, Target target, List<String> plan) {
    /** The names are stored in journals. */
    enum Kind {
        /** It has its control plane's files. */
        CONFIGURED,
        /** It is empty, and has the address of a node whose files a backup has. */
        OLD_ADDRESS,
        /** It is empty, and gets a node's files for another address. */
        NEW_ADDRESS
    }

    /** @param etcd the settings among the placement's files */
    static Machine of(Placement placement, LocalEtcd etcd, NodeRoot root) throws IOException, CommandFailedException {
        var target = new Target(
                root.resolve(etcd.path("data-dir").orElseThrow()),
                etcd.path("wal-dir").map(root::resolve),
                ExistingData.ARCHIVE,
                new Ownership.Inherited());
        List<String> plan = new ArrayList<>();
        if (placement.kind() == Kind.CONFIGURED) {
            requireUnexpired(etcd);
            plan.add("This node's control plane is stopped. Its etcd data is kept in " + target.dataDir()
                    + "/.rekindle.");
        }
        plan.addAll(new PlacementPlan(placement, root).lines());
        return new Machine(placement, Peer.of(etcd), etcd, target, plan);
    }

    Kind kind() {
        return placement.kind();
    }

    /** Returns whether it gets an address that the old members do not know. */
    boolean hasNewAddress() {
        return placement.move().filter(Move::changesAddress).isPresent();
    }

    /** Returns whether a member is this machine's own disk at its old address. */
    boolean isFormerSelf(Peer peer) {
        return kind() == Kind.CONFIGURED
                && placement
                        .move()
                        .filter(move -> move.oldAddress()
                                .equals(NodeAddress.hostOf(peer.urls().getFirst())))
                        .isPresent();
    }

    /** Nothing could be verified after the control plane has stopped. */
    private static void requireUnexpired(LocalEtcd etcd) throws IOException, CommandFailedException {
        Path certificate = etcd.peerTls().clientCertificate().orElseThrow();
        Optional<Instant> expired = FileArchive.expiry(ByteString.copyFrom(Files.readAllBytes(certificate)))
                .filter(Instant.now()::isAfter);
        if (expired.isPresent()) {
            throw Refusals.refused(
                    "CertificateExpired",
                    certificate + " has expired on " + expired.get(),
                    "renew the certificates first, with kubeadm by: kubeadm certs renew all");
        }
    }

    /** Returns the journal of a restore, to be written when the user has agreed. */
    Journal journal(
            NodeState state,
            Journal.Role role,
            NodeRequest request,
            Optional<JoinTicket> ticket,
            Optional<String> backup,
            List<Peer> members,
            long clusterId)
            throws IOException {
        return new Journal(
                Journal.FORMAT,
                state.nextNumber(),
                Journal.Phase.CONFIRMED,
                role,
                kind(),
                newToken(),
                request,
                ticket.map(JoinTicket::encode),
                backup,
                Peer.initialCluster(members),
                Long.toHexString(clusterId),
                target.dataDir().toString(),
                target.walDir().map(Path::toString),
                Optional.of(Instant.now().toString()),
                Optional.empty(),
                placement.move());
    }

    static String newToken() {
        return "node-" + HexFormat.of().toHexDigits(ThreadLocalRandom.current().nextLong());
    }
}
