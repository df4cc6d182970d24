package dev.rekindle.node;

import com.google.protobuf.ByteString;
import dev.rekindle.bbolt.BboltFile;
import dev.rekindle.common.files.LocalFiles;
import dev.rekindle.common.text.ShellWord;
import dev.rekindle.localize.disk.DiskFile;
import dev.rekindle.localize.disk.PosixDisk;
import dev.rekindle.localize.failure.RestoreException;
import dev.rekindle.localize.materialize.DatabaseEdit;
import dev.rekindle.localize.materialize.DatabaseWrite;
import dev.rekindle.localize.materialize.RestoredDatabase;
import dev.rekindle.localize.materialize.RevisionBump;
import dev.rekindle.node.controlplane.Distribution;
import dev.rekindle.node.controlplane.DurableFiles;
import dev.rekindle.node.controlplane.EncryptionConfig;
import dev.rekindle.node.controlplane.FileArchive;
import dev.rekindle.node.controlplane.NodeRoot;
import dev.rekindle.node.controlplane.Profile;
import dev.rekindle.node.controlplane.SystemdUnit;
import dev.rekindle.repository.catalogue.CatalogueEntry;
import dev.rekindle.repository.replay.ReplayResult;
import dev.rekindle.repository.select.Chosen;
import dev.rekindle.snapshot.SnapshotFile;
import dev.rekindle.source.SelectedSnapshot;
import dev.rekindle.source.failure.CommandFailedException;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.ByteBuffer;
import java.nio.channels.Channels;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.security.DigestOutputStream;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;

/** Writes what a distribution's own restore expects, and returns its commands. Rekindle stops nothing there. */
record OwnRestore(BackupSource backups, SelectedSnapshot selected, Path directory) {
    private static final DateTimeFormatter OPENSHIFT_TIME =
            DateTimeFormatter.ofPattern("uuuu-MM-dd_HHmmss", Locale.ROOT).withZone(ZoneOffset.UTC);
    private static final String K0S_DATA = "/var/lib/k0s";
    private static final String K0S_DEFAULTS =
            "apiVersion: k0s.k0sproject.io/v1beta1\nkind: ClusterConfig\nmetadata: {name: k0s}\n";

    NodeOutcome write(Distribution distribution, NodeUser user)
            throws IOException, CommandFailedException, RestoreException, InterruptedException {
        if (Files.exists(directory) && !new PosixDisk().list(directory).isEmpty()) {
            throw Refusals.refused(
                    "TargetNotEmpty",
                    directory + " is not empty, and a restore could take the wrong file from it",
                    "name another directory with --write-to");
        }
        Path staged = DurableFiles.privateDirectory(directory).resolve(".rekindle-snapshot");
        var disk = new PosixDisk();
        // It may have existed.
        disk.setMode(directory, 0700);
        boolean isWritten = false;
        try {
            ReplayResult built = selected.build(staged).result();
            built.notes().forEach(note -> user.note("note: " + note));
            FileArchive files = files(distribution);
            List<String> plan = new ArrayList<>(List.of("Write " + selected.describe() + ", which is verified, to "
                    + directory + " for the restore of " + distribution + "."));
            plan.addAll(BackupSource.warnings(selected));
            try (SnapshotFile file = SnapshotFile.open(staged)) {
                UnfinishedRestores.warning(file, EncryptionConfig.in(files)).ifPresent(plan::add);
            }
            if (!user.confirms(plan, NodeUser.Consent.NONE)) {
                return NodeOutcome.DRY_RUN;
            }
            bumpRevision(staged, built.revision()).forEach(note -> user.note("note: " + note));
            List<String> commands = switch (distribution) {
                case K3S -> rancher(staged, files, "k3s", 6443);
                case RKE2 -> rancher(staged, files, "rke2", 9345);
                case OPENSHIFT -> openShift(staged, files);
                case K0S -> k0s(staged, files);
                case TALOS ->
                    List.of(
                            "Reset each control-plane node: talosctl -n NODE reset --graceful=false --reboot --system-labels-to-wipe=EPHEMERAL",
                            "Then, for one of them: talosctl -n NODE bootstrap --recover-from="
                                    + word(publish(staged, "snapshot.db")));
                case KUBEADM, KUBESPRAY -> kubespray(staged, files);
            };
            isWritten = true;
            return new NodeOutcome(
                    NodeOutcome.Result.WRITTEN,
                    "written for " + distribution + "; nothing is restored yet",
                    new TreeMap<>(Map.of(
                            "directory",
                            directory.toString(),
                            "steps",
                            "from the sources and the manual of " + distribution
                                    + "; Rekindle's tests have not run them")),
                    Stream.concat(
                                    commands.stream(),
                                    Stream.of("Delete " + directory + " afterwards: it has the cluster's Secrets."))
                            .toList(),
                    List.of());
        } finally {
            if (!isWritten) {
                for (String name : disk.list(directory)) {
                    disk.deleteTree(directory.resolve(name));
                }
                boolean _ = disk.deleteIfEmpty(directory);
            }
        }
    }

    /** Returns the time of what was built, which damage may have changed. Another tool's snapshot does not tell. */
    private Instant time() {
        return selected.chosen().map(chosen -> chosen.backup().time()).orElseGet(Instant::now);
    }

    private FileArchive files(Distribution distribution) throws IOException, CommandFailedException {
        Optional<CatalogueEntry> entry = selected.chosen().map(Chosen::backup).filter(CatalogueEntry::hasFiles);
        if (entry.isEmpty() && (distribution == Distribution.OPENSHIFT || distribution == Distribution.K0S)) {
            throw Refusals.refused(
                    "FilesMissing",
                    selected.describe() + " lacks the node's files, which the restore of " + distribution + " needs",
                    "choose a backup that was taken with --control-plane, and with --recipient if it left its node");
        }
        return entry.isPresent() ? FileArchive.parse(backups.files(entry.get())) : new FileArchive(new TreeMap<>());
    }

    /** Writes the bump into the snapshot, since most of these restores have none. They check its trailing SHA-256. Returns notes. */
    private List<String> bumpRevision(Path snapshot, long revision) throws IOException {
        long highest = backups.memberships().stream()
                .mapToLong(ClusterSituation.Membership::revision)
                .reduce(selected.chosen().map(Chosen::highestRevision).orElse(revision), Math::max);
        DatabaseEdit edit;
        try (BboltFile database = BboltFile.open(snapshot)) {
            edit = RestoredDatabase.bump(
                    database, new RevisionBump(SnapshotRestore.bumpedRevision(highest, time()) - revision));
        }
        try (DiskFile file = new PosixDisk().open(snapshot)) {
            for (DatabaseWrite write : edit.writes()) {
                file.write(write.bytes(), write.offset());
            }
            file.truncate(edit.length());
            file.write(ByteBuffer.wrap(sha256(snapshot)), edit.length());
        }
        return edit.notes();
    }

    private static byte[] sha256(Path file) throws IOException {
        try (var out = new DigestOutputStream(OutputStream.nullOutputStream(), MessageDigest.getInstance("SHA-256"))) {
            Files.copy(file, out);
            return out.getMessageDigest().digest();
        } catch (NoSuchAlgorithmException e) {
            throw new IllegalStateException("SHA-256 is unavailable", e);
        }
    }

    private List<String> rancher(Path staged, FileArchive files, String name, int port) throws IOException {
        Path unpacked = unpack(files);
        SystemdUnit service = Profile.rancherUnit(new NodeRoot(unpacked), name);
        String unit = service.name();
        String config = "/etc/rancher/" + name + "/config.yaml";
        Optional<String> token = files.entries().keySet().stream()
                .filter(path -> path.endsWith("/server/token"))
                .findFirst();
        List<String> steps = new ArrayList<>();
        steps.add(
                token.isPresent()
                        ? "On a new machine, first put back its configuration: cp -a " + word(unpacked.resolve("etc"))
                                + " / && systemctl daemon-reload"
                        : "The backup lacks the token. On a new machine, add --token-file with a file that has the old one.");
        steps.add("Stop every server: systemctl stop " + unit);
        steps.add("Here, remove server: from " + config
                + " and its drop-ins, and --server and its variable from the unit. The reset refuses them.");
        if (service.setting("ExecStart")
                .filter(command -> command.matches(".*[\\s'\"]-.*"))
                .isPresent()) {
            // They may have a token.
            steps.add("Add the other flags of ExecStart in " + service.file() + " to the next command.");
        }
        steps.add("Here: " + name + " server --cluster-reset --etcd-s3=false --cluster-reset-restore-path="
                + word(publish(staged, "snapshot.db"))
                + token.map(path -> " --token-file=" + word(new NodeRoot(unpacked).resolve(path)))
                        .orElse("") + " && systemctl start " + unit);
        steps.add("On each other server, set server: to https://THIS-SERVER:" + port + " in " + config
                + ". Without that, it starts a second, empty etcd.");
        steps.add("There, move server/db in its data directory aside, then: systemctl start " + unit);
        return steps;
    }

    private List<String> openShift(Path staged, FileArchive files) throws IOException {
        String time = OPENSHIFT_TIME.format(time());
        byte[] resources = files.renamed(path ->
                        below("/etc/kubernetes", path).filter(rest -> rest.startsWith("/static-pod-resources/")))
                .toBytes();
        DurableFiles.write(
                directory.resolve("static_kuberesources_" + time + ".tar.gz"), resources, DurableFiles.PRIVATE);
        Path _ = publish(staged, "snapshot_" + time + ".db");
        return List.of(
                "Follow OpenShift's procedure for your release. The backup fits only the patch release that it was taken from.",
                "From 4.18, it stops etcd on each other control-plane node with: sudo -E /usr/local/bin/disable-etcd.sh",
                "It restores here with: sudo -E /usr/local/bin/cluster-restore.sh " + word(directory));
    }

    private List<String> k0s(Path staged, FileArchive files) throws IOException {
        Path temporary = directory.resolve(".rekindle-archive");
        FileArchive others = files.renamed(path -> Optional.of(path).filter(_ -> !path.startsWith(K0S_DATA + "/")));
        Path unpacked = unpack(others);
        Path config = new NodeRoot(unpacked).resolve(Profile.k0sConfig(new NodeRoot(unpacked)));
        files.renamed(path -> below(K0S_DATA, path))
                .with(
                        "/k0s.yaml",
                        Files.exists(config)
                                ? ByteString.copyFrom(Files.readAllBytes(config))
                                : ByteString.copyFromUtf8(K0S_DEFAULTS),
                        DurableFiles.PRIVATE)
                .writeTo(
                        Channels.newOutputStream(LocalFiles.open(
                                temporary,
                                LocalFiles.PRIVATE,
                                StandardOpenOption.CREATE_NEW,
                                StandardOpenOption.WRITE)),
                        Map.of("etcd-snapshot.db", staged));
        Files.delete(staged);
        List<String> steps = new ArrayList<>();
        if (!Files.exists(config)) {
            steps.add("The node had no k0s.yaml, which k0s restore needs. The archive has one with k0s's defaults.");
        }
        if (!others.entries().isEmpty()) {
            steps.add("Put back the files in " + unpacked + ".");
        }
        steps.add("On a fresh controller: k0s restore " + word(publish(temporary, "k0s_backup.tar.gz")));
        steps.add("Start that controller, then join the others as new ones.");
        return steps;
    }

    private List<String> kubespray(Path staged, FileArchive files) throws IOException {
        return List.of(
                "Put back the CAs, the key of service accounts and the encryption configuration from " + unpack(files)
                        + ", with their owners.",
                "From the host of your inventory, set up the nodes with them: ansible-playbook -i INVENTORY cluster.yml",
                "Then run this rekindle node restore again, with --roll-back. The snapshot is also in "
                        + publish(staged, "snapshot.db") + ".");
    }

    private Path unpack(FileArchive files) throws IOException {
        files.unpack(new NodeRoot(DurableFiles.privateDirectory(directory.resolve("files"))));
        return directory.resolve("files");
    }

    private Path publish(Path staged, String name) throws IOException {
        try (DiskFile file = new PosixDisk().open(staged)) {
            file.sync();
        }
        DurableFiles.rename(staged, directory.resolve(name));
        return directory.resolve(name);
    }

    private static Optional<String> below(String parent, String path) {
        return path.startsWith(parent + "/") ? Optional.of(path.substring(parent.length())) : Optional.empty();
    }

    private static String word(Path path) {
        return ShellWord.quote(path.toString());
    }
}
