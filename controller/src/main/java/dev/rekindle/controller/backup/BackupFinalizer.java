package dev.rekindle.controller.backup;

import dev.rekindle.api.Reason;
import dev.rekindle.api.backup.BackupAttempt;
import dev.rekindle.api.backup.CopyReport;
import dev.rekindle.api.backup.DeletionPolicy;
import dev.rekindle.api.backup.EtcdBackup;
import dev.rekindle.api.backup.EtcdBackupStatus;
import dev.rekindle.api.backup.StoredObjectReport;
import dev.rekindle.controller.backup.BackupStatuses.BackupId;
import dev.rekindle.controller.destination.OpenDestination;
import dev.rekindle.controller.status.ProblemException;
import dev.rekindle.controller.status.Problems;
import dev.rekindle.objectstore.ObjectKey;
import dev.rekindle.objectstore.ObjectStore;
import dev.rekindle.objectstore.ObjectStoreException;
import dev.rekindle.objectstore.ObjectVersion;
import dev.rekindle.objectstore.StoredObject;
import dev.rekindle.repository.BackupKeys;
import dev.rekindle.repository.catalogue.ManifestReader;
import dev.rekindle.repository.catalogue.SmallObjects;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Removes the finalizer of a deleted, idle EtcdBackup once its stores, including those of copies, match the deletion
 * policy.
 *
 * <p>{@code Delete} deletes everything that the backup wrote, {@code Retain} only incomplete objects. Objects are
 * deleted by version, so a replaced one stays.
 */
final class BackupFinalizer {
    private static final Logger LOG = LoggerFactory.getLogger(BackupFinalizer.class);
    private static final Duration FIRST_RETRY = Duration.ofSeconds(5);
    private static final Duration MAX_RETRY = Duration.ofMinutes(5);

    /**
     * A store may deny deletion for weeks under an object lock, and an hourly schedule then has hundreds of backups
     * waiting.
     */
    private static final Duration DENIED_RETRY = Duration.ofHours(1);

    /** How long an unreachable store delays a deletion that would only clean up incomplete objects. */
    private static final Duration CLEANUP_TIMEOUT = Duration.ofMinutes(10);

    private final BackupServices services;

    BackupFinalizer(BackupServices services) {
        this.services = services;
    }

    /** Returns the requeue delay, or empty once the finalizer is removed. */
    Optional<Duration> reconcile(EtcdBackup live) {
        List<FailedCleanup> failed = cleanStores(live);
        Optional<FailedCleanup> blocking =
                failed.stream().filter(one -> !mayGiveUp(live, one)).findFirst();
        if (blocking.isPresent()) {
            return Optional.of(reportBlocked(live, blocking.get()));
        }
        failed.forEach(one -> LOG.atWarn()
                .addKeyValue("backup", BackupId.of(live))
                .log(
                        "removing the finalizer, although incomplete objects may remain in the store: {}",
                        one.problem().userMessage()));
        services.statuses().setFinalizer(live, false);
        return Optional.empty();
    }

    /**
     * Returns whether to skip a cleanup of incomplete objects: at once if the destination is missing or forbidden,
     * otherwise after a timeout.
     */
    private boolean mayGiveUp(EtcdBackup live, FailedCleanup failed) {
        Reason reason = failed.problem().reason();
        boolean barred = reason == Reason.DESTINATION_NOT_FOUND || reason == Reason.DESTINATION_NOT_PERMITTED;
        return !failed.required() && (barred || deletedFor(live).compareTo(CLEANUP_TIMEOUT) > 0);
    }

    private Duration reportBlocked(EtcdBackup live, FailedCleanup failed) {
        BackupId id = BackupId.of(live);
        String problem =
                " (" + failed.problem().reason() + "): " + failed.problem().userMessage();
        String message = failed.required()
                ? "the stored object could not be deleted yet" + problem
                        + "; to delete the EtcdBackup and keep the object, set deletionPolicy: Retain"
                : "incomplete objects in the store could not be cleaned up yet" + problem + "; the cleanup is skipped "
                        + CLEANUP_TIMEOUT.toMinutes() + " min after the deletion";
        LOG.atWarn().addKeyValue("backup", id).log("{}", message);
        services.statuses()
                .write(
                        id,
                        now -> message.equals(BackupStatuses.of(now).message())
                                ? now
                                : services.transitions(now).deleting(message));
        Duration half = deletedFor(live).dividedBy(2);
        Duration least = half.compareTo(FIRST_RETRY) < 0 ? FIRST_RETRY : half;
        Duration longest = failed.problem().reason() == Reason.STORE_DENIED ? DENIED_RETRY : MAX_RETRY;
        return least.compareTo(longest) < 0 ? least : longest;
    }

    private Duration deletedFor(EtcdBackup live) {
        return Duration.between(
                Instant.parse(Objects.requireNonNull(live.getMetadata().getDeletionTimestamp())), services.now());
    }

    /** Returns whether a store may hold objects that must be deleted with the backup. */
    static boolean isNeeded(EtcdBackup backup) {
        return isOriginalNeeded(backup)
                || CopyStatusTransitions.of(backup).stream()
                        .anyMatch(copy -> isNeeded(backup.getSpec().deletionPolicy(), copy));
    }

    /**
     * Checks the keys that attempts recorded before writing. Their outcome does not matter: the store may have been
     * down during their cleanup.
     */
    private static boolean isOriginalNeeded(EtcdBackup backup) {
        EtcdBackupStatus status = BackupStatuses.of(backup);
        boolean required = status.object() != null && backup.getSpec().deletionPolicy() == DeletionPolicy.DELETE;
        return required || !leftovers(status).isEmpty();
    }

    /** Returns the attempts' keys, except that of the complete backup. */
    private static List<ObjectKey> leftovers(EtcdBackupStatus status) {
        String whole = status.object() == null ? "" : status.object().key();
        return status.attempts().stream()
                .map(BackupAttempt::key)
                .filter(Objects::nonNull)
                .filter(key -> !key.equals(whole))
                .distinct()
                .map(ObjectKey::new)
                .toList();
    }

    /** Assumes that any attempt may have left objects, since its result may not have reached the status. */
    private static boolean isNeeded(DeletionPolicy policy, CopyReport copy) {
        return copy.object() == null ? copy.attempts() > 0 : policy == DeletionPolicy.DELETE;
    }

    /**
     * A cleanup that failed.
     *
     * @param required true if the policy requires the deletion; false if only incomplete objects may remain
     */
    private record FailedCleanup(ProblemException problem, boolean required) {}

    /** Cleans every store, even if one fails, and returns the failures. */
    private List<FailedCleanup> cleanStores(EtcdBackup backup) {
        DeletionPolicy policy = backup.getSpec().deletionPolicy();
        var failed = new ArrayList<FailedCleanup>();
        if (isOriginalNeeded(backup)) {
            attempt(() -> original(backup))
                    .ifPresent(problem -> failed.add(new FailedCleanup(
                            problem,
                            policy == DeletionPolicy.DELETE
                                    && (!hasFailed(backup) || problem.reason() == Reason.STORE_DENIED))));
        }
        for (CopyReport copy : CopyStatusTransitions.of(backup)) {
            if (isNeeded(policy, copy)) {
                attempt(() -> copy(backup, copy))
                        .ifPresent(problem -> failed.add(new FailedCleanup(problem, copy.object() != null)));
            }
        }
        return failed;
    }

    private static boolean hasFailed(EtcdBackup backup) {
        return Boolean.TRUE.equals(backup.getStatus().terminal())
                && backup.getStatus().object() == null;
    }

    @FunctionalInterface
    private interface Step {
        void run() throws ProblemException, IOException;
    }

    private static Optional<ProblemException> attempt(Step step) {
        try {
            step.run();
            return Optional.empty();
        } catch (ProblemException | IOException | RuntimeException e) {
            return Optional.of(Problems.of(e, Reason.BUCKET_NOT_FOUND));
        }
    }

    private void original(EtcdBackup backup) throws ProblemException, IOException {
        try (OpenDestination destination =
                        open(backup, backup.getSpec().destination().name());
                var _ = services.destinations().acquirePermit(destination)) {
            StoredObjectReport stored = backup.getStatus().object();
            if (stored != null && backup.getSpec().deletionPolicy() == DeletionPolicy.DELETE) {
                delete(destination.store(), backup, stored);
            }
            for (ObjectKey key : leftovers(backup.getStatus())) {
                cleanKey(StoredArtifacts.ofOriginal(destination, backup), backup, key);
            }
        }
    }

    private void copy(EtcdBackup backup, CopyReport copy) throws ProblemException, IOException {
        try (OpenDestination destination = open(backup, copy.destination());
                var _ = services.destinations().acquirePermit(destination)) {
            if (copy.object() != null) {
                delete(destination.store(), backup, copy.object());
                return;
            }
            StoredObjectReport original =
                    Objects.requireNonNull(backup.getStatus().object(), "status.object");
            cleanKey(StoredArtifacts.ofCopy(destination, backup), backup, new ObjectKey(original.key()));
        }
    }

    private OpenDestination open(EtcdBackup backup, String destination) throws ProblemException {
        return services.destinations().open(destination, backup.getMetadata().getNamespace());
    }

    private static void cleanKey(StoredArtifacts artifacts, EtcdBackup backup, ObjectKey key)
            throws ProblemException, IOException {
        switch (artifacts.inspect(key)) {
            case StoredArtifacts.Artifact.Nothing(), StoredArtifacts.Artifact.Foreign _ -> {}
            case StoredArtifacts.Artifact.Incomplete(StoredObject object) -> artifacts.remove(object);
            case StoredArtifacts.Artifact.Complete(VerifiedBackup verified) -> {
                if (backup.getSpec().deletionPolicy() == DeletionPolicy.DELETE) {
                    delete(artifacts.destination().store(), backup, verified.stored());
                }
            }
        }
    }

    /** Deletes the object, the signature and last the manifest, so that what remains after a crash is identifiable. */
    private static void delete(ObjectStore store, EtcdBackup backup, StoredObjectReport stored)
            throws ProblemException, IOException {
        String uid = DiscoveryLabels.writer(backup);
        Optional<StoredObject> manifest = manifest(store, stored);
        if (manifest.isPresent() && !isOurs(store, manifest.get(), uid)) {
            LOG.atWarn()
                    .addKeyValue("backup", BackupId.of(backup))
                    .log(
                            "nothing was deleted: the manifest at {} no longer belongs to this backup",
                            manifest.get().key());
            return;
        }
        if (!deleteVersion(store, stored.key(), Optional.ofNullable(stored.version()))) {
            LOG.atWarn()
                    .addKeyValue("backup", BackupId.of(backup))
                    .log("nothing was deleted: the object at {} has been replaced", stored.key());
            return;
        }
        SmallObjects.delete(store, BackupKeys.suspectMarkOf(new ObjectKey(stored.key())));
        if (manifest.isPresent()) {
            Optional<StoredObject> signature =
                    store.head(BackupKeys.signatureOf(manifest.get().key()));
            if (signature.isPresent()) {
                deleteVersion(
                        store,
                        signature.get().key().value(),
                        Optional.of(signature.get().version().value()));
            }
            deleteVersion(store, manifest.get().key().value(), Optional.ofNullable(stored.manifestVersion()));
        }
        LOG.atInfo()
                .addKeyValue("backup", BackupId.of(backup))
                .log("deleted {} and its manifest (deletionPolicy: Delete)", stored.key());
    }

    private static Optional<StoredObject> manifest(ObjectStore store, StoredObjectReport stored)
            throws ObjectStoreException {
        return stored.manifestKey() == null ? Optional.empty() : store.head(new ObjectKey(stored.manifestKey()));
    }

    private static boolean isOurs(ObjectStore store, StoredObject manifest, String uid) throws IOException {
        return new ManifestReader(store, Optional.empty()).read(manifest, Optional.empty())
                        instanceof ManifestReader.Reading.Parsed parsed
                && parsed.manifest().backup().uid().equals(Optional.of(uid));
    }

    /** Returns false if the key holds another version. */
    private static boolean deleteVersion(ObjectStore store, String key, Optional<String> version)
            throws ProblemException, ObjectStoreException {
        String exact = version.orElseThrow(() -> new ProblemException(
                Reason.OBJECT_CHANGED,
                "the status names no version of " + key + ", so it is not deleted; set deletionPolicy: Retain"));
        try {
            store.delete(new ObjectKey(key), new ObjectVersion(exact));
            return true;
        } catch (ObjectStoreException e) {
            return switch (e.kind()) {
                case NOT_FOUND -> true;
                case CHANGED -> false;
                case ALREADY_EXISTS,
                        INVALID_RANGE,
                        DENIED,
                        NO_SPACE,
                        UNAVAILABLE,
                        UNSUPPORTED,
                        INTERRUPTED,
                        OUTCOME_UNKNOWN -> throw e;
            };
        }
    }
}
