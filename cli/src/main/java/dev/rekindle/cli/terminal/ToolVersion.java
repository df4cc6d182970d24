package dev.rekindle.cli.terminal;

import java.util.Optional;
import picocli.CommandLine.IVersionProvider;

/** The build version from the jar's manifest. */
public final class ToolVersion implements IVersionProvider {
    /** Called by picocli. */
    public ToolVersion() {}

    /** Returns the version, such as {@code 0.1.0}, or {@code development} when not run from a jar. */
    public static String text() {
        return Optional.ofNullable(ToolVersion.class.getPackage().getImplementationVersion())
                .orElse("development");
    }

    @Override
    public String[] getVersion() {
        return new String[] {"rekindle " + text()};
    }
}
