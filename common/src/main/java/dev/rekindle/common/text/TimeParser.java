package dev.rekindle.common.text;

import java.math.BigDecimal;
import java.time.DateTimeException;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.LocalTime;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.time.ZonedDateTime;
import java.time.format.DateTimeFormatter;
import java.time.format.DateTimeFormatterBuilder;
import java.time.format.ResolverStyle;
import java.time.temporal.ChronoField;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Parses a point in time as people type and paste it. The caller shows the result with {@link #echo}, so that no zone or day is assumed in silence. */
public final class TimeParser {

    private static final Pattern TIME = Pattern.compile("""
            (?ix) (?:(?<date>.+?) (?:\\s|(?<=\\d)[T\\s]+))??
            (?<hour>\\d\\d?) (?:(?<rest>:\\d\\d(?::\\d\\d(?:[.,]\\d{1,9})?)?) | (?=\\s?[ap]m\\b)) (?:\\s?(?<half>[ap]m)\\b)?
            (?:\\s?(?<zone>[-+a-z]\\S*))?
            (?:(?<=[-+]\\d{4})\\s(?:(?-i:[A-Z]\\w{2,4})|[-+]\\d+|\\(.*\\)))?  # Go and mail name the zone after its offset
            (?<year>\\s\\d{4})? (?:\\sm=\\S+)?                             # Go adds its monotonic clock
            """);
    /** The command line, the plugin and schedules each write the UTC time in a backup's name in their own way. */
    private static final Pattern STAMP = Pattern.compile(
            "(?:\\S*[-/])?(20\\d\\d)(\\d\\d)(\\d\\d)(?:T(?=\\d{6}Z)|-)?(\\d\\d)(\\d\\d)(\\d\\d)Z?(?:\\.[a-z][\\w.]*)?$",
            Pattern.CASE_INSENSITIVE);
    /** Seconds since 1970, or their thousandths, millionths or billionths. A shorter number is more likely a revision. */
    private static final Pattern EPOCH = Pattern.compile("@?(\\d{10})(?:[.,](\\d{1,9})|((?:\\d{3}){0,3}))$");

    private static final List<String> DATES =
            List.of("uuuu-M-d", "uuuu/M/d", "M-d", "MMM d[ uuuu]", "MMMM d[ uuuu]", "d MMM[ uuuu]", "d MMMM[ uuuu]");
    /** Abbreviations that are no zone IDs, unlike UTC, GMT, WET, CET and EET. Some have several meanings. */
    private static final String ABBREVIATIONS = """
            WEST+01 CEST+02 EEST+03 MSK+03 WAT+01 CAT+02 SAST+02 EAT+03 IDT+03 PKT+05 WIB+07 HKT+08 SGT+08 JST+09 KST+09
            AWST+08 ACST+0930 ACDT+1030 AEST+10 AEDT+11 NZST+12 NZDT+13
            NST-0330 NDT-0230 ADT-03 EST-05 EDT-04 MST-07 MDT-06 PDT-07 AKST-09 AKDT-08 HST-10
            AST-04 AST+03 BST+01 BST+06 CST-06 CST+08 CST-05 CDT-05 CDT-04 IST+0530 IST+01 IST+02 PST-08 PST+08
            """;

    private static final DateTimeFormatter ECHO = DateTimeFormatter.ofPattern("uuuu-MM-dd HH:mm:ss xxx", Locale.ROOT);
    private static final String AGO = " ago";

    private TimeParser() {}

    /**
     * Parses the forms of {@code docs/reference/times.md}. Zone, year and day default to those of {@code now}, or to the year or day before if
     * that is nearer. So a time that is a little ahead stays in the future, and does not select data that is a day old. Throws
     * {@link IllegalArgumentException} with a message for users.
     */
    public static Instant parse(String typed, ZonedDateTime now) {
        return parse(typed, now, Instant.MIN);
    }

    /** Parses the end of a range. It stays in this year or day if it would otherwise precede the start. */
    public static Instant parse(String typed, ZonedDateTime now, Instant start) {
        String text = typed.replaceAll("[\\s\\h]+", " ").strip().replaceFirst("^now$", "0 ago");
        if (text.endsWith(AGO)) {
            String duration = text.substring(0, text.length() - AGO.length())
                    .replaceFirst("^an? ", "1")
                    .replaceAll("(?<=\\d) ?(?=(.))(?:second|sec|minute|min|hour|hr|day|week)s?", "$1")
                    .replaceAll("(?<=\\D) | (?=\\D)", "");
            return now.toInstant().minus(DurationParser.parse(duration)).truncatedTo(ChronoUnit.SECONDS);
        }
        Matcher epoch = EPOCH.matcher(text);
        if (epoch.matches()) {
            long nanos = new BigDecimal(epoch.replaceFirst("0.$2$3"))
                    .movePointRight(9)
                    .longValue();
            return Instant.ofEpochSecond(Long.parseLong(epoch.replaceFirst("$1")), nanos);
        }
        // The plugin ends a name with a random suffix.
        Matcher stamp = STAMP.matcher(text.replaceFirst("(?<=-\\d{8}-\\d{6})-\\p{XDigit}{4}$", ""));
        Matcher parts = TIME.matcher(stamp.matches() ? stamp.replaceFirst("$1-$2-$3 $4:$5:$6Z") : text);
        try {
            if (parts.matches()) {
                return resolve(parts, now, start);
            }
        } catch (DateTimeException _) {
            // The message below says more than the parser's.
        }
        throw new IllegalArgumentException("'" + text + "' is not a time; write it like 14:03:07, 'yesterday 14:00',"
                + " '2026-12-26 14:03:07 +01:00', 2026-12-26T13:03:07Z or '5m ago'");
    }

    /** Formats a time with its offset, in a form that {@link #parse} reads. */
    public static String echo(Instant time, ZoneId zone) {
        return ECHO.format(time.atZone(zone));
    }

    private static Instant resolve(Matcher parts, ZonedDateTime now, Instant start) {
        ZoneId zone = parts.group("zone") == null ? now.getZone() : zone(parts.group("zone"));
        LocalDateTime here = now.withZoneSameInstant(zone).toLocalDateTime();
        String half = group(parts, "half");
        LocalTime time = LocalTime.parse(
                parts.group("hour") + group(parts, "rest").replace(',', '.') + half,
                format((half.isEmpty() ? "H" : "h") + "[:mm[:ss]]")
                        .appendFraction(ChronoField.NANO_OF_SECOND, 0, 9, true)
                        .appendPattern("[a]")
                        .toFormatter(Locale.US)
                        .withResolverStyle(ResolverStyle.STRICT));
        LocalDateTime local = days(group(parts, "date") + group(parts, "year"), here.toLocalDate())
                .map(time::atDate)
                .reduce((later, earlier) ->
                        earlier.until(here, ChronoUnit.SECONDS) < here.until(later, ChronoUnit.SECONDS)
                                        && !earlier.atZone(zone).toInstant().isBefore(start)
                                ? earlier
                                : later)
                .orElseThrow(() -> new DateTimeException("no such date"));
        var change = zone.getRules().getTransition(local);
        if (change != null) {
            throw new IllegalArgumentException("the clocks of " + zone + " skip or repeat " + local
                    + "; add the offset, such as " + change.getOffsetBefore() + " or " + change.getOffsetAfter());
        }
        return local.atZone(zone).toInstant();
    }

    /** Returns the days that the text can mean, the later one first. */
    private static Stream<LocalDate> days(String typed, LocalDate today) {
        String text = typed.toLowerCase(Locale.ROOT)
                .replaceAll(",| at$", "")
                .replaceFirst("^[iwef]?(\\d\\d)(\\d\\d)$", "$1-$2"); // klog's severity, month and day
        return switch (text) {
            case "" -> Stream.of(today, today.minusDays(1));
            case "today" -> Stream.of(today);
            case "yesterday" -> Stream.of(today.minusDays(1));
            default -> Stream.of(today.getYear(), today.getYear() - 1).flatMap(year -> day(text, year).stream());
        };
    }

    private static Optional<LocalDate> day(String text, int defaultYear) {
        for (String pattern : DATES) {
            try {
                return Optional.of(LocalDate.parse(
                        text,
                        format("[EEEE ][EEE ]" + pattern)
                                .parseDefaulting(ChronoField.YEAR, defaultYear)
                                .toFormatter(Locale.US)
                                .withResolverStyle(ResolverStyle.STRICT)));
            } catch (DateTimeException _) {
                // Another pattern may fit.
            }
        }
        return Optional.empty();
    }

    private static ZoneId zone(String typed) {
        String name = ZoneId.getAvailableZoneIds().contains(typed) ? typed : typed.toUpperCase(Locale.ROOT);
        List<String> offsets = Pattern.compile("([A-Z]+)(\\S+)")
                .matcher(ABBREVIATIONS)
                .results()
                .filter(entry -> entry.group(1).equals(name))
                .map(entry -> ZoneOffset.of(entry.group(2)).getId())
                .toList();
        if (offsets.size() > 1) {
            throw new IllegalArgumentException(
                    name + " names several time zones; replace it with " + String.join(" or ", offsets));
        }
        return ZoneId.of(offsets.isEmpty() ? name : offsets.getFirst());
    }

    private static DateTimeFormatterBuilder format(String pattern) {
        return new DateTimeFormatterBuilder().parseCaseInsensitive().appendPattern(pattern);
    }

    private static String group(Matcher parts, String name) {
        return Objects.requireNonNullElse(parts.group(name), "");
    }
}
