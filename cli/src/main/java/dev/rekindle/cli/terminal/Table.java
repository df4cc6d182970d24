package dev.rekindle.cli.terminal;

import dev.rekindle.common.text.ColumnLayout;
import dev.rekindle.common.text.ColumnLayout.Alignment;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;

/**
 * A table that is printed in batches. Column widths come from the buffered rows, and later batches can widen them. The
 * last column is never padded, so long texts belong there.
 */
public final class Table {
    private static final int MAX_BUFFERED_ROWS = 1000;
    private static final int GAP = 2;

    private final TextOutput out;
    private final int columnCount;
    private final ColumnLayout layout;
    private final List<List<String>> buffered = new ArrayList<>();

    /** A column's heading and alignment. */
    public record Column(String heading, Alignment side) {
        public static Column left(String heading) {
            return new Column(heading, Alignment.LEFT);
        }

        public static Column right(String heading) {
            return new Column(heading, Alignment.RIGHT);
        }
    }

    /** Creates a table whose first row is the headings. */
    public Table(TextOutput out, Column... columns) {
        this.out = out;
        this.columnCount = columns.length;
        this.layout = new ColumnLayout(Arrays.stream(columns).map(Column::side).toList(), GAP);
        buffered.add(Arrays.stream(columns).map(Column::heading).toList());
    }

    /** Adds a row with a cell for every column. */
    public void row(String... cells) throws IOException {
        if (cells.length != columnCount) {
            throw new IllegalArgumentException(cells.length + " cells for " + columnCount + " columns");
        }
        buffered.add(List.of(cells));
        if (buffered.size() >= MAX_BUFFERED_ROWS) {
            end();
        }
    }

    /** Prints the buffered rows. */
    public void end() throws IOException {
        for (String line : layout.lines(buffered)) {
            out.line(line);
        }
        buffered.clear();
    }
}
