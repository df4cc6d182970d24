package dev.rekindle.timetable;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * Normalizes a cron expression to five numeric fields. Accepts day and month names, and {@code ?} for {@code *}.
 * Rejects ambiguous forms and suggests the likely five-field equivalent.
 */
final class CronFields {
    private static final int COUNT = 5;
    private static final int MONTH = 3;
    private static final int WEEKDAY = 4;

    private static final List<String> NAMES = List.of("minute", "hour", "day of the month", "month", "day of the week");
    private static final List<String> MONTHS = List.of(
            "",
            "JANUARY",
            "FEBRUARY",
            "MARCH",
            "APRIL",
            "MAY",
            "JUNE",
            "JULY",
            "AUGUST",
            "SEPTEMBER",
            "OCTOBER",
            "NOVEMBER",
            "DECEMBER");
    private static final List<String> WEEKDAYS =
            List.of("SUNDAY", "MONDAY", "TUESDAY", "WEDNESDAY", "THURSDAY", "FRIDAY", "SATURDAY");
    private static final int[] MIN = {0, 0, 1, 1, 0};
    private static final int[] MAX = {59, 23, 31, 12, 7};

    private static final Pattern WORD = Pattern.compile("(-?)([A-Za-z]{3,9})");
    private static final Pattern ITEM =
            Pattern.compile("(?:\\*|([0-9]{1,4})(?:-([0-9]{1,4}))?|(?=/))(?:/([0-9]{1,4}))?");

    /** Means only Sunday, not the whole week. */
    private static final Pattern SUNDAY_TO_SUNDAY = Pattern.compile("(?i)sun(?:day)?-(?:sun(?:day)?|7)(?![0-9])");

    private static final Pattern YEAR = Pattern.compile("[12][0-9]{3}.*");

    /** A weekday number that is neither part of a longer number nor a step. */
    private static final Pattern DAY_NUMBER = Pattern.compile("(?<![0-9/])[1-7](?![0-9])");

    private CronFields() {}

    /** Returns the numeric fields. Throws {@link IllegalArgumentException} that names an invalid field. */
    static String plain(String schedule) {
        List<String> fields = List.of(schedule.strip().split("\\s+"));
        if (fields.size() != COUNT) {
            throw new IllegalArgumentException(wrongFieldCount(fields));
        }
        List<String> plain = new ArrayList<>();
        for (int i = 0; i < COUNT; i++) {
            plain.add(plain(fields.get(i), i));
        }
        return String.join(" ", plain);
    }

    private static String plain(String field, int index) {
        String numbers = field.equals("?")
                ? "*"
                : switch (index) {
                    case MONTH -> numbered(field, MONTHS);
                    case WEEKDAY -> numbered(SUNDAY_TO_SUNDAY.matcher(field).replaceAll("7-7"), WEEKDAYS);
                    default -> field;
                };
        for (String item : numbers.split(",", -1)) {
            if (!isItem(item, MIN[index], MAX[index])) {
                throw new IllegalArgumentException(NAMES.get(index) + " '" + field + "' is not from " + MIN[index]
                        + " to " + MAX[index] + ", a range such as 1-5, a list such as 1,3 or a step such as */2");
            }
        }
        return numbers;
    }

    private static String numbered(String field, List<String> names) {
        return WORD.matcher(field).replaceAll(word -> numbered(word, names));
    }

    /** Converts a name of at least three letters. Sunday is 7 at the end of a range. */
    private static String numbered(MatchResult word, List<String> names) {
        String name = word.group(2).toUpperCase(Locale.ROOT);
        for (int i = 0; i < names.size(); i++) {
            if (names.get(i).startsWith(name)) {
                return word.group(1) + (i == 0 && !word.group(1).isEmpty() ? 7 : i);
            }
        }
        return word.group();
    }

    private static boolean isItem(String item, int least, int max) {
        var parts = ITEM.matcher(item);
        if (!parts.matches()) {
            return false;
        }
        int step = parts.group(3) == null ? 1 : Integer.parseInt(parts.group(3));
        int low = parts.group(1) == null ? least : Integer.parseInt(parts.group(1));
        int high = parts.group(2) == null ? low : Integer.parseInt(parts.group(2));
        return least <= low && low <= high && high <= max && step >= 1 && step <= max;
    }

    private static String wrongFieldCount(List<String> fields) {
        String count = "it has " + fields.size() + (fields.size() == 1 ? " field" : " fields") + ", but cron has five";
        if (fields.size() == COUNT + 1 || fields.size() == COUNT + 2) {
            String suggestion = suggestion(fields);
            try {
                plain(suggestion);
                return count + "; write '" + suggestion + "'";
            } catch (IllegalArgumentException _) {
                return count + "; leave out seconds and years";
            }
        }
        return count + ": minute, hour, day of the month, month, day of the week";
    }

    /**
     * Drops the seconds field of Quartz and Spring, and the year field of Quartz and Amazon. Dialects that use {@code
     * ?} number Sunday as 1.
     */
    private static String suggestion(List<String> fields) {
        boolean yearLast = fields.size() == COUNT + 1
                && (YEAR.matcher(fields.getLast()).matches()
                        || fields.get(2).equals("?")
                        || fields.get(WEEKDAY).equals("?"));
        int first = yearLast ? 0 : 1;
        List<String> five = fields.subList(first, first + COUNT);
        String days = five.getLast();
        if (fields.contains("?")) {
            days = DAY_NUMBER
                    .matcher(days)
                    .replaceAll(day ->
                            WEEKDAYS.get(Integer.parseInt(day.group()) - 1).substring(0, 3));
        }
        return five.subList(0, WEEKDAY).stream().map(CronFields::open).collect(Collectors.joining(" ")) + " "
                + open(days);
    }

    private static String open(String field) {
        return field.equals("?") ? "*" : field;
    }
}
