package dev.rekindle.repository.simulation;

import dev.rekindle.repository.simulation.Model.Life;
import dev.rekindle.repository.simulation.Model.Moment;
import dev.rekindle.repository.simulation.Model.State;
import java.util.Collections;
import java.util.List;

/**
 * What a stored backup, segment or history record truly is.
 *
 * @param name the key of a backup or record, or the timeline of a segment
 * @param sequence a segment's place in its timeline
 * @param moments a segment's marks, which start with the last of the segment before; otherwise one
 * @param end can be beyond the last mark, while the clock repeats itself
 */
public record Item(
        Type type, String directory, String name, long sequence, List<Moment> moments, State end, Condition condition) {

    /** The last three are history records. */
    public enum Type {
        BACKUP,
        SEGMENT,
        RESTORED,
        UNDONE,
        ACCEPTED
    }

    /** From best to worst. */
    public enum Condition {
        VALID,
        /** Only reading all of it shows the damage. */
        DAMAGED,
        /** The manifest is valid, and the snapshot is cut or missing. */
        MANIFEST_ONLY,
        UNTRUSTED
    }

    /** Describes a valid backup or record. */
    public static Item of(Type type, String directory, String name, Moment moment) {
        return new Item(type, directory, name, 0, List.of(moment), moment.state(), Condition.VALID);
    }

    /** Returns a copy that is in this condition at best. */
    public Item degraded(Condition other) {
        return new Item(type, directory, name, sequence, moments, end, Collections.max(List.of(condition, other)));
    }

    Life life() {
        return end.life();
    }

    Moment first() {
        return moments.getFirst();
    }

    Moment last() {
        return moments.getLast();
    }

    boolean isValid() {
        return condition == Condition.VALID;
    }

    boolean isBackup() {
        return type == Type.BACKUP;
    }

    boolean isSegment() {
        return type == Type.SEGMENT;
    }

    boolean isRecord() {
        return !isBackup() && !isSegment();
    }

    /** A listing reads no snapshot and few segments. */
    boolean hidesDamage() {
        return isSegment() ? !isValid() : isBackup() && condition == Condition.DAMAGED;
    }
}
