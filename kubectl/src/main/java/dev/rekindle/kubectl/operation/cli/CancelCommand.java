package dev.rekindle.kubectl.operation.cli;

import dev.rekindle.api.restore.EtcdRestore;
import dev.rekindle.api.restore.RestorePhase;
import dev.rekindle.common.process.ExitCode;
import dev.rekindle.kubectl.failure.PluginException;
import dev.rekindle.kubectl.operation.OperationState;
import dev.rekindle.kubectl.operation.ResourceRef;
import dev.rekindle.kubectl.operation.Restores;
import dev.rekindle.kubectl.terminal.Invocation;
import dev.rekindle.kubectl.terminal.Subcommand;
import java.io.IOException;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/** {@code kubectl rekindle cancel}. */
@Command(
        name = "cancel",
        sortOptions = false,
        abbreviateSynopsis = true,
        description = {
            "Stop a restore as soon as that is safe.",
            "A cancelled restore is not rolled back and cannot be resumed."
        },
        footer = {"%nExample:", "  kubectl rekindle cancel restore/after-the-accident"})
@SuppressWarnings("NullAway.Init") // picocli sets the fields.
public final class CancelCommand implements Subcommand {
    @Parameters(paramLabel = "RESTORE", description = "NAME or restore/NAME.")
    private String name;

    @Option(
            names = {"-y", "--yes"},
            description = "Do not ask, even if the restore has begun to change etcd.")
    private boolean yes;

    @Mixin
    private WaitOptions waiting;

    @Spec
    private CommandSpec spec;

    @Override
    public void run(Invocation invocation) throws IOException, InterruptedException {
        CommandContext context = CommandContext.open(invocation, spec);
        EtcdRestore restore =
                context.namespace().require(EtcdRestore.class, ResourceRef.nameOf(name, EtcdRestore.class));
        ResourceRef reference = ResourceRef.of(restore);
        if (!OperationState.of(restore).finished()) {
            // The controller assigns the token before it touches etcd.
            if (!yes && restore.getStatus() != null && restore.getStatus().token() != null) {
                context.console()
                        .progress(
                                reference
                                        + " has started. Cancelling does not move the old data back, so etcd may stay down until another restore.");
                context.confirm("cancel it", "yes", "--yes", context.repeat("--yes"));
            }
            restore = waiting.awaitEnd(context, Restores.cancel(context.namespace(), restore));
        }
        context.result(restore);
        String message = OperationState.of(restore).message();
        if (restore.getStatus().phase() != RestorePhase.CANCELLED) {
            throw new PluginException(
                    ExitCode.TARGET,
                    "AlreadyFinished",
                    reference + " ended without being cancelled: " + message,
                    context.namespace().command("status"));
        }
        context.console().line(reference + ": " + message);
        context.next("status");
    }
}
