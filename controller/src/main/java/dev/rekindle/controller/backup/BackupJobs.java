package dev.rekindle.controller.backup;

import dev.rekindle.api.Reason;
import dev.rekindle.api.backup.BackupAttempt;
import dev.rekindle.api.backup.EtcdBackup;
import dev.rekindle.api.destination.EtcdBackupDestination;
import dev.rekindle.api.destination.JobSettings;
import dev.rekindle.controller.backup.BackupJob.JobEnd;
import dev.rekindle.controller.kube.Install;
import dev.rekindle.controller.kube.NamespaceLimit;
import dev.rekindle.controller.kube.Pages;
import dev.rekindle.controller.kube.PodTrouble;
import dev.rekindle.controller.status.ProblemException;
import dev.rekindle.controller.status.Refusal;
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
    private static final Duration SOON = Duration.ofSeconds(2);
    private static final Duration COUNTED = Duration.ofMillis(500);
    private static final Duration LATER = Duration.ofSeconds(15);
    private static final Duration LOST_NODE = Duration.ofMinutes(5);
    private static final Duration STARTS_WITHIN = Duration.ofMinutes(2);

    /** Jobs run in the install namespace, so the quota of the backup's namespace does not limit them. */
    private static final int PER_NAMESPACE = 8;

    /** One thread at a time counts and creates the Jobs of a namespace. */
    private final NamespaceLimit counting = new NamespaceLimit(1);

    private final KubernetesClient client;
    private final Install install;
    private final BackupTools tools;

    BackupJobs(KubernetesClient client, Install install, BackupTools tools) {
        this.client = client;
        this.install = install;
        this.tools = tools;
    }

    /** Ensures that a Job exists for the next attempt and reports what it waits for. Returns the requeue delay. */
    Duration see(EtcdBackup live) {
        BackupId id = BackupId.of(live);
        Optional<Duration> busy = Attempts.open(live).flatMap(open -> seeOpen(live, open));
        if (busy.isPresent()) {
            return busy.get();
        }
        BackupJob wanted = job(live, Attempts.lastNumber(live) + 1);
        try {
            Job job = resource(wanted).get();
            if (job == null) {
                return counting.tryRun(live, () -> createInTurn(live, wanted)).orElse(COUNTED);
            }
            if (has(job, "Complete")) {
                LOG.atWarn()
                        .addKeyValue("backup", id)
                        .log(
                                "Job {} found nothing to do: another attempt was running, or the clock of its node differs from the controller's",
                                wanted.name());
                resource(wanted)
                        .withPropagationPolicy(DeletionPropagation.BACKGROUND)
                        .delete();
                return LATER;
            }
            if (has(job, "Failed")) {
                throw problem(wanted, job, "failed before its attempt started");
            }
            say(
                    live,
                    "Job " + install.namespace() + "/" + wanted.name() + " is starting"
                            + trouble(wanted).map(trouble -> ": " + trouble).orElse(""));
            return isNew(job) ? SOON : LATER;
        } catch (ProblemException problem) {
            LOG.atWarn().addKeyValue("backup", id).log("{}", problem.sentence());
            tools.statuses().write(id, now -> isStillNext(now, wanted) ? failed(now, problem) : now);
            return SOON;
        }
    }

    /** Checks the Job of a silent attempt. Returns the requeue delay, or empty if the attempt is lost. */
    private Optional<Duration> seeOpen(EtcdBackup live, BackupAttempt open) {
        BackupJob begun = job(live, open.number());
        Job job = resource(begun).get();
        if (job != null && has(job, "Failed")) {
            ProblemException problem = problem(begun, job, "failed during its attempt");
            LOG.atWarn().addKeyValue("backup", BackupId.of(live)).log("{}", problem.sentence());
            tools.statuses()
                    .write(
                            BackupId.of(live),
                            now -> Attempts.isOpen(now, begun.attempt())
                                    ? tools.transitions(now).retryingOrFailed(problem, tools.pace())
                                    : now);
            return Optional.of(SOON);
        }
        return Optional.of(LATER).filter(_ -> job != null && !has(job, "Complete") && isRecent(live, open));
    }

    /**
     * Returns whether the last heartbeat is recent. The Job may use another clock and API server, so a short silence
     * means nothing while Kubernetes reports it as running. A long silence means a lost node.
     */
    private boolean isRecent(EtcdBackup live, BackupAttempt open) {
        return !NextStep.heard(BackupStatuses.of(live), open).plus(LOST_NODE).isBefore(tools.now());
    }

    private static boolean has(Job job, String condition) {
        return job.getStatus() != null
                && Optional.ofNullable(job.getStatus().getConditions()).orElse(List.of()).stream()
                        .anyMatch(one -> condition.equals(one.getType()) && "True".equals(one.getStatus()));
    }

    /** Deletes a Job that has not started its attempt. A running one stops by itself when it sees the deletion. */
    void end(EtcdBackup live) {
        try {
            resource(job(live, Attempts.lastNumber(live) + 1))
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

    private Duration createInTurn(EtcdBackup live, BackupJob wanted) throws ProblemException {
        long active = Pages.of(client.batch()
                        .v1()
                        .jobs()
                        .inNamespace(install.namespace())
                        .withLabel(BackupJob.NAMESPACE_LABEL, live.getMetadata().getNamespace()))
                .filter(job -> !has(job, "Complete") && !has(job, "Failed"))
                .count();
        if (active < PER_NAMESPACE) {
            create(live, wanted);
            return SOON;
        }
        tools.statuses()
                .write(
                        BackupId.of(live),
                        now -> isStillNext(now, wanted) ? tools.transitions(now).queuedBehindJobs(PER_NAMESPACE) : now);
        return LATER;
    }

    /** Creates the Job and starts the timeout, since the pod may never run. */
    private void create(EtcdBackup live, BackupJob wanted) throws ProblemException {
        BackupId id = BackupId.of(live);
        String image = install.pods().requiredImage();
        JobSettings settings = Optional.ofNullable(client.resources(EtcdBackupDestination.class)
                        .withName(live.getSpec().destination().name())
                        .get())
                .flatMap(
                        destination -> Optional.ofNullable(destination.getSpec().jobs()))
                .orElse(JobSettings.USUAL);
        EtcdBackup told = say(live, "Job " + install.namespace() + "/" + wanted.name() + " is being created")
                .orElse(live);
        Instant now = tools.now();
        Duration left = Duration.between(now, Attempts.limit(told.getSpec(), BackupStatuses.of(told), now));
        try {
            client.resource(wanted.object(settings, image, left)).create();
            LOG.atInfo().addKeyValue("backup", id).log("created Job {}", wanted.name());
        } catch (KubernetesClientException e) {
            if (e.getCode() == HttpURLConnection.HTTP_CONFLICT) {
                return; // another controller was faster
            }
            if (!Refusal.isForAPerson(e)) {
                throw e;
            }
            throw new ProblemException(
                    Reason.JOB_FAILED,
                    "the API server rejected Job " + install.namespace() + "/" + wanted.name() + ": " + Refusal.said(e),
                    e);
        }
    }

    private Optional<EtcdBackup> say(EtcdBackup live, String message) {
        return tools.statuses()
                .write(
                        BackupId.of(live),
                        now -> Attempts.lastNumber(now) != Attempts.lastNumber(live)
                                        || message.equals(BackupStatuses.of(now).message())
                                ? now
                                : tools.transitions(now).awaited(message));
    }

    /** Records the failure as an attempt, so that it counts and the next Job gets a new name. */
    private EtcdBackup failed(EtcdBackup now, ProblemException problem) {
        return tools.transitions(tools.transitions(now).begun()).retryingOrFailed(problem, tools.pace());
    }

    private boolean isStillNext(EtcdBackup now, BackupJob wanted) {
        return Attempts.lastNumber(now) + 1 == wanted.attempt() && tools.nextStep(now) instanceof NextStep.Attempt;
    }

    private boolean isNew(Job job) {
        return Instant.parse(job.getMetadata().getCreationTimestamp())
                .isAfter(tools.now().minus(STARTS_WITHIN));
    }

    private ProblemException problem(BackupJob ours, Job job, String when) {
        JobEnd end = JobEnd.of(
                job,
                pods(ours).findFirst(),
                ours.backup().getSpec().destination().name());
        return new ProblemException(
                end.reason(), "Job " + install.namespace() + "/" + ours.name() + " " + when + ": " + end.message());
    }

    private Optional<String> trouble(BackupJob wanted) {
        return pods(wanted)
                .flatMap(pod -> PodTrouble.of(pod, BackupJob.CONTAINER).map(PodTrouble::message).stream())
                .findFirst();
    }

    private Stream<Pod> pods(BackupJob wanted) {
        return client
                .pods()
                .inNamespace(install.namespace())
                .withLabels(wanted.labels())
                .withLabel("batch.kubernetes.io/job-name", wanted.name())
                .list()
                .getItems()
                .stream();
    }

    private ScalableResource<Job> resource(BackupJob wanted) {
        return client.batch().v1().jobs().inNamespace(install.namespace()).withName(wanted.name());
    }
}
