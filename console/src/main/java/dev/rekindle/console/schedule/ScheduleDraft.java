package dev.rekindle.console.schedule;

import dev.rekindle.api.schedule.Continuous;
import dev.rekindle.api.schedule.EtcdBackupSchedule;
import dev.rekindle.api.schedule.Retention;
import dev.rekindle.console.backup.BackupDefaults;
import dev.rekindle.console.http.Request;
import dev.rekindle.console.page.Display;
import dev.rekindle.console.page.EtcdId;
import dev.rekindle.kubectl.cluster.EtcdRef;
import dev.rekindle.kubectl.failure.PluginException;
import dev.rekindle.kubectl.operation.BackupRequest;
import dev.rekindle.kubectl.operation.Schedules;
import dev.rekindle.timetable.Timetable;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalTime;
import java.time.ZoneId;
import java.time.format.DateTimeFormatter;
import java.time.format.DateTimeParseException;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * When a new schedule runs and what it keeps, as the form says.
 *
 * @param preset {@code hourly}, {@code daily}, {@code weekly} or {@code cron}
 * @param retention empty to keep all backups
 */
public record ScheduleDraft(
        String preset, String cron, ZoneId zone, Timetable timetable, Optional<Retention> retention) {
    /** Bounds the time that the estimate takes. A resource itself allows more. */
    private static final int MAX_KEPT = 1000;

    /** A schedule's name has at most 48 characters. */
    private static final int MAX_STEM_LENGTH = 41;

    private static final int MAX_CRON_LENGTH = 200;
    private static final int PREVIEWED_RUNS = 5;
    public static final List<String> MIN_AGES = List.of("24h", "0s", "1h", "168h");

    /** Parses the form. Each etcd gets its own minute of the hour, so that backups do not all start together. */
    static ScheduleDraft parse(Request form, EtcdId etcd) {
        String preset = form.optionalField("preset").orElse("hourly");
        String cron = switch (preset) {
            case "hourly" -> Math.floorMod((etcd.namespace() + "/" + etcd).hashCode(), 60) + " * * * *";
            case "daily" -> timeOfDay(form) + " * * *";
            case "weekly" ->
                timeOfDay(form) + " * * " + form.optionalField("weekday").orElse("0");
            case "cron" ->
                form.optionalField("cron")
                        .filter(text -> text.length() <= MAX_CRON_LENGTH)
                        .orElseThrow(() -> invalid("type a cron expression, such as 30 2 * * 1-5"));
            default -> throw invalid("choose how often to back up");
        };
        ZoneId zone = zone(form.optionalField("timeZone").orElse("UTC"));
        try {
            return new ScheduleDraft(preset, cron, zone, Timetable.of(cron, zone), retention(form, preset));
        } catch (IllegalArgumentException e) {
            throw invalid("the " + e.getMessage());
        }
    }

    private static String timeOfDay(Request form) {
        try {
            LocalTime time = LocalTime.parse(form.optionalField("time").orElse("03:00"));
            return time.getMinute() + " " + time.getHour();
        } catch (DateTimeParseException _) {
            throw invalid("type the time of day like 03:00");
        }
    }

    private static ZoneId zone(String name) {
        return ZoneId.getAvailableZoneIds().stream()
                .filter(name::equalsIgnoreCase)
                .findFirst()
                .map(ZoneId::of)
                .orElseThrow(() -> invalid("'" + name + "' is not a time zone such as UTC or Europe/Berlin"));
    }

    private static Optional<Retention> retention(Request form, String preset) {
        return switch (form.field("keep")) {
            case "all" -> Optional.empty();
            case "own" -> Optional.of(ownRules(form));
            default ->
                Optional.of(
                        switch (preset) {
                            case "daily" -> new Retention(null, null, 14, 8, null, null, null, 1, "24h", false);
                            case "weekly" -> new Retention(null, null, null, 8, 6, null, null, 1, "24h", false);
                            default -> Schedules.DEFAULT_RETENTION;
                        });
        };
    }

    private static Retention ownRules(Request form) {
        if (Stream.of("keepLast", "keepHourly", "keepDaily", "keepWeekly", "keepMonthly")
                .allMatch(rule -> count(form, rule) == null)) {
            throw invalid("type at least one number of backups to keep");
        }
        return new Retention(
                count(form, "keepLast"),
                count(form, "keepHourly"),
                count(form, "keepDaily"),
                count(form, "keepWeekly"),
                count(form, "keepMonthly"),
                null,
                null,
                1,
                form.optionalField("minAge").filter(MIN_AGES::contains).orElse(MIN_AGES.getFirst()),
                false);
    }

    private static @Nullable Integer count(Request form, String rule) {
        String text = form.field(rule);
        if (text.matches("0*")) {
            return null;
        }
        if (!text.matches("\\d{1,4}") || Integer.parseInt(text) > MAX_KEPT) {
            throw invalid("the number of backups to keep must be from 0 to " + MAX_KEPT);
        }
        return Integer.valueOf(text);
    }

    private static PluginException invalid(String message) {
        return PluginException.usage(message, "");
    }

    public static Stream<Instant> runsAfter(Timetable timetable, Instant time) {
        return Stream.iterate(timetable.next(time), Optional::isPresent, run -> timetable.next(run.orElseThrow()))
                .flatMap(Optional::stream);
    }

    public String inWords() {
        return CronText.describe(cron, zone.getId());
    }

    public List<String> nextRuns(Instant now) {
        DateTimeFormatter format = DateTimeFormatter.ofPattern("EEE uuuu-MM-dd HH:mm VV", Locale.ENGLISH);
        return runsAfter(timetable, now)
                .limit(PREVIEWED_RUNS)
                .map(run -> format.format(run.atZone(zone)))
                .toList();
    }

    /** Says what the rules come to. {@code backupSize} is 0 if the etcd has no backup yet. */
    public String estimate(long backupSize, Instant now) {
        long count = retention
                .map(rules -> (long) RetentionEstimate.count(timetable, zone, rules, now))
                .orElseGet(() -> runsAfter(timetable, now)
                        .takeWhile(run -> run.isBefore(now.plus(Duration.ofDays(7))))
                        .count());
        return "About " + Display.count(count, "backup")
                + (backupSize > 0 ? ", " + Display.size(count * backupSize) : "")
                + (retention.isEmpty() ? " more each week." : ".")
                + (backupSize > 0 ? "" : " The size is known after the first backup.");
    }

    /** Builds the resource. It takes a first backup at once. */
    EtcdBackupSchedule resource(Request form, BackupDefaults defaults) {
        EtcdId etcd = defaults.etcd();
        EtcdRef workload =
                etcd.workload().orElseThrow(() -> invalid("the console schedules only StatefulSets and EtcdClusters"));
        BackupRequest backups = defaults.request(form);
        String name = form.optionalField("name")
                .orElse(etcd.name()
                                .substring(0, Math.min(etcd.name().length(), MAX_STEM_LENGTH))
                                .replaceAll("[-.]+$", "")
                        + "-" + preset);
        return new Schedules.Change(
                        cron,
                        zone.getId(),
                        false,
                        backups,
                        retention.orElse(null),
                        form.optionalField("continuous")
                                .map(_ -> new Continuous(
                                        form.optionalField("window").orElse(Schedules.DEFAULT_WINDOW)))
                                .orElse(null))
                .applyTo(Schedules.hourly(etcd.namespace(), name, workload, backups));
    }
}
