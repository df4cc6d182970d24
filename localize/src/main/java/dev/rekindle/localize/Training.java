package dev.rekindle.localize;

import java.io.OutputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.util.List;

/**
 * Runs several successful and failing restores in one process, so that the JVM can record what {@link RestoreLocalize}
 * loads and links (JEP 483, 514) and the init container starts faster. The results are ignored. {@code hack/images}
 * runs it inside the image that it builds.
 */
public final class Training {
    private Training() {}

    /** Runs each argument as a space-separated command line of {@link RestoreLocalize}. */
    public static void main(String[] commands) {
        try (PrintStream nowhere = new PrintStream(OutputStream.nullOutputStream(), false, StandardCharsets.UTF_8)) {
            for (String command : commands) {
                new RestoreLocalize(List.of(command.split(" ", -1)), System.getenv(), nowhere).run();
            }
        }
    }
}
