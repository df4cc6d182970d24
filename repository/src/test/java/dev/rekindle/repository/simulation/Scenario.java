package dev.rekindle.repository.simulation;

import dev.rekindle.repository.simulation.Event.Kind;
import dev.rekindle.repository.simulation.Event.Option;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * A history to play.
 *
 * @param nodes each has a directory; a single node uses the store's root
 */
public record Scenario(int nodes, boolean signed, List<Event> events) {
    /** Ed25519 costs many times more than all the rest. */
    private static final int SIGNED_ONE_IN = 100;

    private static final List<Kind> ROUTINE =
            List.of(Kind.WRITE, Kind.WRITE, Kind.WRITE, Kind.WRITE, Kind.BACKUP, Kind.BACKUP, Kind.BACKUP, Kind.WAIT);

    /** Generates a history. Each has few kinds of trouble, or nearly all would end in a refusal. */
    public static Scenario generate(long seed) {
        var random = new SplittableRandom(seed);
        int nodes = random.nextInt(5) == 0 ? random.nextInt(2, 4) : 1;
        boolean signed = random.nextInt(SIGNED_ONE_IN) == 0;
        boolean second = random.nextInt(6) == 0;
        var kinds = new ArrayList<>(ROUTINE);
        for (Kind kind : Kind.values()) {
            boolean wanted = switch (kind) {
                case UNSIGN -> signed;
                case COPY -> random.nextInt(8) == 0;
                case RESTORE, PAUSE -> random.nextBoolean();
                case RECORD -> random.nextInt(4) > 0;
                case UNDO, LOSE_RECORD -> kinds.contains(Kind.RESTORE) && random.nextBoolean();
                default -> random.nextInt(4) == 0;
            };
            if (wanted) {
                kinds.add(kind);
            }
        }
        var events = new ArrayList<>(List.of(event(Kind.WRITE, nodes, false, random)));
        if (kinds.contains(Kind.RECORD)) {
            events.add(event(Kind.RECORD, nodes, false, random));
        }
        for (int left = random.nextInt(3, 22); left > 0; left--) {
            events.add(event(kinds.get(random.nextInt(kinds.size())), nodes, second, random));
        }
        return new Scenario(nodes, signed, events);
    }

    private static Event event(Kind kind, int nodes, boolean second, SplittableRandom random) {
        int number = switch (kind) {
            case WRITE -> pick(random, 1, 1, 2, 3, 12);
            case WAIT -> pick(random, 30, 120, 7200);
            case STEP_CLOCK -> pick(random, -3600, -120, -30, 30, 3600);
            case BACKUP, RECORD, PAUSE, ACCEPT -> random.nextInt(nodes);
            case PRUNE, COPY -> pick(random, 1, 1, 2, 5);
            case RESTORE, EXPIRE, DAMAGE, CUT, DELETE, UNSIGN, LOSE_RECORD -> random.nextInt(8);
            case COMPACT, UNDO, EMPTY -> 0;
        };
        var options = EnumSet.noneOf(Option.class);
        for (Option option : Option.values()) {
            int percent = switch (option) {
                case SECOND ->
                    second
                                    && Set.of(Kind.WRITE, Kind.BACKUP, Kind.RECORD, Kind.PAUSE)
                                            .contains(kind)
                            ? 40
                            : 0;
                case RECORDED, BUMP -> kind == Kind.RESTORE ? 60 : 0;
                case NEW_ID -> kind == Kind.RESTORE ? 70 : kind == Kind.EMPTY ? 20 : 0;
                case NO_BASE ->
                    Set.of(Kind.RECORD, Kind.RESTORE, Kind.UNDO, Kind.EMPTY).contains(kind) ? 15 : 0;
                case MANIFEST -> kind == Kind.CUT || kind == Kind.DELETE ? 40 : 0;
                case MARKED -> kind == Kind.DAMAGE ? 20 : 0;
            };
            if (random.nextInt(100) < percent) {
                options.add(option);
            }
        }
        return new Event(kind, number, options);
    }

    private static int pick(SplittableRandom random, int... values) {
        return values[random.nextInt(values.length)];
    }

    /** Simplifies the history for as long as it fails. */
    public Scenario shrink(Predicate<Scenario> fails) {
        Scenario best = this;
        for (int i = 0; i < best.simpler().size(); ) {
            Scenario next = best.simpler().get(i);
            if (fails.test(next)) {
                best = next;
            } else {
                i++;
            }
        }
        return best.equals(this) ? this : best.shrink(fails);
    }

    private List<Scenario> simpler() {
        var simpler = new ArrayList<>(List.of(new Scenario(nodes, false, events), new Scenario(1, signed, events)));
        for (int i = events.size() - 1; i >= 0; i--) {
            simpler.add(replace(i));
        }
        for (int i = 0; i < events.size(); i++) {
            Event event = events.get(i);
            if (event.kind() != Kind.STEP_CLOCK && event.kind() != Kind.WAIT) {
                simpler.add(replace(i, new Event(event.kind(), event.number() / 2, event.options())));
            }
            for (Option option : new TreeSet<>(event.options())) {
                var fewer = new HashSet<>(event.options());
                fewer.remove(option);
                simpler.add(replace(i, new Event(event.kind(), event.number(), fewer)));
            }
        }
        simpler.removeIf(this::equals);
        return simpler;
    }

    private Scenario replace(int index, Event... others) {
        var changed = new ArrayList<>(events);
        changed.remove(index);
        changed.addAll(index, List.of(others));
        return new Scenario(nodes, signed, changed);
    }

    /** Reads what {@link #toString} prints, such as {@code 1 signed: write 2, backup}. */
    public static Scenario parse(String text) {
        String[] parts = text.split(":", 2);
        return new Scenario(
                Integer.parseInt(parts[0].replace("signed", "").strip()),
                parts[0].contains("signed"),
                Stream.of(parts[1].split(",", -1)).map(Event::parse).toList());
    }

    @Override
    public String toString() {
        return nodes
                + (signed ? " signed: " : ": ")
                + events.stream().map(Event::toString).collect(Collectors.joining(", "));
    }
}
