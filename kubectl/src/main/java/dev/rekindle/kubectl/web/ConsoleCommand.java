package dev.rekindle.kubectl.web;

import dev.rekindle.kubectl.failure.PluginException;
import dev.rekindle.kubectl.terminal.Invocation;
import dev.rekindle.kubectl.terminal.Subcommand;
import java.io.IOException;
import java.time.Duration;
import java.util.ServiceLoader;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** {@code kubectl rekindle console}. */
@Command(
        name = "console",
        description = {
            "See backups, add schedules and restore in a web page.",
            "The page is served on 127.0.0.1, and acts with your kubeconfig."
        },
        footer = {"%nExamples:", "  kubectl rekindle console", "  kubectl rekindle console --no-browser --port 8090"})
public final class ConsoleCommand implements Subcommand {
    private static final int MAX_PORT = 65_535;

    @Option(names = "--port", paramLabel = "PORT", description = "Default: any free port.")
    private int port;

    @Option(
            names = "--no-browser",
            description = "Print the address, a one-time code and a port-forward line for SSH instead.")
    private boolean noBrowser;

    @Option(
            names = "--idle-timeout",
            paramLabel = "TIME",
            description = "End after this time without use. Default: 1h.")
    private Duration idleTimeout = Duration.ofHours(1);

    @Override
    public void run(Invocation invocation) throws IOException, InterruptedException {
        if (port < 0 || port > MAX_PORT) {
            throw PluginException.usage("--port must be from 0 to " + MAX_PORT, "kubectl rekindle console");
        }
        if (!idleTimeout.isPositive()) {
            throw PluginException.usage("--idle-timeout must be more than 0", "kubectl rekindle console");
        }
        ServiceLoader.load(WebConsole.class)
                .findFirst()
                .orElseThrow(() -> PluginException.usage(
                        "this build of the plugin lacks the module console", "install a release, or run hack/install"))
                .serve(invocation, port, !noBrowser, idleTimeout);
    }
}
