package dev.rekindle.snapshot;

/** Receives the progress of a scan. Called by the scanning thread once per buffer; must return quickly. */
public interface ScanProgress {
    /** Ignores all progress. */
    ScanProgress SILENT = (done, total) -> {};

    /** Reports that {@code done} of {@code total} bytes have been read. */
    void read(long done, long total);
}
