package dev.rekindle.snapshot;

/** What a scan requires and collects. */
public record ScanOptions(TrailerPolicy trailer, RowPolicy rows) {
    /** Returns the options for a snapshot as etcd streams it: the trailer must match, and no rows are collected. */
    public static ScanOptions snapshot() {
        return new ScanOptions(TrailerPolicy.REQUIRED, new RowPolicy.None());
    }

    /** Returns a copy with another trailer policy. */
    public ScanOptions trailer(TrailerPolicy policy) {
        return new ScanOptions(policy, rows);
    }

    /** Returns a copy that collects rows in at most {@code budgetBytes} bytes. */
    public ScanOptions collectingRows(long budgetBytes) {
        return new ScanOptions(trailer, new RowPolicy.Collect(budgetBytes));
    }
}
