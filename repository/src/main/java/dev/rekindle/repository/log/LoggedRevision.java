package dev.rekindle.repository.log;

import java.util.List;

/** All changes of one revision, in etcd's order. A key can occur twice. */
public record LoggedRevision(long number, List<Change> changes) {

    public LoggedRevision {
        changes = List.copyOf(changes);
        if (changes.isEmpty()) {
            throw new IllegalArgumentException("revision " + number + " has no change");
        }
    }
}
