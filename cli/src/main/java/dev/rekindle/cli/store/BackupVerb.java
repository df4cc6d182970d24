package dev.rekindle.cli.store;

import com.fasterxml.jackson.core.JsonGenerator;
import dev.rekindle.backup.BackupPipeline;
import dev.rekindle.backup.BackupRequest;
import dev.rekindle.backup.BackupResult;
import dev.rekindle.backup.manifest.Manifest;
import dev.rekindle.backup.manifest.ManifestSigner;
import dev.rekindle.backup.spool.Spool;
import dev.rekindle.bbolt.SnapshotCorruptException;
import dev.rekindle.cli.console.Answer;
import dev.rekindle.cli.console.Console;
import dev.rekindle.cli.console.TextOutput;
import dev.rekindle.cli.console.Verb;
import dev.rekindle.cli.failure.CommandFailedException;
import dev.rekindle.cli.failure.Complaint;
import dev.rekindle.cli.failure.Diagnosis;
import dev.rekindle.cli.snapshot.EtcdOptions;
import dev.rekindle.cli.snapshot.ManifestFacts;
import dev.rekindle.cli.snapshot.SaveProgress;
import dev.rekindle.cli.snapshot.SurvivorOption;
import dev.rekindle.objectstore.ObjectStore;
import dev.rekindle.objectstore.url.StoreUrl;
import java.io.IOException;
import java.nio.file.Path;
import java.time.InstantSource;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** {@code rekindle backup}. */
@Command(
        name = "backup",
        header = "Backs up a live etcd to a store.",
        description = {
            "The snapshot is verified while it streams from a healthy follower to the store; it is spooled to disk only with --spool. The backup becomes"
                    + " visible only after it is fully verified, compared with every member and read back. The object is named NAME-TIME.db, and its manifest is"
                    + " written last. Existing objects are never overwritten."
        },
        footer = {
            "  rekindle backup --endpoints http://127.0.0.1:2379 --to s3://backups/prod/",
            "  rekindle backup --endpoints https://10.0.0.1:2379,https://10.0.0.2:2379 --cacert ca.crt \\",
            "      --cert client.crt --key client.key --to gs://backups/prod/ --name nightly",
            "  rekindle backup --endpoints http://127.0.0.1:2379 --to file:///var/backups/",
            "  rekindle backup --endpoints http://127.0.0.1:2379 --to s3://backups/prod/ \\",
            "      --spool /var/tmp --spool-below 50MB/s"
        })
final class BackupVerb implements Verb {
    @Mixin
    private final EtcdOptions etcd = new EtcdOptions();

    @Mixin
    private final TakingOptions taking = new TakingOptions();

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
    private final SurvivorOption survivor = new SurvivorOption();

    @Override
    public WhenInterrupted whenInterrupted() {
        return WhenInterrupted.TIDY_UP;
    }

    @Override
    public void run(Console console) throws Exception {
        StoreUrl place = taking.place();
        InstantSource clock = InstantSource.system();
        BackupRequest request = taking.request(etcd.endpoints(console), etcd.connection(console), clock.instant())
                .spooling(spool());
        request = request.with(survivor.applied(request.options(), request.endpoints()));
        Optional<ManifestSigner> signer = taking.signer();
        BackupResult result;
        try (ObjectStore store = Place.directory(place, console);
                var progress = new SaveProgress(console, request.keys().object().name())) {
            result = new BackupPipeline(store, signer, progress, clock).run(request);
        } catch (SnapshotCorruptException e) {
            throw Diagnosis.ofSnapshot("the snapshot from etcd", e).asException();
        }
        console.answer(new BackupAnswer(place.below(""), result));
    }

    private Optional<Spool> spool() throws CommandFailedException {
        if (spoolDirectory == null) {
            if (spoolBelow != null) {
                throw Complaint.usage("--spool-below requires --spool", "add --spool /var/tmp")
                        .asException();
            }
            return Optional.empty();
        }
        try {
            return Optional.of(new Spool(spoolDirectory, spoolBelow == null ? Spool.USUAL_FLOOR : spoolBelow));
        } catch (IllegalArgumentException e) {
            throw Complaint.usage("--spool: " + e.getMessage(), "use a directory with enough free space for the backup")
                    .asException();
        }
    }

    /** The result of {@code rekindle backup}. */
    record BackupAnswer(StoreUrl directory, BackupResult result) implements Answer {
        @Override
        public void writeText(TextOutput out) throws IOException {
            out.line("backed up: " + location());
            ManifestFacts.print(result.manifest(), out);
        }

        @Override
        public void writeJson(JsonGenerator json) throws IOException {
            Manifest manifest = result.manifest();
            json.writeStartObject();
            json.writeStringField("object", location());
            json.writeStringField("key", manifest.object().key());
            json.writeStringField("version", manifest.object().version());
            ManifestFacts.write(manifest, json);
            json.writeEndObject();
        }

        private String location() {
            return directory + result.object().key().value();
        }
    }
}
