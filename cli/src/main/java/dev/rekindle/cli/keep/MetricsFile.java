package dev.rekindle.cli.keep;

import dev.rekindle.backup.manifest.Manifest;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.time.Instant;
import java.util.Locale;
import java.util.Optional;

/**
 * Metrics for the textfile collector of the Prometheus node exporter. Unlike an HTTP endpoint, a file still shows an
 * overdue backup after the process has died.
 */
record MetricsFile(Path file, String store) {
    private static final String PREFIX = "rekindle_keep_";

    /** Replaces the file atomically. */
    void write(Instant due, Optional<Manifest> newest) throws IOException {
        var text = new StringBuilder();
        add(
                text,
                "due_timestamp_seconds",
                "When the next backup is due. A past time means it is overdue.",
                seconds(due));
        newest.ifPresent(manifest -> {
            add(
                    text,
                    "last_success_timestamp_seconds",
                    "When the newest backup completed.",
                    seconds(manifest.time().finished()));
            add(
                    text,
                    "last_size_bytes",
                    "Snapshot size of the newest backup, before compression and encryption.",
                    String.valueOf(manifest.plain().size()));
            add(
                    text,
                    "last_revision",
                    "Revision of the newest backup.",
                    String.valueOf(manifest.snapshot().revision()));
        });
        Path temporary = file.resolveSibling(file.getFileName() + ".new");
        Files.writeString(temporary, text);
        Files.move(temporary, file, StandardCopyOption.ATOMIC_MOVE, StandardCopyOption.REPLACE_EXISTING);
    }

    private void add(StringBuilder text, String name, String help, String value) {
        text.append("# HELP ")
                .append(PREFIX)
                .append(name)
                .append(' ')
                .append(help)
                .append('\n');
        text.append("# TYPE ").append(PREFIX).append(name).append(" gauge\n");
        text.append(PREFIX)
                .append(name)
                .append("{store=\"")
                .append(escaped(store))
                .append("\"} ");
        text.append(value).append('\n');
    }

    private static String seconds(Instant time) {
        return String.format(Locale.ROOT, "%.3f", time.toEpochMilli() / 1e3);
    }

    private static String escaped(String label) {
        return label.replace("\\", "\\\\").replace("\"", "\\\"").replace("\n", "\\n");
    }
}
