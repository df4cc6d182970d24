package dev.rekindle.kubectl.terminal;

import dev.rekindle.common.text.ColumnLayout;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.stream.Stream;

/** Columns aligned as kubectl aligns them. */
public final class Table {
    private static final int GAP = 3;

    private final List<List<String>> rows = new ArrayList<>();

    public Table(String... headings) {
        rows.add(List.of(headings));
    }

    /** Adds a row. An empty cell becomes a dash. */
    public void row(String... cells) {
        rows.add(Stream.of(cells)
                .map(cell -> cell.isEmpty() ? "-" : Text.printable(cell).replace('\n', ' '))
                .toList());
    }

    @Override
    public String toString() {
        var layout = new ColumnLayout(Collections.nCopies(rows.getFirst().size(), ColumnLayout.Alignment.LEFT), GAP);
        return String.join("\n", layout.lines(rows));
    }
}
