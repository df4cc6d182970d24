package dev.rekindle.kubectl.view;

import com.fasterxml.jackson.annotation.JsonValue;

/** How well an etcd is protected, worst first. */
public enum EtcdState {
    FAILING("Failing", "Its latest backup or restore failed, its pods crash, or its schedule is blocked or overdue."),
    UNPROTECTED("Unprotected", "It has no verified backup, and no first one is expected."),
    RESTORING("Restoring", "A restore waits or runs."),
    UNSCHEDULED("Unscheduled", "It has a verified backup, but no schedule."),
    SUSPENDED("Suspended", "It has a verified backup, but its schedules are suspended."),
    PENDING("Pending", "Its first backup is scheduled or running."),
    UNKNOWN("Unknown", "It has a verified backup, and you may not read schedules."),
    PROTECTED("Protected", "It has a verified backup and a working schedule."),
    OPTED_OUT("OptedOut", "It has the annotation rekindle.dev/backup=disabled."),
    DELETED("Deleted", "Its StatefulSet or EtcdCluster does not exist.");

    private final String text;
    private final String meaning;

    EtcdState(String text, String meaning) {
        this.text = text;
        this.meaning = meaning;
    }

    public String meaning() {
        return meaning;
    }

    @JsonValue
    @Override
    public String toString() {
        return text;
    }
}
