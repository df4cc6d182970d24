package dev.rekindle.repository.catalogue;

import dev.rekindle.objectstore.ObjectPrefix;
import dev.rekindle.objectstore.ObjectStore;
import dev.rekindle.objectstore.ObjectStoreException;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The delta snapshots that etcd-druid stored after a full snapshot. A restore of the full snapshot
 * alone lacks their events.
 *
 * @param from the revision of the full snapshot
 * @param to the last revision of the deltas
 */
public record DruidDeltas(int files, long from, long to) {
    private static final Pattern NAME = Pattern.compile("(Full|Incr)-[0-9]{8,}-([0-9]{8,18})-[0-9]{9,11}(\\.[^/]*)?");

    /**
     * Finds the deltas after a full snapshot. Returns empty if there are none or the name is not etcd-druid's.
     *
     * @param full the snapshot's name, without its directory
     * @param beside the other names in that directory
     */
    public static Optional<DruidDeltas> after(String full, Collection<String> beside) {
        Matcher snapshot = NAME.matcher(full);
        if (!snapshot.matches() || !snapshot.group(1).equals("Full")) {
            return Optional.empty();
        }
        long from = Long.parseLong(snapshot.group(2));
        List<Long> reach = beside.stream()
                .map(DruidDeltas::lastRevision)
                .filter(last -> last > from)
                .sorted()
                .toList();
        return reach.isEmpty() ? Optional.empty() : Optional.of(new DruidDeltas(reach.size(), from, reach.getLast()));
    }

    /** Returns the last revision of the delta snapshot with this name, or 0 for any other name. */
    public static long lastRevision(String name) {
        Matcher parts = NAME.matcher(name);
        return parts.matches() && parts.group(1).equals("Incr") ? Long.parseLong(parts.group(2)) : 0;
    }

    /** Lists the delta snapshots directly under a prefix. */
    public static List<String> in(ObjectStore store, ObjectPrefix prefix) throws ObjectStoreException {
        return Listing.all(store, prefix).stream()
                .map(object -> object.key().value().substring(prefix.value().length()))
                .filter(name -> name.startsWith("Incr-"))
                .toList();
    }

    /** Describes what a restore would lack. */
    public String missing() {
        return "etcd-druid has stored " + files + (files == 1 ? " file" : " files")
                + " of events after this snapshot, up to revision " + to + ", so " + (to - from)
                + " revisions would be missing";
    }
}
