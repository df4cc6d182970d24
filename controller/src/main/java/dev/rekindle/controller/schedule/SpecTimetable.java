package dev.rekindle.controller.schedule;

import dev.rekindle.api.Reason;
import dev.rekindle.backup.timetable.Timetable;
import dev.rekindle.controller.status.ProblemException;
import java.time.DateTimeException;
import java.time.ZoneId;

/** Parses the timetable in a schedule's spec. */
public final class SpecTimetable {
    private SpecTimetable() {}

    /**
     * Parses a cron expression and an IANA time zone.
     *
     * @throws ProblemException {@code ScheduleInvalid} if either is invalid or the expression never matches
     */
    static Timetable of(String schedule, String timeZone) throws ProblemException {
        try {
            return Timetable.of(schedule, ZoneId.of(timeZone));
        } catch (DateTimeException e) {
            throw new ProblemException(
                    Reason.SCHEDULE_INVALID,
                    "spec.timeZone '" + timeZone + "' is not a known time zone, such as UTC or Europe/Berlin",
                    e);
        } catch (IllegalArgumentException e) {
            throw new ProblemException(Reason.SCHEDULE_INVALID, "spec." + e.getMessage(), e);
        }
    }
}
