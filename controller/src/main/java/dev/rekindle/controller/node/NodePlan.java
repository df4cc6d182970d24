package dev.rekindle.controller.node;

import dev.rekindle.api.backup.MemberComparison;
import dev.rekindle.api.schedule.EtcdBackupSchedule;
import dev.rekindle.api.schedule.EtcdBackupScheduleSpec;
import dev.rekindle.api.schedule.Retention;
import dev.rekindle.api.schema.DurationText;
import dev.rekindle.backup.BackupOptions;
import dev.rekindle.backup.keep.KeepPlan;
import dev.rekindle.controller.drill.CheckProcess;
import dev.rekindle.controller.kube.UnknownEnumValues;
import dev.rekindle.controller.schedule.SpecRetention;
import dev.rekindle.controller.schedule.SpecTimetable;
import dev.rekindle.controller.status.ProblemException;
import dev.rekindle.repository.retention.RetentionPolicy;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneId;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Translates the schedule into what one node does. */
final class NodePlan {
    private NodePlan() {}

    /** Returns the node's plan with the last requests. If the schedule is deleted or invalid, the last one stays: the defaults might keep fewer backups. */
    static KeepPlan of(ApiState api, String node, KeepPlan last, Instant now) {
        Optional<EtcdBackupScheduleSpec> valid =
                api.schedule().filter(schedule -> defect(schedule).isEmpty()).map(EtcdBackupSchedule::getSpec);
        if (valid.isEmpty()) {
            return last;
        }
        EtcdBackupScheduleSpec spec = valid.get();
        ZoneId zone = ZoneId.of(spec.timeZone());
        boolean suspended =
                spec.suspend() || !api.select(spec.template().source()).contains(node);
        Instant countsFrom = last.schedule()
                .filter(same -> same.cron().equals(spec.schedule())
                        && same.zone().equals(zone)
                        && same.suspended() == suspended)
                .map(KeepPlan.Schedule::countsFrom)
                .orElse(now);
        var schedule = new KeepPlan.Schedule(
                spec.schedule(),
                zone,
                suspended,
                countsFrom,
                policy(spec, spec.retention()),
                options(spec.template().memberComparison(), spec.template().timeout()));
        Optional<Duration> window =
                Optional.ofNullable(spec.continuous()).map(continuous -> DurationText.parse(continuous.window()));
        return new KeepPlan(
                Optional.of(schedule),
                last.requests(),
                window.filter(_ -> !suspended),
                window.or(last::logWindow),
                Optional.ofNullable(spec.drill())
                        .filter(_ -> !suspended)
                        .map(drill -> new KeepPlan.Drills(
                                SpecTimetable.drillCron(drill, node),
                                zone,
                                drill.checks().stream()
                                        .map(CheckProcess::dataCheck)
                                        .toList())));
    }

    /** Returns why the nodes cannot follow a schedule. */
    static Optional<ProblemException> defect(EtcdBackupSchedule schedule) {
        try {
            UnknownEnumValues.requireKnownSpec(schedule);
            var _ = SpecTimetable.of(
                    schedule.getSpec().schedule(), schedule.getSpec().timeZone());
            if (schedule.getSpec().drill() != null) {
                var _ = SpecTimetable.of(
                        SpecTimetable.drillCron(schedule.getSpec().drill(), ""),
                        schedule.getSpec().timeZone());
            }
            return Optional.empty();
        } catch (ProblemException e) {
            return Optional.of(e);
        }
    }

    static RetentionPolicy copyRetention(EtcdBackupScheduleSpec spec) {
        return policy(spec, spec.copyRetention() == null ? spec.retention() : spec.copyRetention());
    }

    private static RetentionPolicy policy(EtcdBackupScheduleSpec spec, @Nullable Retention retention) {
        return retention == null || retention.dryRun()
                ? RetentionPolicy.EVERYTHING
                : SpecRetention.policy(spec, retention);
    }

    static KeepPlan.RunOptions options(MemberComparison comparison, String timeout) {
        return new KeepPlan.RunOptions(
                comparison == MemberComparison.SKIP ? BackupOptions.Comparison.SKIP : BackupOptions.Comparison.COMPARE,
                DurationText.parse(timeout));
    }
}
