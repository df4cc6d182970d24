package dev.rekindle.cli.keep;

import dev.rekindle.backup.recorder.LogStatus;
import dev.rekindle.repository.log.RestoreWindow;
import dev.rekindle.repository.manifest.Manifest;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.time.Duration;
import java.time.Instant;
import java.util.Locale;
import java.util.Optional;

/**
 * Metrics for the textfile collector of the Prometheus node exporter. Unlike an HTTP endpoint, a file still shows an
 * overdue backup after the process has died.
 */
final class MetricsFile {
    private static final String PREFIX = "rekindle_keep_";

    /** As in the operator, so that the same queries work. */
    private static final String LOG_PREFIX = "etcd_backup_continuous_";

    private final Path file;
    private final String store;
    private String ofBackups = "";
    private String ofLog = "";

    MetricsFile(Path file, String store) {
        this.file = file;
        this.store = store;
    }

    synchronized void delete() throws IOException {
        ofBackups = "";
        Files.deleteIfExists(file);
    }

    synchronized void write(Instant due, Optional<Manifest> newest) throws IOException {
        var text = new StringBuilder();
        add(
                text,
                PREFIX + "due_timestamp_seconds",
                "When the next backup is due. A past time means it is overdue.",
                seconds(due));
        newest.ifPresent(manifest -> {
            add(
                    text,
                    PREFIX + "last_success_timestamp_seconds",
                    "When the newest backup completed.",
                    seconds(manifest.time().finished()));
            add(
                    text,
                    PREFIX + "last_size_bytes",
                    "Snapshot size of the newest backup, before compression and encryption.",
                    String.valueOf(manifest.plain().size()));
            add(
                    text,
                    PREFIX + "last_revision",
                    "Revision of the newest backup.",
                    String.valueOf(manifest.snapshot().revision()));
        });
        ofBackups = text.toString();
        replace();
    }

    synchronized void writeLog(Optional<LogStatus> log, Instant now) throws IOException {
        var text = new StringBuilder();
        log.ifPresent(status -> {
            RestoreWindow window = status.window();
            add(
                    text,
                    LOG_PREFIX + "recording",
                    "1 while changes are recorded and can be restored.",
                    status.recording() ? "1" : "0");
            status.safeUntil()
                    .ifPresent(time -> add(
                            text,
                            LOG_PREFIX + "lag_seconds",
                            "Seconds of writes that may not be stored.",
                            String.valueOf(
                                    Math.max(0, Duration.between(time, now).toSeconds()))));
            window.last().ifPresent(last -> {
                add(
                        text,
                        LOG_PREFIX + "first_restorable_timestamp_seconds",
                        "The earliest time that can be restored.",
                        seconds(window.firstChecked().orElse(last.to())));
                add(
                        text,
                        LOG_PREFIX + "last_restorable_timestamp_seconds",
                        "The latest time that can be restored.",
                        seconds(last.to()));
            });
            add(
                    text,
                    LOG_PREFIX + "gaps",
                    "Periods that cannot be restored.",
                    String.valueOf(window.gaps().size()));
            add(text, LOG_PREFIX + "stored_bytes", "Size of the stored changes.", String.valueOf(window.bytes()));
        });
        ofLog = text.toString();
        // Until the due time is known, the last process's file must go on showing an overdue backup.
        if (!ofBackups.isEmpty()) {
            replace();
        }
    }

    private void replace() throws IOException {
        Path temporary = file.resolveSibling(file.getFileName() + ".new");
        Files.writeString(temporary, ofBackups + ofLog);
        Files.move(temporary, file, StandardCopyOption.ATOMIC_MOVE, StandardCopyOption.REPLACE_EXISTING);
    }

    private void add(StringBuilder text, String name, String help, String value) {
        text.append("# HELP ").append(name).append(' ').append(help).append('\n');

        text.append("# TYPE ").append(name).append(" gauge\n");
        text.append(name).append("{store=\"").append(escaped(store)).append("\"} ");
        text.append(value).append('\n');
    }

    private static String seconds(Instant time) {
        return String.format(Locale.ROOT, "%.3f", time.toEpochMilli() / 1e3);
    }

    private static String escaped(String label) {
        return label.replace("\\", "\\\\").replace("\"", "\\\"").replace("\n", "\\n");
    }
}
