package dev.rekindle.cli.store;

import com.fasterxml.jackson.core.JsonGenerator;
import dev.rekindle.bbolt.SnapshotCorruptException;
import dev.rekindle.cli.snapshot.ManifestPrinter;
import dev.rekindle.cli.terminal.CommandOutput;
import dev.rekindle.cli.terminal.Console;
import dev.rekindle.cli.terminal.PathConverter;
import dev.rekindle.cli.terminal.Subcommand;
import dev.rekindle.cli.terminal.Subcommand.InterruptBehavior;
import dev.rekindle.cli.terminal.TextOutput;
import dev.rekindle.common.process.ExitCode;
import dev.rekindle.common.text.ByteSize;
import dev.rekindle.objectstore.ObjectKey;
import dev.rekindle.objectstore.ObjectPrefix;
import dev.rekindle.objectstore.ObjectStore;
import dev.rekindle.objectstore.url.StoreUrl;
import dev.rekindle.repository.BackupKeys;
import dev.rekindle.repository.catalogue.CatalogueEntry;
import dev.rekindle.repository.catalogue.StoredHistory;
import dev.rekindle.repository.copy.BackupCopy;
import dev.rekindle.repository.copy.CopyException;
import dev.rekindle.repository.copy.CopyRequest;
import dev.rekindle.repository.copy.CopyResult;
import dev.rekindle.repository.copy.CopySignature;
import dev.rekindle.repository.log.ChangeLog;
import dev.rekindle.repository.log.LogCopy;
import dev.rekindle.repository.manifest.ManifestSigner;
import dev.rekindle.repository.manifest.ManifestVerifier;
import dev.rekindle.repository.mirror.DirectoryMirror;
import dev.rekindle.repository.mirror.Mirror;
import dev.rekindle.repository.select.RefusalException;
import dev.rekindle.repository.select.Repository;
import dev.rekindle.repository.select.Selector;
import dev.rekindle.source.Place;
import dev.rekindle.source.SelectedSnapshot;
import dev.rekindle.source.Source;
import dev.rekindle.source.Stores;
import dev.rekindle.source.TypedPoint;
import dev.rekindle.source.failure.CommandFailedException;
import dev.rekindle.source.failure.ErrorReport;
import dev.rekindle.source.failure.ErrorReports;
import dev.rekindle.source.flags.PlaceFlags;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code rekindle copy}. */
@Command(
        name = "copy",
        header = "Copies a backup to another store and verifies it.",
        description = {
            "The backup is verified while it streams and appears at TO only if it matches its manifest, which is copied last. Nothing is spooled or"
                    + " overwritten. A signature covers the object key, so it is not valid for the copy: sign the copy with --sign-key,"
                    + " or pass --drop-signature.",
            "",
            "From one directory to another, the change log is copied too, with the backups that it needs. If the latest backup is in doubt,"
                    + " the others to choose from are copied as well. History records go with every copy into a directory. A later run adds only what is new.",
            "",
            "To copy one state of the change log, use rekindle snapshot build --at."
        },
        footer = {
            "  rekindle copy s3://backups/prod/nightly-20261126T020000Z.db gs://offsite/prod/",
            "  rekindle copy s3://backups/prod/ file:///mnt/vault/",
            "  rekindle copy gs://backups/prod/ gs://offsite/ --verify-key backup.pub --sign-key offsite.key"
        })
final class CopyCommand implements Subcommand {
    private static final String SNAPSHOT = ".db";

    @Parameters(
            index = "0",
            paramLabel = "FROM",
            description = "The path or URL of a backup or a directory. Omit it if --from or --recovery-file names it.")
    private String first = "";

    @Parameters(
            index = "1",
            arity = "0..1",
            hideParamSyntax = true,
            paramLabel = "TO",
            description = "A directory, or the object to write.")
    private Optional<String> second = Optional.empty();

    @Mixin
    private final PlaceFlags from = new PlaceFlags();

    @Option(
            names = "--before",
            paramLabel = "TIME",
            description = "Copy the newest full backup that was complete before this time, and no change log.")
    private Optional<String> before = Optional.empty();

    @Option(
            names = "--sign-key",
            paramLabel = "FILE",
            description =
                    "Sign the copy with this private key (rekindle key generate --signing); requires --verify-key.")
    private @Nullable Path signKey;

    @Option(names = "--drop-signature", description = "Leave the copy unsigned.")
    private boolean dropSignature;

    @Override
    public InterruptBehavior interruptBehavior() {
        return InterruptBehavior.CLEAN_UP;
    }

    @Override
    public void run(Console console) throws Exception {
        if (second.isEmpty()
                && from.from().isEmpty()
                && from.keys().recoveryFile().isEmpty()) {
            throw ErrorReport.usage("copy needs FROM and TO", "name both, in this order")
                    .asException();
        }
        Place place = from.place("FROM", second.map(_ -> first));
        CopySignature signature = signature(place.keys().verifier());
        StoreUrl target = target(second.orElse(first));
        var selector = new Selector.Latest(
                TypedPoint.parseTime("--before", before, console).orElse(Instant.MAX));
        try (var source = new Source(place, console)) {
            if (place.isDirectory() && target.isDirectory()) {
                mirror(source, selector, target, signature, console);
            } else {
                copyOne(source, selector, target, signature, console);
            }
        } catch (CopyException e) {
            if (e.reason() == CopyException.Reason.SIGNATURE && signature instanceof CopySignature.Refuse) {
                throw ErrorReport.usage(
                                place
                                        + " is signed, and the signature is not valid for a copy, which has a different object key",
                                "check it with --verify-key and sign the copy with --sign-key, or pass"
                                        + " --drop-signature")
                        .asException();
            }
            throw e;
        } catch (SnapshotCorruptException e) {
            throw ErrorReports.ofSnapshot(place.toString(), e).asException();
        }
    }

    private static StoreUrl target(String text) throws CommandFailedException {
        if (text.isBlank() || text.contains(":")) {
            return Stores.parse(text);
        }
        StoreUrl url = Stores.urlOf(new PathConverter().convert(text));
        return text.endsWith("/") ? url.resolve("") : url;
    }

    private static void mirror(
            Source source, Selector.Latest selector, StoreUrl target, CopySignature signature, Console console)
            throws IOException, CommandFailedException {
        Repository repository = source.repository();
        try (ObjectStore destination = Stores.openDirectory(target, console);
                var progress = console.progress("copying")) {
            var to = new ChangeLog(destination, ObjectPrefix.ROOT);
            DirectoryMirror.Result result = new DirectoryMirror(repository, to, signature, backup -> {
                        progress.startPhase("copying " + backup.key().name());
                        return bytes -> progress.update(bytes, OptionalLong.of(backup.size()));
                    })
                    .run(selector.before());
            result.warnings().forEach(warning -> console.note("note: " + warning));
            ObjectKey latest = result.latest().key();
            console.result(new Copied(
                    destination.location() + latest.name(),
                    Optional.ofNullable(result.copied().get(latest)),
                    result.copied().keySet().stream()
                            .filter(key -> !key.equals(latest))
                            .map(ObjectKey::name)
                            .toList(),
                    result.log(),
                    result.warnings()));
            result.failed().keySet().forEach(key -> console.note("not copied: " + key));
            result.requireComplete();
        } catch (RefusalException e) {
            throw source.refusal(e, selector).asException();
        } catch (DirectoryMirror.ForeignTargetException e) {
            throw ErrorReport.of(ExitCode.TARGET, "TargetNotEmpty", String.valueOf(e.getMessage()))
                    .asException();
        }
    }

    private static void copyOne(
            Source source, Selector selector, StoreUrl target, CopySignature signature, Console console)
            throws IOException, CommandFailedException {
        SelectedSnapshot selected = source.select(selector, Set.of());
        CatalogueEntry backup = selected.chosen().orElseThrow().backup();
        String name = backup.key().name();
        StoredHistory history = target.isDirectory()
                ? Mirror.trustedHistory(source.store(), BackupKeys.directoryOf(backup.key()), signature)
                : StoredHistory.NONE;
        history.ignored().forEach(why -> console.note("note: history is not copied: " + why));
        StoreUrl.Opened opened = Stores.openObject(target.isDirectory() ? target.resolve(name) : target, console);
        try (ObjectStore destination = opened.store();
                var progress = console.progress("copying " + name)) {
            if (!target.isDirectory()) {
                requireBackupName(backup.key(), opened);
            }
            CopyResult result = new BackupCopy(
                            source.store(),
                            destination,
                            bytes -> progress.update(bytes, OptionalLong.of(backup.size())))
                    .run(CopyRequest.of(backup, BackupKeys.ofObject(opened.key()), signature, history.records()));
            console.result(new Copied(
                    destination.location() + opened.key(),
                    Optional.of(result),
                    List.of(),
                    Optional.empty(),
                    selected.warnings()));
        }
    }

    /** Rejects a name without the right suffixes, because the copy would not be recognized as a backup. */
    private static void requireBackupName(ObjectKey source, StoreUrl.Opened target) throws CommandFailedException {
        String suffix = SNAPSHOT + BackupKeys.encoding(source);
        if (!BackupKeys.isSnapshot(target.key())
                || !BackupKeys.encoding(target.key()).equals(BackupKeys.encoding(source))) {
            throw ErrorReport.usage(
                            target.key().name() + " is not a valid name for a copy of " + source.name(),
                            "end it with " + suffix + ", or specify a directory ending in '/'")
                    .asException();
        }
    }

    private CopySignature signature(Optional<ManifestVerifier> verifier) throws CommandFailedException, IOException {
        if (signKey != null) {
            if (dropSignature || verifier.isEmpty()) {
                throw ErrorReport.usage(
                                "--sign-key requires --verify-key and cannot be combined with --drop-signature",
                                "pass the public key of the source's signer with --verify-key")
                        .asException();
            }
            return new CopySignature.Replace(verifier.get(), ManifestSigner.of(signKey));
        }
        return dropSignature ? new CopySignature.Drop(verifier) : new CopySignature.Refuse();
    }

    /** @param backup empty if the target had it already */
    private record Copied(
            String location,
            Optional<CopyResult> backup,
            List<String> others,
            Optional<LogCopy.Result> log,
            List<String> warnings)
            implements CommandOutput {
        @Override
        public void writeText(TextOutput out) throws IOException {
            out.line((backup.isPresent() ? "copied: " : "already copied: ") + location);
            if (backup.isPresent()) {
                print(backup.get(), out);
            }
            for (String other : others) {
                out.line("  with " + other + ", which the history or the change log needs");
            }
            if (log.isPresent()) {
                out.line("  with " + log.get().segments() + " new segments of the change log, "
                        + ByteSize.of(log.get().bytes()));
            }
        }

        private static void print(CopyResult result, TextOutput out) throws IOException {
            out.line("  " + ByteSize.of(result.stored().size()) + ", SHA-256 "
                    + result.manifest().object().sha256() + ", "
                    + switch (result.proof()) {
                        case SNAPSHOT -> "verified against its manifest";
                        case BYTES -> "size and digest match its manifest; the content was not verified";
                    });
            if (result.manifest().controlPlane().isPresent()) {
                out.line("  "
                        + ManifestPrinter.withoutFiles(result.manifest())
                                .map(warning -> "warning: " + warning)
                                .orElse("with the control plane's files, encrypted"));
            }
        }

        @Override
        public void writeJson(JsonGenerator json) throws IOException {
            json.writeStartObject();
            json.writeStringField("object", location);
            if (backup.isPresent()) {
                write(backup.get(), json);
            }
            if (log.isPresent()) {
                json.writeNumberField("logSegments", log.get().segments());
                json.writeNumberField("logBytes", log.get().bytes());
            }
            json.writeFieldName("otherBackups");
            json.writeArray(others.toArray(String[]::new), 0, others.size());
            Optional<String> withoutFiles = backup.map(CopyResult::manifest).flatMap(ManifestPrinter::withoutFiles);
            ManifestPrinter.writeWarnings(
                    Stream.concat(warnings.stream(), withoutFiles.stream()).toList(), json);
            json.writeEndObject();
        }

        private static void write(CopyResult result, JsonGenerator json) throws IOException {
            json.writeStringField("version", result.stored().version().value());
            json.writeNumberField("size", result.stored().size());
            json.writeStringField("sha256", result.manifest().object().sha256());
            json.writeStringField("proof", result.proof().name());
            ManifestPrinter.writeControlPlane(result.manifest(), json);
            ManifestPrinter.writeSalvage(result.manifest().salvage(), json);
        }
    }
}
