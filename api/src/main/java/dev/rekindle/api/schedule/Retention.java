package dev.rekindle.api.schedule;

import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import dev.rekindle.api.schema.Absent;
import dev.rekindle.api.schema.ApiObject;
import dev.rekindle.api.schema.Formats;
import io.fabric8.generator.annotation.Default;
import io.fabric8.generator.annotation.Max;
import io.fabric8.generator.annotation.Min;
import io.fabric8.generator.annotation.Pattern;
import io.fabric8.generator.annotation.Size;
import io.fabric8.generator.annotation.ValidationRule;
import org.jspecify.annotations.Nullable;

/**
 * Which backups of a schedule to keep. A backup is kept if any rule ({@code keep…}) selects it, or if it is within all
 * limits ({@code max…}) that are set.
 *
 * @param maxAge parsed by {@link dev.rekindle.api.schema.DurationText}
 * @param maxTotalSize parsed by {@link dev.rekindle.api.schema.SizeText}
 * @param minAge parsed by {@link dev.rekindle.api.schema.DurationText}
 */
@ApiObject
@ValidationRule(
        value =
                "has(self.keepLast) || has(self.keepHourly) || has(self.keepDaily) || has(self.keepWeekly) || has(self.keepMonthly) || has(self.maxAge) || has(self.maxTotalSize)",
        message =
                "set at least one of keepLast, keepHourly, keepDaily, keepWeekly, keepMonthly, maxAge and maxTotalSize",
        reason = "FieldValueInvalid")
public record Retention(
        @JsonPropertyDescription(
                "Number of newest backups to keep. Backups younger than minAge are also kept. Example: 7.")
        @Min(1) @Max(10000) @Nullable Integer keepLast,

        @JsonPropertyDescription("Keeps the newest backup of each of the last N hours that have one. Example: 24.")
        @Min(1) @Max(10000) @Nullable Integer keepHourly,

        @JsonPropertyDescription(
                "Keeps the newest backup of each of the last N days that have one. Days use timeZone. Example: 14.")
        @Min(1) @Max(10000) @Nullable Integer keepDaily,

        @JsonPropertyDescription(
                "Keeps the newest backup of each of the last N weeks that have one. Weeks start on Monday. Example: 8.")
        @Min(1) @Max(10000) @Nullable Integer keepWeekly,

        @JsonPropertyDescription("Keeps the newest backup of each of the last N months that have one. Example: 12.")
        @Min(1) @Max(10000) @Nullable Integer keepMonthly,

        @JsonPropertyDescription(
                "Maximum age of backups that no rule keeps, from 1m to 87600h (ten years). Example: 720h.")
        @Size(min = 2, max = 32) @ValidationRule(
                value =
                        "self.matches('^([1-9][0-9]{0,2}|[12][0-9]{3}|3[0-5][0-9]{2}|36[0-4][0-9]|3650)d$') || (self.matches('^([0-9]+([.][0-9]+)?(ms|s|m|h))+$') && duration(self) >= duration('1m') && duration(self) <= duration('87600h'))",
                message = "must be a duration from 1m to 87600h, such as 36h or 30d",
                reason = "FieldValueInvalid")
        @Nullable String maxAge,

        @JsonPropertyDescription(
                "Maximum total stored size. The oldest backups that no rule keeps are deleted first. Example: 100Gi.")
        @Pattern(Formats.SIZE) @Size(min = 1, max = 20) @Nullable String maxTotalSize,

        @JsonPropertyDescription(
                "Number of newest verified backups to keep, regardless of rules and limits. Example: 3.")
        @Default("1")
        @Min(1) @Max(1000) Integer minVerified,

        @JsonPropertyDescription(
                "Younger backups are never deleted, regardless of the rules, except by makesRoom. By default, every backup is kept for 24h. From 0s to 8760h. Example: 0s.")
        @Default("24h")
        @Size(min = 2, max = 32) @ValidationRule(
                value =
                        "self.matches('^([0-9]{1,2}|[12][0-9]{2}|3[0-5][0-9]|36[0-5])d$') || (self.matches('^([0-9]+([.][0-9]+)?(ms|s|m|h))+$') && duration(self) <= duration('8760h'))",
                message = "must be a duration up to 8760h, such as 0s, 24h or 7d",
                reason = "FieldValueInvalid")
        String minAge,

        @JsonPropertyDescription("Only reports the plan in status.retention, and deletes nothing. Example: true.")
        @Default("false")
        Boolean dryRun,

        @JsonPropertyDescription(
                "If a volume or a node's disk lacks room for the next backup, deletes the oldest backups despite rules, limits and minAge, provided that this frees enough. minVerified still applies. Defaults to true for the control plane, otherwise to false. Example: true.")
        @Nullable Boolean makesRoom) {

    public Retention {
        minVerified = Absent.or(minVerified, 1);
        minAge = Absent.or(minAge, "24h");
        dryRun = Absent.or(dryRun, false);
    }

    /** Creates a retention without {@code makesRoom}. */
    public Retention(
            @Nullable Integer keepLast,
            @Nullable Integer keepHourly,
            @Nullable Integer keepDaily,
            @Nullable Integer keepWeekly,
            @Nullable Integer keepMonthly,
            @Nullable String maxAge,
            @Nullable String maxTotalSize,
            Integer minVerified,
            String minAge,
            Boolean dryRun) {
        this(
                keepLast,
                keepHourly,
                keepDaily,
                keepWeekly,
                keepMonthly,
                maxAge,
                maxTotalSize,
                minVerified,
                minAge,
                dryRun,
                null);
    }
}
