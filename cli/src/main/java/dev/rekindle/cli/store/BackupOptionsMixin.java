package dev.rekindle.cli.store;

import dev.rekindle.backup.BackupKeys;
import dev.rekindle.backup.BackupOptions;
import dev.rekindle.backup.BackupOptions.Comparison;
import dev.rekindle.backup.BackupRequest;
import dev.rekindle.backup.encoding.Compression;
import dev.rekindle.backup.encoding.ObjectEncoding;
import dev.rekindle.backup.encoding.RecipientKey;
import dev.rekindle.backup.encoding.Recipients;
import dev.rekindle.backup.etcd.ConnectionOptions;
import dev.rekindle.backup.etcd.Endpoint;
import dev.rekindle.backup.etcd.StreamLimits;
import dev.rekindle.backup.manifest.Manifest;
import dev.rekindle.backup.manifest.ManifestSigner;
import dev.rekindle.cli.snapshot.TimeConverter;
import dev.rekindle.cli.terminal.ToolVersion;
import dev.rekindle.objectstore.ObjectPrefix;
import dev.rekindle.objectstore.url.StoreUrl;
import dev.rekindle.recovery.failure.CommandFailedException;
import dev.rekindle.recovery.failure.ErrorReport;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** The options that {@code backup} and {@code keep} share. */
public final class BackupOptionsMixin {
    @Option(
            names = "--to",
            paramLabel = "URL",
            required = true,
            description = "The backup directory: s3://…, gs://… or file:///….")
    private String to = "";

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

    /** Returns the backup directory. */
    public StoreUrl storeUrl() throws CommandFailedException {
        return StoreArgument.parse(to);
    }

    /** Reads the signing key, if one was specified. */
    public Optional<ManifestSigner> signer() throws IOException {
        return signKey == null ? Optional.empty() : Optional.of(ManifestSigner.of(signKey));
    }

    /** Creates a request for a backup that starts now. Reads the recipients' keys. */
    public BackupRequest request(List<Endpoint> endpoints, ConnectionOptions connection, Instant now)
            throws CommandFailedException, IOException {
        ObjectEncoding encoding = encoding();
        var limits =
                new StreamLimits(deadline, StreamLimits.DEFAULTS.noProgress(), StreamLimits.DEFAULTS.messagesAhead());
        return new BackupRequest(
                endpoints,
                connection,
                keys(now).encoded(encoding),
                BackupOptions.DEFAULTS
                        .withStream(limits)
                        .withEncoding(encoding)
                        .withComparison(notCompared ? Comparison.SKIP : Comparison.COMPARE),
                Manifest.Subject.NONE,
                new Manifest.Tool("rekindle", ToolVersion.text()));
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
