package dev.rekindle.controller.restore.replay;

import static java.util.Objects.requireNonNull;

import dev.rekindle.api.Reason;
import dev.rekindle.api.destination.EtcdBackupDestination;
import dev.rekindle.api.destination.JobSettings;
import dev.rekindle.api.restore.EtcdRestore;
import dev.rekindle.api.restore.RestorePhase;
import dev.rekindle.api.schema.DurationText;
import dev.rekindle.api.schema.SizeText;
import dev.rekindle.controller.backup.WorkerJob;
import dev.rekindle.controller.destination.Destinations;
import dev.rekindle.controller.destination.OpenDestination;
import dev.rekindle.controller.kube.Install;
import dev.rekindle.controller.kube.NamespaceLimit;
import dev.rekindle.controller.kube.PodStartProblem;
import dev.rekindle.controller.restore.source.SourceRequest;
import dev.rekindle.controller.restore.state.ReplayReportBuilder;
import dev.rekindle.controller.restore.state.RestoreStatusDraft;
import dev.rekindle.controller.restore.state.RestoreStatusStore;
import dev.rekindle.controller.status.ProblemException;
import dev.rekindle.controller.status.Problems;
import io.fabric8.kubernetes.api.model.DeletionPropagation;
import io.fabric8.kubernetes.api.model.ObjectMeta;
import io.fabric8.kubernetes.api.model.Quantity;
import io.fabric8.kubernetes.api.model.batch.v1.Job;
import io.fabric8.kubernetes.client.KubernetesClient;
import java.io.IOException;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Runs the Job that builds a requested snapshot, and deletes both afterwards. All names follow from the request, so any controller can. */
public final class ReplayJobs {
    private static final Logger LOG = LoggerFactory.getLogger(ReplayJobs.class);
    private static final String SCRATCH = "scratch";
    private static final int MAX_RETRIES = 2;

    /** A build holds an index of the keys, which a backup does not. */
    private static final long MIN_MEMORY_LIMIT = 1L << 30;

    private static final Duration POD_INTERVAL = Duration.ofSeconds(2);
    private static final Duration STORE_INTERVAL = Duration.ofSeconds(30);

    /** A lost node or store holds up the deletion of a restore for this long. */
    private static final Duration DELETION_TIMEOUT = Duration.ofMinutes(5);

    private final NamespaceLimit counting = new NamespaceLimit(1);
    private final KubernetesClient client;
    private final Install install;
    private final Destinations destinations;
    private final Clock clock;

    /** The caller owns the client. */
    public ReplayJobs(KubernetesClient client, Install install, Destinations destinations, Clock clock) {
        this.client = client;
        this.install = install;
        this.destinations = destinations;
        this.clock = clock;
    }

    static String destination(SourceRequest request) {
        return requireNonNull(request.object()).destination();
    }

    /** What a build is waiting for, or why it has failed. */
    public record JobState(RestorePhase phase, Reason reason, String message) {
        static JobState failed(ProblemException problem) {
            return new JobState(
                    RestorePhase.FAILED,
                    problem.reason(),
                    "the snapshot could not be built and stored: " + problem.userMessage());
        }

        /** Shows it in the status of a restore. */
        public void applyTo(RestoreStatusDraft draft) {
            if (phase == RestorePhase.FAILED) {
                draft.finish(phase, reason, "nothing was touched; " + message);
            } else {
                draft.transition(phase, reason, "nothing was touched yet; " + message);
            }
        }
    }

    /** Ensures that the Job exists, and returns what it cannot report itself. */
    public JobState follow(SourceRequest request) {
        WorkerJob desired = job(request);
        try {
            Job job = desired.resource(client).get();
            if (job == null
                    && !counting.tryRun(request.owner(), () -> createWithinLimit(request, desired))
                            .orElse(false)) {
                return new JobState(
                        RestorePhase.WAITING,
                        Reason.QUEUED,
                        "waiting to build the snapshot: a namespace has at most " + WorkerJob.MAX_PER_NAMESPACE
                                + " Jobs at a time");
            }
            if (job != null && WorkerJob.hasCondition(job, "Failed")) {
                return JobState.failed(desired.failure(client, job, destination(request), "failed"));
            }
            return new JobState(
                    RestorePhase.RESTORING,
                    Reason.RUNNING,
                    desired.text() + " builds the snapshot of revision "
                            + requireNonNull(request.replay()).revision() + desired.podProblem(client));
        } catch (ProblemException e) {
            return JobState.failed(e);
        }
    }

    private boolean createWithinLimit(SourceRequest request, WorkerJob desired) throws ProblemException {
        if (!desired.isWithinLimit(client)) {
            return false;
        }
        JobSettings settings = WorkerJob.settings(client, destination(request));
        Job job = desired.build(
                settings,
                install.pods().requiredImage(),
                DurationText.parse(request.timeout()),
                ReplayProcess.ARGUMENT,
                ReplayProcess.environment(request, "/" + SCRATCH));
        long memory = Math.max(MIN_MEMORY_LIMIT, SizeText.parse(settings.memory()));
        desired.create(
                client,
                job.edit()
                        .editSpec()
                        .withBackoffLimit(MAX_RETRIES)
                        .editTemplate()
                        .editSpec()
                        .addNewVolume()
                        .withName(SCRATCH)
                        .withNewEmptyDir()
                        .endEmptyDir()
                        .endVolume()
                        .editFirstContainer()
                        .addNewVolumeMount()
                        .withName(SCRATCH)
                        .withMountPath("/" + SCRATCH)
                        .endVolumeMount()
                        .editResources()
                        .addToLimits("memory", new Quantity(String.valueOf(memory)))
                        .endResources()
                        .endContainer()
                        .endSpec()
                        .endTemplate()
                        .endSpec()
                        .build());
        return true;
    }

    /** Deletes Job and snapshot of a restore that has ended or is being deleted. Returns when to try again, if that can help soon. */
    public Optional<Duration> cleanUp(EtcdRestore restore) {
        SourceRequest request = SourceRequest.of(restore);
        boolean mayStillWrite = !deleteJob(request);
        RestoreStatusDraft draft = RestoreStatusDraft.of(restore, clock);
        Optional<Duration> retry = Optional.of(POD_INTERVAL).filter(_ -> mayStillWrite);
        try {
            deleteSnapshots(request);
            if (!mayStillWrite) {
                draft.status()
                        .replay(ReplayReportBuilder.builder(requireNonNull(request.replay()))
                                .cleanupTime(clock.instant().truncatedTo(ChronoUnit.SECONDS))
                                .build());
            }
        } catch (ProblemException | IOException e) {
            ProblemException problem = Problems.of(e, Reason.OBJECT_NOT_FOUND);
            String left = BuiltSnapshots.directory(request) + " of destination " + destination(request)
                    + " could not be deleted";
            LOG.warn("{}: {}", left, problem.userMessage());
            // The store's own message may differ with every try.
            draft.warn(
                    left + " (" + problem.reason() + "), which is tried again until status.replay.cleanupTime is set");
            retry = Optional.of(STORE_INTERVAL).filter(_ -> problem.reason().meaning() != Reason.Meaning.FAILURE);
        }
        new RestoreStatusStore(client).write(restore, draft);
        return retry.filter(_ -> !restore.isMarkedForDeletion()
                || Instant.parse(restore.getMetadata().getDeletionTimestamp())
                        .plus(DELETION_TIMEOUT)
                        .isAfter(clock.instant()));
    }

    /** Deletes the Job, and returns whether its pods have ended. */
    public boolean deleteJob(SourceRequest request) {
        WorkerJob job = job(request);
        job.resource(client)
                .withPropagationPolicy(DeletionPropagation.BACKGROUND)
                .delete();
        return job.pods(client).allMatch(PodStartProblem::hasEnded);
    }

    /** Works also if the namespace may no longer use the destination. */
    public void deleteSnapshots(SourceRequest request) throws ProblemException, IOException {
        EtcdBackupDestination destination = client.resources(EtcdBackupDestination.class)
                .withName(destination(request))
                .get();
        if (destination == null) {
            throw new ProblemException(Reason.DESTINATION_NOT_FOUND, "the destination no longer exists");
        }
        try (OpenDestination open = destinations.open(destination);
                var _ = destinations.acquirePermit(open)) {
            new BuiltSnapshots(request, open).deleteAll();
        }
    }

    private WorkerJob job(SourceRequest request) {
        ObjectMeta subject = request.owner()
                .getMetadata()
                .edit()
                .withName(request.name())
                .withUid(request.uid())
                .build();
        return new WorkerJob("restore", subject, 1, install);
    }
}
