package dev.rekindle.controller.restore.source;

import java.time.Duration;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * A ticket for the pods of a restore.
 *
 * @param files contents by file name; they contain secrets
 * @param lifetime how long the store accepts it from now, which may be less than requested
 */
public record IssuedTicket(SortedMap<String, String> files, Duration lifetime) {
    /** Returns a copy with additional files. */
    public IssuedTicket with(Map<String, String> more) {
        var all = new TreeMap<>(files);
        all.putAll(more);
        return new IssuedTicket(all, lifetime);
    }

    @Override
    public String toString() {
        return "IssuedTicket" + files.keySet() + " for " + lifetime;
    }
}
