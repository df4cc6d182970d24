package dev.rekindle.engine.crash;

import java.util.List;

/** A fault to inject at a system call. */
public enum Fault {
    /** The process dies before the call. */
    KILL("signal=SIGKILL", Duration.ONCE),
    /**
     * The process dies after the call. This signal terminates by default, and neither the JVM nor the kernel lets it
     * interrupt the call.
     */
    DIE_AFTER("signal=SIGSTKFLT", Duration.ONCE),
    /** The volume is full from here on. */
    ENOSPC("error=ENOSPC", Duration.FROM_HERE_ON),
    /** Only this call fails. For fsync, a retry would falsely report success. */
    EIO("error=EIO", Duration.ONCE),
    /** The kernel has remounted the volume read-only, as it does after a device error. */
    EROFS("error=EROFS", Duration.FROM_HERE_ON);

    private static final List<String> ALLOCATING =
            List.of("open", "write", "mkdir", "rename", "link", "fallocate", "sync", "copy_file_range", "sendfile");

    private final String injection;
    private final Duration duration;

    Fault(String injection, Duration duration) {
        this.injection = injection;
        this.duration = duration;
    }

    /** Returns strace's expression for this fault; see "Syscall tampering" in strace(1). */
    String at(FaultPoint point) {
        return "inject=%s:%s:when=%d%s".formatted(point.syscall(), injection, point.ordinal(), duration.suffix);
    }

    /** Returns whether the fault is a signal instead of an error code. */
    boolean isSignal() {
        return injection.startsWith("signal=");
    }

    /**
     * Returns whether a real disk can fail this way at this call. A full disk still allows deletions and mode changes.
     */
    boolean canHappenAt(FaultPoint point) {
        return this != ENOSPC || ALLOCATING.stream().anyMatch(point.syscall()::contains);
    }

    private enum Duration {
        ONCE(""),
        FROM_HERE_ON("+");

        private final String suffix;

        Duration(String suffix) {
            this.suffix = suffix;
        }
    }
}
