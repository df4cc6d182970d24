package dev.rekindle.controller.drill;

import static java.util.Objects.requireNonNull;

import dev.rekindle.api.Condition;
import dev.rekindle.api.Reason;
import dev.rekindle.api.drill.DrillReason;
import dev.rekindle.api.drill.DrillResult;
import dev.rekindle.api.drill.DrillRun;
import dev.rekindle.api.drill.DrillRun.Step;
import dev.rekindle.api.drill.EtcdRestoreDrill;
import dev.rekindle.api.drill.EtcdRestoreDrillStatus;
import dev.rekindle.api.drill.EtcdRestoreDrillStatus.Pinned;
import dev.rekindle.api.restore.RestorePhase;
import dev.rekindle.api.restore.RestoreSource;
import dev.rekindle.api.schema.DurationText;
import dev.rekindle.common.names.MetadataKeys;
import dev.rekindle.controller.admission.AdmissionPolicies;
import dev.rekindle.controller.destination.Destinations;
import dev.rekindle.controller.drill.DrillPods.BlockedException;
import dev.rekindle.controller.kube.Install;
import dev.rekindle.controller.kube.StatusWriter;
import dev.rekindle.controller.kube.UnknownEnumValues;
import dev.rekindle.controller.restore.injection.LocalizeContainer.LocalizeImages;
import dev.rekindle.controller.restore.replay.ReplayJobs;
import dev.rekindle.controller.restore.source.ChosenSnapshot;
import dev.rekindle.controller.restore.source.SnapshotSources;
import dev.rekindle.controller.restore.source.SourceRequest;
import dev.rekindle.controller.restore.state.DrillRunBuilder;
import dev.rekindle.controller.restore.state.InjectedPod;
import dev.rekindle.controller.status.ProblemException;
import dev.rekindle.controller.status.Problems;
import dev.rekindle.controller.status.RecordedTime;
import dev.rekindle.controller.status.StatusText;
import dev.rekindle.repository.select.RefusalException;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientException;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Takes a run from the choice of its snapshot to its cleanup. Each call starts from the stored status, so any controller can continue. */
final class DrillRunner {
    private static final Logger LOG = LoggerFactory.getLogger(DrillRunner.class);
    private static final String LOOKUP = "the backup is found";
    private static final String WARNING = "warning";

    /** A run has at most 32 steps, and 16 of them may be the user's checks. */
    private static final int MAX_WARNINGS = 5;

    /** A lost node or store holds up other drills for this long. */
    private static final Duration CLEANUP_TIMEOUT = Duration.ofMinutes(5);

    private final KubernetesClient client;
    private final SnapshotSources sources;
    private final ReplayJobs jobs;
    private final DrillPods pods;
    private final DrillEvidence evidence;
    private final Clock clock;

    DrillRunner(
            KubernetesClient client,
            Install install,
            Optional<LocalizeImages> images,
            Destinations destinations,
            Clock clock) {
        this.client = client;
        this.clock = clock;
        this.evidence = new DrillEvidence(client, destinations);
        this.sources = new SnapshotSources(client, destinations);
        this.jobs = new ReplayJobs(client, install, destinations, clock);
        this.pods = new DrillPods(client, install, images, sources, clock);
    }

    /** Returns the status that starts a run, or that says why none starts. Creates nothing. */
    EtcdRestoreDrillStatus plan(EtcdRestoreDrill drill) {
        Instant start = clock.instant().truncatedTo(ChronoUnit.MILLIS);
        var statuses = new DrillStatuses(drill, start);
        var run = DrillRunBuilder.builder().startTime(start);
        var status = statuses.running("starting").active(run.build());
        try {
            requireEnabled(drill.getMetadata().getNamespace());
            AdmissionPolicies.requireDrillAccessChecked(client);
            SourceRequest request = SourceRequest.of(DrillStatuses.copy(drill, status.build()));
            UnknownEnumValues.requireKnownSpec(drill);
            ChosenSnapshot chosen = sources.find(request, Optional.empty());
            status.cluster(chosen.origin()
                            .flatMap(ChosenSnapshot.SnapshotOrigin::cluster)
                            .filter(name -> name.matches("[a-z0-9][-.a-z0-9]{0,252}"))
                            .orElse(null))
                    .pinned(new Pinned(
                            request.uid(),
                            chosen.object(),
                            chosen.snapshot(),
                            chosen.replay().orElse(null)));
            pods.create(pods.build(DrillStatuses.copy(drill, status.build())), true);
            run.destination(chosen.object().destination())
                    .backup(chosen.object().key())
                    .dataAtRiskSeconds(chosen.takenAt()
                            .map(taken -> Math.max(
                                    0,
                                    Math.ceilDiv(Duration.between(taken, start).toMillis(), 1000)))
                            .orElse(null))
                    .steps(lookupSteps(Duration.between(start, clock.instant()), chosen.warnings()));
            return status.active(run.build()).build();
        } catch (BlockedException e) {
            return statuses.with(Condition.STALLED, e.reason, String.valueOf(e.getMessage()))
                    .build();
        } catch (ProblemException | RuntimeException e) {
            ProblemException problem = problem(e);
            run.steps(List.of(new Step(LOOKUP, DrillResult.FAILED, null, null)));
            // Damage that changes the size or version shows before any pod. The run becomes active so that its bytes
            // are checked.
            Optional<SnapshotSources.Location> changed = problem.reason() == Reason.OBJECT_CHANGED
                    ? sources.locate(SourceRequest.of(DrillStatuses.copy(drill, status.build())))
                    : Optional.empty();
            changed.ifPresent(backup -> run.destination(backup.destination()).backup(backup.key()));
            return changed.isPresent()
                    ? status.active(PodOutcome.failed(run.build(), problem.reason(), problem.userMessage(), start))
                            .build()
                    : notStarted(statuses, run.build(), problem);
        }
    }

    /** A step's message is short, so each further warning gets a step of its own. */
    private static List<Step> lookupSteps(Duration took, List<String> warnings) {
        List<String> texts = warnings.stream()
                .map(warning -> StatusText.truncate(warning, StatusText.MAX_WORD_LENGTH))
                .toList();
        var steps = new ArrayList<Step>();
        steps.add(new Step(
                LOOKUP, DrillResult.PASSED, Math.max(0, took.toMillis()), texts.isEmpty() ? null : texts.getFirst()));
        texts.stream()
                .limit(MAX_WARNINGS)
                .skip(1)
                .forEach(text -> steps.add(new Step(WARNING, DrillResult.PASSED, 0L, text)));
        if (texts.size() > MAX_WARNINGS) {
            String rest = (texts.size() - MAX_WARNINGS) + " more, which the dry run of a restore shows";
            steps.add(new Step(WARNING, DrillResult.PASSED, 0L, rest));
        }
        return steps;
    }

    private void requireEnabled(String namespace) throws ProblemException {
        if (!"enabled"
                .equals(client.namespaces()
                        .withName(namespace)
                        .require()
                        .getMetadata()
                        .getLabels()
                        .get(MetadataKeys.RESTORE_LABEL))) {
            throw new ProblemException(
                    Reason.NAMESPACE_NOT_ENABLED,
                    "restores are not enabled in namespace " + namespace + "; run: kubectl label namespace " + namespace
                            + " " + MetadataKeys.RESTORE_LABEL + "=enabled");
        }
    }

    /** A drill that waits here holds up no other. */
    private static EtcdRestoreDrillStatus notStarted(DrillStatuses statuses, DrillRun run, ProblemException problem) {
        EtcdRestoreDrill drill = statuses.drill();
        Reason reason = problem.reason();
        if (reason == Reason.NAMESPACE_NOT_ENABLED || reason == Reason.POLICY_MISSING) {
            return statuses.with(Condition.STALLED, reason, problem.userMessage())
                    .build();
        }
        if (reason.meaning() == Reason.Meaning.PROGRESS || hasNoBackupYet(drill, problem)) {
            return statuses.with(
                            Condition.RECONCILING,
                            DrillReason.WAITING_FOR_BACKUP,
                            "waiting for a backup: " + problem.userMessage())
                    .build();
        }
        boolean persists = drill.getStatus().conditions().stream()
                        .anyMatch(one -> one.reason().equals(reason.toString()))
                && isOverdue(drill, requireNonNull(drill.getStatus().nextScheduleTime()), statuses.now());
        if (reason.meaning() == Reason.Meaning.RETRIED && !persists) {
            return statuses.with(Condition.RECONCILING, reason, problem.userMessage())
                    .build();
        }
        return statuses.finished(PodOutcome.failed(run, reason, problem.userMessage(), statuses.now()));
    }

    /** Backups that are gone after a drill has passed are a failure. */
    private static boolean hasNoBackupYet(EtcdRestoreDrill drill, ProblemException problem) {
        RestoreSource source = drill.getSpec().source();
        boolean wantsNewest = (source.latest() != null && source.latest().before() == null)
                || (source.pointInTime() != null
                        && source.pointInTime().time() == null
                        && source.pointInTime().revision() == null);
        return wantsNewest
                && drill.getStatus().lastSuccess() == null
                && (problem.reason() == Reason.BACKUP_NOT_FOUND
                        || problem.reason() == Reason.EMPTY_KEYSPACE
                        || (problem.getCause() instanceof RefusalException refusal
                                && refusal.kind() == RefusalException.Kind.NOT_RECORDED));
    }

    /** Does the next piece of the active run. The result is stored before the pod that shows it is deleted. */
    void advance(EtcdRestoreDrill drill) {
        DrillRun run = requireNonNull(drill.getStatus().active());
        if (run.result() != null) {
            finish(drill, run);
            return;
        }
        Instant now = clock.instant();
        try {
            run = drill.isMarkedForDeletion()
                    ? PodOutcome.failed(run, Reason.CANCELLED, "the drill was deleted", now)
                    : follow(drill, run, now);
        } catch (BlockedException e) {
            run = retried(drill, run, e.reason, String.valueOf(e.getMessage()), now);
        } catch (ProblemException | RuntimeException e) {
            ProblemException problem = problem(e);
            run = problem.reason().meaning() == Reason.Meaning.FAILURE
                    ? PodOutcome.failed(run, problem.reason(), problem.userMessage(), now)
                    : retried(drill, run, problem.reason(), problem.userMessage(), now);
        }
        if (run.result() == null && isOverdue(drill, run.startTime(), now)) {
            run = PodOutcome.timedOut(run, now);
        }
        StatusWriter.once(
                client,
                drill,
                new DrillStatuses(drill, now)
                        .running(run.result() == null ? String.valueOf(run.message()) : "cleaning up")
                        .active(run)
                        .build());
    }

    private static DrillRun retried(EtcdRestoreDrill drill, DrillRun run, Object reason, String message, Instant now) {
        return isOverdue(drill, run.startTime(), now)
                ? PodOutcome.failed(run, reason, message, now)
                : PodOutcome.inProgress(run, message);
    }

    private static boolean isOverdue(EtcdRestoreDrill drill, Instant since, Instant now) {
        return new RecordedTime(since)
                .remaining(DurationText.parse(drill.getSpec().timeout()), now)
                .isZero();
    }

    private DrillRun follow(EtcdRestoreDrill drill, DrillRun run, Instant now)
            throws ProblemException, BlockedException {
        SourceRequest request = SourceRequest.of(drill);
        if (request.isBuilding()) {
            ReplayJobs.JobState job = jobs.follow(request);
            return job.phase() == RestorePhase.FAILED
                    ? PodOutcome.failed(run, job.reason(), job.message(), now)
                    : PodOutcome.inProgress(run, job.message());
        }
        Pod pod = pods.resource(request).get();
        if (pod == null) {
            Pod wanted = pods.build(drill);
            pods.ensureTicket(drill, wanted);
            pods.create(wanted, false);
            return PodOutcome.inProgress(run, "pod " + wanted.getMetadata().getName() + " is starting");
        }
        DrillRun observed = new PodOutcome(pod, requireNonNull(request.snapshot()), run, now).observe();
        if (observed.result() == null && !InjectedPod.isDone(pod)) {
            pods.ensureTicket(drill, pod);
        }
        return observed;
    }

    private void finish(EtcdRestoreDrill drill, DrillRun run) {
        SourceRequest request = SourceRequest.of(drill);
        var deletions = new LinkedHashMap<String, Callable<Boolean>>();
        deletions.put("pod " + request.name() + " or its Secret", () -> pods.delete(drill));
        if (request.needsCleanup()) {
            deletions.put("the built snapshot in restores/" + request.uid() + "/ of the change log", () -> {
                boolean ended = jobs.deleteJob(request);
                jobs.deleteSnapshots(request);
                return ended;
            });
        }
        var left = new StringBuilder();
        boolean retry = false;
        for (var deletion : deletions.entrySet()) {
            try {
                if (!deletion.getValue().call()) {
                    throw new ProblemException(Reason.DELETING, "a pod does not stop; check its node");
                }
            } catch (Exception e) {
                ProblemException problem = problem(e);
                retry |= problem.reason().meaning() != Reason.Meaning.FAILURE;
                left.append("; ")
                        .append(deletion.getKey())
                        .append(" may remain: ")
                        .append(problem.userMessage());
            }
        }
        if (retry
                && new RecordedTime(requireNonNull(run.completionTime()))
                        .remaining(CLEANUP_TIMEOUT, clock.instant())
                        .isPositive()) {
            return;
        }
        DrillRun recorded = evidence.record(drill, run).orElse(null);
        if (recorded == null) {
            return;
        }
        DrillRun ended = DrillRunBuilder.builder(recorded)
                .message(StatusText.truncate(recorded.message() + left))
                .build();
        StatusWriter.once(client, drill, new DrillStatuses(drill, clock.instant()).finished(ended));
        LOG.info(
                "drill {}/{}: {}: {}",
                drill.getMetadata().getNamespace(),
                drill.getMetadata().getName(),
                ended.result(),
                ended.message());
    }

    void close() {
        evidence.cancel();
    }

    private static ProblemException problem(Exception failure) {
        if (failure instanceof RuntimeException && !(failure instanceof KubernetesClientException)) {
            LOG.error("a drill hit an internal error", failure);
        }
        return Problems.of(failure, Reason.OBJECT_NOT_FOUND);
    }
}
