package dev.rekindle.released;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class SchemaComparisonTest {
    private static final String RELEASED = """
            {"required": ["mode"], "x-kubernetes-validations": [{"rule": "has(self.mode)"}], "properties": {
              "mode": {"type": "string", "enum": ["A", "B"], "default": "A"},
              "name": {"type": "string", "minLength": 1, "maxLength": 63},
              "labels": {"additionalProperties": {"type": "string"}},
              "list": {"maxItems": 4, "items": {"properties": {"days": {"type": "integer"}}}}}}
            """;

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            "name"                 | "title"                       | Kind.name is gone
            ["mode"]               | ["mode", "name"]              | Kind.name is required now
            "enum": ["A", "B"]     | "enum": ["A"]                 | Kind.mode does not take B any more
            "enum": ["A", "B"]     | "enum": ["A", "B", "C"]       | Kind.mode has the new value C
            "enum": ["A", "B"],    |                               | Kind.mode has no enum now
            "type": "integer"      | "type": "integer", "enum":[1] | Kind.list[].days has an enum now
            "default": "A"         | "default": "B"                | Kind.mode has default "B"; released was default "A"
            "minLength": 1         | "minLength": 2                | Kind.name has minLength 2; released was minLength 1
            "maxLength": 63        | "maxLength": 62               | Kind.name has maxLength 62; released was maxLength 63
            "type": "integer"      | "type": "integer", "minimum": 1 | Kind.list[].days has minimum 1; released was no minimum
            "type": "integer"      | "type": "string"              | Kind.list[].days has type "string"
            {"type": "string"}}    | {"type": "integer"}}          | Kind.labels{} has type "integer"
            has(self.mode)         | self.mode == 'A'              | Kind has a new or changed rule
            """)
    void reportsBreakingChanges(String part, String instead, String problem) {
        assertThat(RELEASED).contains(part);

        assertThat(problems(RELEASED.replace(part, instead == null ? "" : instead), Map.of()))
                .singleElement()
                .asString()
                .startsWith(problem);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            "name"          | "new": {"type": "string", "enum": ["X"], "default": "X"}, "name"
            ["mode"]        | []
            "minLength": 1, |
            "maxLength": 63 | "maxLength": 64
            "maxItems": 4,  | "maxItems": 5, "description": "words",
            {"rule": "has(self.mode)"} |
            """)
    void acceptsWideningChanges(String part, String instead) {
        String today = RELEASED.replaceFirst(Pattern.quote(part), instead == null ? "" : instead);

        assertThat(today).isNotEqualTo(RELEASED);
        assertThat(problems(today, Map.of())).isEmpty();
    }

    @Test
    void acceptsAllowedRule() {
        String today = RELEASED.replace("has(self.mode)", "true");

        assertThat(problems(today, Map.of("true", "refuses nothing"))).isEmpty();
    }

    private static List<String> problems(String today, Map<String, String> allowedRules) {
        return SchemaComparison.problems("Kind", Release.parse(RELEASED), Release.parse(today), allowedRules);
    }
}
