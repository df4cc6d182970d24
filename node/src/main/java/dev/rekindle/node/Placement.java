package dev.rekindle.node;

import dev.rekindle.node.controlplane.ControlPlaneNode;
import dev.rekindle.node.controlplane.FileArchive;
import dev.rekindle.node.controlplane.Kubelet;
import dev.rekindle.node.controlplane.LocalEtcd;
import dev.rekindle.node.controlplane.NodeAddress;
import dev.rekindle.node.controlplane.NodeRoot;
import dev.rekindle.node.controlplane.StaticPod;
import dev.rekindle.source.failure.CommandFailedException;
import dev.rekindle.source.failure.ErrorReport;
import java.io.IOException;
import java.net.DatagramSocket;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The files that this machine will run with. Finding them changes nothing outside the working directory.
 *
 * @param root where they can be read now
 * @param files those that have to be written
 * @param savedMembers the members whose files the backups have; known only on an empty machine
 */
record Placement(
        Machine.Kind kind, NodeRoot root, Optional<FileArchive> files, Optional<Move> move, List<Peer> savedMembers) {
    private static Placement unchanged(NodeRoot root) {
        return new Placement(Machine.Kind.CONFIGURED, root, Optional.empty(), Optional.empty(), List.of());
    }

    static Placement find(Session session, NodeRequest request, BackupSource backups, boolean isRejoin)
            throws IOException, CommandFailedException, InterruptedException {
        Optional<String> address = request.address();
        if (address.isPresent() && !NodeAddress.isLocal(address.get())) {
            throw ErrorReport.usage(
                            "--address " + address.get() + " is not an address of this machine",
                            "pass one that ip address shows")
                    .asException();
        }
        return isConfigured(session.root())
                ? ofConfigured(session, request)
                : ofEmpty(session, request, backups, isRejoin);
    }

    /** An API server whose etcd is on loopback has lost that etcd's manifest, or has not got it back yet. */
    private static boolean isConfigured(NodeRoot root) throws IOException {
        return LocalEtcd.find(root).isPresent()
                || StaticPod.find(root, StaticPod.API_SERVER)
                        .flatMap(pod -> pod.flags().get("etcd-servers"))
                        .filter(urls -> Stream.of(urls.split(",", -1))
                                .map(NodeAddress::hostOf)
                                .noneMatch(NodeAddress::isLocal))
                        .isPresent();
    }

    private static Placement ofConfigured(Session session, NodeRequest request)
            throws IOException, CommandFailedException, InterruptedException {
        NodeRoot root = session.root();
        String address = new NodeAddress(root).own().orElse("");
        if (request.address().isEmpty()) {
            requireAddress(root, address, request);
        }
        if (request.name().isEmpty() && request.address().isEmpty()) {
            return unchanged(root);
        }
        ControlPlaneNode node = ControlPlaneNode.detect(root, List.of());
        SavedNode own = SavedNode.unpack(
                node.files(), node.profile().node(), session.state().work().resolve("own"));
        var move = new Move(
                own.name(),
                request.name().orElse(own.name()),
                address,
                request.address().orElse(address));
        if (!move.changesName()
                && !move.changesAddress()
                && new Kubelet(root).nodeName().equals(own.name())) {
            return unchanged(root);
        }
        SavedNode moved = moved(session, own, move);
        return new Placement(
                Machine.Kind.CONFIGURED,
                moved.root(),
                Optional.of(moved.files().changedSince(own.files())),
                Optional.of(move),
                List.of());
    }

    /** etcd cannot start if it is to listen on an address that the machine no longer has. */
    private static void requireAddress(NodeRoot root, String address, NodeRequest request)
            throws IOException, CommandFailedException {
        boolean listensThere = LocalEtcd.find(root)
                .flatMap(etcd -> etcd.flags().get("listen-peer-urls"))
                .filter(urls -> urls.contains("//" + NodeAddress.inUrl(address) + ":"))
                .isPresent();
        if (!listensThere || NodeAddress.isLocal(address)) {
            return;
        }
        String flag = " --address " + addressTowards(address).orElse("IP");
        Optional<String> fixed = new NodeAddress(root).whyFixed();
        throw Refusals.refused(
                "AddressChanged",
                "this node's etcd listens on " + address + ", which is not an address of this machine",
                fixed.map(why -> "give the machine that address again, because " + why)
                        .orElse(
                                "give the machine that address again, or move the node. If other members serve, run: rekindle node rejoin"
                                        + request.options() + flag + ". Otherwise keep its data with: "
                                        + request.command(root) + flag + " --roll-forward"));
    }

    private static Placement ofEmpty(Session session, NodeRequest request, BackupSource backups, boolean isRejoin)
            throws IOException, CommandFailedException, InterruptedException {
        List<SavedNode> nodes = SavedNode.readAll(session, backups);
        if (nodes.isEmpty()) {
            throw Refusals.refused(
                    "FilesMissing",
                    "this machine has no control plane, and no backup has the files to rebuild one",
                    "pass --recovery-file for backups that were taken with --control-plane and --recipient, or put back /etc/kubernetes and /var/lib/kubelet");
        }
        String hostname = session.root().hostname();
        String wanted = request.name().orElse(hostname);
        SavedNode saved = nodes.stream()
                .filter(node -> node.address().isPresent())
                .min(Comparator.comparing(
                                (SavedNode node) -> !(request.address().isPresent()
                                        ? node.address().equals(request.address())
                                        : node.isHere()))
                        .thenComparing(
                                node -> !node.name().equals(request.replaced().orElse(wanted)))
                        .thenComparing(node -> !node.has(isRejoin ? StaticPod.API_SERVER : StaticPod.ETCD)))
                .orElseThrow(() -> Refusals.refused(
                        "FilesMissing",
                        "the backup's files are not those of a kubeadm node",
                        "pass its distribution with --distribution"));
        requireNoOtherCluster(session.root(), saved.root());
        String old = saved.address().orElseThrow();
        String address = request.address()
                .or(() -> saved.isHere() ? saved.address() : addressTowards(old))
                .orElseThrow(() -> ErrorReport.usage(
                                "this machine has no route to " + old + ", by which its address is chosen",
                                "pass --address")
                        .asException());
        // The host name means nothing to an etcd without a Node, or to a kubelet that is told its name.
        boolean keepsName = address.equals(old)
                && (!saved.has(StaticPod.API_SERVER)
                        || new Kubelet(saved.root()).flag("--hostname-override").isPresent());
        var move = new Move(saved.name(), request.name().orElse(keepsName ? saved.name() : hostname), old, address);
        boolean moves = move.changesName()
                || move.changesAddress()
                || (!keepsName && !hostname.equals(saved.name()))
                || (NodeCertificates.hasExpiredKubelet(saved.root())
                        && new NodeAddress(saved.root()).whyFixed().isEmpty());
        SavedNode placed = moves ? moved(session, saved, move) : saved;
        new FileInstaller(session).requirePrograms(placed.root());
        List<Peer> members = new ArrayList<>();
        for (SavedNode node : nodes) {
            node.member().ifPresent(members::add);
        }
        return new Placement(
                move.changesAddress() ? Machine.Kind.NEW_ADDRESS : Machine.Kind.OLD_ADDRESS,
                placed.root(),
                Optional.of(placed.files()),
                Optional.of(move).filter(_ -> moves),
                members);
    }

    /** Returns a node's files for another name or address, with new certificates. */
    static SavedNode moved(Session session, SavedNode node, Move move)
            throws IOException, CommandFailedException, InterruptedException {
        Optional<String> fixed = new NodeAddress(node.root())
                .whyFixed()
                .or(() -> Optional.of("the new address is of another IP version")
                        .filter(_ -> move.oldAddress().contains(":")
                                != move.newAddress().contains(":")));
        if (fixed.isPresent() && (move.changesName() || move.changesAddress())) {
            throw Refusals.refused(
                    "AddressChanged",
                    move.oldName() + " at " + move.oldAddress() + " cannot become " + move.newName() + " at "
                            + move.newAddress() + ", because " + fixed.get(),
                    "give this machine the old address and host name");
        }
        boolean needsOverride = !session.root().hostname().equals(move.newName())
                && new Kubelet(node.root()).flag("--hostname-override").isEmpty();
        FileArchive files = move.apply(node.files(), needsOverride);
        return SavedNode.unpack(
                fixed.isPresent() ? files : new NodeCertificates(session, node.root(), move).issue(files),
                move.newName(),
                session.state().work().resolve("moved"));
    }

    /** Connecting a UDP socket selects a route, and sends nothing. */
    private static Optional<String> addressTowards(String old) {
        try (var socket = new DatagramSocket()) {
            socket.connect(new InetSocketAddress(old, 1));
            return Optional.of(socket.getLocalAddress().getHostAddress());
        } catch (IOException _) {
            return Optional.empty();
        }
    }

    private static void requireNoOtherCluster(NodeRoot root, NodeRoot saved)
            throws IOException, CommandFailedException {
        String ca = "/etc/kubernetes/pki/ca.crt";
        if (root.has(ca) && saved.has(ca) && Files.mismatch(root.resolve(ca), saved.resolve(ca)) >= 0) {
            throw Refusals.refused(
                    "ForeignCa",
                    ca + " is not the CA of the backup",
                    "if this machine's cluster is not needed, run: kubeadm reset");
        }
    }
}
