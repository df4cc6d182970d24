package dev.rekindle.cli;

import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.util.List;

/**
 * Runs several commands in one process so that the JVM can record an AOT cache (JEP 483, 514) for faster startup.
 * Output and exit codes are ignored, because failing commands load mostly the same classes. The launcher runs this once
 * after a build.
 */
public final class CliAotTraining {
    private CliAotTraining() {}

    /**
     * Each argument is a command with its words separated by spaces, e.g. {@code "list s3://bucket/"}. The word
     * {@code CLOSED_URL} stands for a port that this process reserves and that refuses connections.
     */
    public static void main(String[] commands) throws IOException {
        try (var reserved = new Socket()) {
            reserved.bind(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0));
            String closedUrl = "http://127.0.0.1:" + reserved.getLocalPort();
            for (String command : commands) {
                Rekindle.run(
                        List.of(command.replace("CLOSED_URL", closedUrl).split(" ", -1)),
                        InputStream.nullInputStream(),
                        OutputStream.nullOutputStream(),
                        OutputStream.nullOutputStream());
            }
        }
        // The real entry point loads a few more classes, and ends the process.
        Rekindle.main(new String[] {"--version"});
    }
}
