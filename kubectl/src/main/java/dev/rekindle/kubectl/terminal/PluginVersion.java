package dev.rekindle.kubectl.terminal;

import java.util.Objects;

/** The build version from the jar's manifest. */
public final class PluginVersion {
    private PluginVersion() {}

    /** Returns the version, such as {@code 0.1.0}, or {@code development} when not run from a jar. */
    public static String text() {
        return Objects.requireNonNullElse(PluginVersion.class.getPackage().getImplementationVersion(), "development");
    }
}
