package dev.rekindle.cli.snapshot;

import dev.rekindle.cli.terminal.Console;
import dev.rekindle.cli.terminal.Streams;
import dev.rekindle.localize.source.SnapshotSource;
import dev.rekindle.localize.source.SnapshotStream;
import dev.rekindle.source.failure.CommandFailedException;
import dev.rekindle.source.failure.ErrorReport;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.ByteBuffer;
import java.nio.channels.Channels;
import java.nio.channels.FileChannel;
import java.nio.channels.ReadableByteChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.regex.Pattern;

/** Recognizes and opens arguments that name a stream: {@code -}, {@code /dev/stdin}, a FIFO, or {@code <(command)}. */
public final class Pipes {
    private static final Set<String> STDIN = Set.of("-", "/dev/stdin", "/dev/fd/0", "/proc/self/fd/0");
    private static final Set<String> STDOUT = Set.of("-", "/dev/stdout", "/dev/fd/1", "/proc/self/fd/1");
    private static final Pattern DESCRIPTOR = Pattern.compile("(/dev|/proc/self)/fd/[0-9]+");

    /** S_IFMT and S_IFIFO of stat(2). */
    private static final int TYPE = 0xf000;

    private static final int FIFO = 0x1000;

    private Pipes() {}

    static boolean isStdin(String name) {
        return STDIN.contains(name);
    }

    /** Returns whether the argument can be read only once, from start to end. */
    public static boolean isInput(Path path) {
        // /dev/stdin may be a redirected file, which allows random access.
        return path.toString().equals("-") || isFifo(path) || (isStdin(path.toString()) && !Files.isRegularFile(path));
    }

    /** Returns whether the argument is written in place. Devices are not: one of them may be a disk. */
    static boolean isOutput(Path path) {
        return STDOUT.contains(path.toString())
                || DESCRIPTOR.matcher(path.toString()).matches()
                || isFifo(path);
    }

    private static boolean isFifo(Path path) {
        try {
            return Files.getAttribute(path, "unix:mode") instanceof Integer mode && (mode & TYPE) == FIFO;
        } catch (IOException _) {
            return false; // opening it as a file reports the cause
        }
    }

    /** Returns the snapshot in a pipe. It can be opened once. */
    public static SnapshotSource source(Path path, Console console) throws CommandFailedException, IOException {
        if (!isStdin(path.toString())) {
            return new PipeSource(path.toString(), Optional.empty());
        }
        InputStream in = stdin(console);
        if (Streams.isTerminal(in)) {
            throw ErrorReport.usage("stdin is a terminal, not a snapshot", "pipe the snapshot in, or specify a file")
                    .asException();
        }
        return new PipeSource("stdin", Optional.of(in));
    }

    /** Takes stdin, which has room for one thing only. */
    static InputStream stdin(Console console) throws CommandFailedException {
        return console.takeIn()
                .orElseThrow(() -> ErrorReport.usage(
                                "stdin cannot carry both the snapshot and the password", "pass one of them in a file")
                        .asException());
    }

    /** Opens a pipe for writing. For a FIFO, this waits for its reader. */
    static OutputStream openOutput(Path path, Console console) throws CommandFailedException, IOException {
        if (!STDOUT.contains(path.toString())) {
            return Files.newOutputStream(path, StandardOpenOption.WRITE, StandardOpenOption.APPEND);
        }
        OutputStream out = console.takeOut();
        if (Streams.isTerminal(out)) {
            throw ErrorReport.usage("stdout is a terminal, and a snapshot is binary", "redirect it, or specify a file")
                    .asException();
        }
        return out;
    }

    private record PipeSource(String describe, Optional<InputStream> stdin) implements SnapshotSource {
        @Override
        public SnapshotStream open() throws IOException {
            return new PipeStream(
                    stdin.isPresent() ? Channels.newChannel(stdin.get()) : FileChannel.open(Path.of(describe)));
        }
    }

    private record PipeStream(ReadableByteChannel channel) implements SnapshotStream {
        @Override
        public OptionalLong size() {
            return OptionalLong.empty();
        }

        @Override
        public int read(ByteBuffer target) throws IOException {
            return channel.read(target);
        }

        @Override
        public void close() throws IOException {
            channel.close();
        }
    }
}
