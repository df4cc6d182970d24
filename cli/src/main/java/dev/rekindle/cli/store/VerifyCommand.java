package dev.rekindle.cli.store;

import com.fasterxml.jackson.core.JsonGenerator;
import dev.rekindle.bbolt.SnapshotCorruptException;
import dev.rekindle.cli.store.BackupVerdict.Validity;
import dev.rekindle.cli.terminal.CommandOutput;
import dev.rekindle.cli.terminal.Console;
import dev.rekindle.cli.terminal.Subcommand;
import dev.rekindle.cli.terminal.Table;
import dev.rekindle.cli.terminal.Table.Column;
import dev.rekindle.cli.terminal.TextOutput;
import dev.rekindle.common.process.ExitCode;
import dev.rekindle.objectstore.ObjectKey;
import dev.rekindle.objectstore.ObjectPrefix;
import dev.rekindle.objectstore.ObjectStoreException;
import dev.rekindle.objectstore.StoredObject;
import dev.rekindle.repository.BackupKeys;
import dev.rekindle.repository.catalogue.BackupState;
import dev.rekindle.repository.catalogue.Catalogue;
import dev.rekindle.repository.catalogue.CatalogueEntry;
import dev.rekindle.repository.encoding.DataKey;
import dev.rekindle.repository.encoding.EncodingException;
import dev.rekindle.repository.manifest.Manifest;
import dev.rekindle.repository.select.Selector;
import dev.rekindle.repository.verify.DeepScan;
import dev.rekindle.snapshot.SnapshotReport;
import dev.rekindle.source.Place;
import dev.rekindle.source.Source;
import dev.rekindle.source.failure.CommandFailedException;
import dev.rekindle.source.failure.ErrorReport;
import dev.rekindle.source.failure.ErrorReports;
import dev.rekindle.source.flags.PlaceArgument;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.Collectors;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** {@code rekindle verify}. */
@Command(
        name = "verify",
        header = "Verifies backups in a store.",
        description = {
            "By default it does not read the backup data. It checks that object and manifest exist and agree in name and size, and with --verify-key it checks the"
                    + " signature. With --deep it reads every byte, verifies it as a restore does, and compares it with the manifest.",
            "",
            "Snapshots from other tools have no manifest. --deep verifies their integrity: etcd's SHA-256, every page and the key order.",
            "",
            "For a directory, every backup is checked, and every change log: for missing segments, for a backup to start from, and with --deep its whole chain. Exits with 20 if any of them is invalid, and with 10 if one could not be checked."
        },
        footer = {
            "  rekindle verify s3://backups/prod/",
            "  rekindle verify --deep s3://backups/prod/nightly-20261126T020000Z.db",
            "  rekindle verify --deep --verify-key backup.pub -o json gs://backups/prod/"
        })
final class VerifyCommand implements Subcommand {
    /** Failures after which the other backups can still be checked. */
    private static final Set<ObjectStoreException.Kind> OF_ONE_OBJECT = Set.of(
            ObjectStoreException.Kind.DENIED, ObjectStoreException.Kind.NOT_FOUND, ObjectStoreException.Kind.CHANGED);

    @Mixin
    private final PlaceArgument from = new PlaceArgument();

    @Option(names = "--deep", description = "Read and verify every byte.")
    private boolean deep;

    /** Backups whose snapshot was read and found invalid. No change can be applied to them. */
    private final Set<ObjectKey> damaged = new HashSet<>();

    @Override
    public void run(Console console) throws Exception {
        Place place = from.place();
        List<BackupVerdict> verdicts;
        try (var source = new Source(place, console)) {
            verdicts = place.isDirectory() ? verifyDirectory(source, console) : List.of(verifyObject(source, console));
        }
        if (verdicts.isEmpty()) {
            // A mistyped path must not look like a good result.
            throw new ErrorReport(
                            ExitCode.ENVIRONMENT,
                            "SourceNotFound",
                            place + " contains no backup",
                            "",
                            "",
                            "check the path")
                    .asException();
        }
        console.result(new Verdicts(verdicts, deep ? Depth.EVERY_BYTE : Depth.NAMES_AND_SIZES));
        long bad = count(verdicts, Validity.INVALID);
        if (bad > 0) {
            throw new ErrorReport(
                            ExitCode.SNAPSHOT,
                            "BackupNotSound",
                            bad + " of " + verdicts.size() + " failed verification",
                            "",
                            "",
                            "see the table for the reasons; do not restore a backup whose content differs")
                    .asException();
        }
        long untrusted = count(verdicts, Validity.NOT_TRUSTED);
        if (untrusted > 0) {
            throw new ErrorReport(
                            ExitCode.SNAPSHOT,
                            "BackupNotTrusted",
                            untrusted + " of " + verdicts.size() + " are not signed by a trusted key",
                            "",
                            "",
                            "their content was not checked; omit --verify-key to check it, but anyone with write access to the store could have created them")
                    .asException();
        }
        long unreadable = count(verdicts, Validity.UNREADABLE);
        if (unreadable > 0) {
            throw new ErrorReport(
                            ExitCode.ENVIRONMENT,
                            "BackupNotChecked",
                            unreadable + " of " + verdicts.size() + " could not be checked, and may well be valid",
                            "",
                            "",
                            "see the table for the causes, fix them and verify again")
                    .asException();
        }
        long locked = count(verdicts, Validity.NO_DECRYPTION_KEY);
        long unread = count(verdicts, Validity.NOT_READ);
        if (unread > 0) {
            throw ErrorReport.usage(
                            unread + " of " + verdicts.size() + " have no manifest and were not read",
                            "pass --deep to verify their integrity")
                    .asException();
        }
        if (locked > 0) {
            throw ErrorReport.usage(
                            locked + " of " + verdicts.size() + " are encrypted and could not be verified",
                            "pass the private key of a recipient with --decrypt-key")
                    .asException();
        }
    }

    private static long count(List<BackupVerdict> verdicts, Validity validity) {
        return verdicts.stream()
                .filter(verdict -> verdict.validity() == validity)
                .count();
    }

    private enum Depth {
        NAMES_AND_SIZES,
        EVERY_BYTE
    }

    private BackupVerdict verifyObject(Source source, Console console) throws Exception {
        Optional<CatalogueEntry> other = source.entry().filter(OtherToolsSnapshot::matches);
        return other.isPresent()
                ? verifyWithoutManifest(source, other.get(), console)
                : verify(
                        source,
                        source.select(Selector.LATEST, Set.of())
                                .chosen()
                                .orElseThrow()
                                .backup(),
                        console);
    }

    private List<BackupVerdict> verifyDirectory(Source source, Console console) throws Exception {
        var verdicts = new ArrayList<BackupVerdict>();
        Catalogue catalogue = source.repository().catalogue();
        catalogue.links().forEach(link -> console.note("note: skipped " + link + ", which is a symbolic link"));
        for (CatalogueEntry entry : catalogue.entries()) {
            try {
                if (entry.checkFailure().isPresent()) {
                    verdicts.add(BackupVerdict.unreadable(
                            entry.key().value(), entry.checkFailure().get()));
                } else if (OtherToolsSnapshot.matches(entry)) {
                    verdicts.add(verifyWithoutManifest(source, entry, console));
                } else if (!entry.state().isUnrelated()) {
                    verdicts.add(verify(source, entry, console));
                }
            } catch (ObjectStoreException e) {
                if (!OF_ONE_OBJECT.contains(e.kind())) {
                    throw e;
                }
                verdicts.add(BackupVerdict.unreadable(entry.key().value(), e));
            }
        }
        Catalogue checked = catalogue.withEntries(catalogue.entries().stream()
                .map(entry -> damaged.contains(entry.key()) ? entry.suspect("it failed verification") : entry)
                .toList());
        for (ObjectPrefix directory : catalogue.logs()) {
            try (var _ = console.progress("verifying " + BackupKeys.logOf(directory))) {
                verdicts.add(LogVerdict.of(source.repository().log(directory), checked, deep));
            }
        }
        return verdicts;
    }

    private BackupVerdict verifyWithoutManifest(Source source, CatalogueEntry entry, Console console) throws Exception {
        return deep
                ? OtherToolsSnapshot.verify(source.store(), entry, source.root(), console)
                : new BackupVerdict(entry.key().value(), Validity.NOT_READ, entry.explanation());
    }

    private BackupVerdict verify(Source source, CatalogueEntry entry, Console console)
            throws IOException, CommandFailedException {
        String key = entry.key().value();
        if (!(entry.restorable() && entry.state() instanceof BackupState.Complete(Manifest manifest))) {
            boolean untrusted = entry.state() instanceof BackupState.Complete
                    || !entry.signatureCheck().permits();
            return new BackupVerdict(key, untrusted ? Validity.NOT_TRUSTED : Validity.INVALID, entry.explanation());
        }
        if (entry.filesDefect().isPresent()) {
            return new BackupVerdict(
                    key, Validity.INVALID, entry.filesDefect().get() + "; only its snapshot can be restored");
        }
        if (!deep) {
            return BackupVerdict.valid(
                    key,
                    "object and manifest agree in name and size; not read",
                    manifest.snapshot().bootRevision());
        }
        BackupVerdict verdict = verifySnapshot(source, entry, manifest, console);
        if (verdict.validity() == Validity.INVALID) {
            damaged.add(entry.key());
        } else if (verdict.valid() && entry.hasFiles()) {
            try {
                byte[] _ = source.files(entry);
            } catch (EncodingException failure) {
                return BackupVerdict.undecodable(key, failure);
            }
        }
        return verdict;
    }

    private BackupVerdict verifySnapshot(Source source, CatalogueEntry entry, Manifest manifest, Console console)
            throws IOException, CommandFailedException {
        String key = entry.key().value();
        try {
            SnapshotReport report = scan(source, entry.object().orElseThrow(), manifest, console);
            List<Manifest.Difference> differences = manifest.verify(report);
            return differences.isEmpty()
                    ? BackupVerdict.valid(
                            key,
                            "every byte verified, revision " + report.revision()
                                    + (entry.hasFiles() ? ", with the control plane's files" : ""),
                            report.bootRevision())
                    : new BackupVerdict(
                            key,
                            Validity.INVALID,
                            "does not match its manifest: "
                                    + differences.stream().map(Object::toString).collect(Collectors.joining("; ")));
        } catch (EncodingException e) {
            return BackupVerdict.undecodable(key, e);
        } catch (SnapshotCorruptException e) {
            ErrorReport error = ErrorReports.ofSnapshot(key, e);
            return new BackupVerdict(
                    key, Validity.INVALID, e.what() + ": expected " + error.expected() + ", found " + error.found());
        }
    }

    private SnapshotReport scan(Source source, StoredObject object, Manifest manifest, Console console)
            throws IOException, CommandFailedException {
        Optional<DataKey> key = source.place().keys().dataKey(manifest);
        var read = new AtomicLong();
        try (var progress = console.progress("verifying " + object.key().name())) {
            return DeepScan.of(
                    source.store(),
                    object,
                    manifest,
                    key,
                    bytes -> progress.update(
                            read.addAndGet(bytes.remaining()),
                            OptionalLong.of(manifest.plain().size())));
        }
    }

    private record Verdicts(List<BackupVerdict> verdicts, Depth depth) implements CommandOutput {
        @Override
        public void writeText(TextOutput out) throws IOException {
            var table = new Table(out, Column.left("BACKUP"), Column.left("VERDICT"), Column.left("DETAILS"));
            for (BackupVerdict verdict : verdicts) {
                boolean unread = verdict.valid() && depth == Depth.NAMES_AND_SIZES;
                table.row(
                        verdict.key(), unread ? "complete" : verdict.validity().toString(), verdict.detail());
            }
            table.end();
            long sound = verdicts.stream().filter(BackupVerdict::valid).count();
            out.line("");
            long unchecked = count(verdicts, Validity.UNREADABLE) + count(verdicts, Validity.NO_DECRYPTION_KEY);
            String rest = ", " + unchecked + " could not be checked";
            out.line(sound + " of " + verdicts.size()
                    + (depth == Depth.EVERY_BYTE
                            ? " sound" + (unchecked > 0 ? rest : ", every byte read")
                            : " complete by name and size" + (unchecked > 0 ? rest : "")
                                    + "; --deep reads and verifies every byte"));
        }

        @Override
        public void writeJson(JsonGenerator json) throws IOException {
            json.writeStartObject();
            json.writeBooleanField("deep", depth == Depth.EVERY_BYTE);
            json.writeStringField("checked", depth == Depth.EVERY_BYTE ? "every-byte" : "names-and-sizes");
            json.writeBooleanField("sound", verdicts.stream().allMatch(BackupVerdict::valid));
            json.writeArrayFieldStart("backups");
            for (BackupVerdict verdict : verdicts) {
                json.writeStartObject();
                json.writeStringField("key", verdict.key());
                json.writeBooleanField("sound", verdict.valid());
                json.writeStringField("verdict", verdict.validity().toString().toLowerCase(Locale.ROOT));
                json.writeBooleanField("unreadable", verdict.validity() == Validity.UNREADABLE);
                json.writeStringField("detail", verdict.detail());
                json.writeEndObject();
            }
            json.writeEndArray();
            json.writeEndObject();
        }
    }
}
