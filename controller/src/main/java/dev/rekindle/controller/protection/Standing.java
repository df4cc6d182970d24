package dev.rekindle.controller.protection;

import dev.rekindle.api.Condition;
import dev.rekindle.api.Reason;
import dev.rekindle.api.schedule.EtcdBackupSchedule;
import dev.rekindle.api.schedule.EtcdBackupScheduleStatus;
import dev.rekindle.api.schedule.ScheduledRun;
import dev.rekindle.controller.status.Conditions;
import java.util.Optional;

/** Whether one etcd is backed up. */
sealed interface Standing {
    /**
     * It has a verified backup, and its latest run did not fail. Backups of a previous etcd of this name do not count.
     */
    record BackedUp() implements Standing {}

    /** Its first backup is pending or running. */
    record Awaited() implements Standing {}

    /** The user has disabled its backups. */
    record OptedOut() implements Standing {}

    /** It should be backed up but is not. The message gives the cause and the next step. */
    record Troubled(String message) implements Standing {}

    /** Derives the state from the etcd's schedule. */
    static Standing of(EtcdBackupSchedule schedule, Etcd etcd) {
        if (schedule.getSpec().suspend()) {
            return new OptedOut();
        }
        Optional<EtcdBackupScheduleStatus> status = Optional.ofNullable(schedule.getStatus());
        Optional<Condition> trouble = status.flatMap(now -> Conditions.holding(now.conditions()))
                .filter(condition -> !condition.type().equals(Condition.READY));
        if (trouble.isPresent()) {
            return new Troubled("EtcdBackupSchedule " + schedule.getMetadata().getName() + ": "
                    + trouble.get().message() + remedy(status.get(), trouble.get()));
        }
        return status.map(EtcdBackupScheduleStatus::lastSuccess)
                        .filter(run -> !run.scheduledTime().isBefore(etcd.created()))
                        .isPresent()
                ? new BackedUp()
                : new Awaited();
    }

    /** Returns the remedy for the reason of the failed run, or else for the reason of the schedule. */
    private static String remedy(EtcdBackupScheduleStatus status, Condition trouble) {
        String reason = trouble.reason().equals(Reason.LAST_RUN_FAILED.toString())
                ? Optional.ofNullable(status.lastFailure())
                        .map(ScheduledRun::reason)
                        .orElse("")
                : trouble.reason();
        return Reason.of(reason).map(known -> ". " + known.remedy()).orElse("");
    }
}
