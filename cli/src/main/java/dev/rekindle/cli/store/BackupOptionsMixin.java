package dev.rekindle.cli.store;

import dev.rekindle.backup.BackupOptions;
import dev.rekindle.backup.BackupOptions.Comparison;
import dev.rekindle.backup.BackupRequest;
import dev.rekindle.cli.snapshot.EtcdOptions;
import dev.rekindle.cli.snapshot.TimeConverter;
import dev.rekindle.cli.terminal.Console;
import dev.rekindle.cli.terminal.ToolVersion;
import dev.rekindle.common.names.ControlPlaneNames;
import dev.rekindle.etcd.StreamLimits;
import dev.rekindle.node.NodeHistory;
import dev.rekindle.node.controlplane.ControlPlaneNode;
import dev.rekindle.node.controlplane.DurableFiles;
import dev.rekindle.node.controlplane.NodeRoot;
import dev.rekindle.node.controlplane.Profile;
import dev.rekindle.objectstore.ObjectPrefix;
import dev.rekindle.objectstore.url.StoreUrl;
import dev.rekindle.repository.BackupKeys;
import dev.rekindle.repository.encoding.Compression;
import dev.rekindle.repository.encoding.ObjectEncoding;
import dev.rekindle.repository.encoding.RecipientKey;
import dev.rekindle.repository.encoding.Recipients;
import dev.rekindle.repository.history.HistoryRecord;
import dev.rekindle.repository.manifest.Manifest;
import dev.rekindle.repository.manifest.ManifestSigner;
import dev.rekindle.source.failure.CommandFailedException;
import dev.rekindle.source.failure.ErrorReport;
import dev.rekindle.source.failure.ErrorReports;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** The options that {@code backup} and {@code keep} share. */
public final class BackupOptionsMixin {
    @Option(
            names = "--to",
            paramLabel = "URL",
            description = "The backup directory: s3://…, gs://… or file:///…. Required without --control-plane.")
    private @Nullable String to;

    @Option(
            names = "--control-plane",
            description =
                    "Back up this Kubernetes node's etcd and its control plane's files. The distribution, the endpoint and the certificates are detected."
                            + " Backups go to file:///var/lib/rekindle/, or below --to into a directory with the node's name. The files leave the node only with --recipient.")
    private boolean controlPlane;

    @Option(
            names = "--include",
            paramLabel = "PATH",
            description = "With --control-plane: a further file or directory of the node. Can be repeated.")
    private List<Path> included = List.of();

    @Mixin
    private final NodeRootOption nodeRoot = new NodeRootOption();

    @Option(
            names = "--data-dir",
            paramLabel = "DIR",
            description =
                    "etcd's data directory on this machine. If a restore created it, the backups record that. By default it is that of the"
                            + " process behind a local endpoint.")
    private Optional<Path> dataDir = Optional.empty();

    @Option(
            names = "--name",
            paramLabel = "NAME",
            description = "Prefix of the object name: lower-case letters, digits, '-' and '.' (default: backup).")
    private String name = "backup";

    @Option(
            names = "--stream-deadline",
            paramLabel = "TIME",
            converter = TimeConverter.class,
            description =
                    "Timeout for the snapshot stream, during which etcd cannot reuse old pages: 90s, 10m, 2h (default: 1h).")
    private Duration deadline = StreamLimits.DEFAULTS.deadline();

    @Option(
            names = "--no-compare",
            description =
                    "Skip the comparison with other members. For a database above 16 MiB, it streams a second member's snapshot.")
    private boolean notCompared;

    @Option(names = "--compress", description = "Compress the backup with gzip and add .gz to its name.")
    private boolean compressed;

    @Option(
            names = "--recipient",
            paramLabel = "FILE",
            description =
                    "Encrypt the backup for this public key (rekindle key generate). Pass at least two, and keep one private key offline.")
    private List<Path> recipients = List.of();

    @Option(
            names = "--sign-key",
            paramLabel = "FILE",
            description = "Sign the manifest with this private key (rekindle key generate --signing).")
    private @Nullable Path signKey;

    public boolean isControlPlane() {
        return controlPlane;
    }

    /** Resolves what is backed up, and where to. */
    public BackupJob job(EtcdOptions etcd, Console console) throws Exception {
        if (!controlPlane) {
            if (to == null || !included.isEmpty()) {
                throw ErrorReport.usage(
                                to == null
                                        ? "missing required option: '--to=URL'"
                                        : "--include requires --control-plane",
                                "pass --to, or --control-plane on a Kubernetes node")
                        .asException();
            }
            return new BackupJob(
                    StoreArgument.parse(to), etcd.endpoints(console), etcd.connection(console), Optional.empty());
        }
        NodeRoot root = nodeRoot.root(console);
        ControlPlaneNode node = ControlPlaneNode.detect(
                root,
                included.stream().map(path -> path.toAbsolutePath().toString()).toList());
        Profile profile = node.profile();
        StoreUrl own = StoreUrl.of(root.resolve(ControlPlaneNames.DIRECTORY));
        StoreUrl url = to == null ? own : StoreArgument.parse(to).resolve("");
        if (isSameDirectory(url, own)) {
            Path _ = DurableFiles.privateDirectory(Path.of(own.path()));
        } else {
            // The nodes share one URL, but each needs its own schedule and retention.
            url = url.path().endsWith("/" + profile.node() + "/") ? url : url.resolve(profile.node() + "/");
            node = node.toAnotherStore();
            if (url.scheme() == StoreUrl.Scheme.FILE
                    && Files.isDirectory(Path.of(url.path()).resolveSibling(""))) {
                Path _ = DurableFiles.privateDirectory(Path.of(url.path()));
            }
            if (url.scheme() != StoreUrl.Scheme.FILE && signKey == null) {
                console.note("warning: rekindle node restore takes only signed backups from a bucket; add --sign-key");
            }
        }
        return new BackupJob(
                url,
                etcd.endpointsOr(profile.endpoints(), console),
                etcd.connectionOr(profile.tls(), console),
                Optional.of(node));
    }

    /** A pod has the node's directory twice: read-only below the node's root, and writable. */
    private static boolean isSameDirectory(StoreUrl url, StoreUrl own) throws IOException {
        try {
            return url.scheme() == StoreUrl.Scheme.FILE && Files.isSameFile(Path.of(url.path()), Path.of(own.path()));
        } catch (NoSuchFileException _) {
            return false;
        }
    }

    /** Reads the signing key, if one was specified. */
    public Optional<ManifestSigner> signer() throws IOException {
        return signKey == null ? Optional.empty() : Optional.of(ManifestSigner.of(signKey));
    }

    /** Returns the files of the signing key and the recipients. */
    public List<Path> keyFiles() {
        return Stream.concat(Stream.ofNullable(signKey), recipients.stream()).toList();
    }

    /** Creates a request for a backup that starts now. Reads the recipients' keys. */
    public BackupRequest request(BackupJob job, Instant now) throws CommandFailedException, IOException {
        ObjectEncoding encoding = encoding();
        var limits =
                new StreamLimits(deadline, StreamLimits.DEFAULTS.noProgress(), StreamLimits.DEFAULTS.messagesAhead());
        return new BackupRequest(
                job.endpoints(),
                job.connection(),
                keys(now).encoded(encoding),
                BackupOptions.DEFAULTS
                        .withControlPlane(job.node())
                        .withStream(limits)
                        .withEncoding(encoding)
                        .withComparison(notCompared ? Comparison.SKIP : Comparison.COMPARE),
                Manifest.Subject.NONE,
                new Manifest.Tool("rekindle", ToolVersion.text()));
    }

    /** Returns the restores and undos that this machine's journals prove. */
    public List<HistoryRecord> knownHistory(Console console) {
        return NodeHistory.read(nodeRoot.root(console));
    }

    /** Adds what this machine knows now of etcd's restores. What is unreadable does not fail the backup. */
    public BackupRequest withHistory(BackupRequest request, Console console) {
        Consumer<String> warn = cause -> console.note("warning: a restore of this etcd may go unrecorded: " + cause);
        NodeRoot root = nodeRoot.root(console);
        var records = new ArrayList<>(controlPlane ? NodeHistory.forBackup(root, warn) : knownHistory(console));
        Optional<Path> found = LocalReceipt.findDataDir(request.endpoints());
        Optional<Path> directory =
                found.or(() -> dataDir).or(() -> controlPlane ? NodeHistory.dataDir(root) : Optional.empty());
        try {
            if (directory.isPresent()) {
                LocalReceipt.read(directory.get())
                        .filter(receipt ->
                                records.stream().map(HistoryRecord::clusterId).noneMatch(receipt.clusterId()::equals))
                        .ifPresent(records::add);
            }
            if (found.isPresent() && dataDir.isPresent() && !Files.isSameFile(found.get(), dataDir.get())) {
                console.note("warning: --data-dir is ignored, because this etcd runs on another directory");
            }
        } catch (IOException e) {
            dataDir.ifPresent(_ -> warn.accept(ErrorReports.of(e).message()));
        }
        return request.with(request.options().withHistory(records));
    }

    private ObjectEncoding encoding() throws CommandFailedException, IOException {
        List<RecipientKey> keys = new ArrayList<>();
        for (Path file : recipients) {
            keys.add(RecipientKey.read(file));
        }
        try {
            return new ObjectEncoding(
                    compressed ? Compression.GZIP : Compression.NONE,
                    keys.isEmpty() ? Optional.empty() : Optional.of(new Recipients(keys)));
        } catch (IllegalArgumentException e) {
            throw ErrorReport.usage("--recipient: " + e.getMessage(), "pass --recipient at least twice")
                    .asException();
        }
    }

    private BackupKeys keys(Instant now) throws CommandFailedException {
        try {
            return BackupKeys.named(ObjectPrefix.ROOT, name, now);
        } catch (IllegalArgumentException e) {
            throw ErrorReport.usage("--name: " + e.getMessage(), "for example, use --name nightly")
                    .asException();
        }
    }
}
