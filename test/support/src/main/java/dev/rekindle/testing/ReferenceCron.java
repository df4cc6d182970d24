package dev.rekindle.testing;

import java.time.LocalDateTime;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.List;
import java.util.Random;

/**
 * A slow, minute-by-minute cron that follows the manual. It is the oracle for the real implementation.
 *
 * @param fields the five cron fields
 */
public record ReferenceCron(List<String> fields) {
    private static final int[] MIN = {0, 0, 1, 1, 0};
    private static final int[] MAX = {59, 23, 31, 12, 7};

    public ReferenceCron {
        fields = List.copyOf(fields);
    }

    /** Returns a random expression. */
    public static ReferenceCron any(Random random) {
        var fields = new ArrayList<String>();
        for (int i = 0; i < MIN.length; i++) {
            fields.add(random.nextInt(3) == 0 && i > 0 ? "*" : field(random, MIN[i], i == 2 ? 28 : MAX[i]));
        }
        return new ReferenceCron(fields);
    }

    private static String field(Random random, int least, int most) {
        int low = least + random.nextInt(most - least + 1);
        int high = low + random.nextInt(most - low + 1);
        int other = least + random.nextInt(most - least + 1);
        int step = 1 + random.nextInt(Math.max(1, (most - least) / 2));
        return switch (random.nextInt(5)) {
            case 0 -> "*";
            case 1 -> "*/" + step;
            case 2 -> low == high ? "" + low : low + "-" + high;
            case 3 -> low == other ? "" + low : Math.min(low, other) + "," + Math.max(low, other);
            default -> "" + low;
        };
    }

    /** Returns whether the hour field is unrestricted. */
    public boolean everyHour() {
        return isOpen(1);
    }

    public boolean matches(LocalDateTime time) {
        int weekday = time.getDayOfWeek().getValue() % 7;
        boolean days = values(2).get(time.getDayOfMonth());
        boolean weekdays = values(4).get(weekday) || (weekday == 0 && values(4).get(7));
        boolean day = (isOpen(2) || isOpen(4)) ? (days && weekdays) : (days || weekdays);
        return values(0).get(time.getMinute())
                && values(1).get(time.getHour())
                && values(3).get(time.getMonthValue())
                && day;
    }

    /** POSIX matches either day field if neither is {@code *}. A step of two or more counts as a restriction. */
    private boolean isOpen(int index) {
        return fields.get(index).equals("*") || fields.get(index).equals("*/1");
    }

    private BitSet values(int index) {
        var values = new BitSet();
        for (String part : fields.get(index).split(",", -1)) {
            String[] range = part.split("/", -1)[0].split("-", -1);
            int low = range[0].equals("*") ? MIN[index] : Integer.parseInt(range[0]);
            int high = range[0].equals("*") ? MAX[index] : Integer.parseInt(range[range.length - 1]);
            int step = part.contains("/") ? Integer.parseInt(part.split("/", -1)[1]) : 1;
            for (int value = low; value <= high; value += step) {
                values.set(value);
            }
        }
        return values;
    }

    @Override
    public String toString() {
        return String.join(" ", fields);
    }
}
