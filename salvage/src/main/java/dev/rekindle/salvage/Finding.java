package dev.rekindle.salvage;

import dev.rekindle.common.process.ExitCode;
import dev.rekindle.source.failure.ErrorReports;

/** One thing that is wrong with a data directory, or worth knowing. */
public record Finding(Kind kind, String message) {
    /** What it is about. Scripts may rely on the names. */
    public enum Kind {
        META_PAGE_DAMAGED(ExitCode.DONE),
        SNAP_FILES_UNNEEDED(ExitCode.DONE),
        WAL_TAIL_TORN(ExitCode.DONE),
        DATABASE_MISSING(ExitCode.SNAPSHOT),
        DATABASE_DAMAGED(ExitCode.SNAPSHOT),
        DATABASE_BEHIND(ExitCode.SNAPSHOT),
        DATABASE_DIFFERS(ExitCode.SNAPSHOT),
        SNAP_FILE_MISSING(ExitCode.SNAPSHOT),
        WAL_MISSING(ExitCode.SNAPSHOT),
        WAL_DAMAGED(ExitCode.SNAPSHOT),
        WAL_BEHIND(ExitCode.SNAPSHOT),
        NEWER_ETCD(ExitCode.TARGET),
        MEMBER_REMOVED(ExitCode.TARGET),
        CORRUPT_ALARM(ExitCode.TARGET),
        NO_SPACE(ExitCode.TARGET);

        private final ExitCode exitCode;

        Kind(ExitCode exitCode) {
            this.exitCode = exitCode;
        }

        /** Returns {@link ExitCode#DONE} if etcd works regardless, and {@link ExitCode#SNAPSHOT} for damage. */
        public ExitCode exitCode() {
            return exitCode;
        }

        @Override
        public String toString() {
            return ErrorReports.camelCase(this);
        }
    }
}
