package dev.rekindle.snapshot;

import static java.lang.foreign.ValueLayout.ADDRESS;
import static java.lang.foreign.ValueLayout.JAVA_INT;
import static java.lang.foreign.ValueLayout.JAVA_LONG;

import java.lang.foreign.Arena;
import java.lang.foreign.FunctionDescriptor;
import java.lang.foreign.Linker;
import java.lang.foreign.MemorySegment;
import java.lang.foreign.SymbolLookup;
import java.lang.invoke.MethodHandle;
import java.nio.file.Path;
import java.util.NoSuchElementException;
import java.util.Optional;

/**
 * Asks the kernel to read further ahead in a file than it does by default. This is needed while another file is being
 * written: each read waits behind the disk's queued writes, so several must be in flight.
 *
 * <p>This is only a hint, via {@code posix_fadvise(2)}. If the C library or kernel lacks the call, or the file cannot
 * be opened, reading still works. Only for the reading thread.
 */
public final class ReadAhead implements AutoCloseable {
    /** The read-ahead in bytes. Keeps the disk busy for a tenth of a second, and fits in a 128 MiB memory cgroup. */
    private static final long WINDOW = 32L << 20;

    /** Bytes per call. The kernel caps this at the device's maximum request size, which is rarely smaller. */
    private static final long STEP = 256L << 10;

    private static final int O_RDONLY = 0;

    /** {@code O_CLOEXEC} of asm-generic, the same on every Linux that runs Java 25: no child inherits the descriptor. */
    private static final int O_CLOEXEC = 0x80000;

    private static final int POSIX_FADV_WILLNEED = 3;

    private final Optional<Calls> calls;
    private final int descriptor;
    private final long size;
    private long advised;

    private ReadAhead(Optional<Calls> calls, int descriptor, long size) {
        this.calls = calls;
        this.descriptor = descriptor;
        this.size = size;
    }

    /**
     * Creates a read-ahead for a file that will be read from the start. Does nothing for a small file, to save the
     * setup cost.
     */
    public static ReadAhead of(Path path, long size) {
        Optional<Calls> calls = size > WINDOW ? Calls.link() : Optional.empty();
        int descriptor = calls.map(c -> c.open(path)).orElse(-1);
        return new ReadAhead(descriptor < 0 ? Optional.empty() : calls, descriptor, size);
    }

    /** Announces that the next read is at this byte offset. */
    public void reading(long position) {
        if (calls.isEmpty()) {
            return;
        }
        long wanted = Math.min(size, position + WINDOW);
        for (advised = Math.max(advised, position); advised < wanted; advised += STEP) {
            calls.get().advise(descriptor, advised, STEP);
        }
    }

    @Override
    public void close() {
        calls.ifPresent(c -> c.close(descriptor));
    }

    /** The C library functions, which the JDK does not expose. */
    private record Calls(MethodHandle open, MethodHandle advise, MethodHandle close) {
        // The API is restricted because a wrong signature could crash the JVM. These match open(2), posix_fadvise(2)
        // and close(2) on 64-bit Linux.
        @SuppressWarnings("restricted")
        static Optional<Calls> link() {
            if (!System.getProperty("os.name").equals("Linux")) {
                return Optional.empty();
            }
            try {
                Linker linker = Linker.nativeLinker();
                SymbolLookup library = linker.defaultLookup();
                return Optional.of(new Calls(
                        linker.downcallHandle(
                                library.findOrThrow("open"),
                                FunctionDescriptor.of(JAVA_INT, ADDRESS, JAVA_INT),
                                Linker.Option.firstVariadicArg(2)),
                        linker.downcallHandle(
                                library.findOrThrow("posix_fadvise"),
                                FunctionDescriptor.of(JAVA_INT, JAVA_INT, JAVA_LONG, JAVA_LONG, JAVA_INT)),
                        linker.downcallHandle(
                                library.findOrThrow("close"), FunctionDescriptor.of(JAVA_INT, JAVA_INT))));
            } catch (IllegalCallerException | UnsupportedOperationException | NoSuchElementException _) {
                return Optional.empty();
            }
        }

        /** Returns a descriptor, or -1 if the file cannot be opened. */
        int open(Path path) {
            try (Arena arena = Arena.ofConfined()) {
                MemorySegment name = arena.allocateFrom(path.toString());
                return (int) open.invokeExact(name, O_RDONLY | O_CLOEXEC);
            } catch (Throwable e) {
                throw unexpected(e);
            }
        }

        void advise(int descriptor, long offset, long length) {
            try {
                int ignored = (int) advise.invokeExact(descriptor, offset, length, POSIX_FADV_WILLNEED);
            } catch (Throwable e) {
                throw unexpected(e);
            }
        }

        void close(int descriptor) {
            try {
                int ignored = (int) close.invokeExact(descriptor);
            } catch (Throwable e) {
                throw unexpected(e);
            }
        }

        private static RuntimeException unexpected(Throwable e) {
            return switch (e) {
                case RuntimeException unchecked -> unchecked;
                case Error error -> throw error;
                default -> new IllegalStateException(e);
            };
        }
    }
}
