package dev.rekindle.controller.restore.state;

import static java.util.Objects.requireNonNullElse;
import static java.util.Objects.requireNonNullElseGet;

import dev.rekindle.api.Condition;
import dev.rekindle.api.Reason;
import dev.rekindle.api.backup.SnapshotReport;
import dev.rekindle.api.backup.StoredObjectReport;
import dev.rekindle.api.drill.DrillRun;
import dev.rekindle.api.drill.EtcdRestoreDrillStatus;
import dev.rekindle.api.restore.AftermathReport;
import dev.rekindle.api.restore.AftermathReport.Restart;
import dev.rekindle.api.restore.EtcdRestore;
import dev.rekindle.api.restore.EtcdRestoreStatus;
import dev.rekindle.api.restore.PreflightReport;
import dev.rekindle.api.restore.ReplayReport;
import dev.rekindle.api.restore.RestorePhase;
import dev.rekindle.api.restore.RestoreTimings;
import dev.rekindle.api.restore.RestoredMember;
import dev.rekindle.api.restore.StagingReport;
import dev.rekindle.controller.restore.source.ChosenSnapshot;
import dev.rekindle.controller.restore.source.ChosenSnapshot.EtcdState;
import dev.rekindle.controller.status.Conditions;
import dev.rekindle.controller.status.StatusText;
import io.soabase.recordbuilder.core.RecordBuilder;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The next status of a restore. It starts as a copy of the stored one and is written as a whole. Not thread-safe. */
@RecordBuilder.Include({
    EtcdRestoreStatus.class,
    EtcdRestoreDrillStatus.class,
    DrillRun.class,
    AftermathReport.class,
    PreflightReport.class,
    ReplayReport.class,
    RestoredMember.class,
    RestoreTimings.class,
    StagingReport.class
})
public final class RestoreStatusDraft {
    /** The phases that have a deadline of their own. */
    private static final Set<RestorePhase> ENDING =
            Set.of(RestorePhase.ROLLING_BACK, RestorePhase.FAILED, RestorePhase.CANCELLED);

    /** The CRD's limits on the number and length of warnings. */
    private static final int MAX_WARNINGS = 64;

    private static final int MAX_WARNING_LENGTH = 1024;

    private final EtcdRestoreStatusBuilder status;
    private final long generation;
    private final Clock clock;

    private RestoreStatusDraft(EtcdRestoreStatusBuilder status, long generation, Clock clock) {
        this.status = status.observedGeneration(generation);
        this.generation = generation;
        this.clock = clock;
    }

    /** Starts from the restore's stored status. */
    public static RestoreStatusDraft of(EtcdRestore restore, Clock clock) {
        EtcdRestoreStatus stored =
                requireNonNullElseGet(restore.getStatus(), EtcdRestoreStatusBuilder.builder()::build);
        long generation = requireNonNullElse(restore.getMetadata().getGeneration(), 0L);
        var status = EtcdRestoreStatusBuilder.builder(stored);
        if (stored.startResourceVersion() == null) {
            status.startResourceVersion(restore.getMetadata().getResourceVersion());
        }
        return new RestoreStatusDraft(status, generation, clock);
    }

    /** Returns the mutable fields. Change phase, message and conditions only through {@link #transition} and {@link #finish}. */
    public EtcdRestoreStatusBuilder status() {
        return status;
    }

    /** Builds the status. */
    public EtcdRestoreStatus build() {
        boolean isIdle = Boolean.TRUE.equals(status.terminal()) && status.stepStartTime() == null;
        return isIdle
                ? EtcdRestoreStatusBuilder.builder(status.build())
                        .startResourceVersion(null)
                        .build()
                : status.build();
    }

    /** Sets the phase, reason and message of a restore that continues. */
    public void transition(RestorePhase phase, Reason reason, String message) {
        if (ENDING.contains(phase)) {
            if (phase != status.phase()) {
                endStep();
            }
            startStep();
        }
        status.startTime(startTime())
                .phase(phase)
                .message(StatusText.truncate(message))
                .conditions(conditions().progressing(reason, message));
    }

    /** Marks the restore as terminal. Only {@code COMPLETED} is a success, whatever the reason. */
    public void finish(RestorePhase phase, Reason reason, String message) {
        Instant start = startTime();
        Instant now = now();
        RestoreTimings before = status.timings();
        RestoreTimings timings = RestoreTimingsBuilder.builder()
                .localizeMilliseconds(before == null ? null : before.localizeMilliseconds())
                // An undo ends a restore for the second time, perhaps days later.
                .totalMilliseconds(requireNonNullElse(
                        before == null ? null : before.totalMilliseconds(),
                        Duration.between(start, now).toMillis()))
                .build();
        status.startTime(start)
                .phase(phase)
                .message(StatusText.truncate(message))
                .conditions(
                        phase == RestorePhase.COMPLETED
                                ? conditions().ready(reason, message)
                                : conditions().stalled(reason, message))
                .terminal(true)
                .queuePosition(null)
                .stepStartTime(null)
                .completionTime(now)
                .timings(timings);
    }

    /** Marks the conditions as valid for the current spec. {@code kubectl wait} ignores those of an earlier one. */
    public void confirmConditions() {
        status.conditions(status.conditions().stream()
                .map(one -> new Condition(
                        one.type(), one.status(), generation, one.lastTransitionTime(), one.reason(), one.message()))
                .toList());
    }

    /** Pins the snapshot and the token, which is null in a dry run. */
    public void pin(StoredObjectReport object, SnapshotReport snapshot, @Nullable String token) {
        status.object(object).snapshot(snapshot).token(token);
    }

    /** Puts a warning before those of the preflight, and does not repeat it. */
    public void warn(String warning) {
        PreflightReport report = Objects.requireNonNull(status.preflight());
        List<String> warnings = Stream.concat(
                        Stream.of(StatusText.truncate(warning, MAX_WARNING_LENGTH)), report.warnings().stream())
                .distinct()
                .limit(MAX_WARNINGS)
                .toList();
        status.preflight(
                PreflightReportBuilder.builder(report).warnings(warnings).build());
    }

    /** Returns whether the restore started more than {@code timeout} ago. */
    public boolean isOlderThan(Duration timeout) {
        Instant start = status.startTime();
        return start != null && clock.instant().isAfter(start.plus(timeout));
    }

    /** Returns whether the restore rolls back or cleans up. */
    public boolean isEnding() {
        return ENDING.contains(phase());
    }

    /** Starts the time of a rollback, a cleanup or work on the archives, unless it runs already. */
    public void startStep() {
        status.stepStartTime(requireNonNullElseGet(status.stepStartTime(), this::now));
    }

    public void endStep() {
        status.stepStartTime(null);
    }

    public boolean isStepOlderThan(Duration timeout) {
        Instant start = status.stepStartTime();
        return start != null && clock.instant().isAfter(start.plus(timeout));
    }

    /** Returns the current message. */
    public String message() {
        return String.valueOf(status.message());
    }

    public RestorePhase phase() {
        return requireNonNullElse(status.phase(), RestorePhase.RESTORING);
    }

    public Reason reason() {
        return status.conditions().stream()
                .findFirst()
                .map(Condition::reason)
                .flatMap(Reason::of)
                .orElse(Reason.INTERNAL);
    }

    private Instant startTime() {
        return requireNonNullElseGet(status.startTime(), this::now);
    }

    private Instant now() {
        return clock.instant().truncatedTo(ChronoUnit.SECONDS);
    }

    private Conditions conditions() {
        return new Conditions(status.conditions(), generation, clock.instant());
    }

    /**
     * Builds {@code status.aftermath} as the facts become known: data loss when the snapshot is chosen, the rest once the
     * restored cluster serves.
     */
    public static final class AftermathReports {
        private AftermathReports() {}

        /** Returns what follows from the choice of a snapshot. */
        public static AftermathReport chosen(ChosenSnapshot chosen) {
            SnapshotReport snapshot = chosen.snapshot();
            return AftermathReportBuilder.builder()
                    .lastSeenRevision(boxed(chosen.lastSeenRevision()))
                    .replacedRevision(chosen.replaced().map(EtcdState::revision).orElse(null))
                    .lostRevisions(boxed(chosen.lostRevisions()))
                    .lostSince(chosen.takenAt()
                            .map(time -> time.truncatedTo(ChronoUnit.SECONDS))
                            .orElse(null))
                    .revisionBump(chosen.bump())
                    .authEnabled(snapshot.authEnabled())
                    .alarms(snapshot.alarms())
                    .build();
        }

        private static @Nullable Long boxed(OptionalLong value) {
            return value.isPresent() ? value.getAsLong() : null;
        }

        /** Adds the cluster ID that an init container reported. */
        public static @Nullable AftermathReport withClusterId(@Nullable AftermathReport before, String clusterId) {
            return before == null || before.clusterId() != null
                    ? before
                    : AftermathReportBuilder.builder(before)
                            .clusterId(clusterId)
                            .build();
        }

        /** Adds what a verified member reported. */
        public static AftermathReport withVerifiedMember(
                @Nullable AftermathReport before, long clusterId, long revision) {
            var report = before == null ? AftermathReportBuilder.builder() : AftermathReportBuilder.builder(before);
            return report.clusterId(Long.toHexString(clusterId))
                    .revision(revision)
                    .build();
        }

        /** Sets the revision at which the old etcd serves again, or removes it. */
        public static AftermathReport withRolledBackRevision(
                @Nullable AftermathReport before, @Nullable Long revision) {
            var report = before == null ? AftermathReportBuilder.builder() : AftermathReportBuilder.builder(before);
            return report.rolledBackRevision(revision).build();
        }

        /** Replaces the clients to restart with those of an undo, which cannot raise the old data's revision. */
        public static @Nullable AftermathReport undone(@Nullable AftermathReport before) {
            return before == null
                    ? null
                    : AftermathReportBuilder.builder(before)
                            .restart(
                                    List.of(
                                            new Restart(
                                                    "all clients that watch or cache this etcd",
                                                    "the undo sets the revision back, so those that saw the restored data would wait for events that never arrive")))
                            .build();
        }

        /** Limits the advice to restart clients to those that the restore has not restarted. */
        public static @Nullable AftermathReport withRestartedClients(@Nullable AftermathReport before) {
            return before == null || before.restart().isEmpty()
                    ? before
                    : AftermathReportBuilder.builder(before)
                            .restart(List.of(new Restart(
                                    "clients that watch this etcd and are not in spec.clients",
                                    before.restart().getFirst().why())))
                            .build();
        }

        /** Adds the state of the guard and the clients to restart. */
        public static @Nullable AftermathReport completed(@Nullable AftermathReport before, boolean guarded) {
            if (before == null) {
                return null;
            }
            var restart = new ArrayList<Restart>();
            boolean bumped = Optional.ofNullable(before.revisionBump()).orElse(0L) > 0;
            restart.add(new Restart(
                    "clients that watch this etcd",
                    bumped
                            ? "they may have cached writes that the restore discarded; their watches fail with 'compacted' and"
                                    + " they relist; restart any that do not"
                            : "the revision was not bumped, so they would wait for events that never arrive, or miss"
                                    + " new ones"));
            restart.add(new Restart(
                    "kube-apiserver, kube-controller-manager and kube-scheduler, if this etcd backs a Kubernetes cluster",
                    "their caches hold stale objects and revisions"));
            return AftermathReportBuilder.builder(before)
                    .guarded(guarded)
                    .restart(restart)
                    .build();
        }
    }
}
