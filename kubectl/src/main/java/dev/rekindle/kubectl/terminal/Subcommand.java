package dev.rekindle.kubectl.terminal;

import java.io.IOException;

/** A command of the plugin. */
public interface Subcommand {
    /** Runs the command. The caller reports a PluginException, and translates a KubernetesClientException. */
    void run(Invocation invocation) throws IOException, InterruptedException;
}
