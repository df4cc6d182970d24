package dev.rekindle.source.failure;

import com.fasterxml.jackson.core.JsonGenerator;
import dev.rekindle.common.process.ExitCode;
import dev.rekindle.localize.failure.Reason;
import java.io.IOException;

/**
 * The error that a failed command reports.
 *
 * @param reason a stable code in CamelCase
 * @param message what failed and where; never contains a secret
 * @param expected the expected value, or empty
 * @param found the actual value, or empty
 * @param next the suggested next step, or empty
 */
public record ErrorReport(
        ExitCode exitCode, String reason, String message, String expected, String found, String next) {
    private static final String CLAUSE = "; ";

    /** Creates a report from a message. The text after the first semicolon becomes the next step. */
    public static ErrorReport of(ExitCode exitCode, String reason, String text) {
        return of(exitCode, reason, text, "", "");
    }

    /** Creates a report from a message, with expected and actual values. */
    public static ErrorReport of(ExitCode exitCode, String reason, String text, String expected, String found) {
        int end = text.indexOf(CLAUSE);
        return end < 0
                ? new ErrorReport(exitCode, reason, text, expected, found, "")
                : new ErrorReport(
                        exitCode,
                        reason,
                        text.substring(0, end),
                        expected,
                        found,
                        text.substring(end + CLAUSE.length()));
    }

    /** Creates a report for invalid arguments. */
    public static ErrorReport usage(String message, String next) {
        return new ErrorReport(ExitCode.USAGE, Reason.BAD_REQUEST.toString(), message, "", "", next);
    }

    /** Returns whether the user interrupted the command. */
    public boolean isInterruption() {
        return reason.equals(Reason.INTERRUPTED.toString());
    }

    /** Returns a copy with the failed action as a prefix. */
    public ErrorReport during(String action) {
        return new ErrorReport(exitCode, reason, action + ": " + message, expected, found, next);
    }

    /** Returns a copy with only the first sentence of the message. */
    public ErrorReport firstSentence() {
        int end = message.indexOf(". ");
        return end < 0 ? this : new ErrorReport(exitCode, reason, message.substring(0, end), expected, found, next);
    }

    /** Returns a copy with a different next step. */
    public ErrorReport withNext(String advice) {
        return new ErrorReport(exitCode, reason, message, expected, found, advice);
    }

    public CommandFailedException asException() {
        return new CommandFailedException(this);
    }

    /** Formats an {@code error: …} line, followed by one line per non-empty detail. */
    public String toText() {
        var text = new StringBuilder("error: ").append(message).append('\n');
        append(text, "expected: ", expected);
        append(text, "found:    ", found);
        append(text, "next:     ", next);
        return text.toString();
    }

    /** Writes {@code {"error": {…}}}, always with all fields. */
    public void writeJson(JsonGenerator json) throws IOException {
        json.writeStartObject();
        json.writeObjectFieldStart("error");
        json.writeStringField("reason", reason);
        json.writeNumberField("exitCode", exitCode.status());
        json.writeStringField("message", message);
        json.writeStringField("expected", expected);
        json.writeStringField("found", found);
        json.writeStringField("next", next);
        json.writeEndObject();
        json.writeEndObject();
    }

    private static void append(StringBuilder text, String label, String value) {
        if (!value.isEmpty()) {
            text.append("  ").append(label).append(value).append('\n');
        }
    }
}
