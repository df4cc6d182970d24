package dev.rekindle.engine.crash;

import java.nio.file.Path;

/**
 * Identifies a system call across runs of the same program.
 *
 * @param syscall as strace prints it, e.g. {@code pwrite64}
 * @param path the first path argument in the sandbox, relative to it
 * @param ordinal the one-based count of this call on this path
 */
public record FaultPoint(String syscall, Path path, int ordinal) {
    @Override
    public String toString() {
        return "%s #%d of %s".formatted(syscall, ordinal, path.toString().isEmpty() ? "." : path);
    }
}
