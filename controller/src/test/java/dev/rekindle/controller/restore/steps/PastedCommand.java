package dev.rekindle.controller.restore.steps;

import dev.rekindle.api.restore.EtcdRestoreStatus;
import dev.rekindle.testing.Command;
import dev.rekindle.testing.CommandResult;
import dev.rekindle.testing.TestCache;
import java.nio.file.Path;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** A command from a status message, run as the user would paste it into a shell. */
record PastedCommand(String text) {
    private static final Pattern LOOP = Pattern.compile("for pod in .*; done$");

    /** Extracts the command, which must end the message. */
    static Optional<PastedCommand> of(EtcdRestoreStatus status) {
        return Optional.ofNullable(status.message())
                .map(LOOP::matcher)
                .filter(Matcher::find)
                .map(found -> new PastedCommand(found.group()));
    }

    CommandResult run(InstalledApi installed) {
        Path kubectl = TestCache.binary("kube-api", "kubectl");
        return Command.of(Path.of("/bin/sh"), "-c", "PATH=\"" + kubectl.getParent() + ":$PATH\"; " + text)
                .environment(
                        "KUBECONFIG",
                        installed
                                .api()
                                .server()
                                .kubeconfig(installed.api().admin())
                                .toString())
                .run();
    }
}
