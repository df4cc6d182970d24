package dev.rekindle.cli.store;

import com.fasterxml.jackson.core.JsonGenerator;
import dev.rekindle.bbolt.SnapshotCorruptException;
import dev.rekindle.cli.snapshot.ManifestPrinter;
import dev.rekindle.cli.terminal.CommandOutput;
import dev.rekindle.cli.terminal.Console;
import dev.rekindle.cli.terminal.Subcommand;
import dev.rekindle.cli.terminal.Subcommand.InterruptBehavior;
import dev.rekindle.cli.terminal.TextOutput;
import dev.rekindle.common.text.ByteSize;
import dev.rekindle.objectstore.ObjectKey;
import dev.rekindle.objectstore.ObjectStore;
import dev.rekindle.objectstore.url.StoreUrl;
import dev.rekindle.repository.BackupKeys;
import dev.rekindle.repository.copy.BackupCopy;
import dev.rekindle.repository.copy.CopyException;
import dev.rekindle.repository.copy.CopyRequest;
import dev.rekindle.repository.copy.CopyResult;
import dev.rekindle.repository.copy.CopySignature;
import dev.rekindle.repository.log.LogCopy;
import dev.rekindle.repository.log.LogException;
import dev.rekindle.repository.manifest.ManifestSigner;
import dev.rekindle.repository.manifest.ManifestVerifier;
import dev.rekindle.source.BackupFinder;
import dev.rekindle.source.Stores;
import dev.rekindle.source.failure.CommandFailedException;
import dev.rekindle.source.failure.ErrorReport;
import dev.rekindle.source.failure.ErrorReports;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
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
            "From one directory to another, the change log is copied too, with the backups that it needs. A later run adds only what is new."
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
            description = "A backup, or a directory to copy the newest backup from.")
    private String from = "";

    @Parameters(index = "1", paramLabel = "TO", description = "A directory, or the object to write.")
    private String to = "";

    @Mixin
    private final TrustOptions trust = new TrustOptions();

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
        CopySignature signature = signature();
        StoreUrl target = StoreArgument.parse(to);
        try (BackupFinder.OpenBackup found = BackupFinder.find(StoreArgument.parse(from), trust.verifier(), console)) {
            String name = found.key().name();
            StoreUrl.Opened opened = Stores.openObject(target.isDirectory() ? target.resolve(name) : target, console);
            if (!target.isDirectory()) {
                requireBackupName(found.key(), opened);
            }
            try (ObjectStore destination = opened.store();
                    var progress = console.progress("copying " + name)) {
                OptionalLong size = OptionalLong.of(found.manifest().object().size());
                var copy = new BackupCopy(found.store(), destination, bytes -> progress.update(bytes, size));
                Optional<WindowCopy> window = found.hasLog() && target.isDirectory()
                        ? Optional.of(new WindowCopy(found, destination, signature))
                        : Optional.empty();
                Optional<CopyResult> result = window.isPresent() && window.get().hasCopy(found.entry())
                        ? Optional.empty()
                        : Optional.of(
                                copy.run(new CopyRequest(keys(found), BackupKeys.ofObject(opened.key()), signature)));
                Optional<LogCopy.Result> log = Optional.empty();
                if (window.isPresent()) {
                    progress.startPhase("copying the change log");
                    log = Optional.of(window.get().run(console));
                }
                console.result(new Copied(destination.location() + opened.key(), result, log));
                List<LogCopy.Problem> problems = log.map(LogCopy.Result::problems).orElse(List.of());
                if (!problems.isEmpty()) {
                    throw new LogException(
                            LogException.Reason.DAMAGED,
                            problems.size() + " of the segments could not be copied: " + problems.getFirst().message());
                }
            }
        } catch (CopyException e) {
            if (e.reason() == CopyException.Reason.SIGNATURE && signature instanceof CopySignature.Refuse) {
                throw ErrorReport.usage(
                                StoreArgument.parse(from)
                                        + " is signed, and the signature is not valid for a copy, which has a different object key",
                                "check it with --verify-key and sign the copy with --sign-key, or pass"
                                        + " --drop-signature")
                        .asException();
            }
            throw e;
        } catch (SnapshotCorruptException e) {
            throw ErrorReports.ofSnapshot(StoreArgument.parse(from).toString(), e)
                    .asException();
        }
    }

    /** Rejects a name without the right suffixes, because the copy would not be recognized as a backup. */
    private static void requireBackupName(ObjectKey source, StoreUrl.Opened target) throws CommandFailedException {
        String suffix = SNAPSHOT + BackupKeys.encoding(source);
        if (!BackupKeys.isSnapshot(target.key())
                || !BackupKeys.encoding(target.key()).equals(BackupKeys.encoding(source))) {
            target.store().close();
            throw ErrorReport.usage(
                            target.key().name() + " is not a valid name for a copy of " + source.name(),
                            "end it with " + suffix + ", or specify a directory ending in '/'")
                    .asException();
        }
    }

    private static BackupKeys keys(BackupFinder.OpenBackup found) {
        return new BackupKeys(
                found.key(), found.entry().manifest().orElseThrow().key());
    }

    private CopySignature signature() throws CommandFailedException, IOException {
        Optional<ManifestVerifier> verifier = trust.verifier();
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

    /** @param backup empty if only the log had something new */
    private record Copied(String location, Optional<CopyResult> backup, Optional<LogCopy.Result> log)
            implements CommandOutput {
        @Override
        public void writeText(TextOutput out) throws IOException {
            out.line((backup.isPresent() ? "copied: " : "already copied: ") + location);
            if (backup.isPresent()) {
                print(backup.get(), out);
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
            json.writeEndObject();
        }

        private static void write(CopyResult result, JsonGenerator json) throws IOException {
            json.writeStringField("version", result.stored().version().value());
            json.writeNumberField("size", result.stored().size());
            json.writeStringField("sha256", result.manifest().object().sha256());
            json.writeStringField("proof", result.proof().name());
            ManifestPrinter.writeControlPlane(result.manifest(), json);
            ManifestPrinter.writeWarnings(
                    ManifestPrinter.withoutFiles(result.manifest()).stream().toList(), json);
        }
    }
}
