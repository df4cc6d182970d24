package dev.rekindle.controller.schedule;

import dev.rekindle.api.Condition;
import dev.rekindle.api.backup.EtcdBackup;
import dev.rekindle.api.schedule.Concurrency;
import dev.rekindle.api.schedule.ContinuousReport;
import dev.rekindle.api.schedule.EtcdBackupSchedule;
import dev.rekindle.api.schedule.EtcdBackupScheduleSpec;
import dev.rekindle.api.schedule.EtcdBackupScheduleStatus;
import dev.rekindle.api.schema.DurationText;
import dev.rekindle.controller.admission.AdmissionPolicies;
import dev.rekindle.controller.destination.Destinations;
import dev.rekindle.controller.schedule.ScheduleDecision.ScheduleCursor;
import dev.rekindle.controller.schedule.ScheduledBackup.ScheduleLabels;
import dev.rekindle.controller.schedule.ScheduledBackups.CopySummary;
import dev.rekindle.controller.status.Conditions;
import dev.rekindle.controller.status.ProblemException;
import dev.rekindle.controller.status.Problems.ApiRejection;
import dev.rekindle.controller.status.Problems.NamespacePermissions;
import dev.rekindle.timetable.Timetable;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientException;
import io.javaoperatorsdk.operator.api.reconciler.Context;
import io.javaoperatorsdk.operator.api.reconciler.EventSourceContext;
import io.javaoperatorsdk.operator.api.reconciler.Reconciler;
import io.javaoperatorsdk.operator.api.reconciler.UpdateControl;
import io.javaoperatorsdk.operator.processing.event.ResourceID;
import io.javaoperatorsdk.operator.processing.event.source.EventSource;
import io.javaoperatorsdk.operator.processing.event.source.inbound.SimpleInboundEventSource;
import java.net.HttpURLConnection;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Reconciles EtcdBackupSchedules. Each pass starts from the live status and the existing backups. A backup's name
 * derives from its scheduled time, so restarted or overlapping controllers never take it twice.
 */
public final class ScheduleReconciler implements Reconciler<EtcdBackupSchedule> {
    private static final Logger LOG = LoggerFactory.getLogger(ScheduleReconciler.class);

    /** Limits how long a forward clock jump stays undetected, since it does not wake a timer. */
    private static final Duration MAX_SLEEP = Duration.ofMinutes(5);

    private static final Duration MIN_SLEEP = Duration.ofMillis(100);
    private static final Duration CONFLICT_RETRY = Duration.ofSeconds(1);

    /** The retry delay after the API server rejects a backup. */
    private static final Duration REFUSAL_RETRY = Duration.ofMinutes(1);

    /** The shorter delay at first, while a user is probably fixing the cause. */
    private static final Duration EARLY_RETRY = Duration.ofSeconds(10);

    private static final Duration EARLY = Duration.ofMinutes(10);

    private final KubernetesClient client;
    private final ScheduleClient resources;
    private final RetentionPass retention;
    private final VolumeRoom room;
    private final ScheduledDrill drill;
    private final InstantSource clock;
    private final SimpleInboundEventSource<EtcdBackupSchedule> backups = new SimpleInboundEventSource<>("backups");

    /** Creates the reconciler. The caller keeps ownership of the client. */
    public ScheduleReconciler(KubernetesClient client, Destinations destinations, InstantSource clock) {
        this.client = client;
        this.resources = new ScheduleClient(client);
        this.retention = new RetentionPass(client, resources, destinations, clock);
        this.room = new VolumeRoom(client, resources, destinations, retention, clock);
        this.drill = new ScheduledDrill(client);
        this.clock = clock;
    }

    @Override
    public List<EventSource<?, EtcdBackupSchedule>> prepareEventSources(
            EventSourceContext<EtcdBackupSchedule> context) {
        return List.of(backups);
    }

    /** Triggers the schedule of a backup that has just finished, was just copied, lacks room, or is being deleted. */
    public void onBackupEvent(EtcdBackup backup) {
        boolean justFinished = Optional.ofNullable(backup.getStatus()).stream()
                .flatMap(CopySummary::endTimes)
                .anyMatch(end -> end.isAfter(clock.instant().minus(MAX_SLEEP)));
        if (justFinished
                || VolumeRoom.foundFull(backup).isPresent()
                || backup.getMetadata().getDeletionTimestamp() != null) {
            ScheduleLabels.schedule(backup)
                    .ifPresent(name -> backups.propagateEvent(
                            new ResourceID(name, backup.getMetadata().getNamespace())));
        }
    }

    /** Creates a backup outside the timetable. Returns false if one is running or due anyway. */
    public boolean backUpNow(EtcdBackupSchedule schedule) {
        ScheduleId id = ScheduleId.of(schedule);
        EtcdBackupScheduleStatus status = schedule.getStatus();
        Instant now = clock.instant().truncatedTo(ChronoUnit.SECONDS);
        if (!AdmissionPolicies.isAdmitted(schedule)
                || !status.active().isEmpty()
                || (status.nextScheduleTime() != null
                        && !status.nextScheduleTime().isAfter(now))) {
            return false;
        }
        ScheduledBackups own = resources.backups(id);
        boolean created = own.active().isEmpty()
                && resources.create(id, ScheduleClient.newBackup(schedule, own, now))
                        == ScheduleClient.Creation.CREATED;
        backups.propagateEvent(ResourceID.fromResource(schedule));
        return created;
    }

    /** Fails for a new or changed spec while the policy that checks its author is not enforced. */
    public void requireAdmitted(EtcdBackupSchedule schedule) throws ProblemException {
        if (!AdmissionPolicies.isAdmitted(schedule)) {
            AdmissionPolicies.require(client, "the schedule's source", "schedule-access");
        }
    }

    /** Writes {@code status.continuous} and its condition. Throws if the schedule has changed since it was read. */
    public void reportRecording(
            EtcdBackupSchedule read, @Nullable ContinuousReport report, Optional<Condition> condition) {
        resources.writeStatusOnce(read, ScheduleStatusTransitions.withRecording(read.getStatus(), report, condition));
    }

    @Override
    public UpdateControl<EtcdBackupSchedule> reconcile(EtcdBackupSchedule seen, Context<EtcdBackupSchedule> context) {
        UpdateControl<EtcdBackupSchedule> nothing = UpdateControl.noUpdate();
        return reconcileOnce(
                        seen.getMetadata().getNamespace(), seen.getMetadata().getName())
                .map(nothing::rescheduleAfter)
                .orElse(nothing);
    }

    /** Reconciles once. Returns the requeue delay, or empty to wait for an event. */
    Optional<Duration> reconcileOnce(String namespace, String name) {
        Optional<EtcdBackupSchedule> live = resources
                .live(namespace, name)
                .filter(schedule -> schedule.getMetadata().getDeletionTimestamp() == null)
                // The nodes run the control plane's schedule and write its status.
                .filter(schedule -> schedule.getSpec().template().source().controlPlane() == null);
        if (live.isEmpty()) {
            return Optional.empty();
        }
        try {
            return refuseUnchecked(live.get())
                    .or(() -> earlier(drill.reconcile(live.get()), reconcileOnce(live.get())));
        } catch (KubernetesClientException e) {
            if (e.getCode() == HttpURLConnection.HTTP_CONFLICT) {
                return Optional.of(CONFLICT_RETRY); // changed concurrently; read it again
            }
            throw e;
        }
    }

    /** Returns the delay until the next check if the schedule has to wait for its policy. */
    private Optional<Duration> refuseUnchecked(EtcdBackupSchedule schedule) {
        try {
            requireAdmitted(schedule);
            return Optional.empty();
        } catch (ProblemException e) {
            Instant now = clock.instant();
            var status = new ScheduleStatusTransitions(schedule, resources.backups(ScheduleId.of(schedule)), now)
                    .unchecked(e);
            resources.writeStatus(schedule, status);
            return Optional.of(untilRetry(status, now));
        }
    }

    private Optional<Duration> reconcileOnce(EtcdBackupSchedule schedule) {
        ScheduleId id = ScheduleId.of(schedule);
        ScheduledBackups own = resources.backups(id);
        if (annotateFutureBackups(id, own)) {
            return Optional.of(CONFLICT_RETRY);
        }
        SchedulingResult advance = advance(room.makeForRetry(schedule, own), own);
        if (!RoomNote.of(advance.schedule()).equals(RoomNote.of(schedule))) {
            return Optional.of(CONFLICT_RETRY); // room was made, so the list of backups is stale
        }
        Optional<Duration> left = removeFailed(schedule, own);
        Optional<Duration> again = retention.run(advance.schedule(), own);
        return earlier(advance.requeueAfter(), earlier(left, again));
    }

    /**
     * Annotates backups that were taken while the clock was ahead, since they occupy the time and name of a future run.
     * Returns whether there were any.
     */
    private boolean annotateFutureBackups(ScheduleId id, ScheduledBackups own) {
        Instant now = clock.instant().truncatedTo(ChronoUnit.SECONDS);
        List<ScheduledBackup> ahead = own.withFutureTimes(now);
        for (ScheduledBackup backup : ahead) {
            LOG.atWarn()
                    .addKeyValue("schedule", id)
                    .log(
                            "{} was taken while the clock was ahead; another backup will be taken at its scheduled time",
                            backup.name());
            resources.annotateTakenBefore(id, backup, now);
        }
        return !ahead.isEmpty();
    }

    /** Deletes failed backups beyond the history limit. Requeues after a conflict, which may not cause an event. */
    private Optional<Duration> removeFailed(EtcdBackupSchedule schedule, ScheduledBackups own) {
        ScheduleId id = ScheduleId.of(schedule);
        boolean done = true;
        int limit = schedule.getSpec().failedHistoryLimit();
        for (ScheduledBackup failed : own.failed().stream().skip(limit).toList()) {
            LOG.atInfo()
                    .addKeyValue("schedule", id)
                    .log("deleting failed backup {}: failedHistoryLimit", failed.name());
            done &= resources.delete(id, failed.name(), failed.metadata().version());
        }
        return done ? Optional.empty() : Optional.of(CONFLICT_RETRY);
    }

    /** The updated schedule and its requeue delay. */
    private record SchedulingResult(EtcdBackupSchedule schedule, Optional<Duration> requeueAfter) {}

    private SchedulingResult advance(EtcdBackupSchedule schedule, ScheduledBackups own) {
        Instant now = clock.instant();
        var transitions = new ScheduleStatusTransitions(schedule, own, now);
        EtcdBackupScheduleSpec spec = schedule.getSpec();
        Timetable timetable;
        try {
            timetable = SpecTimetable.of(spec.schedule(), spec.timeZone());
        } catch (ProblemException e) {
            return new SchedulingResult(resources.writeStatus(schedule, transitions.invalid(e)), Optional.empty());
        }
        if (spec.suspend()) {
            return new SchedulingResult(resources.writeStatus(schedule, transitions.suspended()), Optional.empty());
        }
        ScheduleCursor cursor = ScheduleCursor.of(schedule, now);
        var state = new ScheduleDecision.ScheduleState(
                cursor.countsFrom(),
                cursor.handled(),
                spec.immediate() ? cursor.immediateFrom(schedule, now) : Optional.empty(),
                Optional.ofNullable(spec.startingDeadline()).map(DurationText::parse),
                own.taken(),
                spec.concurrency() == Concurrency.FORBID && !own.active().isEmpty());
        ScheduleDecision decision = ScheduleDecision.of(timetable, state, now);
        return switch (decision.step()) {
            case ScheduleDecision.Step.Take(Instant time) ->
                createBackup(
                        room.make(schedule, own, time),
                        ScheduleClient.newBackup(schedule, own, time),
                        cursor,
                        decision);
            case ScheduleDecision.Step.Idle(), ScheduleDecision.Step.Wait _ ->
                new SchedulingResult(
                        resources.writeStatus(schedule, transitions.running(cursor, decision)), sleep(decision, now));
        };
    }

    private SchedulingResult createBackup(
            EtcdBackupSchedule schedule, EtcdBackup backup, ScheduleCursor cursor, ScheduleDecision decision) {
        ScheduleId id = ScheduleId.of(schedule);
        String name = backup.getMetadata().getName();
        Instant now = clock.instant();
        try {
            switch (resources.create(id, backup)) {
                case CREATED -> LOG.atInfo().addKeyValue("schedule", id).log("created {}", name);
                case ALREADY_EXISTS -> {}
                case NAME_CONFLICT -> {
                    LOG.atWarn().addKeyValue("schedule", id).log("another EtcdBackup already has the name {}", name);
                    var missed = new ScheduleDecision.Missed.Newest(
                            ScheduledBackup.scheduledTime(backup),
                            "EtcdBackup/" + name + " already exists and does not belong to this schedule");
                    return write(
                            schedule,
                            cursor,
                            new ScheduleDecision(
                                    decision.step(),
                                    decision.handled(),
                                    new ScheduleDecision.Missed(
                                            decision.missed().count() + 1, Optional.of(missed)),
                                    decision.next()));
                }
            }
        } catch (KubernetesClientException e) {
            if (!ApiRejection.needsUserAction(e)) {
                throw e;
            }
            var open = new ScheduleDecision(
                    new ScheduleDecision.Step.Idle(),
                    cursor.countsFrom(),
                    ScheduleDecision.Missed.NONE,
                    decision.next());
            var transitions = new ScheduleStatusTransitions(schedule, resources.backups(id), now);
            EtcdBackupScheduleStatus status = transitions.refused(cursor, open, refusal(name, e));
            if (!status.equals(schedule.getStatus())) {
                LOG.atWarn().addKeyValue("schedule", id).log("{}", status.message());
            }
            return new SchedulingResult(resources.writeStatus(schedule, status), Optional.of(untilRetry(status, now)));
        }
        return write(schedule, cursor, decision);
    }

    private static String refusal(String backup, KubernetesClientException failure) {
        return "EtcdBackup/" + backup + " was rejected and will be retried within a minute: "
                + NamespacePermissions.missing(failure)
                        .map(ProblemException::userMessage)
                        .orElseGet(() -> ApiRejection.message(failure));
    }

    /** Backs off if the rejection persists, because each retry lists the schedule's backups. */
    static Duration untilRetry(EtcdBackupScheduleStatus refused, Instant now) {
        return Conditions.active(refused.conditions())
                        .filter(since -> since.lastTransitionTime().plus(EARLY).isBefore(now))
                        .isPresent()
                ? REFUSAL_RETRY
                : EARLY_RETRY;
    }

    private SchedulingResult write(EtcdBackupSchedule schedule, ScheduleCursor cursor, ScheduleDecision decision) {
        Instant now = clock.instant();
        var transitions = new ScheduleStatusTransitions(schedule, resources.backups(ScheduleId.of(schedule)), now);
        return new SchedulingResult(
                resources.writeStatus(schedule, transitions.running(cursor, decision)), sleep(decision, now));
    }

    private static Optional<Duration> sleep(ScheduleDecision decision, Instant now) {
        Duration left = decision.next().map(time -> Duration.between(now, time)).orElse(MAX_SLEEP);
        Duration least = left.compareTo(MIN_SLEEP) < 0 ? MIN_SLEEP : left;
        return Optional.of(least.compareTo(MAX_SLEEP) < 0 ? least : MAX_SLEEP);
    }

    private static Optional<Duration> earlier(Optional<Duration> one, Optional<Duration> other) {
        return one.isPresent() && other.isPresent()
                ? Optional.of(one.get().compareTo(other.get()) < 0 ? one.get() : other.get())
                : one.or(() -> other);
    }
}
