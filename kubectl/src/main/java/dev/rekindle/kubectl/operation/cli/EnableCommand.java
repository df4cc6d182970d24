package dev.rekindle.kubectl.operation.cli;

import dev.rekindle.kubectl.failure.PluginException;
import dev.rekindle.kubectl.operation.DestinationChoice;
import dev.rekindle.kubectl.operation.NamespaceClient;
import dev.rekindle.kubectl.operation.NamespaceEnabling;
import dev.rekindle.kubectl.operation.ResourceNames;
import dev.rekindle.kubectl.terminal.Console;
import dev.rekindle.kubectl.terminal.Invocation;
import dev.rekindle.kubectl.terminal.Subcommand;
import io.fabric8.kubernetes.api.model.KubernetesListBuilder;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code kubectl rekindle enable}. */
@Command(
        name = "enable",
        sortOptions = false,
        abbreviateSynopsis = true,
        description = {
            "Allow backups and restores in a namespace.",
            "A RoleBinding lets the controller read Secrets and delete pods there. A label lets a restore add its init container to etcd's pods."
        },
        footer = {"%nExample:", "  kubectl rekindle enable team-a"})
@SuppressWarnings("NullAway.Init") // picocli sets the fields.
public final class EnableCommand implements Subcommand {
    @Parameters(arity = "0..1", paramLabel = "NAMESPACE", description = "The namespace of your etcd. -n works too.")
    private @Nullable String argument;

    @Option(names = "--backups-only", description = "Do not add the label that restores need.")
    private boolean backupsOnly;

    @Mixin
    private DryRunOption dryRun;

    @Override
    public void run(Invocation invocation) {
        String name = ResourceNames.requireValid(Optional.ofNullable(argument)
                .or(invocation::explicitNamespace)
                .orElseThrow(() ->
                        PluginException.usage("name the namespace to enable", "kubectl rekindle enable NAMESPACE")));
        Console console = invocation.console();
        String next = "kubectl rekindle enable " + name + (backupsOnly ? " --backups-only" : "");
        if (!dryRun.isClient()) {
            invocation.cluster().requireInstalled();
            var namespace = new NamespaceClient(invocation.cluster().client(), name);
            NamespaceEnabling.enable(namespace, !backupsOnly, dryRun.isSet());
            if (!dryRun.isSet()) {
                next = report(console, namespace);
            }
        }
        if (dryRun.isSet() || console.isStructured()) {
            console.document(new KubernetesListBuilder()
                    .withItems(NamespaceEnabling.resources(name, !backupsOnly))
                    .build());
        }
        if (dryRun.isSet() && !backupsOnly) {
            console.progress(
                    "Merge the label into your own Namespace manifest: applying this one can remove other labels.");
        }
        console.next(next);
    }

    /** Prints the result, and returns the next command. */
    private String report(Console console, NamespaceClient namespace) {
        console.line(
                "namespace " + namespace.name() + " is enabled for backups" + (backupsOnly ? "" : " and restores"));
        DestinationChoice destinations = DestinationChoice.read(namespace);
        if (destinations.current() && destinations.usable().isEmpty()) {
            console.progress("warning: no destination allows this namespace yet");
            return namespace.command("destinations");
        }
        return namespace.command("status");
    }
}
