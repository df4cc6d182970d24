package dev.rekindle.cli.store;

import com.fasterxml.jackson.core.JsonGenerator;
import dev.rekindle.backup.BackupPipeline;
import dev.rekindle.backup.BackupRequest;
import dev.rekindle.backup.BackupResult;
import dev.rekindle.backup.spool.Spool;
import dev.rekindle.bbolt.SnapshotCorruptException;
import dev.rekindle.cli.snapshot.EtcdOptions;
import dev.rekindle.cli.snapshot.ManifestPrinter;
import dev.rekindle.cli.snapshot.SaveProgress;
import dev.rekindle.cli.snapshot.WithoutQuorumOption;
import dev.rekindle.cli.terminal.CommandOutput;
import dev.rekindle.cli.terminal.Console;
import dev.rekindle.cli.terminal.Subcommand;
import dev.rekindle.cli.terminal.Subcommand.InterruptBehavior;
import dev.rekindle.cli.terminal.TextOutput;
import dev.rekindle.objectstore.ObjectStore;
import dev.rekindle.objectstore.url.StoreUrl;
import dev.rekindle.repository.manifest.Manifest;
import dev.rekindle.repository.manifest.ManifestJson;
import dev.rekindle.repository.manifest.ManifestSigner;
import dev.rekindle.source.Stores;
import dev.rekindle.source.failure.CommandFailedException;
import dev.rekindle.source.failure.ErrorReport;
import dev.rekindle.source.failure.ErrorReports;
import java.io.IOException;
import java.nio.file.Path;
import java.time.InstantSource;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.ITypeConverter;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.TypeConversionException;

/** {@code rekindle backup}. */
@Command(
        name = "backup",
        header = "Backs up a live etcd to a store.",
        description = {
            "The snapshot is verified while it streams from a healthy follower to the store; it is spooled to disk only with --spool. The backup becomes"
                    + " visible only after it is fully verified, compared with other members and read back. The object is named NAME-TIME.db, and its manifest is"
                    + " written last. Existing objects are never overwritten."
        },
        footer = {
            "  rekindle backup --control-plane",
            "  rekindle backup --endpoints http://127.0.0.1:2379 --to s3://backups/prod/",
            "  rekindle backup --endpoints https://10.0.0.1:2379,https://10.0.0.2:2379 --cacert ca.crt \\",
            "      --cert client.crt --key client.key --to gs://backups/prod/ --name nightly",
            "  rekindle backup --endpoints http://127.0.0.1:2379 --to file:///var/backups/",
            "  rekindle backup --endpoints http://127.0.0.1:2379 --to s3://backups/prod/ \\",
            "      --spool /var/tmp --spool-below 50MB/s"
        })
final class BackupCommand implements Subcommand {
    @Mixin
    private final EtcdOptions etcd = new EtcdOptions();

    @Mixin
    private final BackupOptionsMixin backupOptions = new BackupOptionsMixin();

    @Option(
            names = "--spool",
            paramLabel = "DIR",
            description =
                    "If the store is slow, buffer the rest of the snapshot in DIR so that etcd does not have to wait. Needs space for a whole snapshot.")
    private @Nullable Path spoolDirectory;

    @Option(
            names = "--spool-below",
            paramLabel = "RATE",
            converter = RateConverter.class,
            description = "The store counts as slow when it stays below RATE for two seconds (default: 20MB/s).")
    private @Nullable Long spoolBelow;

    @Mixin
    private final WithoutQuorumOption survivor = new WithoutQuorumOption();

    @Override
    public InterruptBehavior interruptBehavior() {
        return InterruptBehavior.CLEAN_UP;
    }

    @Override
    public void run(Console console) throws Exception {

        Thread.ofPlatform().name("manifest-writer").daemon().start(ManifestJson::preloadWriter);
        BackupJob job = backupOptions.job(etcd, console);
        StoreUrl url = job.url();
        InstantSource clock = InstantSource.system();
        BackupRequest request = backupOptions.request(job, clock.instant()).spooling(spool());
        request = request.with(survivor.applied(request.options(), request.endpoints()));
        Optional<ManifestSigner> signer = backupOptions.signer();
        BackupResult result;
        try (ObjectStore store = Stores.openDirectory(url, console);
                var progress = new SaveProgress(console, request.keys().object().name())) {
            result =
                    new BackupPipeline(store, signer, progress, clock).run(backupOptions.withHistory(request, console));
        } catch (SnapshotCorruptException e) {
            throw ErrorReports.ofSnapshot("the snapshot from etcd", e).asException();
        }
        console.result(new BackupOutput(url.resolve(""), result));
    }

    private Optional<Spool> spool() throws CommandFailedException {
        if (spoolDirectory == null) {
            if (spoolBelow != null) {
                throw ErrorReport.usage("--spool-below requires --spool", "add --spool /var/tmp")
                        .asException();
            }
            return Optional.empty();
        }
        try {
            return Optional.of(new Spool(spoolDirectory, spoolBelow == null ? Spool.USUAL_FLOOR : spoolBelow));
        } catch (IllegalArgumentException e) {
            throw ErrorReport.usage(
                            "--spool: " + e.getMessage(), "use a directory with enough free space for the backup")
                    .asException();
        }
    }

    /** The result of {@code rekindle backup}. */
    record BackupOutput(StoreUrl directory, BackupResult result) implements CommandOutput {
        @Override
        public void writeText(TextOutput out) throws IOException {
            out.line("backed up: " + location());
            ManifestPrinter.print(result.manifest(), out);
        }

        @Override
        public void writeJson(JsonGenerator json) throws IOException {
            Manifest manifest = result.manifest();
            json.writeStartObject();
            json.writeStringField("object", location());
            json.writeStringField("key", manifest.object().key());
            json.writeStringField("version", manifest.object().version());
            ManifestPrinter.write(manifest, json);
            json.writeEndObject();
        }

        private String location() {
            return directory + result.object().key().value();
        }
    }

    /** Parses a rate in powers of 1000: {@code 500kB/s}, {@code 20MB/s}, {@code 1GB/s}. */
    static final class RateConverter implements ITypeConverter<Long> {
        private static final Pattern RATE = Pattern.compile("([0-9]{1,6})(kB|MB|GB)/s");

        @Override
        public Long convert(String text) {
            Matcher parts = RATE.matcher(text);
            if (!parts.matches() || Long.parseLong(parts.group(1)) == 0) {
                throw new TypeConversionException("'" + text + "' is not a rate such as 500kB/s, 20MB/s or 1GB/s");
            }
            long number = Long.parseLong(parts.group(1));
            return switch (parts.group(2)) {
                case "kB" -> number * 1_000;
                case "MB" -> number * 1_000_000;
                default -> number * 1_000_000_000;
            };
        }
    }
}
