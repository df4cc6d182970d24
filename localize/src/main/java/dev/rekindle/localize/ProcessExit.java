package dev.rekindle.localize;

import java.lang.foreign.FunctionDescriptor;
import java.lang.foreign.Linker;
import java.lang.foreign.ValueLayout;

/**
 * Ends the process. HotSpot delays its exit by 0.3 s while a thread is in native code, and the network pollers of gRPC
 * and of virtual threads always are. {@code _exit(2)} avoids that delay.
 *
 * <p>It also skips what profilers and AOT training write at exit, so it needs the property {@value #IMMEDIATE}.
 */
public final class ProcessExit {
    private static final String IMMEDIATE = "rekindle.exit.immediate";

    private ProcessExit() {}

    /** Exits with this status, or with a signal's if one has arrived. All output must be flushed. */
    public static void exit(int status) {
        if (Boolean.getBoolean(IMMEDIATE) && hasNetworkPoller() && !isShuttingDown()) {
            exitImmediately(status);
        }
        System.exit(status);
    }

    /** Without a poller, the normal exit is faster than linking a native function. */
    private static boolean hasNetworkPoller() {
        for (StackTraceElement[] stack : Thread.getAllStackTraces().values()) {
            if (stack.length > 0 && stack[0].getClassName().startsWith("sun.nio.ch.")) {
                return true;
            }
        }
        return false;
    }

    private static boolean isShuttingDown() {
        try {
            // This thread is no hook. The call only fails once the shutdown has begun.
            Runtime.getRuntime().removeShutdownHook(Thread.currentThread());
            return false;
        } catch (IllegalStateException _) {
            return true;
        }
    }

    // The only native call is _exit, which every C library has.
    @SuppressWarnings("restricted")
    private static void exitImmediately(int status) {
        try {
            Linker linker = Linker.nativeLinker();
            linker.downcallHandle(
                            linker.defaultLookup().findOrThrow("_exit"),
                            FunctionDescriptor.ofVoid(ValueLayout.JAVA_INT))
                    .invokeExact(status);
        } catch (Throwable _) {
            // The normal exit follows.
        }
    }
}
