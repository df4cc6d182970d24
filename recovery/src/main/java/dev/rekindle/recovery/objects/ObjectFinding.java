package dev.rekindle.recovery.objects;

import dev.rekindle.recovery.Difference.State;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;

/** What the comparison has found out about one object of the backup. */
public final class ObjectFinding {
    final ObjectName source;
    final List<String> notes = new ArrayList<>();
    final Set<ObjectName> used = new TreeSet<>();
    final Set<ObjectName> required = new TreeSet<>();
    List<ObjectName> absentOwners = List.of();
    List<String> changes = List.of();
    State state = State.MISSING;

    /** Why the dry run of its creation failed. */
    Optional<RefusedException> refusal = Optional.empty();

    /** A digest of the living object, if there is one. */
    String seen = "";

    boolean keepsVolume;
    Write write = Write.CREATE;

    /** How the object comes back. */
    enum Write {
        CREATE,
        REPLACE,
        /** A released volume forgets the uid of its deleted claim. */
        RESERVE,
        /** An earlier run has written it, but not its owners. */
        FINISH
    }

    ObjectFinding(ObjectName source) {
        this.source = source;
    }

    /** Sets a state in which the object is not written, so that earlier notes do not apply. */
    void exclude(State excluded, String why) {
        state = excluded;
        notes.clear();
        notes.add(why);
    }

    Stream<ObjectName> needs() {
        return Stream.concat(required.stream(), used.stream());
    }
}
