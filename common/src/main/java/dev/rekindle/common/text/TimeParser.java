package dev.rekindle.common.text;

import java.time.DateTimeException;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.LocalTime;
import java.time.ZoneId;
import java.time.ZonedDateTime;
import java.time.format.DateTimeFormatter;
import java.time.temporal.ChronoUnit;
import java.util.Locale;
import java.util.Objects;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Parses a point in time as people type it. The caller shows the result with {@link #echo}, so that no zone is assumed in silence. */
public final class TimeParser {

    private static final Pattern TIME = Pattern.compile(
            "(?:(\\d{4}-)?(\\d\\d-\\d\\d)[T ]+)?(\\d\\d?)(:\\d\\d(?::\\d\\d(?:\\.\\d{1,9})?)?) *(\\S*)");
    private static final DateTimeFormatter ECHO = DateTimeFormatter.ofPattern("uuuu-MM-dd HH:mm:ss xxx", Locale.ROOT);
    private static final String AGO = " ago";

    private TimeParser() {}

    /**
     * Parses {@code 2026-12-26T14:03:07Z}, {@code 2026-12-26 14:03 Europe/Berlin}, {@code 12-26 14:03:07}, {@code 14:03} or {@code 5m ago}.
     * Zone, year and day default to those of {@code now}. Throws {@link IllegalArgumentException} with a message for users.
     */
    public static Instant parse(String typed, ZonedDateTime now) {
        String text = typed.strip();
        if (text.endsWith(AGO)) {
            return now.toInstant()
                    .minus(DurationParser.parse(
                            text.substring(0, text.length() - AGO.length()).strip()))
                    .truncatedTo(ChronoUnit.SECONDS);
        }
        Matcher parts = TIME.matcher(text);
        try {
            if (parts.matches()) {
                ZoneId zone = parts.group(5).isEmpty() ? now.getZone() : ZoneId.of(parts.group(5));
                LocalDate today = now.withZoneSameInstant(zone).toLocalDate();
                LocalDate day = parts.group(2) == null
                        ? today
                        : LocalDate.parse(
                                Objects.requireNonNullElse(parts.group(1), today.getYear() + "-") + parts.group(2));
                LocalDateTime local = day.atTime(
                        LocalTime.parse((parts.group(3).length() == 1 ? "0" : "") + parts.group(3) + parts.group(4)));
                if (zone.getRules().getValidOffsets(local).size() != 1) {
                    throw new IllegalArgumentException("the clocks of " + zone + " skip or repeat " + local
                            + "; add the offset, such as " + zone.getRules().getOffset(local));
                }
                return local.atZone(zone).toInstant();
            }
        } catch (DateTimeException _) {
            // The message below says more than the parser's.
        }
        throw new IllegalArgumentException(
                "'" + text
                        + "' is not a time; write it like 14:03:07, '2026-12-26 14:03:07 +01:00', 2026-12-26T13:03:07Z or '5m ago'");
    }

    /** Formats a time with its offset, in a form that {@link #parse} reads. */
    public static String echo(Instant time, ZoneId zone) {
        return ECHO.format(time.atZone(zone));
    }
}
