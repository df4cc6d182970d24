package dev.rekindle.controller.schedule;

import dev.rekindle.api.schedule.EtcdBackupScheduleSpec;
import dev.rekindle.api.schedule.Retention;
import dev.rekindle.api.schema.DurationText;
import dev.rekindle.api.schema.SizeText;
import dev.rekindle.repository.retention.RetentionPolicy;
import java.time.DateTimeException;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalLong;
import org.jspecify.annotations.Nullable;

/** Converts the retention in a schedule's spec to a policy. The caller must honour {@code dryRun}. */
public final class SpecRetention {
    private SpecRetention() {}

    /** Uses the schedule's time zone for days. Falls back to UTC, so that an unknown zone does not block retention. */
    public static RetentionPolicy policy(EtcdBackupScheduleSpec spec, Retention retention) {
        RetentionPolicy.Guards defaults = RetentionPolicy.Guards.DEFAULTS;
        return new RetentionPolicy(
                new RetentionPolicy.Keep(
                        count(retention.keepLast()),
                        count(retention.keepHourly()),
                        count(retention.keepDaily()),
                        count(retention.keepWeekly()),
                        count(retention.keepMonthly()),
                        zone(spec.timeZone())),
                new RetentionPolicy.Limits(
                        Optional.ofNullable(retention.maxAge()).map(DurationText::parse),
                        retention.maxTotalSize() == null
                                ? OptionalLong.empty()
                                : OptionalLong.of(SizeText.parse(retention.maxTotalSize()))),
                new RetentionPolicy.Guards(
                        retention.minVerified(),
                        DurationText.parse(retention.minAge()),
                        defaults.clockSkewLimit(),
                        defaults.maxDeletesPerRun()),
                Objects.requireNonNullElse(
                        retention.makesRoom(), spec.template().source().controlPlane() != null));
    }

    private static int count(@Nullable Integer given) {
        return given == null ? 0 : given;
    }

    private static ZoneId zone(String name) {
        try {
            return ZoneId.of(name);
        } catch (DateTimeException e) {
            return ZoneOffset.UTC;
        }
    }
}
