package dev.rekindle.console.schedule;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Describes a schedule in words. What it does not understand stays as it was written. */
public final class CronText {
    private static final Map<String, String> MACROS = Map.of(
            "@yearly", "0 0 1 1 *",
            "@annually", "0 0 1 1 *",
            "@monthly", "0 0 1 * *",
            "@weekly", "0 0 * * 0",
            "@daily", "0 0 * * *",
            "@midnight", "0 0 * * *",
            "@hourly", "0 * * * *");
    private static final Pattern ZONED = Pattern.compile("(?:CRON_)?TZ=(\\S+)\\s+(.*)");
    private static final Pattern PART = Pattern.compile("(\\*|\\w{1,3})(?:-(\\w{1,3}))?(?:/(\\d{1,2}))?");
    public static final List<String> DAYS =
            List.of("Sunday", "Monday", "Tuesday", "Wednesday", "Thursday", "Friday", "Saturday", "Sunday");
    private static final List<String> MONTHS = List.of(
            "",
            "January",
            "February",
            "March",
            "April",
            "May",
            "June",
            "July",
            "August",
            "September",
            "October",
            "November",
            "December");

    private CronText() {}

    public static String describe(String schedule, String timeZone) {
        String text = schedule.strip();
        Matcher zoned = ZONED.matcher(text);
        if (zoned.matches()) {
            return describe(zoned.group(2), zoned.group(1));
        }
        if (text.startsWith("@every")) {
            return "Every " + text.substring("@every".length()).strip();
        }
        List<String> fields =
                List.of(MACROS.getOrDefault(text, text).replace('?', '*').split("\\s+"));
        if (fields.size() != 5
                || !fields.stream()
                        .flatMap(field -> Stream.of(field.split(",", -1)))
                        .allMatch(PART.asMatchPredicate())) {
            return text;
        }
        String days = days(fields.get(2), fields.get(3), fields.get(4));
        boolean allDay = fields.get(1).equals("*");
        return times(fields.get(0), fields.get(1))
                + (days.isEmpty() && fields.get(1).matches("[\\d,]+") ? " every day" : days)
                + (allDay && days.isEmpty() ? "" : " (" + timeZone + ")");
    }

    private static String times(String minute, String hour) {
        if (minute.matches("\\d+") && hour.matches("[\\d,]+")) {
            return "At "
                    + and(Stream.of(hour.split(","))
                            .map(one -> String.format(
                                    Locale.ROOT, "%02d:%02d", Integer.parseInt(one), Integer.parseInt(minute)))
                            .toList());
        }
        boolean repeating = minute.matches("\\*(/\\d+)?");
        String minutes = repeating
                ? "E" + values("minute", minute, List.of()).substring(1)
                : "At " + values("minute", minute, List.of());
        return repeating && hour.equals("*") ? minutes : minutes + " of " + values("hour", hour, List.of());
    }

    private static String days(String day, String month, String weekday) {
        var parts = new ArrayList<String>();
        if (!day.equals("*")) {
            parts.add(" on " + values("day", day, List.of()) + " of the month");
        }
        if (!weekday.equals("*")) {
            parts.add(" on " + values("weekday", weekday, DAYS));
        }
        // Cron runs when either field matches.
        return String.join(" and also", parts) + (month.equals("*") ? "" : " in " + values("month", month, MONTHS));
    }

    private static String values(String unit, String field, List<String> names) {
        return and(
                Stream.of(field.split(",")).map(part -> part(unit, part, names)).toList());
    }

    private static String part(String unit, String text, List<String> names) {
        Matcher part = PART.matcher(text);
        if (!part.matches()) {
            return text;
        }
        String every = "every " + (part.group(3) == null ? "" : ordinal(Integer.parseInt(part.group(3)))) + unit;
        if (part.group(1).equals("*")) {
            return every;
        }
        String first = name(part.group(1), names);
        String range = part.group(2) == null ? first : first + " to " + name(part.group(2), names);
        if (part.group(3) != null) {
            return every + " from " + range;
        }
        return names.isEmpty() ? unit + (part.group(2) == null ? " " : "s ") + range : range;
    }

    private static String ordinal(int number) {
        String suffix = switch (number / 10 == 1 ? 0 : number % 10) {
            case 1 -> "st ";
            case 2 -> "nd ";
            case 3 -> "rd ";
            default -> "th ";
        };
        return number == 1 ? "" : number + suffix;
    }

    private static String name(String value, List<String> names) {
        if (value.matches("\\d+")) {
            int number = Integer.parseInt(value);
            return number < names.size() ? names.get(number) : String.valueOf(number);
        }
        return names.stream()
                .filter(name -> name.regionMatches(true, 0, value, 0, value.length()))
                .findFirst()
                .orElse(value);
    }

    private static String and(List<String> parts) {
        return parts.size() == 1
                ? parts.getFirst()
                : String.join(", ", parts.subList(0, parts.size() - 1)) + " and " + parts.getLast();
    }
}
