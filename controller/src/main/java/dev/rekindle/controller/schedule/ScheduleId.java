package dev.rekindle.controller.schedule;

import dev.rekindle.api.schedule.EtcdBackupSchedule;

/** Identifies an EtcdBackupSchedule. The UID distinguishes it from others that had its name. */
record ScheduleId(String namespace, String name, String uid) {

    static ScheduleId of(EtcdBackupSchedule schedule) {
        return new ScheduleId(
                schedule.getMetadata().getNamespace(),
                schedule.getMetadata().getName(),
                schedule.getMetadata().getUid());
    }

    @Override
    public String toString() {
        return namespace + "/" + name;
    }
}
