package dev.rekindle.cli;

import java.io.InputStream;
import java.io.OutputStream;
import java.util.List;

/**
 * Runs several commands in one process so that the JVM can record an AOT cache (JEP 483, 514) for faster startup.
 * Output and exit codes are ignored, because failing commands load mostly the same classes. The launcher runs this once
 * after a build.
 */
public final class CliAotTraining {
    private CliAotTraining() {}

    /** Each argument is a command with its words separated by spaces, e.g. {@code "list s3://bucket/"}. */
    public static void main(String[] commands) {
        for (String command : commands) {
            Rekindle.run(
                    List.of(command.split(" ", -1)),
                    InputStream.nullInputStream(),
                    OutputStream.nullOutputStream(),
                    OutputStream.nullOutputStream());
        }
    }
}
