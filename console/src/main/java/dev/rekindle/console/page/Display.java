package dev.rekindle.console.page;

import dev.rekindle.api.Reason;
import dev.rekindle.common.text.ByteSize;
import dev.rekindle.kubectl.terminal.Text;
import dev.rekindle.kubectl.view.Resource;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.Locale;
import java.util.Optional;

/** Formats values for pages. All times are in UTC, as in the resources and logs. */
public final class Display {
    private static final DateTimeFormatter TIME = DateTimeFormatter.ofPattern("uuuu-MM-dd HH:mm:ss 'UTC'", Locale.ROOT)
            .withZone(ZoneOffset.UTC);

    private Display() {}

    public static String time(Instant time) {
        return TIME.format(time);
    }

    /** Returns {@code 5 min ago} or {@code in 3 h}. */
    public static String relative(Instant time) {
        Duration distance = Duration.between(Instant.now(), time);
        String amount = Text.age(distance.abs()).replace("m", "min").replaceFirst("(?<=\\d)(?=\\D)", " ");
        return distance.isPositive() ? "in " + amount : amount + " ago";
    }

    public static String number(long value) {
        return String.format(Locale.ROOT, "%,d", value);
    }

    /** Returns {@code 1 key} or {@code 2 keys}. */
    public static String count(long value, String noun) {
        return number(value) + " " + noun + (value == 1 ? "" : "s");
    }

    public static String size(long bytes) {
        return ByteSize.of(bytes);
    }

    /** Ends a message with a full stop. It capitalizes only a leading common word, because names are case-sensitive. */
    public static String sentence(String message) {
        String text = message.matches("(?s)(the|there|this|it|its|no|nothing|only|a|an|all|type|choose|cannot) .*")
                ? Character.toUpperCase(message.charAt(0)) + message.substring(1)
                : message;
        return text.isEmpty() || text.endsWith(".") ? text : text + ".";
    }

    /** Returns the CSS class for a state, phase or verdict. */
    public static String tone(String state) {
        return switch (state) {
            case "Protected", "Completed", "Verified", "Ready", "Passed", "Good", "Proved", "equal" -> "good";
            case "Failing", "Unprotected", "Failed", "Refused", "Bad", "Not ready", "differs" -> "bad";
            case "Unscheduled",
                    "Suspended",
                    "Retrying",
                    "Warning",
                    "Cancelled",
                    "RolledBack",
                    "RollingBack",
                    "Not verified" -> "warn";
            default -> "plain";
        };
    }

    /** Returns what to do about the reason of a resource's Ready condition, if it is a problem. */
    public static Optional<String> remedy(Resource resource) {
        return resource.condition("Ready", "False")
                .flatMap(condition -> Reason.of(condition.text("/reason")))
                .filter(reason -> reason.meaning() != Reason.Meaning.PROGRESS)
                .map(Reason::remedy);
    }
}
