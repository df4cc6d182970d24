package dev.rekindle.cli.store;

import dev.rekindle.cli.snapshot.AgeConverter;
import dev.rekindle.cli.snapshot.TimeConverter;
import dev.rekindle.cli.terminal.SizeConverter;
import dev.rekindle.repository.retention.RetentionPolicy;
import dev.rekindle.repository.retention.RetentionPolicy.Guards;
import dev.rekindle.repository.retention.RetentionPolicy.Keep;
import dev.rekindle.repository.retention.RetentionPolicy.Limits;
import dev.rekindle.source.failure.CommandFailedException;
import dev.rekindle.source.failure.ErrorReport;
import java.time.Duration;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.util.Optional;
import java.util.OptionalLong;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** The retention options of {@code prune} and {@code keep}. */
public final class RetentionOptions {
    @Option(names = "--keep-last", paramLabel = "N", description = "Keep the newest N backups.")
    private int last;

    @Option(names = "--keep-hourly", paramLabel = "N", description = "Keep the newest backup of each of N hours.")
    private int hourly;

    @Option(names = "--keep-daily", paramLabel = "N", description = "Keep the newest backup of each of N days.")
    private int daily;

    @Option(names = "--keep-weekly", paramLabel = "N", description = "Keep the newest backup of each of N weeks.")
    private int weekly;

    @Option(names = "--keep-monthly", paramLabel = "N", description = "Keep the newest backup of each of N months.")
    private int monthly;

    @Option(
            names = "--zone",
            paramLabel = "ZONE",
            description = "Time zone for hour and day boundaries (default: UTC).")
    private ZoneId zone = ZoneOffset.UTC;

    @Option(
            names = "--max-age",
            paramLabel = "TIME",
            converter = TimeConverter.class,
            description = "Maximum age of backups that no --keep rule selects, such as 30d or 720h.")
    private @Nullable Duration maxAge;

    @Option(
            names = "--max-total-size",
            paramLabel = "SIZE",
            converter = SizeConverter.class,
            description = "Total size limit, such as 100GiB. Never deletes a backup that a --keep rule selects.")
    private @Nullable Long maxTotalSize;

    @Option(
            names = "--min-verified",
            paramLabel = "N",
            description = "Always keep at least N verified backups (default: 1).")
    private int minVerified = Guards.DEFAULTS.minVerified();

    @Option(
            names = "--min-age",
            paramLabel = "TIME",
            converter = AgeConverter.class,
            description = "Never delete backups younger than this (default: 24h).")
    private Duration minAge = Guards.DEFAULTS.minAge();

    @Option(names = "--max-deletes", paramLabel = "N", description = "Delete at most N backups per run (default: 25).")
    private int maxDeletes = Guards.DEFAULTS.maxDeletesPerRun();

    public ZoneId zone() {
        return zone;
    }

    public RetentionPolicy policy() throws CommandFailedException {
        try {
            return new RetentionPolicy(
                    new Keep(last, hourly, daily, weekly, monthly, zone),
                    new Limits(
                            Optional.ofNullable(maxAge),
                            maxTotalSize == null ? OptionalLong.empty() : OptionalLong.of(maxTotalSize)),
                    new Guards(minVerified, minAge, Guards.DEFAULTS.clockSkewLimit(), maxDeletes));
        } catch (IllegalArgumentException e) {
            throw ErrorReport.usage(String.valueOf(e.getMessage()), "see docs/explanation/retention.md")
                    .asException();
        }
    }
}
