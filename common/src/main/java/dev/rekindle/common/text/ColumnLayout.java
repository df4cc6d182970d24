package dev.rekindle.common.text;

import java.util.List;

/** Aligns the cells of a table. A column is as wide as the widest cell that it has been fitted to. */
public final class ColumnLayout {
    private final List<Alignment> alignments;
    private final int gap;
    private final int[] widths;

    /** The side of its column that a cell touches. */
    public enum Alignment {
        LEFT,
        RIGHT
    }

    /** Creates a layout with {@code gap} spaces between two columns. */
    public ColumnLayout(List<Alignment> alignments, int gap) {
        this.alignments = List.copyOf(alignments);
        this.gap = gap;
        this.widths = new int[alignments.size()];
    }

    /** Widens the columns for these rows, and returns their lines without trailing spaces. */
    public List<String> lines(List<List<String>> rows) {
        for (List<String> row : rows) {
            for (int i = 0; i < widths.length; i++) {
                widths[i] = Math.max(widths[i], length(row.get(i)));
            }
        }
        return rows.stream().map(this::line).toList();
    }

    private String line(List<String> row) {
        var line = new StringBuilder();
        for (int i = 0; i < widths.length; i++) {
            String cell = row.get(i);
            int padding = widths[i] - length(cell);
            switch (alignments.get(i)) {
                case LEFT -> line.append(cell).repeat(' ', i == widths.length - 1 ? 0 : padding);
                case RIGHT -> line.repeat(' ', padding).append(cell);
            }
            line.repeat(' ', gap);
        }
        return line.toString().stripTrailing();
    }

    private static int length(String cell) {
        return cell.codePointCount(0, cell.length());
    }
}
