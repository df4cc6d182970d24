package dev.rekindle.common.process;

import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.DayOfWeek;
import java.time.Instant;
import java.time.LocalDateTime;
import java.time.Year;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.time.temporal.TemporalAdjusters;
import java.util.Arrays;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TimeZone;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Reads a {@code TZ} that is a path or a POSIX rule. The JDK takes either for today's offset, all year round. */
public final class LocalZone {
    private static final int MAX_FILE_BYTES = 1 << 20;

    private LocalZone() {}

    /** Sets the JVM's zone if the JDK would misread {@code TZ}. */
    public static void normalize(Map<String, String> environment) {
        String tz = environment.getOrDefault("TZ", "");
        if (tz.startsWith("/") || tz.startsWith(":/") || tz.contains(",")) {
            of(tz, Year.now(ZoneOffset.UTC)).ifPresent(zone -> TimeZone.setDefault(TimeZone.getTimeZone(zone)));
        }
    }

    /** Returns a zone whose clocks change in this year and the one before as {@code TZ} says. */
    static Optional<ZoneId> of(String tz, Year year) {
        String rule = tz.replaceFirst("^:", "");
        if (rule.startsWith("/")) {
            // A zone file ends with its rule (RFC 8536, 3.3).
            try (InputStream in = Files.newInputStream(Path.of(rule))) {
                rule = new String(in.readNBytes(MAX_FILE_BYTES), StandardCharsets.ISO_8859_1).strip();
            } catch (IOException _) {
                return Optional.empty();
            }
        }
        String name = "(?:[A-Za-z]+|<[-+\\w]+>)";
        String time = "([-+]?\\d{1,3}(?::\\d\\d){0,2})";
        String change = ",M(1[0-2]|[1-9])\\.([1-5])\\.([0-6])(?:/" + time + ")?";
        Matcher parts = Pattern.compile(name + time + name + time + "?" + change + change)
                .matcher(rule.substring(rule.lastIndexOf('\n') + 1));
        if (!parts.matches()) {
            return Optional.empty();
        }
        // POSIX counts offsets westwards.
        int standard = -seconds(parts.group(1));
        int summer = parts.group(2) == null ? standard + 3600 : -seconds(parts.group(2));
        return ZoneId.getAvailableZoneIds().stream()
                .sorted()
                .map(ZoneId::of)
                .filter(zone -> Stream.of(year, year.minusYears(1))
                        .allMatch(each -> changes(zone, change(parts, 3, each), standard, summer)
                                && changes(zone, change(parts, 7, each), summer, standard)))
                .findFirst();
    }

    /** Returns the local time of {@code Mmonth.week.day/time}, whose fifth week is the last. */
    private static LocalDateTime change(Matcher parts, int group, Year year) {
        int week = Integer.parseInt(parts.group(group + 1));
        DayOfWeek day = DayOfWeek.SUNDAY.plus(Integer.parseInt(parts.group(group + 2)));
        return year.atMonth(Integer.parseInt(parts.group(group)))
                .atDay(1)
                .with(TemporalAdjusters.dayOfWeekInMonth(week == 5 ? -1 : week, day))
                .atStartOfDay()
                .plusSeconds(seconds(Objects.requireNonNullElse(parts.group(group + 3), "2")));
    }

    private static boolean changes(ZoneId zone, LocalDateTime local, int before, int after) {
        Instant at = local.toInstant(ZoneOffset.UTC).minusSeconds(before);
        return zone.getRules().getOffset(at.minusSeconds(1)).getTotalSeconds() == before
                && zone.getRules().getOffset(at).getTotalSeconds() == after;
    }

    private static int seconds(String time) {
        int total = 0;
        for (String part : Arrays.copyOf((time + ":0:0").split(":", -1), 3)) {
            total = 60 * total + Math.abs(Integer.parseInt(part));
        }
        return time.startsWith("-") ? -total : total;
    }
}
