package dev.rekindle.api.destination;

import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import dev.rekindle.api.schema.Absent;
import dev.rekindle.api.schema.ApiObject;
import io.fabric8.generator.annotation.Default;
import io.fabric8.generator.annotation.Max;
import io.fabric8.generator.annotation.Min;
import io.fabric8.generator.annotation.Size;
import io.fabric8.generator.annotation.ValidationRule;

/**
 * Settings for finding stored backups that have no EtcdBackup.
 *
 * @param interval parsed by {@link dev.rekindle.api.schema.DurationText}
 */
@ApiObject
public record Discovery(
        @JsonPropertyDescription("Interval between scans, from 1m to 168h. Example: 1h.")
        @Default("1h")
        @Size(min = 2, max = 32) @ValidationRule(
                value =
                        "self.matches('^([0-9]+([.][0-9]+)?(ms|s|m|h))+$') && duration(self) >= duration('1m') && duration(self) <= duration('168h')",
                message = "must be a duration from 1m to 168h, such as 90s, 10m or 1h30m",
                reason = "FieldValueInvalid")
        String interval,

        @JsonPropertyDescription(
                "Maximum number of backups to examine for each etcd, newest first by the time in their names. Example: 100.")
        @Default("100")
        @Min(1) @Max(1000) Integer limit) {
    public Discovery {
        interval = Absent.or(interval, "1h");
        limit = Absent.or(limit, 100);
    }
}
