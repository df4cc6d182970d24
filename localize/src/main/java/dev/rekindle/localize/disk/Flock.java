package dev.rekindle.localize.disk;

import static java.lang.foreign.ValueLayout.ADDRESS;
import static java.lang.foreign.ValueLayout.JAVA_INT;

import java.io.IOException;
import java.lang.foreign.Arena;
import java.lang.foreign.FunctionDescriptor;
import java.lang.foreign.Linker;
import java.lang.foreign.MemoryLayout;
import java.lang.foreign.MemorySegment;
import java.lang.foreign.StructLayout;
import java.lang.invoke.MethodHandle;
import java.nio.file.Path;
import java.util.NoSuchElementException;
import java.util.Optional;

/**
 * Detects locks of {@code flock(2)}. The JDK's locks do not conflict with them on Linux, and {@code /proc/locks} hides
 * those of other containers.
 */
final class Flock {
    private static final int O_RDONLY = 0;
    private static final int LOCK_SH = 1;
    private static final int LOCK_NB = 4;
    private static final int EWOULDBLOCK = "Linux".equals(System.getProperty("os.name")) ? 11 : 35;

    private static final StructLayout STATE = Linker.Option.captureStateLayout();
    private static final long ERRNO = STATE.byteOffset(MemoryLayout.PathElement.groupElement("errno"));

    /** Empty if native access is denied. */
    private static final Optional<Functions> FUNCTIONS = link();

    private record Functions(MethodHandle open, MethodHandle flock, MethodHandle close) {}

    private Flock() {}

    /** Returns true if a process holds an exclusive lock on the file; false if none does, or if that is unknown. */
    static boolean isHeld(Path file) throws IOException {
        if (FUNCTIONS.isEmpty()) {
            return false;
        }
        Functions c = FUNCTIONS.get();
        try (Arena arena = Arena.ofConfined()) {
            int descriptor = (int) c.open().invokeExact(arena.allocateFrom(file.toString()), O_RDONLY);
            if (descriptor < 0) {
                return false;
            }
            MemorySegment state = arena.allocate(STATE);
            // An etcd that starts at this instant is not harmed: it tries again until it gets its lock.
            int result = (int) c.flock().invokeExact(state, descriptor, LOCK_SH | LOCK_NB);
            int _ = (int) c.close().invokeExact(descriptor);
            return result != 0 && state.get(JAVA_INT, ERRNO) == EWOULDBLOCK;
        } catch (Error | RuntimeException e) {
            throw e;
        } catch (Throwable e) {
            throw new IOException("flock " + file, e);
        }
    }

    private static Optional<Functions> link() {
        try {
            return Optional.of(new Functions(
                    function(
                            "open",
                            FunctionDescriptor.of(JAVA_INT, ADDRESS, JAVA_INT),
                            Linker.Option.firstVariadicArg(2)),
                    function(
                            "flock",
                            FunctionDescriptor.of(JAVA_INT, JAVA_INT, JAVA_INT),
                            Linker.Option.captureCallState("errno")),
                    function("close", FunctionDescriptor.of(JAVA_INT, JAVA_INT))));
        } catch (IllegalCallerException | UnsupportedOperationException | NoSuchElementException _) {
            return Optional.empty();
        }
    }

    // The API is restricted because a wrong signature could crash the JVM. These match the manual pages.
    @SuppressWarnings("restricted")
    private static MethodHandle function(String name, FunctionDescriptor signature, Linker.Option... options) {
        Linker linker = Linker.nativeLinker();
        return linker.downcallHandle(linker.defaultLookup().findOrThrow(name), signature, options);
    }
}
