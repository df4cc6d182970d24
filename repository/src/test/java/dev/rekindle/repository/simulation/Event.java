package dev.rekindle.repository.simulation;

import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.stream.Collectors;

/** One step of a history. A step that does not apply does nothing, so that every part of a history is a history too. */
public record Event(Kind kind, int number, Set<Option> options) {

    /** A number that selects an object counts back from the newest, and wraps around. So does that of a node. */
    public enum Kind {
        /** Commits that many revisions. */
        WRITE,
        /** Lets that many seconds pass. */
        WAIT,
        /** Takes a backup on that node, which publishes the history records. */
        BACKUP,
        /** Starts that node's recorder. */
        RECORD,
        /** Kills that node's recorder. */
        PAUSE,
        COMPACT,
        /** Restores the state of that many revisions ago. */
        RESTORE,
        /** Puts back the data that the last restore replaced. */
        UNDO,
        /** Starts etcd without its data. */
        EMPTY,
        /** Takes a backup on that node, and declares it intended. */
        ACCEPT,
        /** Keeps that many backups, and a window of that many minutes. */
        PRUNE,
        /** Mirrors the store, with a window of that many minutes. */
        COPY,
        /** Deletes that many of the oldest objects, as a lifecycle rule does. */
        EXPIRE,
        /** Flips a bit in that snapshot or segment. */
        DAMAGE,
        /** Truncates that snapshot, segment or record. */
        CUT,
        /** Deletes that snapshot, segment or record. */
        DELETE,
        /** Removes the signature of that backup, segment or record. */
        UNSIGN,
        /** Deletes that history record. */
        LOSE_RECORD,
        /** Moves the nodes' clocks by that many seconds. The store's stays right. */
        STEP_CLOCK
    }

    /** A variant of an event. */
    public enum Option {
        /** The event is of a second etcd, which uses the same directories by mistake. */
        SECOND,
        /** The restore, and its undo, leave a history record. */
        RECORDED,
        BUMP,
        /** Otherwise etcd gets the cluster ID that its configuration gave it at first. */
        NEW_ID,
        /** The backup that a new timeline asks for fails. */
        NO_BASE,
        /** The backup's manifest is hit instead of its snapshot. */
        MANIFEST,
        /** A drill marks the damaged backup as suspect. */
        MARKED
    }

    public boolean has(Option option) {
        return options.contains(option);
    }

    /** Reads what {@link #toString} prints. */
    public static Event parse(String text) {
        List<String> words = List.of(text.strip().toUpperCase(Locale.ROOT).split(" +", -1));
        boolean numbered = words.size() > 1 && words.get(1).matches("-?[0-9]+");
        return new Event(
                Kind.valueOf(words.getFirst()),
                numbered ? Integer.parseInt(words.get(1)) : 0,
                words.stream().skip(numbered ? 2 : 1).map(Option::valueOf).collect(Collectors.toSet()));
    }

    @Override
    public String toString() {
        String variants = options.stream().sorted().map(option -> " " + option).collect(Collectors.joining());
        return (kind + (number == 0 ? "" : " " + number) + variants).toLowerCase(Locale.ROOT);
    }
}
