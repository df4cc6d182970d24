package dev.rekindle.controller.backup;

import static dev.rekindle.controller.backup.VerifiedBackup.passed;

import dev.rekindle.api.Reason;
import dev.rekindle.api.backup.BackupPhase;
import dev.rekindle.api.backup.DiscoveredReport;
import dev.rekindle.api.backup.EtcdBackup;
import dev.rekindle.api.backup.Verification;
import dev.rekindle.api.backup.Verification.Layer;
import dev.rekindle.api.backup.Verification.Result;
import dev.rekindle.controller.status.ProblemException;
import dev.rekindle.controller.status.StatusText;
import dev.rekindle.repository.catalogue.BackupState;
import dev.rekindle.repository.catalogue.CatalogueEntry;
import dev.rekindle.repository.manifest.Manifest;
import dev.rekindle.repository.manifest.SignatureCheck;
import dev.rekindle.snapshot.SnapshotReport;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Objects;
import java.util.Optional;

/**
 * The status transitions of a discovered EtcdBackup. They distinguish what was verified here from what the manifest
 * claims.
 */
public record DiscoveredStatusTransitions(EtcdBackup backup, Instant now) {
    private static final String NOT_CHECKED = "not checked here; the manifest was written after this check passed";

    public DiscoveredStatusTransitions {
        now = now.truncatedTo(ChronoUnit.SECONDS);
    }

    /**
     * Returns the backup with its initial status.
     *
     * @param entry must be complete or suspect, with a manifest that names its EtcdBackup
     */
    public EtcdBackup found(String destination, CatalogueEntry entry, Optional<String> warning) {
        if (entry.state() instanceof BackupState.Suspect suspect) {
            return SuspectBackups.marked(
                    found(destination, entry.withState(new BackupState.Complete(suspect.manifest())), warning));
        }
        VerifiedBackup stored = VerifiedBackup.of(destination, entry).orElseThrow();
        Manifest manifest = stored.manifest();
        var status = stored.addTo(BackupStatuses.edit(backup))
                .cluster(manifest.backup().cluster().orElse(null))
                .startTime(manifest.time().started())
                .completionTime(manifest.time().finished())
                .verification(claimed(entry, stored))
                .discovered(new DiscoveredReport(manifest.backup().uid().orElseThrow(), now, null, null));
        return completed(
                status,
                Reason.DISCOVERED,
                "found in the store: the manifest reports " + stored.size() + " at revision "
                        + manifest.snapshot().revision() + ", " + stored.agreement() + "; not verified here yet"
                        + warning.map(text -> "; " + text).orElse(""));
    }

    /** Records that the whole object was read and matches its manifest. */
    public EtcdBackup verified(String request, Manifest manifest, SnapshotReport report) {

        List<Verification> layers = List.of(
                passed(Layer.TRAILER, "length and SHA-256 of all stored bytes"),
                passed(Layer.STRUCTURE, "every page, reference and the order of all keys"),
                report.hashKv().isPresent() && manifest.snapshot().hashKv().isPresent()
                        ? passed(
                                Layer.HASH_KV,
                                manifest.snapshot().hashKv().get().hash() + " at revision " + report.revision())
                        : new Verification(Layer.HASH_KV, Result.SKIPPED, "the rows exceed the memory budget"),
                before(Layer.MEMBERS),
                passed(Layer.STORE, "version and size"),
                passed(Layer.MANIFEST, "the computed values match the manifest"));
        return completed(
                answered(request).verification(layers),
                Reason.COMPLETED,
                "every byte read from the store and verified, revision " + report.revision());
    }

    /** Records that the object is missing or differs from its manifest. No restore selects it automatically. */
    public EtcdBackup verificationFailed(String request, Layer layer, ProblemException problem) {

        String detail = StatusText.truncate(problem.userMessage());
        List<Verification> layers = backup.getStatus().verification().stream()
                .map(one -> one.layer() == layer ? new Verification(layer, Result.FAILED, detail) : one)
                .toList();
        String message = StatusText.truncate("do not restore it: " + problem.userMessage());
        var status = answered(request)
                .verification(layers)
                .phase(BackupPhase.FAILED)
                .message(message)
                .conditions(BackupStatuses.conditions(backup, now).stalled(problem.reason(), message));
        return BackupStatuses.with(backup, status);
    }

    /** Records a permanent read error that implies nothing about the data. */
    public EtcdBackup unverifiable(String request, ProblemException problem) {

        String message =
                StatusText.truncate("could not be verified (" + problem.reason() + "): " + problem.userMessage());
        return BackupStatuses.with(backup, answered(request).message(message));
    }

    private EtcdBackup completed(EtcdBackupStatusBuilder status, Reason reason, String message) {
        status.phase(BackupPhase.COMPLETED)
                .terminal(true)
                .message(StatusText.truncate(message))
                .conditions(BackupStatuses.conditions(backup, now).ready(reason, message));
        return BackupStatuses.with(backup, status);
    }

    private static List<Verification> claimed(CatalogueEntry entry, VerifiedBackup stored) {
        Optional<Manifest.Hash> hash = stored.manifest().snapshot().hashKv();
        return List.of(
                new Verification(Layer.TRAILER, Result.SKIPPED, NOT_CHECKED),
                new Verification(Layer.STRUCTURE, Result.SKIPPED, NOT_CHECKED),
                new Verification(
                        Layer.HASH_KV,
                        Result.SKIPPED,
                        hash.map(one -> "not computed here; " + one.hash() + " according to the manifest")
                                .orElse("the manifest has none")),
                new Verification(Layer.MEMBERS, Result.SKIPPED, "according to the manifest: " + stored.agreement()),
                entry.rewritten()
                        ? new Verification(
                                Layer.STORE,
                                Result.SKIPPED,
                                "the size matches the manifest, but the object was rewritten, for example by a copy")
                        : passed(Layer.STORE, "version and size match the manifest"),
                passed(
                        Layer.MANIFEST,
                        "read from " + stored.storedManifest().key().value() + ", "
                                + signature(entry.signatureCheck())));
    }

    private static String signature(SignatureCheck check) {
        return switch (check) {
            case SignatureCheck.Signed(String by) -> "signed by " + by;
            case SignatureCheck.Unsigned _ -> "not signed";
            case SignatureCheck.NotChecked _ -> "no key to check a signature with";
            case SignatureCheck.BadSignature(String reason) -> reason;
        };
    }

    private Verification before(Layer layer) {
        return backup.getStatus().verification().stream()
                .filter(one -> one.layer() == layer)
                .findFirst()
                .orElseGet(() -> new Verification(layer, Result.SKIPPED, null));
    }

    private EtcdBackupStatusBuilder answered(String request) {
        DiscoveredReport before = Objects.requireNonNull(backup.getStatus().discovered(), "status.discovered");
        return BackupStatuses.edit(backup)
                .discovered(new DiscoveredReport(before.backupUid(), before.time(), request, now));
    }
}
