package dev.rekindle.kubectl;

import dev.rekindle.common.process.ExitCode;
import dev.rekindle.common.process.LocalZone;
import dev.rekindle.common.process.SdkVariables;
import dev.rekindle.kubectl.failure.PluginException;
import dev.rekindle.kubectl.terminal.GlobalOptions;
import dev.rekindle.kubectl.terminal.Invocation;
import dev.rekindle.kubectl.terminal.PluginVersion;
import dev.rekindle.kubectl.terminal.Streams;
import dev.rekindle.kubectl.terminal.Subcommand;
import io.fabric8.kubernetes.client.KubernetesClientException;
import java.io.IOException;
import java.util.List;
import java.util.logging.LogManager;
import java.util.stream.Stream;
import picocli.CommandLine;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.ParseResult;

/** The entry point of {@code kubectl rekindle}. {@link RootCommand} lists the commands. */
public final class KubectlRekindle {
    private KubectlRekindle() {}

    /** Runs a command and ends the process with its exit code. */
    @SuppressWarnings("SystemConsoleNull") // Since JDK 25 it is null again without a terminal.
    public static void main(String[] args) {
        // Libraries would log stack traces, and parts of the kubeconfig.
        LogManager.getLogManager().reset();
        SdkVariables.normalize(System.getenv());
        LocalZone.normalize(System.getenv());
        // fabric8 encrypts the client key into a key store that exists only in memory.
        System.setProperty("keystore.pkcs12.keyPbeIterationCount", "1");
        int status = run(
                List.of(args),
                new Streams(System.in, System.out, System.err, System.getenv(), System.console() != null));
        // fabric8 leaves the HTTP client's selector running, and the JVM would wait 300 ms for it.
        Thread.getAllStackTraces().keySet().stream()
                .filter(thread -> thread.getName().startsWith("HttpClient-"))
                .forEach(Thread::interrupt);
        System.exit(status);
    }

    /** Runs a command in this JVM and returns the exit code. */
    public static int run(List<String> args, Streams streams) {
        var options = new GlobalOptions();
        try (var invocation = new Invocation(options, streams)) {
            try {
                execute(RootCommand.parser(options, args).parseArgs(expand(args)), invocation);
                return 0;
            } catch (IOException | InterruptedException | RuntimeException e) {
                PluginException failure = explain(e, invocation);
                invocation.console().error(failure);
                return failure.exitCode().status();
            }
        }
    }

    /** Translates {@code version} and {@code help status}, which kubectl accepts, to flags. */
    private static String[] expand(List<String> args) {
        return switch (args.isEmpty() ? "" : args.getFirst()) {
            case "version" -> new String[] {"--version"};
            case "help" ->
                Stream.concat(args.stream().skip(1), Stream.of("--help")).toArray(String[]::new);
            default -> args.toArray(String[]::new);
        };
    }

    private static void execute(ParseResult parsed, Invocation invocation) throws IOException, InterruptedException {
        CommandLine command = parsed.asCommandLineList().getLast();
        boolean help = parsed.asCommandLineList().stream().anyMatch(CommandLine::isUsageHelpRequested);
        if (parsed.isVersionHelpRequested()) {
            invocation.console().line("kubectl-rekindle " + PluginVersion.text());
        } else if (!help && command.getCommand() instanceof Subcommand subcommand) {
            subcommand.run(invocation);
        } else {
            invocation
                    .console()
                    .line(command.getUsageMessage(CommandLine.Help.Ansi.OFF).stripTrailing());
        }
    }

    private static String describe(ParameterException usage) {
        if (usage instanceof CommandLine.UnmatchedArgumentException unmatched
                && !unmatched.getUnmatched().isEmpty()) {
            // An unknown flag may carry a secret, as kubectl's --token does.
            return "unknown argument '" + unmatched.getUnmatched().getFirst().replaceFirst("=.*", "") + "'"
                    + unmatched.getSuggestions().stream()
                            .findFirst()
                            .map(word -> "; did you mean " + word + "?")
                            .orElse("");
        }
        return String.valueOf(usage.getMessage());
    }

    private static PluginException explain(Exception failure, Invocation invocation) {
        return switch (failure) {
            case PluginException known -> known;
            case Exception wrapper when wrapper.getCause() instanceof PluginException known -> known;
            case ParameterException usage ->
                PluginException.usage(
                        describe(usage), usage.getCommandLine().getCommandSpec().qualifiedName() + " --help");
            case KubernetesClientException request -> invocation.cluster().explain(request);
            case InterruptedException _ -> PluginException.interrupted();
            default ->
                new PluginException(
                        ExitCode.ENVIRONMENT,
                        "Unexpected",
                        failure.toString(),
                        "try again, and report this message if it persists");
        };
    }

    /** Returns all commands. The packages' man pages and completions are generated from this method. */
    static CommandLine commandLine() {
        return RootCommand.parser(new GlobalOptions(), List.of());
    }
}
