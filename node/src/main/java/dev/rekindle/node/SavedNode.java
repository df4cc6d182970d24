package dev.rekindle.node;

import com.google.protobuf.ByteString;
import dev.rekindle.localize.disk.PosixDisk;
import dev.rekindle.node.controlplane.DurableFiles;
import dev.rekindle.node.controlplane.FileArchive;
import dev.rekindle.node.controlplane.Kubelet;
import dev.rekindle.node.controlplane.LocalEtcd;
import dev.rekindle.node.controlplane.NodeAddress;
import dev.rekindle.node.controlplane.NodeRoot;
import dev.rekindle.node.controlplane.StaticPod;
import dev.rekindle.repository.catalogue.CatalogueEntry;
import dev.rekindle.repository.manifest.Manifest;
import dev.rekindle.source.failure.CommandFailedException;
import dev.rekindle.source.failure.ErrorReports;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/** The files of one node in its newest backup, unpacked in the working directory. */
record SavedNode(String name, Optional<String> address, FileArchive files, NodeRoot root) {
    private static final int MAX_NODES = 20;

    /** Reads each node's files, the newest first. Unreadable ones fail only if there are no others. */
    static List<SavedNode> readAll(Session session, BackupSource backups) throws IOException, CommandFailedException {
        Path directory = session.state().work().resolve("nodes");
        new PosixDisk().deleteTree(directory);
        Map<String, CatalogueEntry> newest = new LinkedHashMap<>();
        backups.withFiles().forEach(entry -> newest.putIfAbsent(identity(BackupSource.manifest(entry)), entry));
        List<CatalogueEntry> entries = newest.values().stream().limit(MAX_NODES).toList();
        List<SavedNode> nodes = new ArrayList<>();
        for (CatalogueEntry entry : entries) {
            String node =
                    BackupSource.manifest(entry).controlPlane().orElseThrow().node();
            try {
                nodes.add(unpack(
                        FileArchive.parse(backups.files(entry)),
                        node,
                        directory.resolve("node-" + entries.indexOf(entry))));
            } catch (IOException | CommandFailedException e) {
                if (nodes.isEmpty() && entry.equals(entries.getLast())) {
                    throw e;
                }
                session.user()
                        .note("warning: the files of " + node + " are unusable: "
                                + ErrorReports.of(e).message());
            }
        }
        return nodes;
    }

    /** A node that has moved is listed at each of its addresses. */
    private static String identity(Manifest manifest) {
        String node = manifest.controlPlane().orElseThrow().node();
        return node
                + Peer.voters(manifest).stream()
                        .filter(peer -> peer.name().equals(node))
                        .toList();
    }

    /** @param name counts if the kubelet's certificate does not tell it */
    static SavedNode unpack(FileArchive files, String name, Path directory) throws IOException {
        var root = new NodeRoot(directory);
        new PosixDisk().deleteTree(directory);
        // A Profile asks for the host name, which no backup has.
        files.with("/etc/hostname", ByteString.copyFromUtf8(name), DurableFiles.PRIVATE)
                .unpack(root);
        return new SavedNode(new Kubelet(root).certifiedName().orElse(name), new NodeAddress(root).own(), files, root);
    }

    /** Returns whether this machine has its address. */
    boolean isHere() {
        return address.filter(NodeAddress::isLocal).isPresent();
    }

    boolean has(String pod) {
        return Stream.of(StaticPod.runningFile(pod), StaticPod.stoppedFile(pod))
                .anyMatch(file -> files.entries().containsKey(file));
    }

    /** Returns its etcd member, unless etcd runs on other hosts. */
    Optional<Peer> member() throws IOException {
        return LocalEtcd.find(root).map(Peer::of);
    }
}
