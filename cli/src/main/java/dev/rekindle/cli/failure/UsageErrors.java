package dev.rekindle.cli.failure;

import dev.rekindle.objectstore.url.StoreUrl;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import picocli.CommandLine;
import picocli.CommandLine.MissingParameterException;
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
                ? UnsupportedOptionHints.advice(first)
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

        private static final Map<String, String> ADVICE = Map.of(
                "--discovery-srv", NAME_MEMBERS,
                "-d", NAME_MEMBERS,
                "--discovery-srv-name", NAME_MEMBERS,
                "--insecure-discovery", LEAVE_OUT,
                "--debug", "use --verbose",
                "--keepalive-time", LEAVE_OUT,
                "--keepalive-timeout", LEAVE_OUT,
                "--max-request-bytes", LEAVE_OUT,
                "--max-recv-bytes", LEAVE_OUT);

        private UnsupportedOptionHints() {}

        static Optional<String> advice(String argument) {
            int end = argument.indexOf('=');
            return Optional.ofNullable(ADVICE.get(end < 0 ? argument : argument.substring(0, end)));
        }
    }
}
