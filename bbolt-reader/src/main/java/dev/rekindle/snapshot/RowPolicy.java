package dev.rekindle.snapshot;

/** Whether a scan collects the rows of bucket {@code key}, which are needed to count live keys and compute HashKV. */
public sealed interface RowPolicy {
    /** Collects no rows. Memory grows only with the number of pages. */
    record None() implements RowPolicy {}

    /**
     * Collects every row, in at most 48 bytes each. If the budget is exceeded, the rows are dropped and the report has
     * no live keys or HashKV.
     *
     * @param budgetBytes bytes of memory that rows may take
     */
    record Collect(long budgetBytes) implements RowPolicy {
        /** Rejects a negative budget. */
        public Collect {
            if (budgetBytes < 0) {
                throw new IllegalArgumentException("budget must not be negative: " + budgetBytes);
            }
        }
    }
}
