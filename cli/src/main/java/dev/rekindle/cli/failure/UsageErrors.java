package dev.rekindle.cli.failure;

import dev.rekindle.objectstore.url.StoreUrl;
import dev.rekindle.source.failure.ErrorReport;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import picocli.CommandLine;
import picocli.CommandLine.MissingParameterException;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.OverwrittenOptionException;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.UnmatchedArgumentException;

/** Translates picocli's parse errors to error reports with a suggested fix. */
public final class UsageErrors {
    private UsageErrors() {}

    /**
     * Translates a parse error. Unmatched arguments are quoted without parts that may contain a signature or password.
     */
    public static ErrorReport of(ParameterException e) {
        String help = "see " + e.getCommandLine().getCommandSpec().qualifiedName() + " --help";
        return switch (e) {
            case UnmatchedArgumentException unmatched -> ofUnmatched(unmatched, help);
            case MissingParameterException missing -> ErrorReport.usage(lowerFirst(missing.getMessage()), help);
            case OverwrittenOptionException twice ->
                ErrorReport.usage(lowerFirst(twice.getMessage()), "pass it only once; " + help);
            default ->
                ErrorReport.usage(
                        lowerFirst(e.getMessage()),
                        e.getValue() != null && StoreUrl.isStoreUrl(e.getValue())
                                ? CommandHints.forUrl(
                                        e.getCommandLine().getCommandSpec().qualifiedName())
                                : help);
        };
    }

    private static ErrorReport ofUnmatched(UnmatchedArgumentException e, String help) {
        String first = e.getUnmatched().getFirst();
        String what =
                (e.isUnknownOption() ? "unknown option " : "unexpected argument ") + quoted(first, e.isUnknownOption());
        boolean commandExpected = !e.getCommandLine().getSubcommands().isEmpty();
        if (!e.isUnknownOption() && commandExpected) {
            what = "unknown command " + quoted(first, false);
        }
        Optional<String> advice = e.isUnknownOption()
                ? UnsupportedOptionHints.advice(e.getCommandLine().getCommandSpec(), first)
                : CommandHints.forArgument(e.getCommandLine().getCommandSpec().qualifiedName(), first);
        if (advice.isPresent()) {
            return ErrorReport.usage(what, advice.get());
        }
        // A single letter gives no useful suggestions.
        List<String> suggestions = e.isUnknownOption() && !first.startsWith("--") ? List.of() : e.getSuggestions();
        return ErrorReport.usage(
                what,
                suggestions.isEmpty()
                        ? help
                        : "did you mean " + String.join(" or ", suggestions) + "? Otherwise " + help);
    }

    private static String quoted(String argument, boolean option) {
        int end = option ? argument.indexOf('=') : argument.indexOf('?');
        return "'" + (end < 0 ? argument : argument.substring(0, end)) + "'";
    }

    private static String lowerFirst(@org.jspecify.annotations.Nullable String text) {
        String message = String.valueOf(text);
        return message.isEmpty() ? message : Character.toLowerCase(message.charAt(0)) + message.substring(1);
    }

    /** Reports a missing subcommand. */
    public static ErrorReport missingCommand(CommandLine command) {
        String name = command.getCommandSpec().qualifiedName();
        return ErrorReport.usage(
                "missing command: " + name + " "
                        + String.join("|", command.getSubcommands().keySet()),
                "see " + name + " --help");
    }

    /** Hints for etcdctl and etcdutl options that rekindle does not support. */
    static final class UnsupportedOptionHints {
        private static final String NAME_MEMBERS = "list the members with --endpoints";
        private static final String LEAVE_OUT = "omit it; rekindle does not need it";

        /** etcdctl accepts these on every command, even where they have no effect. */
        private static final Set<String> CONNECTION = Set.of(
                "--endpoints",
                "--cacert",
                "--cert",
                "--key",
                "--user",
                "--password",
                "--insecure-skip-tls-verify",
                "--insecure-transport",
                "--dial-timeout",
                "--command-timeout",
                "--discovery-srv",
                "-d",
                "--discovery-srv-name",
                "--auth-jwt-token",
                "--endpoint",
                "--ca-file",
                "--cert-file",
                "--key-file");

        /** Flags of etcdctl's v2 API and of etcd itself. */
        private static final Map<String, String> RENAMED = Map.of(
                "--endpoint",
                "--endpoints",
                "--ca-file",
                "--cacert",
                "--trusted-ca-file",
                "--cacert",
                "--cert-file",
                "--cert",
                "--key-file",
                "--key");

        private static final Map<String, String> ADVICE = Map.ofEntries(
                Map.entry("--discovery-srv", NAME_MEMBERS),
                Map.entry("-d", NAME_MEMBERS),
                Map.entry("--discovery-srv-name", NAME_MEMBERS),
                Map.entry("--auth-jwt-token", "log in with --user, or with --cert and --key"),
                Map.entry("--insecure-discovery", LEAVE_OUT),
                Map.entry("--debug", "use --verbose"),
                Map.entry("--hex", LEAVE_OUT),
                Map.entry("--initial-memory-map-size", LEAVE_OUT),
                Map.entry("--keepalive-time", LEAVE_OUT),
                Map.entry("--keepalive-timeout", LEAVE_OUT),
                Map.entry("--max-request-bytes", LEAVE_OUT),
                Map.entry("--max-recv-bytes", LEAVE_OUT));

        private UnsupportedOptionHints() {}

        static Optional<String> advice(CommandSpec command, String argument) {
            int end = argument.indexOf('=');
            String flag = end < 0 ? argument : argument.substring(0, end);
            if (command.findOption("--endpoints") == null && CONNECTION.contains(flag)) {
                return Optional.of(withoutConnection(command));
            }
            return Optional.ofNullable(RENAMED.get(flag))
                    .filter(name -> command.findOption(name) != null)
                    .map(name -> "use " + name)
                    .or(() -> Optional.ofNullable(ADVICE.get(flag)));
        }

        private static String withoutConnection(CommandSpec command) {
            if (!command.subcommands().isEmpty()) {
                return "put connection flags after the command that contacts etcd: snapshot save, backup or keep";
            }
            return "omit the connection flags: "
                    + switch (command.name()) {
                        case "restore" ->
                            "a restore contacts no etcd and changes no running one. It writes a data directory, on which you then start etcd";
                        case "drill" -> "a drill starts its own etcd and does not contact yours";
                        default -> command.qualifiedName() + " contacts no etcd";
                    };
        }
    }
}
