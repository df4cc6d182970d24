package dev.rekindle.cli.terminal;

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
    private static final String GAP = "  ";

    private final TextOutput out;
    private final List<Column> columns;
    private final int[] widths;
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

    /** A column's alignment. */
    public enum Alignment {
        LEFT,
        RIGHT
    }

    /** Creates a table whose first row is the headings. */
    public Table(TextOutput out, Column... columns) {
        this.out = out;
        this.columns = List.of(columns);
        this.widths = new int[columns.length];
        buffered.add(Arrays.stream(columns).map(Column::heading).toList());
    }

    /** Adds a row with a cell for every column. */
    public void row(String... cells) throws IOException {
        if (cells.length != widths.length) {
            throw new IllegalArgumentException(cells.length + " cells for " + widths.length + " columns");
        }
        buffered.add(List.of(cells));
        if (buffered.size() >= MAX_BUFFERED_ROWS) {
            end();
        }
    }

    /** Prints the buffered rows. */
    public void end() throws IOException {
        for (List<String> row : buffered) {
            for (int i = 0; i < widths.length; i++) {
                widths[i] = Math.max(widths[i], length(row.get(i)));
            }
        }
        for (List<String> row : buffered) {
            out.line(line(row));
        }
        buffered.clear();
    }

    private String line(List<String> row) {
        var line = new StringBuilder();
        for (int i = 0; i < widths.length; i++) {
            String cell = row.get(i);
            int padding = widths[i] - length(cell);
            boolean last = i == widths.length - 1;
            switch (columns.get(i).side()) {
                case LEFT -> line.append(cell).repeat(' ', last ? 0 : padding);
                case RIGHT -> line.repeat(' ', padding).append(cell);
            }
            line.append(last ? "" : GAP);
        }
        return line.toString().stripTrailing();
    }

    private static int length(String cell) {
        return cell.codePointCount(0, cell.length());
    }
}
