package dev.rekindle.cli.failure;

import com.fasterxml.jackson.core.JsonGenerator;
import dev.rekindle.localize.failure.ExitCode;
import dev.rekindle.localize.failure.Reason;
import java.io.IOException;

/**
 * The error that a failed command reports.
 *
 * @param reason a stable code in CamelCase
 * @param what what failed and where; never contains a secret
 * @param expected the expected value, or empty
 * @param found the actual value, or empty
 * @param next the suggested next step, or empty
 */
public record Complaint(ExitCode exitCode, String reason, String what, String expected, String found, String next) {
    private static final String CLAUSE = "; ";

    /** Creates a report from a message. The text after the first semicolon becomes the next step. */
    public static Complaint of(ExitCode exitCode, String reason, String text) {
        return of(exitCode, reason, text, "", "");
    }

    /** Creates a report from a message, with expected and actual values. */
    public static Complaint of(ExitCode exitCode, String reason, String text, String expected, String found) {
        int end = text.indexOf(CLAUSE);
        return end < 0
                ? new Complaint(exitCode, reason, text, expected, found, "")
                : new Complaint(
                        exitCode,
                        reason,
                        text.substring(0, end),
                        expected,
                        found,
                        text.substring(end + CLAUSE.length()));
    }

    /** Creates a report for invalid arguments. */
    public static Complaint usage(String what, String next) {
        return new Complaint(ExitCode.USAGE, Reason.BAD_REQUEST.toString(), what, "", "", next);
    }

    /** Returns whether the user interrupted the command. */
    public boolean isInterruption() {
        return reason.equals(Reason.INTERRUPTED.toString());
    }

    /** Returns a copy with the failed action as a prefix. */
    public Complaint during(String action) {
        return new Complaint(exitCode, reason, action + ": " + what, expected, found, next);
    }

    /** Returns a copy with only the first sentence of the message. */
    public Complaint firstSentence() {
        int end = what.indexOf(". ");
        return end < 0 ? this : new Complaint(exitCode, reason, what.substring(0, end), expected, found, next);
    }

    /** Returns a copy with a different next step. */
    public Complaint withNext(String advice) {
        return new Complaint(exitCode, reason, what, expected, found, advice);
    }

    public CommandFailedException asException() {
        return new CommandFailedException(this);
    }

    /** Formats an {@code error: …} line, followed by one line per non-empty detail. */
    public String toText() {
        var text = new StringBuilder("error: ").append(what).append('\n');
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
        json.writeStringField("message", what);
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
