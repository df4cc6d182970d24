package dev.rekindle.timetable;

import com.cronutils.model.Cron;
import com.cronutils.model.CronType;
import com.cronutils.model.definition.CronDefinitionBuilder;
import com.cronutils.model.field.CronFieldName;
import com.cronutils.model.field.expression.Always;
import com.cronutils.model.time.ExecutionTime;
import com.cronutils.parser.CronParser;
import java.time.Instant;
import java.time.LocalDateTime;
import java.time.ZoneOffset;
import java.time.zone.ZoneOffsetTransition;
import java.time.zone.ZoneRules;
import java.util.Optional;

/**
 * Computes the run times of a cron expression in a time zone. cron-utils matches local times, and this class handles
 * daylight saving time:
 *
 * <ul>
 *   <li>A schedule with specific hours runs once for each. A skipped time runs at the transition; a repeated time runs
 *       at its first occurrence.
 *   <li>A schedule for every hour ({@code *}) follows elapsed time: it does not run in a skipped hour, and runs twice
 *       in a repeated one.
 * </ul>
 */
final class CronRunTimes implements RunTimes {
    private static final CronParser PARSER = new CronParser(CronDefinitionBuilder.instanceDefinitionFor(CronType.UNIX));

    /** Bounds the search: a zone has up to four transitions a year, and 29 February is at most eight years away. */
    private static final int MAX_TRANSITIONS = 64;

    private final ExecutionTime times;
    private final boolean everyHour;
    private final ZoneRules rules;

    private CronRunTimes(ExecutionTime times, boolean everyHour, ZoneRules rules) {
        this.times = times;
        this.everyHour = everyHour;
        this.rules = rules;
    }

    /** Parses five numeric fields. */
    static CronRunTimes of(String fields, ZoneRules rules) {
        Cron cron = PARSER.parse(fields).validate();
        boolean everyHour = cron.retrieve(CronFieldName.HOUR).getExpression() instanceof Always;
        return new CronRunTimes(ExecutionTime.forCron(cron), everyHour, rules);
    }

    /** Returns whether the date exists in any year. */
    boolean everRuns() {
        return local(LocalDateTime.ofEpochSecond(0, 0, ZoneOffset.UTC)).isPresent();
    }

    @Override
    public Optional<Instant> next(Instant after) {
        ZoneOffset offset = rules.getOffset(after);
        LocalDateTime from = LocalDateTime.ofEpochSecond(after.getEpochSecond(), after.getNano(), offset);
        ZoneOffsetTransition last = rules.previousTransition(after.plusNanos(1));
        if (last != null) {
            from = later(from, firstOf(last));
        }
        Instant moment = after;
        for (int i = 0; i < MAX_TRANSITIONS; i++) {
            Optional<LocalDateTime> found = local(from);
            if (found.isEmpty()) {
                return Optional.empty();
            }
            ZoneOffsetTransition change = rules.nextTransition(moment);
            if (change == null || found.get().isBefore(change.getDateTimeBefore())) {
                return Optional.of(found.get().toInstant(rules.getOffset(moment)));
            }
            if (change.isGap() && !everyHour && found.get().isBefore(change.getDateTimeAfter())) {
                return Optional.of(change.getInstant());
            }
            moment = change.getInstant();
            from = firstOf(change).minusNanos(1);
        }
        return Optional.empty();
    }

    /**
     * Returns the local time at which the search resumes after a transition. Only hourly schedules use a repeated hour.
     */
    private LocalDateTime firstOf(ZoneOffsetTransition change) {
        return change.isOverlap() && !everyHour ? change.getDateTimeBefore() : change.getDateTimeAfter();
    }

    private static LocalDateTime later(LocalDateTime from, LocalDateTime first) {
        // The search is exclusive, so start just before the first time.
        return from.isBefore(first) ? first.minusNanos(1) : from;
    }

    /** Returns the next matching local time. UTC avoids transitions. */
    private Optional<LocalDateTime> local(LocalDateTime after) {
        return times.nextExecution(after.atZone(ZoneOffset.UTC)).map(found -> found.toLocalDateTime());
    }
}
