package dev.rekindle.controller.backup;

import dev.rekindle.api.Reason;
import dev.rekindle.api.backup.BackupAttempt;
import dev.rekindle.api.backup.EtcdBackup;
import dev.rekindle.api.backup.EtcdBackupStatus;
import dev.rekindle.api.schedule.EtcdBackupSchedule;
import dev.rekindle.backup.BackupOptions;
import dev.rekindle.backup.BackupPipeline;
import dev.rekindle.backup.BackupRequest;
import dev.rekindle.backup.spool.Spool;
import dev.rekindle.common.names.MetadataKeys;
import dev.rekindle.controller.admission.AdmissionPolicies;
import dev.rekindle.controller.backup.BackupStatuses.BackupId;
import dev.rekindle.controller.destination.OpenDestination;
import dev.rekindle.controller.etcd.EtcdSources;
import dev.rekindle.controller.etcd.EtcdSources.ResolvedEtcd;
import dev.rekindle.controller.etcd.EtcdSources.SourceProblems;
import dev.rekindle.controller.kube.PrivateFiles;
import dev.rekindle.controller.lineage.KnownRestores;
import dev.rekindle.controller.status.ProblemException;
import dev.rekindle.controller.status.Problems;
import dev.rekindle.controller.status.Problems.ApiRejection;
import dev.rekindle.etcd.EtcdException;
import dev.rekindle.etcd.StreamLimits;
import dev.rekindle.objectstore.ObjectKey;
import dev.rekindle.objectstore.ObjectPrefix;
import dev.rekindle.objectstore.ObjectStoreException;
import dev.rekindle.objectstore.StoredObject;
import dev.rekindle.repository.BackupKeys;
import dev.rekindle.repository.catalogue.StoredHistory;
import dev.rekindle.repository.encoding.ObjectEncoding;
import dev.rekindle.repository.history.HistoryRecord;
import dev.rekindle.repository.manifest.Manifest;
import io.fabric8.kubernetes.client.KubernetesClientException;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** One attempt at a backup: adopts or deletes what earlier attempts left in the store, then runs the {@link BackupPipeline} if needed. */
final class BackupTask extends AttemptTask {
    private static final Logger LOG = LoggerFactory.getLogger(BackupTask.class);
    private static final Duration STATUS_RETRY_DELAY = Duration.ofSeconds(2);

    private final AttemptProgress progress;

    BackupTask(BackupId id, BackupServices services) {
        super(id, services);
        this.progress = new AttemptProgress(services.clock());
    }

    @Override
    boolean isDue(EtcdBackup live) {
        return services.decide(live) instanceof BackupDecision.Attempt;
    }

    @Override
    int lastAttempt(EtcdBackup live) {
        return AttemptHistory.lastNumber(live);
    }

    @Override
    boolean isRunning(EtcdBackup live, int attempt) {
        return AttemptHistory.isOpen(live, attempt);
    }

    @Override
    EtcdBackup withNewAttempt(EtcdBackup live) {
        return services.transitions(live).started();
    }

    @Override
    EtcdBackup withProgress(EtcdBackup live) {
        return services.transitions(live).progressed(progress.progress(), progress.member());
    }

    @Override
    EtcdBackup withFailure(EtcdBackup live, ProblemException problem) {
        BackupStatusTransitions transitions = services.transitions(live);
        if (isCancelledFor(CancelReason.DELETED)) {
            return transitions.retrying(new ProblemException(Reason.CANCELLED, "the backup was deleted while it ran"));
        }
        if (isCancelledFor(CancelReason.SHUTDOWN) && problem.reason() == Reason.INTERRUPTED) {
            return transitions.retrying(
                    new ProblemException(Reason.INTERRUPTED, "the controller shut down; no partial data remains"));
        }
        if (isCancelledFor(CancelReason.DEADLINE)) {
            var exceeded = new ProblemException(Reason.DEADLINE_EXCEEDED, problem.userMessage());
            return transitions.failedWith(exceeded, Reason.DEADLINE_EXCEEDED, BackupDecision.timedOut(live.getSpec()));
        }
        // RBAC for the namespace may arrive just after the backup if both are applied together.
        boolean retryable = problem.reason().meaning() != Reason.Meaning.FAILURE
                || problem.reason() == Reason.NAMESPACE_NOT_ENABLED;
        return retryable
                ? transitions.retryingOrFailed(problem, services.intervals())
                : transitions.failedWith(problem, problem.reason(), problem.userMessage());
    }

    private boolean isCancelledFor(CancelReason reason) {
        return cancellation().equals(Optional.of(reason));
    }

    @Override
    Optional<Instant> cancelAt(EtcdBackup claimed) {
        return Optional.of(AttemptHistory.attemptDeadline(claimed.getSpec(), claimed.getStatus(), services.now()));
    }

    @Override
    ProblemException diagnose(Exception failure) {
        ProblemException problem = Problems.of(failure, Reason.BUCKET_NOT_FOUND);
        warning(problem).log("the attempt failed: {}", problem.userMessage());
        return problem;
    }

    /** Retries while the API server is unavailable. Gives up on shutdown or without permission; the next attempt then adopts what is stored. */
    @Override
    void finish(int attempt, UnaryOperator<EtcdBackup> outcome) {
        while (true) {
            try {
                writeOutcome(attempt, outcome);
                return;
            } catch (KubernetesClientException e) {
                if (ApiRejection.isPermanent(e)) {
                    failAfterRejection(attempt, e);
                    return;
                }
                warning()
                        .log(
                                "cannot write the result of the attempt yet: {}",
                                e.getClass().getSimpleName());
                if (isCancelledFor(CancelReason.SHUTDOWN)
                        || ApiRejection.needsUserAction(e)
                        || !BackupExecutor.sleep(STATUS_RETRY_DELAY)) {
                    return;
                }
            }
        }
    }

    /** Adds only the error to the last accepted status. Tries once, so that the slot is freed in any case. */
    private void failAfterRejection(int attempt, KubernetesClientException rejection) {
        var problem = new ProblemException(
                Reason.INTERNAL,
                "the API server rejected the final status of this attempt, so the backup counts as failed; report this bug: "
                        + ApiRejection.message(rejection),
                rejection);
        warning(problem).log("the attempt failed: {}", problem.userMessage());
        try {
            writeOutcome(
                    attempt,
                    live -> services.transitions(live).failedWith(problem, Reason.INTERNAL, problem.userMessage()));
        } catch (KubernetesClientException e) {
            LOG.atError()
                    .addKeyValue("backup", id)
                    .log(
                            "cannot write the failure either, so the attempt will count as lost: {}",
                            ApiRejection.message(e));
        }
    }

    @Override
    UnaryOperator<EtcdBackup> execute(EtcdBackup claimed) throws ProblemException, IOException {
        LOG.atInfo()
                .addKeyValue("backup", id)
                .addKeyValue("attempt", lastAttempt(claimed))
                .log("attempt started");
        progress.start();
        if (!isOfAdmittedSchedule(claimed)) {
            AdmissionPolicies.require(services.client(), "the backup's source", "backup-access", "schedule-marks");
        }
        VerifiedBackup verified = takeBackup(claimed);
        return live -> services.transitions(live).completed(verified, progress.timings());
    }

    /** Scheduled backups go on without the policies. Anybody could then set the label, so the source has to match too. */
    private boolean isOfAdmittedSchedule(EtcdBackup backup) {
        return Optional.ofNullable(backup.getMetadata().getLabels().get(MetadataKeys.SCHEDULE_LABEL))
                .filter(name -> !name.isEmpty())
                .map(name -> services.client()
                        .resources(EtcdBackupSchedule.class)
                        .inNamespace(id.namespace())
                        .withName(name)
                        .get())
                .filter(AdmissionPolicies::isAdmitted)
                .filter(schedule -> schedule.getSpec()
                        .template()
                        .source()
                        .equals(backup.getSpec().source()))
                .isPresent();
    }

    /** Returns the complete backup, read back from the store. */
    private VerifiedBackup takeBackup(EtcdBackup backup) throws ProblemException, IOException {
        try (OpenDestination destination = services.destinations()
                        .openToWrite(backup.getSpec().destination().name(), id.namespace());
                PrivateFiles files = PrivateFiles.createIn(services.workDirectory())) {
            var artifacts = StoredArtifacts.ofOriginal(destination, backup);
            Leftovers leftovers = leftovers(backup, artifacts, keys(backup, destination.encoding()));
            if (leftovers.complete().isPresent()) {
                VerifiedBackup adopted = leftovers.complete().get();
                LOG.atInfo()
                        .addKeyValue("backup", id)
                        .addKeyValue("key", adopted.stored().key())
                        .log("adopted a complete backup that an earlier attempt stored");
                return publishAcceptance(backup, destination, adopted);
            }
            BackupKeys keys = leftovers.keyBlocked()
                    ? fallbackKeys(backup, destination.encoding())
                    : keys(backup, destination.encoding());
            if (!services.now().isBefore(deadline(backup))) {
                throw new ProblemException(
                        Reason.DEADLINE_EXCEEDED,
                        BackupDecision.timedOut(backup.getSpec())
                                + "; an attempt was lost and left no complete backup");
            }
            services.statuses()
                    .write(
                            id,
                            live -> services.transitions(live)
                                    .withKey(keys.object().value()));
            Optional<String> survivor = Optional.ofNullable(backup.getSpec().survivor());
            ResolvedEtcd etcd = services.sources().find(backup.getSpec().source(), id.namespace(), survivor, files);
            try {
                new BackupPipeline(destination.store(), destination.signer(), progress, services.clock())
                        .run(request(backup, etcd, keys, destination.encoding()));
            } catch (ObjectStoreException e) {
                return publishAcceptance(backup, destination, artifacts.adoptAfterConflict(e, keys.object()));
            } catch (EtcdException e) {
                throw SourceProblems.of(backup.getSpec().source(), e);
            }
            return publishAcceptance(backup, destination, artifacts.readBack(keys.object()));
        }
    }

    private VerifiedBackup publishAcceptance(EtcdBackup backup, OpenDestination destination, VerifiedBackup verified)
            throws IOException {
        Optional<HistoryRecord> accepted =
                KnownRestores.accepted(services.transitions(backup).completed(verified, progress.timings()));
        if (accepted.isPresent()) {
            StoredHistory.publish(
                    destination.store(),
                    BackupKeys.directoryOf(new ObjectKey(verified.stored().key())),
                    accepted.get(),
                    destination.signer());
        }
        return verified;
    }

    /** Derives the keys from {@code status.startTime}, so that all attempts use the same ones. */
    private static BackupKeys keys(EtcdBackup backup, ObjectEncoding encoding) {
        return keys(backup, Objects.requireNonNull(backup.getStatus().startTime(), "status.startTime"), encoding);
    }

    /** Returns keys for this attempt alone, for when an undeletable object blocks the shared key. */
    private static BackupKeys fallbackKeys(EtcdBackup backup, ObjectEncoding encoding) {
        return keys(
                backup, AttemptHistory.last(backup.getStatus()).orElseThrow().startTime(), encoding);
    }

    private static BackupKeys keys(EtcdBackup backup, Instant startTime, ObjectEncoding encoding) {
        if (BeforeRestoreLabel.isOn(backup)) {
            return BackupKeys.beforeRestore(
                            backup.getMetadata().getNamespace(),
                            backup.getMetadata().getName(),
                            startTime)
                    .encoded(encoding);
        }
        return BackupKeys.of(
                        ObjectPrefix.ROOT,
                        backup.getMetadata().getNamespace(),
                        EtcdSources.name(backup.getSpec().source()),
                        backup.getMetadata().getName(),
                        startTime)
                .encoded(encoding);
    }

    /**
     * Returns the keys that attempts have used or may use now. They differ if the destination's encoding has changed.
     */
    private static List<ObjectKey> objects(EtcdBackupStatus status, BackupKeys keys) {
        return Stream.concat(
                        Stream.of(keys.object()),
                        status.attempts().stream()
                                .map(BackupAttempt::key)
                                .filter(Objects::nonNull)
                                .map(ObjectKey::new))
                .distinct()
                .toList();
    }

    /**
     * What remains of earlier attempts after the cleanup.
     *
     * @param complete a backup that one completed without reporting it
     * @param keyBlocked whether an undeletable object blocks the shared key
     */
    private record Leftovers(Optional<VerifiedBackup> complete, boolean keyBlocked) {}

    private Leftovers leftovers(EtcdBackup backup, StoredArtifacts artifacts, BackupKeys keys)
            throws IOException, ProblemException {
        boolean keyBlocked = false;
        for (ObjectKey key : objects(backup.getStatus(), keys)) {
            switch (artifacts.inspect(key)) {
                case StoredArtifacts.Artifact.Nothing() -> {}
                case StoredArtifacts.Artifact.Complete(VerifiedBackup verified) -> {
                    return new Leftovers(Optional.of(verified), false);
                }
                case StoredArtifacts.Artifact.Incomplete(var object) ->
                    keyBlocked |= !tryDelete(artifacts, object) && key.equals(keys.object());
                case StoredArtifacts.Artifact.Foreign(String what) ->
                    throw new ProblemException(
                            Reason.KEY_TAKEN, key + " is taken by another object: " + what + "; it was not touched");
            }
        }
        return new Leftovers(Optional.empty(), keyBlocked);
    }

    /**
     * Returns false if the store denies the deletion, as for a locked object. With {@code deletionPolicy: Delete} it is
     * deleted with the backup.
     */
    private boolean tryDelete(StoredArtifacts artifacts, StoredObject left) throws IOException {
        var line = LOG.atInfo().addKeyValue("backup", id).addKeyValue("key", left.key());
        try {
            artifacts.remove(left);
            line.log("deleted an incomplete object of an earlier attempt");
            return true;
        } catch (ObjectStoreException e) {
            if (e.kind() != ObjectStoreException.Kind.DENIED) {
                throw e;
            }
            line.log("cannot delete an incomplete object of an earlier attempt: {}", e.getMessage());
            return false;
        }
    }

    private Instant deadline(EtcdBackup backup) {
        return AttemptHistory.deadline(backup.getSpec(), backup.getStatus(), services.now())
                .orElseThrow();
    }

    private BackupRequest request(EtcdBackup backup, ResolvedEtcd etcd, BackupKeys keys, ObjectEncoding encoding) {
        Duration left = Duration.between(services.now(), deadline(backup));
        BackupOptions.Comparison comparison = switch (backup.getSpec().memberComparison()) {
            case COMPARE -> BackupOptions.Comparison.COMPARE;
            case SKIP -> BackupOptions.Comparison.SKIP;
        };
        StreamLimits defaults = StreamLimits.DEFAULTS;
        BackupOptions options = BackupOptions.DEFAULTS
                .withStream(new StreamLimits(
                        left.isPositive() ? left : Duration.ofMillis(1),
                        defaults.noProgress(),
                        defaults.messagesAhead()))
                .withComparison(comparison)
                .withDiscovery(etcd.discovery())
                .withEncoding(encoding)
                .withHistory(services.history(backup))
                .withSpool(
                        services.settings().spoolDirectory().map(directory -> new Spool(directory, Spool.USUAL_FLOOR)));
        var subject = new Manifest.Subject(
                Optional.of(id.name()),
                Optional.of(id.namespace()),
                Optional.of(id.uid()),
                Optional.of(etcd.cluster()),
                etcd.uid());
        return new BackupRequest(
                etcd.endpoints(),
                etcd.connection(),
                keys,
                backup.getSpec().survivor() != null ? options.ofSurvivor() : options,
                subject,
                new Manifest.Tool("rekindle-controller", services.settings().version()));
    }
}
