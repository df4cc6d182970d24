package dev.rekindle.cli.failure;

import dev.rekindle.objectstore.url.StoreUrl;
import java.util.List;
import java.util.Optional;
import picocli.CommandLine;
import picocli.CommandLine.MissingParameterException;
import picocli.CommandLine.OverwrittenOptionException;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.UnmatchedArgumentException;

/** Translates picocli's parse errors to error reports with a suggested fix. */
public final class ParameterComplaints {
    private ParameterComplaints() {}

    /**
     * Translates a parse error. Unmatched arguments are quoted without parts that may contain a signature or password.
     */
    public static Complaint of(ParameterException e) {
        String help = "see " + e.getCommandLine().getCommandSpec().qualifiedName() + " --help";
        return switch (e) {
            case UnmatchedArgumentException unmatched -> ofUnmatched(unmatched, help);
            case MissingParameterException missing -> Complaint.usage(lowerFirst(missing.getMessage()), help);
            case OverwrittenOptionException twice ->
                Complaint.usage(lowerFirst(twice.getMessage()), "pass it only once; " + help);
            default ->
                Complaint.usage(
                        lowerFirst(e.getMessage()),
                        e.getValue() != null && StoreUrl.isOne(e.getValue())
                                ? OtherCommand.forUrl(
                                        e.getCommandLine().getCommandSpec().qualifiedName())
                                : help);
        };
    }

    private static Complaint ofUnmatched(UnmatchedArgumentException e, String help) {
        String first = e.getUnmatched().getFirst();
        String what =
                (e.isUnknownOption() ? "unknown option " : "unexpected argument ") + quoted(first, e.isUnknownOption());
        boolean verbExpected = !e.getCommandLine().getSubcommands().isEmpty();
        if (!e.isUnknownOption() && verbExpected) {
            what = "unknown command " + quoted(first, false);
        }
        Optional<String> advice = e.isUnknownOption()
                ? ForeignOptions.advice(first)
                : OtherCommand.forArgument(e.getCommandLine().getCommandSpec().qualifiedName(), first);
        if (advice.isPresent()) {
            return Complaint.usage(what, advice.get());
        }
        // A single letter gives no useful suggestions.
        List<String> suggestions = e.isUnknownOption() && !first.startsWith("--") ? List.of() : e.getSuggestions();
        return Complaint.usage(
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
    public static Complaint missingVerb(CommandLine command) {
        String name = command.getCommandSpec().qualifiedName();
        return Complaint.usage(
                "missing command: " + name + " "
                        + String.join("|", command.getSubcommands().keySet()),
                "see " + name + " --help");
    }
}
