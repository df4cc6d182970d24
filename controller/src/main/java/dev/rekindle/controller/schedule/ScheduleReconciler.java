package dev.rekindle.controller.schedule;

import dev.rekindle.api.backup.EtcdBackup;
import dev.rekindle.api.schedule.Concurrency;
import dev.rekindle.api.schedule.EtcdBackupSchedule;
import dev.rekindle.api.schedule.EtcdBackupScheduleSpec;
import dev.rekindle.api.schedule.EtcdBackupScheduleStatus;
import dev.rekindle.api.schema.DurationText;
import dev.rekindle.backup.timetable.Timetable;
import dev.rekindle.controller.destination.Destinations;
import dev.rekindle.controller.schedule.Agenda.Memory;
import dev.rekindle.controller.schedule.OwnBackups.CopyOutlook;
import dev.rekindle.controller.schedule.ScheduleResources.ScheduleId;
import dev.rekindle.controller.status.Conditions;
import dev.rekindle.controller.status.ProblemException;
import dev.rekindle.controller.status.Problems.NamespaceRights;
import dev.rekindle.controller.status.Refusal;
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
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Reconciles EtcdBackupSchedules. Each pass starts from the live status and the existing backups. A backup's name
 * derives from its scheduled time, so restarted or overlapping controllers never take it twice.
 */
public final class ScheduleReconciler implements Reconciler<EtcdBackupSchedule> {
    private static final Logger LOG = LoggerFactory.getLogger(ScheduleReconciler.class);

    /** Limits how long a forward clock jump stays undetected, since it does not wake a timer. */
    private static final Duration LONGEST_SLEEP = Duration.ofMinutes(5);

    private static final Duration SHORTEST_SLEEP = Duration.ofMillis(100);
    private static final Duration SOON = Duration.ofSeconds(1);

    /** The retry delay after the API server rejects a backup. */
    private static final Duration REFUSAL_RETRY = Duration.ofMinutes(1);

    /** The shorter delay at first, while a user is probably fixing the cause. */
    private static final Duration EARLY_RETRY = Duration.ofSeconds(10);

    private static final Duration EARLY = Duration.ofMinutes(10);

    private final ScheduleResources resources;
    private final RetentionPass retention;
    private final InstantSource clock;
    private final SimpleInboundEventSource<EtcdBackupSchedule> backups = new SimpleInboundEventSource<>("backups");

    /** Creates the reconciler. The caller keeps ownership of the client. */
    public ScheduleReconciler(KubernetesClient client, Destinations destinations, InstantSource clock) {
        this.resources = new ScheduleResources(client);
        this.retention = new RetentionPass(client, resources, destinations, clock);
        this.clock = clock;
    }

    @Override
    public List<EventSource<?, EtcdBackupSchedule>> prepareEventSources(
            EventSourceContext<EtcdBackupSchedule> context) {
        return List.of(backups);
    }

    /** Triggers the schedule of a backup that has just finished, was just copied, or is being deleted. */
    public void heard(EtcdBackup backup) {
        boolean justOver = Optional.ofNullable(backup.getStatus()).stream()
                .flatMap(CopyOutlook::ends)
                .anyMatch(end -> end.isAfter(clock.instant().minus(LONGEST_SLEEP)));
        if (justOver || backup.getMetadata().getDeletionTimestamp() != null) {
            Marks.schedule(backup)
                    .ifPresent(name -> backups.propagateEvent(
                            new ResourceID(name, backup.getMetadata().getNamespace())));
        }
    }

    @Override
    public UpdateControl<EtcdBackupSchedule> reconcile(EtcdBackupSchedule seen, Context<EtcdBackupSchedule> context) {
        UpdateControl<EtcdBackupSchedule> nothing = UpdateControl.noUpdate();
        return look(seen.getMetadata().getNamespace(), seen.getMetadata().getName())
                .map(nothing::rescheduleAfter)
                .orElse(nothing);
    }

    /** Reconciles once. Returns the requeue delay, or empty to wait for an event. */
    Optional<Duration> look(String namespace, String name) {
        Optional<EtcdBackupSchedule> live = resources
                .live(namespace, name)
                .filter(schedule -> schedule.getMetadata().getDeletionTimestamp() == null);
        if (live.isEmpty()) {
            return Optional.empty();
        }
        try {
            return look(live.get());
        } catch (KubernetesClientException e) {
            if (e.getCode() == HttpURLConnection.HTTP_CONFLICT) {
                return Optional.of(SOON); // changed concurrently; read it again
            }
            throw e;
        }
    }

    private Optional<Duration> look(EtcdBackupSchedule schedule) {
        ScheduleId id = ScheduleId.of(schedule);
        OwnBackups own = resources.backups(id);
        if (doubts(id, own)) {
            return Optional.of(SOON);
        }
        Turn turn = turn(schedule, own);
        Optional<Duration> left = removeFailed(schedule, own);
        Optional<Duration> again = retention.run(turn.schedule(), own);
        return earlier(turn.again(), earlier(left, again));
    }

    /**
     * Annotates backups that were taken while the clock was ahead, since they occupy the time and name of a future run.
     * Returns whether there were any.
     */
    private boolean doubts(ScheduleId id, OwnBackups own) {
        Instant now = clock.instant().truncatedTo(ChronoUnit.SECONDS);
        List<OwnBackup> ahead = own.ahead(now);
        for (OwnBackup backup : ahead) {
            LOG.atWarn()
                    .addKeyValue("schedule", id)
                    .log(
                            "{} was taken while the clock was ahead; another backup will be taken at its scheduled time",
                            backup.name());
            resources.doubt(id, backup, now);
        }
        return !ahead.isEmpty();
    }

    /** Deletes failed backups beyond the history limit. Requeues after a conflict, which may not cause an event. */
    private Optional<Duration> removeFailed(EtcdBackupSchedule schedule, OwnBackups own) {
        ScheduleId id = ScheduleId.of(schedule);
        boolean done = true;
        int limit = schedule.getSpec().failedHistoryLimit();
        for (OwnBackup failed : own.failed().stream().skip(limit).toList()) {
            LOG.atInfo()
                    .addKeyValue("schedule", id)
                    .log("deleting failed backup {}: failedHistoryLimit", failed.name());
            done &= resources.delete(id, failed.name(), failed.read().version());
        }
        return done ? Optional.empty() : Optional.of(SOON);
    }

    /** The updated schedule and its requeue delay. */
    private record Turn(EtcdBackupSchedule schedule, Optional<Duration> again) {}

    private Turn turn(EtcdBackupSchedule schedule, OwnBackups own) {
        Instant now = clock.instant();
        var story = new ScheduleStory(schedule, own, now);
        EtcdBackupScheduleSpec spec = schedule.getSpec();
        Timetable timetable;
        try {
            timetable = SpecTimetable.of(spec.schedule(), spec.timeZone());
        } catch (ProblemException e) {
            return new Turn(resources.write(schedule, story.invalid(e)), Optional.empty());
        }
        if (spec.suspend()) {
            return new Turn(resources.write(schedule, story.suspended()), Optional.empty());
        }
        Memory memory = Memory.of(schedule, now);
        var situation = new Agenda.Situation(
                memory.countsFrom(),
                memory.handled(),
                spec.immediate() ? memory.beginning(schedule, now) : Optional.empty(),
                Optional.ofNullable(spec.startingDeadline()).map(DurationText::parse),
                own.taken(),
                spec.concurrency() == Concurrency.FORBID && !own.active().isEmpty());
        Agenda agenda = Agenda.of(timetable, situation, now);
        return switch (agenda.step()) {
            case Agenda.Step.Take(Instant time) ->
                take(schedule, ScheduleResources.newBackup(schedule, own, time), memory, agenda);
            case Agenda.Step.Rest(), Agenda.Step.Wait _ ->
                new Turn(resources.write(schedule, story.going(memory, agenda)), sleep(agenda, now));
        };
    }

    private Turn take(EtcdBackupSchedule schedule, EtcdBackup backup, Memory memory, Agenda agenda) {
        ScheduleId id = ScheduleId.of(schedule);
        String name = backup.getMetadata().getName();
        Instant now = clock.instant();
        try {
            switch (resources.create(id, backup)) {
                case DONE -> LOG.atInfo().addKeyValue("schedule", id).log("created {}", name);
                case THERE -> {}
                case TAKEN -> {
                    LOG.atWarn().addKeyValue("schedule", id).log("another EtcdBackup already has the name {}", name);
                    var missed = new Agenda.Missed.Newest(
                            OwnBackup.moment(backup),
                            "EtcdBackup/" + name + " already exists and does not belong to this schedule");
                    return write(
                            schedule,
                            memory,
                            new Agenda(
                                    agenda.step(),
                                    agenda.handled(),
                                    new Agenda.Missed(agenda.missed().count() + 1, Optional.of(missed)),
                                    agenda.next()));
                }
            }
        } catch (KubernetesClientException e) {
            if (!Refusal.isForAPerson(e)) {
                throw e;
            }
            var open = new Agenda(new Agenda.Step.Rest(), memory.countsFrom(), Agenda.Missed.NONE, agenda.next());
            var story = new ScheduleStory(schedule, resources.backups(id), now);
            EtcdBackupScheduleStatus status = story.refused(memory, open, refusal(name, e));
            if (!status.equals(schedule.getStatus())) {
                LOG.atWarn().addKeyValue("schedule", id).log("{}", status.message());
            }
            return new Turn(resources.write(schedule, status), Optional.of(untilRetry(status, now)));
        }
        return write(schedule, memory, agenda);
    }

    private static String refusal(String backup, KubernetesClientException answer) {
        return "EtcdBackup/" + backup + " was rejected and will be retried within a minute: "
                + NamespaceRights.missing(answer)
                        .map(ProblemException::sentence)
                        .orElseGet(() -> Refusal.said(answer));
    }

    /** Backs off if the rejection persists, because each retry lists the schedule's backups. */
    static Duration untilRetry(EtcdBackupScheduleStatus refused, Instant now) {
        return Conditions.holding(refused.conditions())
                        .filter(since -> since.lastTransitionTime().plus(EARLY).isBefore(now))
                        .isPresent()
                ? REFUSAL_RETRY
                : EARLY_RETRY;
    }

    private Turn write(EtcdBackupSchedule schedule, Memory memory, Agenda agenda) {
        Instant now = clock.instant();
        var story = new ScheduleStory(schedule, resources.backups(ScheduleId.of(schedule)), now);
        return new Turn(resources.write(schedule, story.going(memory, agenda)), sleep(agenda, now));
    }

    private static Optional<Duration> sleep(Agenda agenda, Instant now) {
        Duration left = agenda.next().map(time -> Duration.between(now, time)).orElse(LONGEST_SLEEP);
        Duration least = left.compareTo(SHORTEST_SLEEP) < 0 ? SHORTEST_SLEEP : left;
        return Optional.of(least.compareTo(LONGEST_SLEEP) < 0 ? least : LONGEST_SLEEP);
    }

    private static Optional<Duration> earlier(Optional<Duration> one, Optional<Duration> other) {
        return one.isPresent() && other.isPresent()
                ? Optional.of(one.get().compareTo(other.get()) < 0 ? one.get() : other.get())
                : one.or(() -> other);
    }
}
