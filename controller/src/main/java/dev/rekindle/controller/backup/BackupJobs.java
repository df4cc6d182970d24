package dev.rekindle.controller.backup;

import dev.rekindle.api.backup.BackupAttempt;
import dev.rekindle.api.backup.EtcdBackup;
import dev.rekindle.api.destination.JobSettings;
import dev.rekindle.controller.backup.BackupStatuses.BackupId;
import dev.rekindle.controller.kube.Install;
import dev.rekindle.controller.kube.NamespaceLimit;
import dev.rekindle.controller.status.ProblemException;
import io.fabric8.kubernetes.api.model.DeletionPropagation;
import io.fabric8.kubernetes.api.model.batch.v1.Job;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientException;
import java.net.HttpURLConnection;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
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
        WorkerJob desired = job(live, AttemptHistory.lastNumber(live) + 1);
        try {
            Job job = desired.resource(client).get();
            if (job == null) {
                return counting.tryRun(live, () -> createWithinLimit(live, desired))
                        .orElse(LOCK_RETRY);
            }
            if (WorkerJob.hasCondition(job, "Complete")) {
                LOG.atWarn()
                        .addKeyValue("backup", id)
                        .log(
                                "Job {} found nothing to do: another attempt was running, or the clock of its node differs from the controller's",
                                desired.name());
                desired.resource(client)
                        .withPropagationPolicy(DeletionPropagation.BACKGROUND)
                        .delete();
                return LONG_REQUEUE;
            }
            if (WorkerJob.hasCondition(job, "Failed")) {
                throw desired.failure(client, job, destination(live), "failed before its attempt started");
            }
            reportWaiting(live, desired.text() + " is starting" + desired.podProblem(client));
            return isNew(job) ? SHORT_REQUEUE : LONG_REQUEUE;
        } catch (ProblemException problem) {
            LOG.atWarn().addKeyValue("backup", id).log("{}", problem.userMessage());
            services.statuses().write(id, now -> isStillNext(now, desired) ? failed(now, problem) : now);
            return SHORT_REQUEUE;
        }
    }

    /** Checks the Job of a silent attempt. Returns the requeue delay, or empty if the attempt is lost. */
    private Optional<Duration> checkOpenAttempt(EtcdBackup live, BackupAttempt open) {
        WorkerJob started = job(live, open.number());
        Job job = started.resource(client).get();
        if (job != null && WorkerJob.hasCondition(job, "Failed")) {
            ProblemException problem = started.failure(client, job, destination(live), "failed during its attempt");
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
                .filter(_ -> job != null && !WorkerJob.hasCondition(job, "Complete") && isRecent(live, open));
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

    /** Deletes a Job that has not started its attempt. A running one stops by itself when it sees the deletion. */
    void end(EtcdBackup live) {
        try {
            job(live, AttemptHistory.lastNumber(live) + 1)
                    .resource(client)
                    .withPropagationPolicy(DeletionPropagation.BACKGROUND)
                    .delete();
        } catch (KubernetesClientException e) {
            if (e.getCode() != HttpURLConnection.HTTP_NOT_FOUND) {
                throw e;
            }
        }
    }

    private WorkerJob job(EtcdBackup live, int attempt) {
        return new WorkerJob("backup", live.getMetadata(), attempt, install);
    }

    private Duration createWithinLimit(EtcdBackup live, WorkerJob desired) throws ProblemException {
        if (desired.isWithinLimit(client)) {
            create(live, desired);
            return SHORT_REQUEUE;
        }
        services.statuses()
                .write(
                        BackupId.of(live),
                        now -> isStillNext(now, desired)
                                ? services.transitions(now).queuedBehindJobs(WorkerJob.MAX_PER_NAMESPACE)
                                : now);
        return LONG_REQUEUE;
    }

    /** Creates the Job and starts the timeout, since the pod may never run. */
    private void create(EtcdBackup live, WorkerJob desired) throws ProblemException {
        BackupId id = BackupId.of(live);
        String image = install.pods().requiredImage();
        JobSettings settings = WorkerJob.settings(client, destination(live));
        EtcdBackup updated =
                reportWaiting(live, desired.text() + " is being created").orElse(live);
        Instant now = services.now();
        Duration left = Duration.between(
                now, AttemptHistory.attemptDeadline(updated.getSpec(), BackupStatuses.of(updated), now));
        desired.create(
                client, desired.build(settings, image, left, BackupProcess.ARGUMENT, BackupProcess.environment(id)));
        LOG.atInfo().addKeyValue("backup", id).log("created Job {}", desired.name());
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

    private boolean isStillNext(EtcdBackup now, WorkerJob desired) {
        return AttemptHistory.lastNumber(now) + 1 == desired.attempt()
                && services.decide(now) instanceof BackupDecision.Attempt;
    }

    private boolean isNew(Job job) {
        return Instant.parse(job.getMetadata().getCreationTimestamp())
                .isAfter(services.now().minus(STARTUP_PERIOD));
    }

    private static String destination(EtcdBackup backup) {
        return backup.getSpec().destination().name();
    }
}
