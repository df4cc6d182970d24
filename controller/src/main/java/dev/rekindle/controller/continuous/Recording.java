package dev.rekindle.controller.continuous;

import dev.rekindle.api.Condition;
import dev.rekindle.api.Reason;
import dev.rekindle.api.backup.BackupSource;
import dev.rekindle.api.schedule.Continuous;
import dev.rekindle.api.schedule.ContinuousReport;
import dev.rekindle.api.schedule.EtcdBackupSchedule;
import dev.rekindle.api.schedule.ScheduledRun;
import dev.rekindle.api.schema.DurationText;
import dev.rekindle.backup.recorder.ContinuousBackup;
import dev.rekindle.backup.recorder.LogStatus;
import dev.rekindle.backup.recorder.RecorderOptions;
import dev.rekindle.controller.continuous.RecordingServices.Directory;
import dev.rekindle.controller.status.Conditions;
import dev.rekindle.controller.status.ProblemException;
import dev.rekindle.controller.status.Problems;
import dev.rekindle.controller.status.StatusText;
import dev.rekindle.repository.log.RestoreWindow;
import dev.rekindle.repository.log.StoredSegment;
import io.fabric8.kubernetes.client.KubernetesClientException;
import java.net.HttpURLConnection;
import java.time.Duration;
import java.time.Instant;
import java.util.Collections;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Keeps one schedule's recorder in line with its spec and access, takes its bases, and reports. One thread runs it. */
final class Recording implements AutoCloseable, ContinuousBackup.Listener {
    private static final Logger LOG = LoggerFactory.getLogger(Recording.class);

    /** Secrets and permissions cannot be watched. */
    private static final Duration ACCESS_INTERVAL = Duration.ofMinutes(1);

    private static final Duration RETRY_INTERVAL = Duration.ofSeconds(10);
    private static final Duration MAX_BASE_INTERVAL = Duration.ofMinutes(30);

    /** Gives the recorder time to find a backup that has just completed. */
    private static final Duration BASE_DELAY = Duration.ofSeconds(5);

    private final RecordingServices services;
    private final String key;
    private final String uid;
    private final LogUpkeep upkeep;
    private final UnrecordedLog unrecorded;
    private volatile boolean needsBase;

    private @Nullable Running running;
    private ProblemException obstacle = new ProblemException(Reason.PENDING, "the recording is starting");
    private List<Object> checkedInputs = List.of();
    private Instant checked = Instant.EPOCH;
    private Instant failed = Instant.EPOCH;
    private boolean restoring;
    private @Nullable ScheduledRun lastBackup;
    private Instant backupSeen = Instant.EPOCH;
    private Instant baseTaken = Instant.EPOCH;
    private Duration baseInterval = Duration.ZERO;
    private Optional<ProblemException> baseRefusal = Optional.empty();

    /** What a recorder cannot change while it runs. */
    private record Setup(
            SharedStores.Store store, Directory directory, BackupSource source, Duration window, long reservedBytes) {}

    private record Running(Setup setup, ContinuousBackup recorder, Instant since) {}

    Recording(RecordingServices services, EtcdBackupSchedule schedule) {
        this.services = services;
        this.key = schedule.getMetadata().getNamespace() + "/"
                + schedule.getMetadata().getName();
        this.uid = schedule.getMetadata().getUid();
        this.upkeep = new LogUpkeep(services, this::event);
        this.unrecorded = new UnrecordedLog(services);
        this.lastBackup = schedule.getStatus().lastSuccess();
    }

    static boolean concerns(EtcdBackupSchedule schedule) {
        return schedule.getStatus() != null
                && !schedule.isMarkedForDeletion()
                && schedule.getSpec().template().source().controlPlane() == null
                && (schedule.getSpec().continuous() != null
                        || schedule.getStatus().continuous() != null);
    }

    /** Returns the window of the spec, or else the last one in force. */
    static String window(EtcdBackupSchedule schedule) {
        return Optional.ofNullable(schedule.getSpec().continuous())
                .map(Continuous::window)
                .or(() -> Optional.ofNullable(schedule.getStatus().continuous()).map(ContinuousReport::window))
                .orElse("35d");
    }

    /** A clock that steps back must not stop the work. */
    static boolean hasPassed(Duration interval, Instant since, Instant now) {
        return now.isBefore(since) || !now.isBefore(since.plus(interval));
    }

    /** Does what is due. Returns false once the schedule or its log is gone. */
    boolean reconcile() {
        EtcdBackupSchedule schedule = services.caches().schedules().store().get(key);
        if (schedule == null || !uid.equals(schedule.getMetadata().getUid()) || !concerns(schedule)) {
            return false;
        }
        Instant now = services.clock().instant();
        try {
            followSpec(schedule, now);
            followBackups(schedule, now);
            upkeep.startIfDue(
                    schedule,
                    Optional.ofNullable(running)
                            .map(one -> one.recorder().status().window()),
                    now);
            if (hasPassed(RETRY_INTERVAL, failed, now)) {
                report(schedule, services.clock().instant());
            }
        } catch (RuntimeException e) {
            if (!(e instanceof KubernetesClientException api && api.getCode() == HttpURLConnection.HTTP_CONFLICT)) {
                failed = now;
                event(Problems.of(e, Reason.INTERNAL).userMessage());
            }
        }
        return true;
    }

    private void followSpec(EtcdBackupSchedule schedule, Instant now) {
        Directory directory = Directory.of(schedule);
        Optional<String> owner = services.owner(directory);
        boolean wasRestoring = restoring;
        restoring = services.restoring(
                        directory.namespace(), schedule.getSpec().template().source())
                .isPresent();
        if (wasRestoring && !restoring) {
            // Ends all back-offs.
            stop();
            baseInterval = Duration.ZERO;
        }
        List<Object> inputs = List.of(
                schedule.getSpec(),
                owner,
                restoring,
                services.claimed().contains(directory) && running == null,
                services.destination(schedule).map(one -> one.getMetadata().getResourceVersion()));
        if (inputs.equals(checkedInputs)
                && !hasPassed(running == null ? RETRY_INTERVAL : ACCESS_INTERVAL, checked, now)) {
            return;
        }
        checkedInputs = inputs;
        checked = now;
        try {
            requireWanted(schedule, owner);
            services.schedules().requireAdmitted(schedule);
            start(schedule, directory, now);
        } catch (ProblemException | KubernetesClientException e) {
            obstacle = Problems.of(e, Reason.BUCKET_NOT_FOUND);
            // An API server or pods that are away have taken no permission back.
            boolean isAway = obstacle.getCause() instanceof KubernetesClientException api
                    ? api.getCode() != HttpURLConnection.HTTP_FORBIDDEN
                    : obstacle.reason() == Reason.SOURCE_UNREACHABLE;
            if (running != null
                    && !(isAway
                            && running.setup()
                                    .equals(setup(schedule, running.setup().store())))) {
                stop();
            }
        }
    }

    private static void requireWanted(EtcdBackupSchedule schedule, Optional<String> owner) throws ProblemException {
        if (schedule.getSpec().continuous() == null) {
            throw new ProblemException(Reason.SUSPENDED, "spec.continuous is not set; the stored changes age out");
        }
        if (schedule.getSpec().suspend()) {
            throw new ProblemException(Reason.SUSPENDED, "no changes are recorded until spec.suspend is false");
        }
        if (owner.isPresent() && !owner.get().equals(schedule.getMetadata().getName())) {
            throw new ProblemException(
                    Reason.KEY_TAKEN,
                    "EtcdBackupSchedule/" + owner.get()
                            + " records into the same directory; remove spec.continuous from one of the two");
        }
    }

    private Setup setup(EtcdBackupSchedule schedule, SharedStores.Store store) {
        return new Setup(
                store,
                Directory.of(schedule),
                schedule.getSpec().template().source(),
                DurationText.parse(window(schedule)),
                services.reservedBytes(schedule));
    }

    /** Checks the access, and starts a recorder unless the right one runs. */
    private void start(EtcdBackupSchedule schedule, Directory directory, Instant now) throws ProblemException {
        SharedStores.Store store = services.stores().borrow(directory.destination(), directory.namespace());
        boolean started = false;
        try {
            Setup setup = setup(schedule, store);
            if (running != null && !running.setup().equals(setup)) {
                stop();
            }
            services.access(directory.namespace(), setup.source()).release().run();
            if (running == null) {
                var config = new ContinuousBackup.Config(
                        directory.log(store.open),
                        store.open.encoding(),
                        store.open.signer(),
                        () -> services.connect(directory.namespace(), setup.source()),
                        setup.window(),
                        setup.reservedBytes(),
                        RecorderOptions.DEFAULTS,
                        store.ownedSince(directory.namespace()));
                if (!services.claimed().add(directory)) {
                    throw new ProblemException(Reason.PENDING, "another schedule is storing its last changes");
                }
                running = new Running(setup, ContinuousBackup.start(config, this), now);
                started = true;
            }
        } finally {
            if (!started) {
                store.close();
            }
        }
    }

    private void followBackups(EtcdBackupSchedule schedule, Instant now) {
        if (running == null) {
            return;
        }
        if (!Objects.equals(lastBackup, schedule.getStatus().lastSuccess())) {
            lastBackup = schedule.getStatus().lastSuccess();
            backupSeen = now;
            running.recorder().backupCompleted();
        }
        if (needsBase && running.recorder().status().recording()) {
            needsBase = false;
        }
        if (!(needsBase || upkeep.needsBase.get())
                || restoring
                || !hasPassed(BASE_DELAY, backupSeen, now)
                || !hasPassed(baseInterval, baseTaken, now)) {
            return;
        }
        try {
            baseRefusal = Optional.empty();
            if (!services.schedules().backUpNow(schedule)) {
                return;
            }
            needsBase = false;
            upkeep.needsBase.set(false);
        } catch (KubernetesClientException e) {
            baseRefusal = Optional.of(new ProblemException(
                    Reason.BACKUP_REFUSED,
                    "the EtcdBackup for a base could not be created and will be retried: "
                            + Problems.ApiRejection.message(e),
                    e));
        }
        // Each new timeline asks at once, so an etcd that keeps breaking them needs a back-off here too.
        baseInterval = baseInterval.isZero() || hasPassed(MAX_BASE_INTERVAL.multipliedBy(2), baseTaken, now)
                ? RETRY_INTERVAL
                : Collections.min(List.of(baseInterval.multipliedBy(2), MAX_BASE_INTERVAL));
        baseTaken = now;
    }

    private void report(EtcdBackupSchedule schedule, Instant now) {
        ContinuousReport written = schedule.getStatus().continuous();
        String window = window(schedule);
        var conditions = new Conditions(
                schedule.getStatus().conditions(), schedule.getMetadata().getGeneration(), now);
        ContinuousReport next;
        Optional<ProblemException> problem;
        if (running == null) {
            Optional<RestoreWindow> left = upkeep.leftOf(schedule);
            if (left.filter(stored -> stored.segments() == 0).isPresent()) {
                services.schedules().reportRecording(schedule, null, Optional.empty());
                return;
            }
            next = ContinuousReports.stopped(
                    left.map(stored -> ContinuousReports.of(stored, window, now))
                            .orElseGet(() -> relisted(schedule, now)),
                    obstacle.userMessage(),
                    window,
                    now);
            problem = Optional.of(obstacle);
        } else {
            unrecorded.close();
            LogStatus status = running.recorder().status();
            if (!status.recording() && !hasPassed(BASE_DELAY, running.since(), now)) {
                return; // a restart is no outage
            }
            // A recorder that has not reached its store knows nothing of the window.
            next = status.window().equals(RestoreWindow.EMPTY)
                            && status.problem().isPresent()
                    ? ContinuousReports.stopped(written, status.problem().get(), window, now)
                    : ContinuousReports.of(status, window, now);
            problem = status.recording() ? upkeep.problem() : baseRefusal;
        }
        Condition plain = ContinuousReports.condition(next, conditions);
        Optional<Condition> condition = Optional.of(problem.map(one ->
                                conditions.condition(plain.type(), plain.status(), one.reason(), one.userMessage()))
                        .orElse(plain))
                .filter(_ -> schedule.getSpec().continuous() != null);
        if (ContinuousReports.isDue(written, next, now)
                || !state(conditions.before().stream()).equals(state(condition.stream()))) {
            services.schedules().reportRecording(schedule, next, condition);
        }
    }

    /** Returns the written report, with the times that the store has now if they are known. */
    private @Nullable ContinuousReport relisted(EtcdBackupSchedule schedule, Instant now) {
        ContinuousReport written = schedule.getStatus().continuous();
        return written == null
                        || obstacle.reason() == Reason.KEY_TAKEN
                        || schedule.getSpec().continuous() == null
                ? written
                : unrecorded
                        .window(Directory.of(schedule), now)
                        .map(stored -> ContinuousReports.withStored(written, stored))
                        .orElse(written);
    }

    private static List<String> state(Stream<Condition> conditions) {
        return conditions
                .filter(one -> one.type().equals(ContinuousReport.CONDITION))
                .map(one -> one.reason() + one.observedGeneration())
                .toList();
    }

    @Override
    public void baseNeeded(String why) {
        needsBase = true;
        event("a full backup is needed: " + why);
    }

    @Override
    public void event(String message) {
        LOG.atInfo().addKeyValue("schedule", key).log("continuous backup: {}", StatusText.truncate(message));
    }

    @Override
    public void storing(StoredSegment segment) {
        upkeep.trust(segment);
    }

    private void stop() {
        Running last = running;
        running = null;
        if (last != null) {
            try (var _ = last.setup().store()) {
                last.recorder().close();
            } finally {
                needsBase = false;
                services.claimed().remove(last.setup().directory());
            }
        }
    }

    @Override
    public void close() {
        try (upkeep;
                unrecorded) {
            stop();
            EtcdBackupSchedule schedule = services.caches().schedules().store().get(key);
            if (schedule != null && uid.equals(schedule.getMetadata().getUid())) {
                upkeep.copyLast(schedule, services.clock().instant());
            }
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
        }
    }
}
