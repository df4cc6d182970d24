package dev.rekindle.localize.request;

import java.util.OptionalLong;

/** Receives the progress of a restore. Called on the restore's thread; must return quickly and not throw. */
public interface Progress {
    /** Ignores all progress. */
    Progress SILENT = new Progress() {
        @Override
        public void entered(Step step) {}

        @Override
        public void read(long bytes, OptionalLong total) {}

        @Override
        public void notice(String message) {}
    };

    /** Reports that a step has started. */
    void entered(Step step);

    /** Reports the snapshot bytes read so far, and the total if known. Called once per chunk. */
    void read(long bytes, OptionalLong total);

    /** Reports something that the user should know and that does not stop the restore. */
    void notice(String message);

    /** The steps in order. A step with nothing to do is skipped. */
    enum Step {
        /** Check the target for existing data, free space and another running restore. */
        INSPECT,
        /** Read the snapshot, verify it and write it to the staging directory. */
        STREAM,
        /** Compare what was read with what was expected. */
        PROVE,
        /** Give the database its new membership; write the WAL, the raft snapshot and the receipt. */
        MATERIALIZE,
        /** Sync the staged files to disk. */
        SYNC,
        /** Move the member into place with one rename. */
        PUBLISH
    }
}
