package dev.rekindle.repository.simulation;

import dev.rekindle.repository.simulation.Event.Option;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;

/** The true keys of an etcd, and of a second one, at every moment. It knows no store. */
public final class Model {
    public static final long BUMP = 1_000_000_000;
    private static final String FIRST_CLUSTER = "a0";
    private static final int KEYS = 5;

    /** How a life began. */
    public enum Origin {
        FIRST,
        RESTORED,
        EMPTIED,
        SECOND
    }

    /** One data directory of an etcd, in which a revision names one state. */
    public record Life(int number, Origin origin, String clusterId) {
        public boolean hasOwnClusterId() {
            return !clusterId.equals(FIRST_CLUSTER);
        }
    }

    /** The keys at a revision. No value is written twice. */
    public record State(Life life, long revision, Map<String, String> keys) {}

    /** A state at a true time, and what the nodes' clocks showed. Both are in seconds. */
    public record Moment(long time, long clock, State state) {}

    private final Map<Life, NavigableMap<Long, State>> states = new HashMap<>();
    private final Map<Life, Life> replaced = new HashMap<>();
    private final Map<Life, Long> compacted = new HashMap<>();
    private final Set<Life> undone = new HashSet<>();
    private final List<State> past = new ArrayList<>();
    private final List<Moment> moments = new ArrayList<>();
    private final Life second;
    private Life serving;
    private long clockError;
    private int writes;

    public Model() {
        serving = begin(Origin.FIRST, FIRST_CLUSTER, 1, Map.of());
        second = begin(Origin.SECOND, "b1", 1, Map.of());
    }

    /** Applies an event at a true time, which must be later than that of the one before. */
    public void apply(Event event, long time) {
        String clusterId = event.has(Option.NEW_ID) ? "c" + states.size() : FIRST_CLUSTER;
        switch (event.kind()) {
            case WRITE -> {
                for (int i = 0; i < event.number(); i++) {
                    write(current(event.has(Option.SECOND)));
                }
            }
            case RESTORE -> {
                State source = restoredBy(event);
                long revision = source.revision() + (event.has(Option.BUMP) ? BUMP : 0);
                Life restored = begin(Origin.RESTORED, clusterId, revision, source.keys());
                replaced.put(restored, serving);
                serving = restored;
            }
            case UNDO -> {
                Life before = replaced.get(serving);
                if (before != null) {
                    undone.add(serving);
                    serving = before;
                }
            }
            case EMPTY -> serving = begin(Origin.EMPTIED, clusterId, 1, Map.of());
            case COMPACT -> compacted.put(serving, current(false).revision());
            case STEP_CLOCK -> clockError += event.number();
            default -> {}
        }
        moments.add(moment(time, false));
    }

    /** Returns the state that a restore would go back to now. */
    public State restoredBy(Event restore) {
        return past.reversed().get(restore.number() % past.size());
    }

    private Life begin(Origin origin, String clusterId, long revision, Map<String, String> keys) {
        var life = new Life(states.size(), origin, clusterId);
        add(new State(life, revision, keys));
        return life;
    }

    private void write(State before) {
        var keys = new TreeMap<>(before.keys());
        String key = "k" + (++writes % KEYS);
        if (writes % 4 != 0 || keys.remove(key) == null) {
            keys.put(key, "v" + writes);
        }
        add(new State(before.life(), before.revision() + 1, keys));
    }

    private void add(State state) {
        states.computeIfAbsent(state.life(), _ -> new TreeMap<>()).put(state.revision(), state);
        if (state.life().origin() != Origin.SECOND) {
            past.add(state);
        }
    }

    public State current(boolean ofSecond) {
        return statesOf(ofSecond ? second : serving).lastEntry().getValue();
    }

    /** Returns the current state with a time. */
    public Moment moment(long time, boolean ofSecond) {
        return new Moment(time, time + clockError, current(ofSecond));
    }

    /** Returns the states by revision. */
    public NavigableMap<Long, State> statesOf(Life life) {
        return Objects.requireNonNull(states.get(life));
    }

    /** Returns the first etcd's state after each event. */
    public List<Moment> moments() {
        return moments;
    }

    /** Returns the first etcd's state whenever the clocks showed a time. A step repeats or skips times. */
    public List<State> statesAt(long clock) {
        var found = new ArrayList<State>();
        long end = Long.MAX_VALUE;
        for (Moment moment : moments.reversed()) {
            if (clock >= moment.clock() && clock - moment.clock() < end - moment.time()) {
                found.add(moment.state());
            }
            end = moment.time();
        }
        return found;
    }

    public boolean isUndone(Life life) {
        return undone.contains(life);
    }

    /** Returns whether a watch can no longer start at a state. */
    public boolean isCompacted(State state) {
        return state.revision() < compacted.getOrDefault(state.life(), 0L);
    }
}
