package dev.rekindle.localize.restore;

import java.util.Optional;

/** The version of this program, as receipts record it. */
final class ToolVersion {
    /** From the jar's manifest, or {@code development} if there is no jar. */
    static final String TEXT = Optional.ofNullable(
                    ToolVersion.class.getPackage().getImplementationVersion())
            .orElse("development");

    private ToolVersion() {}
}
