package dev.rekindle.controller.metrics;

import java.util.Arrays;
import java.util.Locale;
import java.util.stream.Collectors;

/** Names of enums as the API spells them. */
final class Words {
    private Words() {}

    /** Converts {@code ROLLED_BACK} to {@code RolledBack}. */
    static String camel(Enum<?> constant) {
        return Arrays.stream(constant.name().split("_"))
                .map(word -> word.charAt(0) + word.substring(1).toLowerCase(Locale.ROOT))
                .collect(Collectors.joining());
    }
}
