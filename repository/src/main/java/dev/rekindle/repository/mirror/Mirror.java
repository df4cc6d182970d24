package dev.rekindle.repository.mirror;

import dev.rekindle.objectstore.ObjectPrefix;
import dev.rekindle.objectstore.ObjectStore;
import dev.rekindle.objectstore.ObjectStoreException;
import dev.rekindle.objectstore.StoredObject;
import dev.rekindle.repository.BackupKeys;
import dev.rekindle.repository.catalogue.CatalogueEntry;
import dev.rekindle.repository.catalogue.Listing;
import dev.rekindle.repository.catalogue.StoredHistory;
import dev.rekindle.repository.copy.BackupCopy;
import dev.rekindle.repository.copy.CopyRequest;
import dev.rekindle.repository.copy.CopyResult;
import dev.rekindle.repository.copy.CopySignature;
import dev.rekindle.repository.encoding.ObjectEncoding;
import dev.rekindle.repository.history.History;
import dev.rekindle.repository.history.HistoryRecord;
import dev.rekindle.repository.log.ChangeLog;
import dev.rekindle.repository.log.LogCopy;
import dev.rekindle.repository.log.LogIndex;
import dev.rekindle.repository.log.LogRetention;
import dev.rekindle.repository.log.SegmentFile;
import dev.rekindle.repository.manifest.ManifestSigner;
import dev.rekindle.repository.manifest.ManifestVerifier;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.LongConsumer;
import java.util.function.Predicate;

/** The steps that keep one directory up to date with another. Programs decide when each is due, and close the stores. */
public final class Mirror {
    private final LogCopy log;
    private final CopySignature signature;

    private Mirror(LogCopy log, CopySignature signature) {
        this.log = log;
        this.signature = signature;
    }

    /**
     * Copies the bytes as they are.
     *
     * @param isOwn tells which segments may be signed although no signature of theirs was verified
     */
    public static Mirror of(
            ChangeLog from,
            ChangeLog to,
            CopySignature signature,
            Predicate<SegmentFile> isOwn,
            boolean onlyEncrypted) {
        return new Mirror(
                new LogCopy(from, to, signature.signedBy(), isOwn, Optional.empty(), onlyEncrypted), signature);
    }

    /** Encrypts and signs what is on a node's own disk, to which only root can write. */
    public static Mirror ofNode(ObjectStore disk, ChangeLog to, ObjectEncoding encoding, ManifestSigner signer) {
        var from = new ChangeLog(disk, ObjectPrefix.ROOT);
        return new Mirror(
                new LogCopy(from, to, Optional.of(signer), _ -> true, Optional.of(encoding), false),
                new CopySignature.SignUnchecked(signer));
    }

    /** Reads the records that go with the copies of a directory's backups. Only a valid signature earns a new one. */
    public static StoredHistory trustedHistory(ObjectStore store, ObjectPrefix directory, CopySignature signature)
            throws IOException {
        boolean signs = signature.signedBy().isPresent();
        Optional<ManifestVerifier> verifier = signature.checkedBy().map(keys -> signs ? keys.required() : keys);
        if (signs && verifier.isEmpty()) {
            return StoredHistory.NONE;
        }
        try {
            List<StoredObject> records = Listing.all(store, BackupKeys.historyOf(directory)).stream()
                    .filter(object -> BackupKeys.isHistoryRecord(object.key()))
                    .toList();
            return StoredHistory.read(store, records, verifier);
        } catch (ObjectStoreException e) {
            if (e.kind() != ObjectStoreException.Kind.DENIED) {
                throw e;
            }
            // The right to read is enough to copy a named backup.
            return new StoredHistory(Map.of(), List.of(String.valueOf(e.getMessage())));
        }
    }

    /** Returns the verified backups without which a copy of the newest would hide a doubt, or lack the last good state. */
    public static List<CatalogueEntry> evidence(List<CatalogueEntry> verified, List<HistoryRecord> records) {
        var names = new HashSet<String>();
        new History(
                        verified.stream()
                                .flatMap(each -> each.observation().stream())
                                .toList(),
                        records)
                .forEachNeeded((backup, _) -> names.add(backup.name()));
        return verified.stream()
                .filter(each -> names.contains(each.key().value()))
                .toList();
    }

    /** Stores trusted records, signed like the backups. */
    public void copyHistory(List<HistoryRecord> records) throws IOException {
        for (HistoryRecord record : records) {
            StoredHistory.publish(log.target().store(), log.target().directory(), record, signature.signedBy());
        }
    }

    /** Copies trusted records, and then a backup under its own name. Fails like {@link BackupCopy#run}. */
    public CopyResult copyBackup(CatalogueEntry backup, List<HistoryRecord> records, LongConsumer progress)
            throws IOException {
        ObjectPrefix directory = log.target().directory();
        var keys = new BackupKeys(
                directory.key(backup.key().name()),
                directory.key(backup.manifest().orElseThrow().key().name()));
        var request = CopyRequest.of(backup, keys, signature, records);
        var copy = new BackupCopy(log.source().store(), log.target().store(), progress);
        return log.encoding().isPresent()
                ? copy.encrypt(backup, request, log.encoding().get())
                : copy.run(request);
    }

    /** Copies the segments that the target's listing lacks. Those before its first are copied only if one of its bases needs them. */
    public LogCopy.Result copyChanges(LogIndex source, LogIndex target) throws IOException {
        return log.all(source, target);
    }

    /** Continues the timeline of a result without a listing, or lists both logs if it has none. */
    public LogCopy.Result copyChanges(LogCopy.Result before) throws IOException {
        return before.last().isPresent()
                ? log.after(before)
                : log.all(LogIndex.of(log.source(), List.of()), LogIndex.of(log.target(), List.of()));
    }

    /** Pins the bases of a target's window, and deletes the changes before it. Returns a deletion that the store denied. */
    public static Optional<ObjectStoreException> applyWindow(LogIndex target, Instant now, Duration window)
            throws IOException {
        return applyWindow(target, now, window, Instant.MIN);
    }

    /** Leaves what an earlier owner has stored. */
    public static Optional<ObjectStoreException> applyWindow(
            LogIndex target, Instant now, Duration window, Instant ownedSince) throws IOException {
        return LogRetention.plan(target, now, window, ownedSince)
                .applyAsAllowed(target.log())
                .denied();
    }
}
