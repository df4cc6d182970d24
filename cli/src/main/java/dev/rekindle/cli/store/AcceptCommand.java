package dev.rekindle.cli.store;

import com.fasterxml.jackson.core.JsonGenerator;
import dev.rekindle.cli.terminal.CommandOutput;
import dev.rekindle.cli.terminal.Console;
import dev.rekindle.cli.terminal.Subcommand;
import dev.rekindle.cli.terminal.TextOutput;
import dev.rekindle.repository.BackupKeys;
import dev.rekindle.repository.catalogue.Catalogue;
import dev.rekindle.repository.catalogue.CatalogueEntry;
import dev.rekindle.repository.catalogue.StoredHistory;
import dev.rekindle.repository.history.HistoryRecord;
import dev.rekindle.repository.history.Observation;
import dev.rekindle.repository.manifest.ManifestSigner;
import dev.rekindle.repository.manifest.ManifestVerifier;
import dev.rekindle.repository.select.Selector;
import dev.rekindle.source.KeyFiles;
import dev.rekindle.source.Source;
import dev.rekindle.source.failure.CommandFailedException;
import dev.rekindle.source.failure.ErrorReport;
import dev.rekindle.source.flags.PlaceArgument;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** {@code rekindle accept}. */
@Command(
        name = "accept",
        header = "Records that a backup is of the intended etcd.",
        description = {
            "Use it once if you have emptied, rolled back or replaced an etcd on purpose, and restores or drills call its latest backup ambiguous. Name a backup of the new etcd, or a directory for its newest one.",
            "",
            "It writes a small record beside the backup, and deletes nothing. Retention then no longer protects the last backup from before the change."
        },
        footer = "  rekindle accept gs://backups/prod/ --sign-key backup.key")
final class AcceptCommand implements Subcommand {
    @Mixin
    private final PlaceArgument from = new PlaceArgument();

    @Option(
            names = "--sign-key",
            paramLabel = "FILE",
            description = "Sign the record with the key that signs the backups. Required if the backup is signed.")
    private Optional<Path> signKey = Optional.empty();

    @Override
    public void run(Console console) throws Exception {
        try (var source = new Source(from.place(), console)) {
            CatalogueEntry backup = backup(source);
            String url = source.root().resolve(backup.key().value()).toString();
            Observation seen = backup.observation()
                    .orElseThrow(() -> ErrorReport.usage(url + " was saved without a quorum", "name another backup")
                            .asException());
            if (signKey.isEmpty() && backup.signature().isPresent()) {
                throw ErrorReport.usage(
                                url + " is signed, so a restore that checks signatures would ignore an unsigned record",
                                "pass the key that signs the backups with --sign-key")
                        .asException();
            }
            if (source.repository()
                    .knowing(List.of(HistoryRecord.accepted(seen)))
                    .history()
                    .isUndone(seen)) {
                throw ErrorReport.usage(
                                url + " is from a restore that was undone afterwards",
                                "restore it by its name, or take a backup of the etcd that runs now")
                        .asException();
            }
            StoredHistory.publish(
                    source.store(),
                    BackupKeys.directoryOf(backup.key()),
                    HistoryRecord.accepted(seen),
                    signer(source.place().keys()));
            console.result(new Accepted(url, seen));
        }
    }

    private static CatalogueEntry backup(Source source) throws IOException, CommandFailedException {
        if (source.place().isDirectory()) {
            // The newest by the clock is the one that a restore doubts.
            Catalogue catalogue = source.repository().catalogue();
            Optional<CatalogueEntry> newest = catalogue.entries().stream()
                    .filter(CatalogueEntry::verified)
                    .findFirst();
            if (newest.isPresent()) {
                catalogue.requireChecked(newest.get().time(), Instant.MAX);
                return newest.get();
            }
        }
        return source.select(Selector.LATEST, Set.of()).chosen().orElseThrow().backup();
    }

    private Optional<ManifestSigner> signer(KeyFiles keys) throws IOException {
        if (signKey.isEmpty()) {
            return Optional.empty();
        }
        ManifestSigner signer = ManifestSigner.of(signKey.get());
        Optional<ManifestVerifier> verifier = keys.verifier();
        if (verifier.isPresent()) {
            byte[] probe = {0};
            verifier.get().require(probe, Optional.of(signer.sign(probe).write()), "a record with this --sign-key");
        }
        return Optional.of(signer);
    }

    private record Accepted(String url, Observation seen) implements CommandOutput {
        @Override
        public void writeText(TextOutput out) throws IOException {
            out.line("accepted: cluster " + seen.clusterId() + " from revision " + seen.firstRevision() + ", as in "
                    + url);
        }

        @Override
        public void writeJson(JsonGenerator json) throws IOException {
            json.writeStartObject();
            json.writeStringField("object", url);
            json.writeStringField("clusterId", seen.clusterId());
            json.writeNumberField("revision", seen.firstRevision());
            json.writeEndObject();
        }
    }
}
