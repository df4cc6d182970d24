package dev.rekindle.backup;

/** Receives progress events on the backup's thread. It must return quickly and must not throw. */
@FunctionalInterface
public interface BackupListener {

    /** Ignores all events. */
    BackupListener SILENT = event -> {};

    /** Handles an event. */
    void on(BackupEvent event);
}
