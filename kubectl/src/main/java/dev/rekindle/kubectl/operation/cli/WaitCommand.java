package dev.rekindle.kubectl.operation.cli;

import dev.rekindle.api.backup.EtcdBackup;
import dev.rekindle.api.drill.EtcdRestoreDrill;
import dev.rekindle.api.restore.EtcdRestore;
import dev.rekindle.kubectl.failure.PluginException;
import dev.rekindle.kubectl.operation.MemberPods;
import dev.rekindle.kubectl.operation.ResourceRef;
import dev.rekindle.kubectl.operation.Restores;
import dev.rekindle.kubectl.terminal.Console;
import dev.rekindle.kubectl.terminal.Invocation;
import dev.rekindle.kubectl.terminal.Subcommand;
import io.fabric8.kubernetes.api.model.HasMetadata;
import java.io.IOException;
import java.util.Optional;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/** {@code kubectl rekindle wait}. */
@Command(
        name = "wait",
        sortOptions = false,
        abbreviateSynopsis = true,
        description = "Follow a backup, restore or drill, and fail if it fails.",
        footer = {"%nExample:", "  kubectl rekindle wait backup/before-upgrade --timeout 10m"})
@SuppressWarnings("NullAway.Init") // picocli sets the fields.
public final class WaitCommand implements Subcommand {
    @Parameters(paramLabel = "RESOURCE", description = "backup/NAME, restore/NAME or drill/NAME.")
    private String resource;

    @Option(names = "--create-pods", description = "Create a restore's pods with your rights, unasked.")
    private boolean createPods;

    @Mixin
    private WaitOptions waiting;

    @Spec
    private CommandSpec spec;

    @Override
    public void run(Invocation invocation) throws IOException, InterruptedException {
        ResourceRef reference = ResourceRef.parse(resource, EtcdBackup.class);
        CommandContext context = CommandContext.open(invocation, spec);
        HasMetadata found = context.namespace().require(reference.type(), reference.name());
        switch (found) {
            case EtcdBackup backup -> Outcomes.report(context, waiting.awaitEnd(context, backup));
            case EtcdRestore restore ->
                Outcomes.report(context, waiting.awaitEnd(context, restore, acceptsPods(context, restore)));
            case EtcdRestoreDrill drill -> Outcomes.report(context, waiting.awaitEnd(context, drill));
            default ->
                throw PluginException.usage(
                        "a schedule never ends; wait for one of its backups",
                        context.namespace().command("list"));
        }
    }

    /** The restore's author chose the pod, and admission may allow this user more than the author. */
    private boolean acceptsPods(CommandContext context, EtcdRestore restore) throws IOException {
        Optional<String> pod = MemberPods.modelOf(restore);
        if (pod.isEmpty() || createPods || !Restores.isActive(restore)) {
            return pod.isPresent() && createPods;
        }
        Console console = context.console();
        console.progress("This restore needs somebody to create etcd's pods. Its author chose this model:");
        console.progress(pod.get());
        if (console.ask("To create them with your rights, type 'yes':").equals(Optional.of("yes"))) {
            return true;
        }
        console.next("only if you trust that pod; until then this only watches: "
                + context.namespace().command(WaitOptions.resume(restore, true)));
        return false;
    }
}
