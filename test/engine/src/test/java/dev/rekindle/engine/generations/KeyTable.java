package dev.rekindle.engine.generations;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.ConcurrentSkipListMap;

/** Counts restores, expected keys and found keys per restore method. Thread-safe. */
final class KeyTable {
    private final ConcurrentSkipListMap<String, Row> rows = new ConcurrentSkipListMap<>();

    private record Row(long restores, long expected, long found) {
        Row plus(Row other) {
            return new Row(restores + other.restores, expected + other.expected, found + other.found);
        }
    }

    void add(int members, RestoreMethod method, long expected, long found) {
        rows.merge(members + " | " + method.cells(), new Row(1, expected, found), Row::plus);
    }

    /** Prints the table and writes it to {@code target/generations.md}. */
    void write() throws IOException {
        var table = new StringBuilder("""
                | members | restored into | revision raised by | restores | keys expected | keys found |
                |---|---|---|---|---|---|
                """);
        rows.forEach((method, row) ->
                table.append("| %s | %d | %d | %d |\n".formatted(method, row.restores(), row.expected(), row.found())));
        Files.writeString(Path.of("target", "generations.md"), table);
        System.out.println(table);
    }
}
