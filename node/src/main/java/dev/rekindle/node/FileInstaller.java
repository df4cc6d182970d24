package dev.rekindle.node;

import dev.rekindle.node.controlplane.DurableFiles;
import dev.rekindle.node.controlplane.FileArchive;
import dev.rekindle.node.controlplane.LocalEtcd;
import dev.rekindle.node.controlplane.NodeAddress;
import dev.rekindle.node.controlplane.NodeRoot;
import dev.rekindle.node.controlplane.PodMounts;
import dev.rekindle.node.controlplane.StaticPod;
import dev.rekindle.node.controlplane.SystemdUnit;
import dev.rekindle.source.failure.CommandFailedException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/** Writes the files of a {@link Placement}. Every method can be repeated. */
record FileInstaller(Session session) {
    /** The file of an earlier release, which moved a node only after the user had agreed. */
    private static final String EARLIER_ARCHIVE = "files.tar.gz";

    /** Refuses an empty machine that could not start these files. */
    void requirePrograms(NodeRoot files) throws IOException, CommandFailedException, InterruptedException {
        if (!hasUnit(files)) {
            Path _ = session.program("kubeadm");
            return;
        }
        var unit = new SystemdUnit(files, "etcd");
        Optional<String> program = unit.setting("ExecStart").map(command -> command.split("\\s", 2)[0]);
        if (program.isPresent()
                && program.get().startsWith("/")
                && !session.root().has(program.get())) {
            throw Refusals.failed(
                    "ProgramMissing",
                    "etcd's unit runs " + program.get() + ", which this machine lacks",
                    "install it in the old version");
        }
        Optional<String> user = owner(files);
        if (user.isPresent()) {
            session.run("id", "--", user.get());
        }
    }

    /** Keeps the files until the restore with this token has ended. */
    void keep(FileArchive files, String token) throws IOException {
        DurableFiles.write(archive(token), files.toBytes(), DurableFiles.PRIVATE);
    }

    private Path archive(String token) throws IOException {
        return session.state().work().resolve(token + "." + EARLIER_ARCHIVE);
    }

    /** Returns whether an earlier release has begun this restore at a new address, and left the rest to {@code kubeadm init}. */
    boolean awaitsKubeadm(Journal journal) throws IOException {
        return journal.machine() == Machine.Kind.NEW_ADDRESS && !Files.exists(archive(journal.token()));
    }

    /** Writes what was kept for a restore, if anything. */
    void install(Journal journal) throws IOException, CommandFailedException, InterruptedException {
        if (Files.exists(archive(journal.token()))) {
            install(FileArchive.parse(Files.readAllBytes(archive(journal.token()))));
        } else if (journal.machine() != Machine.Kind.CONFIGURED) {
            Path work = session.state().work();
            SavedNode saved = SavedNode.unpack(
                    FileArchive.parse(Files.readAllBytes(work.resolve(EARLIER_ARCHIVE))), "", work.resolve("own"));
            Peer self = journal.peers().getFirst();
            var move = new Move(
                    saved.name(),
                    self.name(),
                    saved.address().orElseThrow(),
                    NodeAddress.hostOf(self.urls().getFirst()));
            install((awaitsKubeadm(journal) ? Placement.moved(session, saved, move) : saved).files());
        }
    }

    /** Leaves the control plane stopped. The file by which a machine counts as complete comes last. */
    void install(FileArchive saved) throws IOException, CommandFailedException, InterruptedException {
        NodeRoot root = session.root();
        Map<String, String> stopped = new HashMap<>();
        StaticPod.CONTROL_PLANE.forEach(name -> stopped.put(StaticPod.runningFile(name), StaticPod.stoppedFile(name)));
        FileArchive files = saved.renamed(name -> Optional.of(stopped.getOrDefault(name, name)));
        String last = Stream.of(StaticPod.stoppedFile(StaticPod.ETCD), LocalEtcd.ENVIRONMENT_FILE)
                .filter(name -> files.entries().containsKey(name))
                .findFirst()
                .orElse(StaticPod.stoppedFile(StaticPod.API_SERVER));
        session.user().note("writing " + files.entries().size() + " files");
        files.renamed(name -> Optional.of(name).filter(_ -> !name.equals(last))).unpack(root);
        if (!last.equals(LocalEtcd.ENVIRONMENT_FILE)
                && files.certificatesExpire().filter(Instant.now()::isAfter).isPresent()) {
            session.user().note("renewing expired certificates");
            session.run("kubeadm", "certs", "renew", "all");
        }
        SavedNode whole = SavedNode.unpack(files, "", session.state().work().resolve("installed"));
        createMounts(whole.root());
        session.run("systemctl", "daemon-reload");
        if (last.equals(LocalEtcd.ENVIRONMENT_FILE)) {
            prepareUnit(whole.root());
        }
        files.renamed(name -> Optional.of(name).filter(last::equals)).unpack(root);
    }

    /** The kubelet starts no pod whose directory or log file must exist and does not. */
    private void createMounts(NodeRoot files) throws IOException {
        for (var volume : PodMounts.volumes(files).entrySet()) {
            Path path = session.root().resolve(volume.getKey());
            if (volume.getValue().equals("Directory")) {
                Files.createDirectories(path);
            } else if (volume.getValue().startsWith("File")
                    && PodMounts.isLog(volume.getKey())
                    && !Files.exists(path)) {
                DurableFiles.write(path, new byte[0], DurableFiles.PRIVATE);
            }
        }
    }

    /** An archive has no owners, so a unit's user gets etcd's data and certificates. */
    private void prepareUnit(NodeRoot files) throws IOException, CommandFailedException, InterruptedException {
        session.run("systemctl", "enable", "etcd");
        Optional<String> user = owner(files);
        if (user.isEmpty()) {
            return;
        }
        for (String path : LocalEtcd.find(files).orElseThrow().ownPaths()) {
            if (session.root().has(path)) {
                session.run(
                        "chown",
                        "-R",
                        "--",
                        user.get() + ":",
                        session.root().resolve(path).toString());
            }
        }
    }

    private static boolean hasUnit(NodeRoot files) throws IOException {
        return LocalEtcd.find(files).filter(etcd -> etcd.pod().isEmpty()).isPresent();
    }

    private static Optional<String> owner(NodeRoot files) throws IOException {
        return new SystemdUnit(files, "etcd").setting("User").filter(user -> !user.equals("root"));
    }
}
