package dev.rekindle.engine.crash;

import dev.rekindle.testing.Command;
import dev.rekindle.testing.CommandResult;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/**
 * Runs a command under strace to list its system calls or inject a fault.
 *
 * <p>The arguments work around three properties of strace 6:
 *
 * <ul>
 *   <li>Counters are per thread. A count is unambiguous only for one file ({@code -P}) that one thread writes.
 *   <li>{@code --seccomp-bpf} speeds up untraced calls, but loses injected signals.
 *   <li>{@code -ff} writes one log per thread, so no call is split across two lines.
 * </ul>
 */
final class Strace {
    /** Every call that can change a file system; the question mark is for those that some architectures lack. */
    private static final String CHANGING_CALLS = String.join(
            ",",
            "?open,openat,openat2,?creat,write,pwrite64,writev,pwritev,pwritev2,ftruncate,truncate,fallocate",
            "?rename,?renameat,renameat2,?link,linkat,?symlink,symlinkat,?unlink,unlinkat,?mkdir,mkdirat,?rmdir",
            "fsync,fdatasync,sync_file_range,syncfs,fchmod,?chmod,fchmodat,fchown,?chown,?lchown,fchownat",
            "copy_file_range,sendfile,splice,utimensat");

    private static final List<String> QUIET =
            List.of("strace", "-ff", "-ttt", "-y", "-qqq", "-s", "0", "-e", "signal=none");

    private Strace() {}

    /** The result and system calls of a traced run. */
    record Traced(CommandResult result, SyscallTrace trace) {}

    /** Fails with an explanation if strace is not usable. */
    static void require() {
        CommandResult ending;
        try {
            ending = Command.of(Path.of("strace"), "-qqq", "-o", "/dev/null", "true")
                    .run();
        } catch (UncheckedIOException e) {
            throw new AssertionError(
                    "the crash suite needs strace (Debian: apt-get install strace): " + e.getMessage(), e);
        }
        if (ending.exit() != 0) {
            throw new AssertionError(
                    "strace is here but may not trace (a container needs the capability SYS_PTRACE): " + ending);
        }
    }

    /** Runs without a fault. */
    static Traced trace(Command command, Sandbox box) throws IOException {
        return run(command, box, List.of("--seccomp-bpf", "-e", "trace=" + CHANGING_CALLS));
    }

    /** Runs with a fault at one point. */
    static Traced inject(Command command, Sandbox box, FaultPoint point, Fault fault) throws IOException {
        var options = new ArrayList<>(List.of(
                "-P", box.root().resolve(point.path()).toString(),
                "-e", "trace=" + point.syscall(),
                "-e", fault.at(point)));
        if (!fault.isSignal()) {
            options.add("--seccomp-bpf");
        }
        return run(command, box, options);
    }

    private static Traced run(Command command, Sandbox box, List<String> options) throws IOException {
        var logs = Files.createTempDirectory("rekindle-strace");
        var strace = new ArrayList<>(QUIET);
        strace.addAll(options);
        strace.addAll(List.of("-o", logs.resolve("thread").toString(), "--"));
        try {
            var ending = command.under(strace).run();
            return new Traced(ending, SyscallTrace.read(logs, box));
        } finally {
            Tree.delete(logs);
        }
    }
}
