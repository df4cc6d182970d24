package dev.rekindle.controller.backup;

import dev.rekindle.api.Reason;
import dev.rekindle.api.backup.BackupAttempt;
import dev.rekindle.api.backup.EtcdBackup;
import dev.rekindle.api.destination.EtcdBackupDestination;
import dev.rekindle.api.destination.JobSettings;
import dev.rekindle.controller.backup.BackupJob.JobFailure;
import dev.rekindle.controller.backup.BackupStatuses.BackupId;
import dev.rekindle.controller.kube.Install;
import dev.rekindle.controller.kube.NamespaceLimit;
import dev.rekindle.controller.kube.PagedList;
import dev.rekindle.controller.kube.PodStartProblem;
import dev.rekindle.controller.status.ProblemException;
import dev.rekindle.controller.status.Problems.ApiRejection;
import io.fabric8.kubernetes.api.model.DeletionPropagation;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.batch.v1.Job;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientException;
import io.fabric8.kubernetes.client.dsl.ScalableResource;
import java.net.HttpURLConnection;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Runs backup attempts in Jobs. A Job writes the status itself; this class creates the Job and records failures that
 * the Job cannot report.
 */
final class BackupJobs {
    private static final Logger LOG = LoggerFactory.getLogger(BackupJobs.class);
    private static final Duration SHORT_REQUEUE = Duration.ofSeconds(2);
    private static final Duration LOCK_RETRY = Duration.ofMillis(500);
    private static final Duration LONG_REQUEUE = Duration.ofSeconds(15);
    private static final Duration LOST_NODE_TIMEOUT = Duration.ofMinutes(5);
    private static final Duration STARTUP_PERIOD = Duration.ofMinutes(2);

    /** Jobs run in the install namespace, so the quota of the backup's namespace does not limit them. */
    private static final int MAX_PER_NAMESPACE = 8;

    /** One thread at a time counts and creates the Jobs of a namespace. */
    private final NamespaceLimit counting = new NamespaceLimit(1);

    private final KubernetesClient client;
    private final Install install;
    private final BackupServices services;

    BackupJobs(KubernetesClient client, Install install, BackupServices services) {
        this.client = client;
        this.install = install;
        this.services = services;
    }

    /** Ensures that a Job exists for the next attempt and reports what it waits for. Returns the requeue delay. */
    Duration reconcile(EtcdBackup live) {
        BackupId id = BackupId.of(live);
        Optional<Duration> busy = AttemptHistory.open(live).flatMap(open -> checkOpenAttempt(live, open));
        if (busy.isPresent()) {
            return busy.get();
        }
        BackupJob desired = job(live, AttemptHistory.lastNumber(live) + 1);
        try {
            Job job = resource(desired).get();
            if (job == null) {
                return counting.tryRun(live, () -> createWithinLimit(live, desired))
                        .orElse(LOCK_RETRY);
            }
            if (hasCondition(job, "Complete")) {
                LOG.atWarn()
                        .addKeyValue("backup", id)
                        .log(
                                "Job {} found nothing to do: another attempt was running, or the clock of its node differs from the controller's",
                                desired.name());
                resource(desired)
                        .withPropagationPolicy(DeletionPropagation.BACKGROUND)
                        .delete();
                return LONG_REQUEUE;
            }
            if (hasCondition(job, "Failed")) {
                throw problem(desired, job, "failed before its attempt started");
            }
            reportWaiting(
                    live,
                    "Job " + install.namespace() + "/" + desired.name() + " is starting"
                            + podProblem(desired)
                                    .map(podProblem -> ": " + podProblem)
                                    .orElse(""));
            return isNew(job) ? SHORT_REQUEUE : LONG_REQUEUE;
        } catch (ProblemException problem) {
            LOG.atWarn().addKeyValue("backup", id).log("{}", problem.userMessage());
            services.statuses().write(id, now -> isStillNext(now, desired) ? failed(now, problem) : now);
            return SHORT_REQUEUE;
        }
    }

    /** Checks the Job of a silent attempt. Returns the requeue delay, or empty if the attempt is lost. */
    private Optional<Duration> checkOpenAttempt(EtcdBackup live, BackupAttempt open) {
        BackupJob started = job(live, open.number());
        Job job = resource(started).get();
        if (job != null && hasCondition(job, "Failed")) {
            ProblemException problem = problem(started, job, "failed during its attempt");
            LOG.atWarn().addKeyValue("backup", BackupId.of(live)).log("{}", problem.userMessage());
            services.statuses()
                    .write(
                            BackupId.of(live),
                            now -> AttemptHistory.isOpen(now, started.attempt())
                                    ? services.transitions(now).retryingOrFailed(problem, services.intervals())
                                    : now);
            return Optional.of(SHORT_REQUEUE);
        }
        return Optional.of(LONG_REQUEUE)
                .filter(_ -> job != null && !hasCondition(job, "Complete") && isRecent(live, open));
    }

    /**
     * Returns whether the last heartbeat is recent. The Job may use another clock and API server, so a short silence
     * means nothing while Kubernetes reports it as running. A long silence means a lost node.
     */
    private boolean isRecent(EtcdBackup live, BackupAttempt open) {
        return !BackupDecision.lastHeartbeat(BackupStatuses.of(live), open)
                .plus(LOST_NODE_TIMEOUT)
                .isBefore(services.now());
    }

    private static boolean hasCondition(Job job, String condition) {
        return job.getStatus() != null
                && Optional.ofNullable(job.getStatus().getConditions()).orElse(List.of()).stream()
                        .anyMatch(one -> condition.equals(one.getType()) && "True".equals(one.getStatus()));
    }

    /** Deletes a Job that has not started its attempt. A running one stops by itself when it sees the deletion. */
    void end(EtcdBackup live) {
        try {
            resource(job(live, AttemptHistory.lastNumber(live) + 1))
                    .withPropagationPolicy(DeletionPropagation.BACKGROUND)
                    .delete();
        } catch (KubernetesClientException e) {
            if (e.getCode() != HttpURLConnection.HTTP_NOT_FOUND) {
                throw e;
            }
        }
    }

    private BackupJob job(EtcdBackup live, int attempt) {
        return new BackupJob(live, attempt, install, install.pods().environment());
    }

    private Duration createWithinLimit(EtcdBackup live, BackupJob desired) throws ProblemException {
        long active = PagedList.of(client.batch()
                        .v1()
                        .jobs()
                        .inNamespace(install.namespace())
                        .withLabel(BackupJob.NAMESPACE_LABEL, live.getMetadata().getNamespace()))
                .filter(job -> !hasCondition(job, "Complete") && !hasCondition(job, "Failed"))
                .count();
        if (active < MAX_PER_NAMESPACE) {
            create(live, desired);
            return SHORT_REQUEUE;
        }
        services.statuses()
                .write(
                        BackupId.of(live),
                        now -> isStillNext(now, desired)
                                ? services.transitions(now).queuedBehindJobs(MAX_PER_NAMESPACE)
                                : now);
        return LONG_REQUEUE;
    }

    /** Creates the Job and starts the timeout, since the pod may never run. */
    private void create(EtcdBackup live, BackupJob desired) throws ProblemException {
        BackupId id = BackupId.of(live);
        String image = install.pods().requiredImage();
        JobSettings settings = Optional.ofNullable(client.resources(EtcdBackupDestination.class)
                        .withName(live.getSpec().destination().name())
                        .get())
                .flatMap(
                        destination -> Optional.ofNullable(destination.getSpec().jobs()))
                .orElse(JobSettings.USUAL);
        EtcdBackup updated = reportWaiting(
                        live, "Job " + install.namespace() + "/" + desired.name() + " is being created")
                .orElse(live);
        Instant now = services.now();
        Duration left = Duration.between(
                now, AttemptHistory.attemptDeadline(updated.getSpec(), BackupStatuses.of(updated), now));
        try {
            client.resource(desired.build(settings, image, left)).create();
            LOG.atInfo().addKeyValue("backup", id).log("created Job {}", desired.name());
        } catch (KubernetesClientException e) {
            if (e.getCode() == HttpURLConnection.HTTP_CONFLICT) {
                return; // another controller was faster
            }
            if (!ApiRejection.needsUserAction(e)) {
                throw e;
            }
            throw new ProblemException(
                    Reason.JOB_FAILED,
                    "the API server rejected Job " + install.namespace() + "/" + desired.name() + ": "
                            + ApiRejection.message(e),
                    e);
        }
    }

    private Optional<EtcdBackup> reportWaiting(EtcdBackup live, String message) {
        return services.statuses()
                .write(
                        BackupId.of(live),
                        now -> AttemptHistory.lastNumber(now) != AttemptHistory.lastNumber(live)
                                        || message.equals(BackupStatuses.of(now).message())
                                ? now
                                : services.transitions(now).waitingForJob(message));
    }

    /** Records the failure as an attempt, so that it counts and the next Job gets a new name. */
    private EtcdBackup failed(EtcdBackup now, ProblemException problem) {
        return services.transitions(services.transitions(now).started())
                .retryingOrFailed(problem, services.intervals());
    }

    private boolean isStillNext(EtcdBackup now, BackupJob desired) {
        return AttemptHistory.lastNumber(now) + 1 == desired.attempt()
                && services.decide(now) instanceof BackupDecision.Attempt;
    }

    private boolean isNew(Job job) {
        return Instant.parse(job.getMetadata().getCreationTimestamp())
                .isAfter(services.now().minus(STARTUP_PERIOD));
    }

    private ProblemException problem(BackupJob ours, Job job, String when) {
        JobFailure end = JobFailure.of(
                job,
                pods(ours).findFirst(),
                ours.backup().getSpec().destination().name());
        return new ProblemException(
                end.reason(), "Job " + install.namespace() + "/" + ours.name() + " " + when + ": " + end.message());
    }

    private Optional<String> podProblem(BackupJob desired) {
        return pods(desired)
                .flatMap(pod -> PodStartProblem.of(pod, BackupJob.CONTAINER).map(PodStartProblem::message).stream())
                .findFirst();
    }

    private Stream<Pod> pods(BackupJob desired) {
        return client
                .pods()
                .inNamespace(install.namespace())
                .withLabels(desired.labels())
                .withLabel("batch.kubernetes.io/job-name", desired.name())
                .list()
                .getItems()
                .stream();
    }

    private ScalableResource<Job> resource(BackupJob desired) {
        return client.batch().v1().jobs().inNamespace(install.namespace()).withName(desired.name());
    }
}
