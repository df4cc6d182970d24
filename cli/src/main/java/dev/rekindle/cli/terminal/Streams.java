package dev.rekindle.cli.terminal;

import java.io.Closeable;
import java.io.FileDescriptor;
import java.io.FileInputStream;
import java.io.FileOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;

/**
 * The streams and environment of one run, which tests can replace.
 *
 * @param errorScreen what stderr is connected to
 * @param environment environment variables, never printed
 */
public record Streams(
        InputStream in,
        OutputStream out,
        OutputStream err,
        Screen errorScreen,
        Map<String, String> environment,
        PasswordPrompt prompt) {
    /** Copies the environment. */
    public Streams {
        environment = Map.copyOf(environment);
    }

    /** What a stream is connected to. */
    public enum Screen {
        /** A terminal, on which lines can be redrawn. */
        TERMINAL,
        /** A file, a pipe, a log. */
        PLAIN
    }

    /** Prompts for a password without echo. */
    public interface PasswordPrompt {
        /** Returns the password, or empty if there is no terminal. */
        Optional<String> ask(String question);
    }

    /** Creates streams without a terminal or environment, for tests and in-process callers. */
    public static Streams plain(InputStream in, OutputStream out, OutputStream err) {
        return new Streams(in, out, err, Screen.PLAIN, Map.of(), _ -> Optional.empty());
    }

    /** Returns this process's streams. Avoids {@link System#out}, which hides a closed pipe. */
    public static Streams ofProcess() {
        return new Streams(
                new FileInputStream(FileDescriptor.in),
                new FileOutputStream(FileDescriptor.out),
                new FileOutputStream(FileDescriptor.err),
                screen(2),
                System.getenv(),
                Streams::askOnTerminal);
    }

    /** Returns whether a stream is this process's stdin or stdout, and that is a terminal. */
    public static boolean isTerminal(Closeable stream) throws IOException {
        return switch (stream) {
            case FileInputStream in -> in.getFD().equals(FileDescriptor.in) && screen(0) == Screen.TERMINAL;
            case FileOutputStream out -> out.getFD().equals(FileDescriptor.out) && screen(1) == Screen.TERMINAL;
            default -> false;
        };
    }

    /** Uses /proc, because the JDK only reports whether both stdin and stdout are terminals. */
    private static Screen screen(int descriptor) {
        try {
            String target = Files.readSymbolicLink(Path.of("/proc/self/fd/" + descriptor))
                    .toString();
            return target.startsWith("/dev/pts/") || target.startsWith("/dev/tty") ? Screen.TERMINAL : Screen.PLAIN;
        } catch (IOException | UnsupportedOperationException _) {
            return terminal().isPresent() ? Screen.TERMINAL : Screen.PLAIN;
        }
    }

    private static Optional<String> askOnTerminal(String question) {
        return terminal().map(console -> console.readPassword("%s: ", question)).map(String::new);
    }

    /** Returns the terminal, if any. Since JDK 25 the console is null again if stdin is not a terminal. */
    private static Optional<java.io.Console> terminal() {
        return Optional.ofNullable(System.console()).filter(java.io.Console::isTerminal);
    }
}
