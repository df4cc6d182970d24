package dev.rekindle.kubectl.operation.cli;

import static java.util.Objects.requireNonNullElse;

import dev.rekindle.api.schedule.Retention;
import dev.rekindle.kubectl.failure.PluginException;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** The flags that choose which scheduled backups are kept. Each changes one rule, so the others keep protecting their backups. */
final class RetentionOptions {
    private static final Retention NO_RULES = new Retention(null, null, null, null, null, null, null, 1, "24h", false);

    @Option(
            names = "--keep-last",
            paramLabel = "N",
            description = "Keep the newest N backups. 0 removes a --keep rule.")
    private @Nullable Integer last;

    @Option(names = "--keep-hourly", paramLabel = "N", description = "Keep the newest backup of each of N hours.")
    private @Nullable Integer hourly;

    @Option(names = "--keep-daily", paramLabel = "N", description = "Keep the newest backup of each of N days.")
    private @Nullable Integer daily;

    @Option(names = "--keep-weekly", paramLabel = "N", description = "Keep the newest backup of each of N weeks.")
    private @Nullable Integer weekly;

    @Option(names = "--keep-monthly", paramLabel = "N", description = "Keep the newest backup of each of N months.")
    private @Nullable Integer monthly;

    @Option(names = "--min-age", paramLabel = "TIME", description = "Never delete a younger backup. Default: 24h.")
    private @Nullable String minAge;

    @Option(names = "--keep-all", description = "Never delete a backup.")
    private boolean all;

    /** A rule, as its flag names it. */
    enum Rule {
        LAST,
        HOURLY,
        DAILY,
        WEEKLY,
        MONTHLY
    }

    static RetentionOptions of(Map<Rule, Integer> rules) {
        var options = new RetentionOptions();
        options.last = rules.get(Rule.LAST);
        options.hourly = rules.get(Rule.HOURLY);
        options.daily = rules.get(Rule.DAILY);
        options.weekly = rules.get(Rule.WEEKLY);
        options.monthly = rules.get(Rule.MONTHLY);
        return options;
    }

    /** Returns the changed retention. In a new schedule, the user's rules replace the default ones. */
    @Nullable Retention applyTo(@Nullable Retention current, boolean isNew) {
        boolean hasRules = Stream.of(last, hourly, daily, weekly, monthly).anyMatch(Objects::nonNull);
        if (!hasRules && minAge == null) {
            return all ? null : current;
        }
        if (all) {
            throw PluginException.usage(
                    "--keep-all excludes --min-age and the other --keep flags", "kubectl rekindle schedule --help");
        }
        Retention old = current == null || (isNew && hasRules) ? NO_RULES : current;
        return new Retention(
                rule(last, old.keepLast()),
                rule(hourly, old.keepHourly()),
                rule(daily, old.keepDaily()),
                rule(weekly, old.keepWeekly()),
                rule(monthly, old.keepMonthly()),
                old.maxAge(),
                old.maxTotalSize(),
                old.minVerified(),
                requireNonNullElse(minAge, old.minAge()),
                old.dryRun(),
                old.makesRoom());
    }

    private static @Nullable Integer rule(@Nullable Integer given, @Nullable Integer old) {
        if (given == null) {
            return old;
        }
        return given == 0 ? null : given;
    }
}
