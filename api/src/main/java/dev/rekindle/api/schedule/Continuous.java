package dev.rekindle.api.schedule;

import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import dev.rekindle.api.schema.Absent;
import dev.rekindle.api.schema.ApiObject;
import io.fabric8.generator.annotation.Default;
import io.fabric8.generator.annotation.Size;
import io.fabric8.generator.annotation.ValidationRule;

/** Records every change between the backups, for a restore to any second. */
@ApiObject
public record Continuous(
        @JsonPropertyDescription(
                "How far back a restore can reach, from 1m to 35d. The backup before that time is kept too. Example: 12h.")
        @Default("2d")
        @Size(min = 2, max = 32) @ValidationRule(
                value =
                        "self.matches('^([1-9]|[12][0-9]|3[0-5])d$') || (self.matches('^([0-9]+([.][0-9]+)?(ms|s|m|h))+$') && duration(self) >= duration('1m') && duration(self) <= duration('840h'))",
                message = "must be a duration from 1m to 35d, such as 12h or 2d",
                reason = "FieldValueInvalid")
        String window) {

    public Continuous {
        window = Absent.or(window, "2d");
    }
}
