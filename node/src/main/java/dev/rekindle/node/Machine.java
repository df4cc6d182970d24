package dev.rekindle.node;

import com.google.protobuf.ByteString;
import dev.rekindle.localize.disk.PosixDisk;
import dev.rekindle.localize.request.ExistingData;
import dev.rekindle.localize.request.Ownership;
import dev.rekindle.localize.request.Target;
import dev.rekindle.node.controlplane.DurableFiles;
import dev.rekindle.node.controlplane.FileArchive;
import dev.rekindle.node.controlplane.LocalEtcd;
import dev.rekindle.node.controlplane.NodeRoot;
import dev.rekindle.repository.catalogue.CatalogueEntry;
import dev.rekindle.repository.manifest.ControlPlane;
import dev.rekindle.repository.manifest.Manifest;
import dev.rekindle.source.failure.CommandFailedException;
import java.io.IOException;
import java.net.DatagramSocket;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.NetworkInterface;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.ThreadLocalRandom;

/**
 * This machine as a member.
 *
 * @param etcd its settings and certificates. For an empty machine they are those of a backup, unpacked in the working directory.
 */
record Machine(Kind kind, Peer self, LocalEtcd etcd, Target target) {
    private static final String ARCHIVE = "files.tar.gz";

    /** The names are stored in journals. */
    enum Kind {
        /** It has its control plane's files. */
        CONFIGURED,
        /** It is empty, and has the address of a node whose files a backup has. */
        OLD_ADDRESS,
        /** It is empty, and gets its certificates and manifests from kubeadm. */
        NEW_ADDRESS
    }

    /** Reads the node's settings. On an empty machine it verifies and unpacks the files of a backup. */
    static Machine identify(Session session, NodeRequest request, BackupSource backups)
            throws IOException, CommandFailedException {
        Optional<LocalEtcd> configured = LocalEtcd.find(session.root());
        if (configured.isPresent()) {
            requireUnexpired(configured.get());
            return of(Kind.CONFIGURED, Peer.of(configured.get()), configured.get(), session.root());
        }
        List<CatalogueEntry> candidates = backups.withFiles();
        if (candidates.isEmpty()) {
            throw Refusals.refused(
                    "FilesMissing",
                    "this machine has no control plane, and no backup has the files to rebuild one",
                    "pass --recovery-file for backups that were taken with --control-plane and --recipient, or put back /etc/kubernetes and /var/lib/kubelet");
        }
        Optional<CatalogueEntry> own = candidates.stream()
                .filter(entry -> request.name().isEmpty()
                        && request.address().isEmpty()
                        && sourceOf(entry).filter(Machine::isLocal).isPresent())
                .findFirst();
        byte[] archive = backups.files(own.orElseGet(candidates::getFirst));
        Path unpacked = session.state().work().resolve("files");
        new PosixDisk().deleteTree(unpacked);
        DurableFiles.write(session.state().work().resolve(ARCHIVE), archive, DurableFiles.PRIVATE);
        FileArchive.parse(archive).unpack(new NodeRoot(unpacked));
        LocalEtcd etcd = savedEtcd(session);
        requireNoOtherCluster(session.root(), etcd.root());
        Path _ = session.program("kubeadm");
        return own.isPresent()
                ? of(Kind.OLD_ADDRESS, Peer.of(etcd), etcd, session.root())
                : of(Kind.NEW_ADDRESS, newPeer(session, request, Peer.of(etcd)), etcd, session.root());
    }

    private static Machine of(Kind kind, Peer self, LocalEtcd etcd, NodeRoot root) {
        return new Machine(
                kind,
                self,
                etcd,
                new Target(
                        root.resolve(etcd.path("data-dir").orElseThrow()),
                        etcd.path("wal-dir").map(root::resolve),
                        ExistingData.ARCHIVE,
                        new Ownership.Inherited()));
    }

    /** Returns the settings among the files that {@link #identify} has unpacked. */
    static LocalEtcd savedEtcd(Session session) throws IOException, CommandFailedException {
        return LocalEtcd.find(new NodeRoot(session.state().work().resolve("files")))
                .filter(etcd -> etcd.pod().isPresent())
                .orElseThrow(() -> Refusals.refused(
                        "FilesMissing",
                        "the backup's files are not those of a kubeadm node",
                        "pass its distribution with --distribution"));
    }

    static FileArchive savedFiles(Session session) throws IOException {
        return FileArchive.parse(Files.readAllBytes(session.state().work().resolve(ARCHIVE)));
    }

    /** Returns the member from which a backup was taken. */
    static Optional<Peer> sourceOf(CatalogueEntry entry) {
        Manifest manifest = BackupSource.manifest(entry);
        return Peer.voters(manifest).stream()
                .filter(peer -> manifest.controlPlane().map(ControlPlane::node).equals(Optional.of(peer.name())))
                .findFirst();
    }

    private static boolean isLocal(Peer peer) {
        try {
            return NetworkInterface.getByInetAddress(
                            InetAddress.getByName(peer.peerEndpoint().host()))
                    != null;
        } catch (IOException _) {
            return false; // the old name is no longer known
        }
    }

    private static Peer newPeer(Session session, NodeRequest request, Peer old) throws IOException {
        String address = request.address().isPresent() ? request.address().get() : addressTowards(old);
        String host = address.contains(":") ? "[" + address + "]" : address;
        return new Peer(
                request.name().isPresent()
                        ? request.name().get()
                        : session.root().hostname(),
                List.of("https://" + host + ":" + old.peerEndpoint().port()));
    }

    /** Connecting a UDP socket selects a route, and sends nothing. */
    private static String addressTowards(Peer old) throws IOException {
        try (var socket = new DatagramSocket()) {
            socket.connect(new InetSocketAddress(
                    old.peerEndpoint().host(), old.peerEndpoint().port()));
            return socket.getLocalAddress().getHostAddress();
        } catch (IOException e) {
            throw new IOException(
                    "this machine has no route to " + old.peerEndpoint().host()
                            + ", by which its address is chosen; pass --address",
                    e);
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
                kind,
                newToken(),
                request,
                ticket.map(JoinTicket::encode),
                backup,
                Peer.initialCluster(members),
                Long.toHexString(clusterId),
                target.dataDir().toString(),
                target.walDir().map(Path::toString),
                Optional.of(Instant.now().toString()),
                Optional.empty());
    }

    static String newToken() {
        return "node-" + HexFormat.of().toHexDigits(ThreadLocalRandom.current().nextLong());
    }

    /** Returns the lines of a plan that say what happens to this machine. */
    List<String> plan() {
        return switch (kind) {
            case CONFIGURED ->
                List.of("This node's control plane is stopped. Its etcd data is kept in " + target.dataDir()
                        + "/.rekindle.");
            case OLD_ADDRESS -> List.of("This empty machine gets the files of " + self.name() + " back.");
            case NEW_ADDRESS ->
                List.of(
                        "This empty machine becomes " + self.name() + " at "
                                + self.peerEndpoint().host()
                                + ". It gets the cluster's keys, and kubeadm runs. The cluster's controlPlaneEndpoint must lead here.");
        };
    }
}
