package dev.rekindle.cli;

import dev.rekindle.cli.failure.UsageErrors;
import dev.rekindle.cli.terminal.Console;
import dev.rekindle.cli.terminal.OutputClosedException;
import dev.rekindle.cli.terminal.OutputOptions;
import dev.rekindle.cli.terminal.Streams;
import dev.rekindle.cli.terminal.Subcommand;
import dev.rekindle.common.process.ExitCode;
import dev.rekindle.common.process.LocalZone;
import dev.rekindle.common.process.SdkVariables;
import dev.rekindle.localize.ProcessExit;
import dev.rekindle.source.failure.CommandFailedException;
import dev.rekindle.source.failure.ErrorReport;
import dev.rekindle.source.failure.ErrorReports;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.Writer;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.stream.Stream;
import picocli.CommandLine;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.ParseResult;

/**
 * The command line's entry point. Exit codes are those of {@link ExitCode}, or {@value #INTERRUPTED} after Ctrl-C. If
 * stdout is closed early, as by {@code head}, the command exits with 0.
 */
public final class Rekindle {
    /** The exit code after Ctrl-C: 128 + SIGINT. */
    public static final int INTERRUPTED = ExitCode.INTERRUPTED.status();

    private static final char UNREADABLE = '\uFFFD';

    private Rekindle() {}

    /** Runs a command and ends the process with its exit code. */
    public static void main(String[] args) {
        int status;
        LibraryLogs.silence();
        SdkVariables.normalize(System.getenv());
        LocalZone.normalize(System.getenv());
        try (var interrupts = InterruptHandler.listen(Thread.currentThread())) {
            status = run(List.of(args), Streams.ofProcess(), interrupts::setCommand);
        }
        ProcessExit.exit(status);
    }

    /** Returns all commands, from which the man pages and completions of a package are generated. */
    static CommandLine commandLine() {
        return CommandTree.build(new OutputOptions(), Writer.nullWriter(), List.of());
    }

    /** Runs a command in this JVM, without terminal and environment, and returns the exit code. */
    public static int run(List<String> args, InputStream in, OutputStream out, OutputStream err) {
        return run(args, Streams.plain(in, out, err));
    }

    /** Runs a command in this JVM and returns the exit code. */
    public static int run(List<String> args, Streams streams) {
        return run(args, streams, _ -> {});
    }

    private static int run(List<String> args, Streams streams, Consumer<Subcommand> interrupts) {
        var options = new OutputOptions();
        var console = new Console(streams, options);
        CommandLine root = CommandTree.build(options, console.writer(), expandHelpAndVersion(args));
        try {
            requireReadable(args);
            Optional<Subcommand> subcommand = parse(root, args);
            if (subcommand.isPresent()) {
                interrupts.accept(subcommand.get());
                subcommand.get().run(console);
            }
            console.flush();
            return ExitCode.DONE.status();
        } catch (OutputClosedException _) {
            return ExitCode.DONE.status();
        } catch (ParameterException e) {
            return reportError(console, UsageErrors.of(e));
        } catch (Exception | OutOfMemoryError e) {
            ErrorReport error = ErrorReports.of(e);
            if (error.isInterruption()) {
                console.error("", error::writeJson); // no text, but -o json still needs an object
                return INTERRUPTED;
            }
            return reportError(console, error);
        }
    }

    /**
     * Rejects undecodable arguments. Java decodes them with the locale's encoding and substitutes U+FFFD for unknown
     * characters.
     */
    private static void requireReadable(List<String> args) throws CommandFailedException {
        boolean utf8 = "UTF-8".equalsIgnoreCase(System.getProperty("sun.jnu.encoding"));
        if (!utf8 && args.stream().anyMatch(argument -> argument.indexOf(UNREADABLE) >= 0)) {
            throw ErrorReport.usage(
                            "an argument has characters that the current locale cannot represent", "set LC_ALL=C.UTF-8")
                    .asException();
        }
    }

    /** Parses the arguments into a command. Returns empty after printing help or the version. */
    private static Optional<Subcommand> parse(CommandLine root, List<String> args) throws CommandFailedException {
        ParseResult parsed = root.parseArgs(LeadingOptions.moveAfterCommand(root, expandHelpAndVersion(args))
                .toArray(String[]::new));
        if (CommandLine.executeHelpRequest(parsed) != null) {
            return Optional.empty();
        }
        while (parsed.hasSubcommand()) {
            parsed = parsed.subcommand();
        }
        CommandLine command = parsed.commandSpec().commandLine();
        if (command.getCommand() instanceof Subcommand subcommand) {
            return Optional.of(subcommand);
        }
        throw UsageErrors.missingCommand(command).asException();
    }

    /** Translates {@code version} and {@code help snapshot save}, which etcdctl and kubectl accept, to flags. */
    private static List<String> expandHelpAndVersion(List<String> args) {
        return switch (args.isEmpty() ? "" : args.getFirst()) {
            case "version" -> List.of("--version");
            case "help" ->
                Stream.concat(args.stream().skip(1), Stream.of("--help")).toList();
            default -> args;
        };
    }

    private static int reportError(Console console, ErrorReport error) {
        console.error(error.toText(), error::writeJson);
        return error.exitCode().status();
    }
}
