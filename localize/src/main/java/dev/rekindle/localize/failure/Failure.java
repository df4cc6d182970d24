package dev.rekindle.localize.failure;

import dev.rekindle.bbolt.SnapshotCorruptException;
import dev.rekindle.common.process.ExitCode;
import java.io.IOException;
import java.nio.file.AccessDeniedException;
import java.nio.file.FileSystemException;
import java.util.Locale;

/**
 * A failure as reported to the caller: a one-line message, a stable reason and an exit code.
 *
 * @param expected the expected value; empty if there is nothing to compare
 * @param found the actual value; empty if there is nothing to compare
 */
public record Failure(Reason reason, String message, String expected, String found) {
    /** Classifies an exception. An unexpected one is {@link Reason#INTERNAL}, with its class name in the message. */
    public static Failure of(Throwable thrown) {
        return switch (thrown) {
            case RestoreException e -> new Failure(e.reason(), text(e), e.expected(), e.found());
            case SnapshotCorruptException e -> new Failure(Reason.SNAPSHOT_CORRUPT, text(e), e.expected(), e.found());
            case IOException e -> ofDisk(e);
            case InterruptedException _ ->
                new Failure(Reason.INTERRUPTED, "interrupted; nothing was published, run it again", "", "");
            default ->
                new Failure(
                        Reason.INTERNAL,
                        "internal error: " + thrown.getClass().getName() + ": " + text(thrown) + "; please report it",
                        "",
                        "");
        };
    }

    /** Returns the reason's exit code. */
    public ExitCode exitCode() {
        return reason.exitCode();
    }

    /**
     * Detects the three errors that the user can fix. Matches text, because the JDK exposes an errno only as {@code
     * strerror} text.
     */
    private static Failure ofDisk(IOException thrown) {
        String text = text(thrown);
        String lower = text.toLowerCase(Locale.ROOT);
        if (lower.contains("no space left") || lower.contains("quota exceeded") || lower.contains("file too large")) {
            return new Failure(
                    Reason.NO_SPACE, text + "; free space on this volume or enlarge it, then run again", "", "");
        }
        if (lower.contains("read-only file system")) {
            return new Failure(Reason.READ_ONLY_VOLUME, text + "; mount this volume writable, then run again", "", "");
        }
        if (thrown instanceof AccessDeniedException
                || lower.contains("not permitted")
                || lower.contains("permission denied")) {
            return new Failure(
                    Reason.PERMISSION_DENIED, text + "; run as a user with write access, or change the owner", "", "");
        }
        return new Failure(Reason.DISK_FAILED, text, "", "");
    }

    private static String text(Throwable thrown) {
        if (thrown instanceof AccessDeniedException denied) {
            return denied.getFile() + ": permission denied";
        }
        if (thrown instanceof FileSystemException e && e.getReason() == null) {
            return e.getClass().getSimpleName().replace("Exception", "") + ": " + e.getFile();
        }
        String message = thrown.getMessage();
        return message == null ? thrown.getClass().getSimpleName() : message;
    }
}
