package dev.rekindle.cli;

import dev.rekindle.cli.console.Console;
import dev.rekindle.cli.console.OutputClosedException;
import dev.rekindle.cli.console.OutputOptions;
import dev.rekindle.cli.console.Streams;
import dev.rekindle.cli.console.Verb;
import dev.rekindle.cli.console.Verb.WhenInterrupted;
import dev.rekindle.cli.failure.CommandFailedException;
import dev.rekindle.cli.failure.Complaint;
import dev.rekindle.cli.failure.Diagnosis;
import dev.rekindle.cli.failure.ParameterComplaints;
import dev.rekindle.localize.failure.ExitCode;
import java.io.InputStream;
import java.io.OutputStream;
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
    public static final int INTERRUPTED = 130;

    private static final char UNREADABLE = '\uFFFD';

    private Rekindle() {}

    /** Runs a command and ends the process with its exit code. */
    public static void main(String[] args) {
        int status;
        LibraryLogs.silence();
        SdkVariables.tidy(System.getenv());
        try (var interrupts = Interrupts.listen(Thread.currentThread())) {
            status = run(List.of(args), Streams.ofProcess(), interrupts::expect);
        }
        System.exit(status);
    }

    /** Runs a command in this JVM, without terminal and environment, and returns the exit code. */
    public static int run(List<String> args, InputStream in, OutputStream out, OutputStream err) {
        return run(args, Streams.plain(in, out, err));
    }

    /** Runs a command in this JVM and returns the exit code. */
    public static int run(List<String> args, Streams streams) {
        return run(args, streams, _ -> {});
    }

    private static int run(List<String> args, Streams streams, Consumer<WhenInterrupted> interrupts) {
        var options = new OutputOptions();
        var console = new Console(streams, options);
        CommandLine root = CommandTree.build(options, console.writer());
        try {
            requireReadable(args);
            Optional<Verb> verb = parse(root, args);
            if (verb.isPresent()) {
                interrupts.accept(verb.get().whenInterrupted());
                verb.get().run(console);
            }
            console.flush();
            return ExitCode.DONE.status();
        } catch (OutputClosedException _) {
            return ExitCode.DONE.status();
        } catch (ParameterException e) {
            return complain(console, ParameterComplaints.of(e));
        } catch (Exception | OutOfMemoryError e) {
            Complaint complaint = Diagnosis.of(e);
            if (complaint.isInterruption()) {
                console.complain("", complaint::writeJson); // no text, but -o json still needs an object
                return INTERRUPTED;
            }
            return complain(console, complaint);
        }
    }

    /**
     * Rejects undecodable arguments. Java decodes them with the locale's encoding and substitutes U+FFFD for unknown
     * characters.
     */
    private static void requireReadable(List<String> args) throws CommandFailedException {
        boolean utf8 = "UTF-8".equalsIgnoreCase(System.getProperty("sun.jnu.encoding"));
        if (!utf8 && args.stream().anyMatch(argument -> argument.indexOf(UNREADABLE) >= 0)) {
            throw Complaint.usage(
                            "an argument has characters that the current locale cannot represent", "set LC_ALL=C.UTF-8")
                    .asException();
        }
    }

    /** Parses the arguments into a command. Returns empty after printing help or the version. */
    private static Optional<Verb> parse(CommandLine root, List<String> args) throws CommandFailedException {
        ParseResult parsed = root.parseArgs(
                LeadingOptions.behindVerb(root, askedByOption(args)).toArray(String[]::new));
        if (CommandLine.executeHelpRequest(parsed) != null) {
            return Optional.empty();
        }
        while (parsed.hasSubcommand()) {
            parsed = parsed.subcommand();
        }
        CommandLine command = parsed.commandSpec().commandLine();
        if (command.getCommand() instanceof Verb verb) {
            return Optional.of(verb);
        }
        throw ParameterComplaints.missingVerb(command).asException();
    }

    /** Translates {@code version} and {@code help snapshot save}, which etcdctl and kubectl accept, to flags. */
    private static List<String> askedByOption(List<String> args) {
        return switch (args.isEmpty() ? "" : args.getFirst()) {
            case "version" -> List.of("--version");
            case "help" ->
                Stream.concat(args.stream().skip(1), Stream.of("--help")).toList();
            default -> args;
        };
    }

    private static int complain(Console console, Complaint complaint) {
        console.complain(complaint.toText(), complaint::writeJson);
        return complaint.exitCode().status();
    }
}
