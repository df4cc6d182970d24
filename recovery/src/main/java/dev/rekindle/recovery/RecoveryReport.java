package dev.rekindle.recovery;

import dev.rekindle.common.text.ColumnLayout;
import dev.rekindle.common.text.ColumnLayout.Alignment;
import dev.rekindle.recovery.Difference.State;
import dev.rekindle.recovery.Outcome.Result;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.LongStream;
import java.util.stream.Stream;

/**
 * Describes a run, for people and for programs.
 *
 * @param full whether to list every name and change
 */
public record RecoveryReport(PartialRecovery<?> run, boolean full) {
    private static final int MAX_NAMES = 5;

    /** Returns the difference: a table with this heading over its groups, then details and notes. */
    public List<String> preview(String heading) {
        var lines = new ArrayList<>(table(heading));
        boolean listAll = full || run.differences().size() <= MAX_NAMES;
        if (listAll && run.count(State.EQUAL) < run.differences().size()) {
            lines.add("");
            for (Difference<?> one : run.differences()) {
                if (one.state() != State.EQUAL) {
                    lines.add("%-9s %s".formatted(word(one.state()), one.name()));
                    one.changes().forEach(change -> lines.add("            " + change));
                }
            }
        }
        addNotes(lines, "Left out:", notesOf(State.LEFT_OUT));
        addNotes(lines, "Notes:", notesOf(State.MISSING, State.CHANGED, State.EQUAL, State.NEWER));
        addNotes(lines, "Needed, but not chosen:", notesOf(State.OFFERED));
        addNotes(lines, "Cannot come back:", notesOf(State.BLOCKED));
        return lines;
    }

    /** Returns what the writes did. */
    public List<String> results() {
        var lines = new ArrayList<String>();
        addNotes(lines, "Written with a change:", outcomeNotes(false));
        addNotes(lines, "Failed:", outcomeNotes(true));
        String counts = resultCounts().entrySet().stream()
                .filter(count -> count.getValue() > 0)
                .map(count -> count.getValue() + " " + count.getKey())
                .collect(Collectors.joining(", "));
        lines.add("");
        String none = run.planned().isEmpty() ? "Nothing was written" : "No write was completed";
        lines.add((counts.isEmpty() ? none : counts) + ".");
        return lines;
    }

    /** Returns the JSON document. Its items are created while they are read. */
    public Map<String, Object> document(String source, long revision) {
        var states = new LinkedHashMap<String, Long>();
        Stream.of(State.values()).forEach(state -> states.put(word(state), run.count(state)));
        var document = new LinkedHashMap<String, Object>();
        document.put("source", source);
        document.put("revision", revision);
        document.put("states", states);
        document.put("results", resultCounts());
        document.put("items", run.differences().stream().map(this::item).iterator());
        return document;
    }

    private Map<String, Object> item(Difference<?> one) {
        var item = new LinkedHashMap<String, Object>();
        var notes = new ArrayList<>(one.notes());
        item.put("name", one.name());
        item.put("state", word(one.state()));
        run.outcome(one).ifPresent(outcome -> {
            item.put("result", word(outcome.result()));
            notes.addAll(outcome.notes());
        });
        item.put("changes", one.changes());
        item.put("notes", notes.stream().distinct().toList());
        return item;
    }

    private Map<String, Long> resultCounts() {
        var counts = new LinkedHashMap<String, Long>();
        Stream.of(Result.values()).forEach(result -> counts.put(word(result), 0L));
        run.differences()
                .forEach(one ->
                        run.outcome(one).ifPresent(outcome -> counts.merge(word(outcome.result()), 1L, Long::sum)));
        return counts;
    }

    private List<String> table(String heading) {
        List<State> columns = Stream.of(State.values())
                .filter(state -> state.compareTo(State.NEWER) <= 0 || run.count(state) > 0)
                .toList();
        var groups = new TreeMap<String, long[]>();
        var total = new long[columns.size()];
        for (Difference<?> one : run.differences()) {
            int column = columns.indexOf(one.state());
            groups.computeIfAbsent(one.group(), _ -> new long[columns.size()])[column]++;
            total[column]++;
        }
        var rows = new ArrayList<List<String>>();
        rows.add(Stream.concat(
                        Stream.of(heading),
                        columns.stream().map(state -> word(state).toUpperCase(Locale.ROOT)))
                .toList());
        groups.forEach((group, counts) -> rows.add(row(group, counts)));
        if (groups.size() != 1) {
            rows.add(row("total", total));
        }
        var alignments = new ArrayList<>(Collections.nCopies(columns.size(), Alignment.RIGHT));
        alignments.addFirst(Alignment.LEFT);
        return new ColumnLayout(alignments, 2).lines(rows);
    }

    private static List<String> row(String name, long[] counts) {
        return Stream.concat(
                        Stream.of(name),
                        LongStream.of(counts).mapToObj(count -> count == 0 ? "-" : String.valueOf(count)))
                .toList();
    }

    private static Function<Difference<?>, List<String>> notesOf(State... states) {
        return one -> List.of(states).contains(one.state()) ? one.notes() : List.of();
    }

    private Function<Difference<?>, List<String>> outcomeNotes(boolean failed) {
        return one -> run.outcome(one)
                .filter(outcome -> (outcome.result() == Result.FAILED) == failed)
                .map(Outcome::notes)
                .orElse(List.of());
    }

    /** Prints each note once, with the names that it concerns. */
    private void addNotes(List<String> lines, String title, Function<Difference<?>, List<String>> notes) {
        var names = new LinkedHashMap<String, List<String>>();
        for (Difference<?> one : run.differences()) {
            notes.apply(one)
                    .forEach(note ->
                            names.computeIfAbsent(note, _ -> new ArrayList<>()).add(one.name()));
        }
        if (!names.isEmpty()) {
            lines.addAll(List.of("", title));
        }
        names.forEach((note, all) -> {
            int shown = full || all.size() <= MAX_NAMES ? all.size() : MAX_NAMES / 2;
            lines.add("  " + String.join(", ", all.subList(0, shown))
                    + (shown < all.size() ? " and " + (all.size() - shown) + " more" : ""));
            lines.add("    " + note);
        });
    }

    private static String word(Enum<?> value) {
        return value.name().toLowerCase(Locale.ROOT).replace('_', '-');
    }
}
