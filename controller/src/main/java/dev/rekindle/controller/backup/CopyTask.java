package dev.rekindle.controller.backup;

import dev.rekindle.api.Progress;
import dev.rekindle.api.Reason;
import dev.rekindle.api.backup.BackupPhase;
import dev.rekindle.api.backup.CopyReport;
import dev.rekindle.api.backup.EtcdBackup;
import dev.rekindle.api.backup.StoredObjectReport;
import dev.rekindle.backup.BackupRequest;
import dev.rekindle.controller.backup.BackupStatuses.BackupId;
import dev.rekindle.controller.backup.CopyScheduler.CopyDecision;
import dev.rekindle.controller.destination.OpenDestination;
import dev.rekindle.controller.status.ProblemException;
import dev.rekindle.controller.status.Problems;
import dev.rekindle.objectstore.Metadata;
import dev.rekindle.objectstore.ObjectKey;
import dev.rekindle.objectstore.ObjectStoreException;
import dev.rekindle.objectstore.ObjectVersion;
import dev.rekindle.objectstore.StoredObject;
import dev.rekindle.repository.BackupKeys;
import dev.rekindle.repository.copy.BackupCopy;
import dev.rekindle.repository.copy.CopyRequest;
import dev.rekindle.repository.copy.CopySignature;
import dev.rekindle.repository.mirror.Mirror;
import io.fabric8.kubernetes.client.KubernetesClientException;
import java.io.IOException;
import java.time.Instant;
import java.util.EnumSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.UnaryOperator;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * One attempt to copy a backup to another destination, under the same key. It first adopts or deletes what earlier
 * attempts left there.
 */
final class CopyTask extends AttemptTask {
    private static final Logger LOG = LoggerFactory.getLogger(CopyTask.class);

    /** Problems with the data or the key. All others concern a store, which a user can fix, and are retried. */
    private static final Set<Reason> PERMANENT_REASONS = EnumSet.of(
            Reason.OBJECT_NOT_FOUND,
            Reason.OBJECT_CHANGED,
            Reason.SNAPSHOT_CORRUPT,
            Reason.KEY_TAKEN,
            Reason.BAD_REQUEST);

    private final String destination;
    private final AtomicLong bytesRead = new AtomicLong();

    CopyTask(BackupId id, String destination, BackupServices services) {
        super(id, services);
        this.destination = destination;
    }

    @Override
    boolean isDue(EtcdBackup live) {
        return CopyDecision.of(live, services.intervals(), services.now()).equals(new CopyDecision.Copy(destination));
    }

    @Override
    int lastAttempt(EtcdBackup live) {
        return CopyStatusTransitions.in(live, destination)
                .map(CopyReport::attempts)
                .orElse(0);
    }

    @Override
    boolean isRunning(EtcdBackup live, int attempt) {
        return CopyStatusTransitions.in(live, destination)
                .filter(copy -> copy.phase() == BackupPhase.RUNNING && copy.attempts() == attempt)
                .isPresent();
    }

    @Override
    EtcdBackup withNewAttempt(EtcdBackup live) {
        return new CopyStatusTransitions(live, services.now()).started(destination);
    }

    @Override
    EtcdBackup withProgress(EtcdBackup live) {
        long bytes = bytesRead.get();
        StoredObjectReport original = live.getStatus().object();
        long total = original == null ? bytes : original.size();
        int percent = (int) Math.min(100, total == 0 ? 0 : bytes * 100 / total);
        var copies = new CopyStatusTransitions(live, services.now());
        return copies.progressed(destination, new Progress("Copy", bytes, total, percent, null, copies.now()));
    }

    @Override
    EtcdBackup withFailure(EtcdBackup live, ProblemException problem) {
        BackupPhase phase = PERMANENT_REASONS.contains(problem.reason()) ? BackupPhase.FAILED : BackupPhase.RETRYING;
        return new CopyStatusTransitions(live, services.now()).failed(destination, phase, problem);
    }

    @Override
    Optional<Instant> cancelAt(EtcdBackup claimed) {
        return Optional.empty();
    }

    @Override
    ProblemException diagnose(Exception failure) {
        ProblemException problem = cancellation().isPresent()
                ? new ProblemException(
                        Reason.INTERRUPTED, "the copy was interrupted; the next attempt checks what it stored", failure)
                : Problems.of(failure, Reason.BUCKET_NOT_FOUND);
        warning(problem)
                .addKeyValue("destination", destination)
                .log("the backup was not copied: {}", problem.userMessage());
        return problem;
    }

    /** Tries once. If that fails, the attempt counts as lost after a while, and the next one adopts what is stored. */
    @Override
    void finish(int attempt, UnaryOperator<EtcdBackup> outcome) {
        try {
            writeOutcome(attempt, outcome);
        } catch (KubernetesClientException e) {
            warning()
                    .log(
                            "cannot write the result of the copy ({}); the next attempt finds what is stored",
                            e.getClass().getSimpleName());
        }
    }

    @Override
    UnaryOperator<EtcdBackup> execute(EtcdBackup claimed) throws ProblemException, IOException {
        StoredObjectReport copy = transfer(claimed);
        LOG.atInfo()
                .addKeyValue("backup", id)
                .addKeyValue("destination", destination)
                .log("copied {}, {} bytes", copy.key(), copy.size());
        return live -> new CopyStatusTransitions(live, services.now()).copied(destination, copy);
    }

    /** Returns the verified copy, read back from the store. */
    private StoredObjectReport transfer(EtcdBackup backup) throws ProblemException, IOException {
        StoredObjectReport original = Objects.requireNonNull(backup.getStatus().object(), "status.object");
        String namespace = backup.getMetadata().getNamespace();
        try (OpenDestination from = services.destinations().open(original.destination(), namespace);
                OpenDestination to = services.destinations().openToWrite(destination, namespace)) {
            validateDestinations(from, to, original);
            StoredArtifacts artifacts = StoredArtifacts.ofCopy(to, backup);
            var keys = new BackupKeys(
                    new ObjectKey(original.key()), new ObjectKey(Objects.requireNonNull(original.manifestKey())));
            // The status pins the manifest's version, so it can be signed even without a signature to check.
            var signature = CopySignature.of(from.verifier(), to.signer());
            var history = new LinkedHashSet<>(
                    Mirror.trustedHistory(from.store(), BackupKeys.directoryOf(keys.object()), signature)
                            .records());
            history.addAll(services.history(backup));
            var request = new CopyRequest(
                    keys,
                    keys,
                    signature,
                    Optional.ofNullable(original.manifestVersion()).map(ObjectVersion::new),
                    metadata(backup, original),
                    List.copyOf(history));
            var copy = new BackupCopy(from.store(), to.store(), bytesRead::set);
            try {
                switch (artifacts.inspect(keys.object())) {
                    case StoredArtifacts.Artifact.Nothing() -> copy.run(request);
                    case StoredArtifacts.Artifact.Complete(VerifiedBackup verified) -> {
                        return verified.stored();
                    }
                    case StoredArtifacts.Artifact.Incomplete(StoredObject left) ->
                        resume(copy, request, artifacts, left);
                    case StoredArtifacts.Artifact.Foreign(String what) ->
                        throw new ProblemException(
                                Reason.KEY_TAKEN,
                                keys.object() + " is taken by another object in " + destination + ": " + what
                                        + "; it was not touched");
                }
            } catch (ObjectStoreException e) {
                return artifacts.adoptAfterConflict(e, keys.object()).stored();
            }
            return artifacts.readBack(keys.object()).stored();
        }
    }

    /** Rejects a copy that would not be independent, would expose the snapshot, or could not be restored. */
    private static void validateDestinations(OpenDestination from, OpenDestination to, StoredObjectReport original)
            throws ProblemException {
        if (StoredArtifacts.isOnAVolume(to)
                && from.store().location().equals(to.store().location())) {
            throw new ProblemException(
                    Reason.KEY_TAKEN,
                    "destinations " + from.name() + " and " + to.name()
                            + " are the same volume, so a copy would be lost with the backup; choose another destination");
        }
        to.requireFitForCopy(from, Boolean.TRUE.equals(original.encrypted()));
    }

    /**
     * Starts over after a lost attempt, or finishes its object if the store denies the deletion, as under an object
     * lock.
     */
    private static void resume(BackupCopy copy, CopyRequest request, StoredArtifacts artifacts, StoredObject left)
            throws IOException {
        try {
            artifacts.remove(left);
        } catch (ObjectStoreException e) {
            if (e.kind() != ObjectStoreException.Kind.DENIED
                    || !left.key().equals(request.destination().object())) {
                throw e;
            }
            copy.finish(request, left);
            return;
        }
        copy.run(request);
    }

    private static Metadata metadata(EtcdBackup backup, StoredObjectReport original) {
        return new Metadata(
                Metadata.NONE.contentType(),
                Map.of(
                        BackupRequest.OWNER,
                        DiscoveryLabels.writer(backup),
                        StoredArtifacts.COPY_OF,
                        original.destination()));
    }
}
