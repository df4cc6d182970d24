package dev.rekindle.kubectl.operation.cli;

import dev.rekindle.common.process.ExitCode;
import dev.rekindle.kubectl.failure.PluginException;
import dev.rekindle.kubectl.operation.MemberPods;
import dev.rekindle.kubectl.operation.OperationState;
import dev.rekindle.kubectl.operation.ResourceFollower;
import dev.rekindle.kubectl.operation.ResourceRef;
import dev.rekindle.kubectl.terminal.Text;
import io.fabric8.kubernetes.api.model.HasMetadata;
import java.time.Duration;
import java.util.Optional;
import picocli.CommandLine.Option;

/** {@code --timeout}, and the waits that it limits. */
final class WaitOptions {
    @Option(
            names = "--timeout",
            paramLabel = "TIME",
            description = "Stop waiting after this time; the work continues. 0 means never. Default: 2h.")
    private Duration timeout = Duration.ofHours(2);

    /** Waits until a backup or restore has finished, successfully or not. */
    <T extends HasMetadata> T awaitEnd(CommandContext context, T resource) throws InterruptedException {
        return awaitEnd(context, resource, false);
    }

    /** The same, and creates a restore's pods if the user has chosen or accepted them. */
    <T extends HasMetadata> T awaitEnd(CommandContext context, T resource, boolean createsPods)
            throws InterruptedException {
        ResourceRef reference = ResourceRef.of(resource);
        T last = follower(context, resource, createsPods)
                .await(resource, OperationState::finished, timeout)
                .orElseThrow(() -> new PluginException(
                        ExitCode.TARGET,
                        "Deleted",
                        reference + " was deleted before it finished",
                        context.namespace().command("status")));
        if (!OperationState.of(last).finished()) {
            context.result(last);
            throw timedOut(last, " has not finished", context.namespace().command(resume(resource, createsPods)));
        }
        return last;
    }

    /** Returns the arguments that continue a wait. */
    static String resume(HasMetadata resource, boolean createsPods) {
        return "wait " + ResourceRef.of(resource) + (createsPods ? " --create-pods" : "");
    }

    /** Waits for what this command has created, and first says how to return after Ctrl-C. */
    <T extends HasMetadata> T follow(CommandContext context, T resource) throws InterruptedException {
        boolean createsPods = MemberPods.modelOf(resource).isPresent();
        context.console()
                .next((createsPods
                                ? "keep this running, because it creates etcd's pods; if it ends early, run: "
                                : "wait here, or press Ctrl-C and return later with: ")
                        + context.namespace().command(resume(resource, createsPods)));
        return awaitEnd(context, resource, createsPods);
    }

    void awaitDeletion(CommandContext context, HasMetadata resource) throws InterruptedException {
        Optional<HasMetadata> left = follower(context, resource, false).await(resource, _ -> false, timeout);
        if (left.isPresent()) {
            throw timedOut(
                    left.get(), " is still being deleted", context.namespace().command("list"));
        }
    }

    static ResourceFollower follower(CommandContext context, HasMetadata resource, boolean createsPods) {
        return new ResourceFollower(
                context.namespace().client(),
                new ProgressPrinter(context.console()::progress, Responder.of(resource)),
                createsPods);
    }

    private PluginException timedOut(HasMetadata resource, String problem, String next) {
        OperationState state = OperationState.of(resource);
        return new PluginException(
                ExitCode.ENVIRONMENT,
                "Timeout",
                ResourceRef.of(resource) + problem + " after " + Text.age(timeout) + ", and stays in the cluster: "
                        + (state.observed()
                                ? state.message()
                                : Responder.of(resource).silence()),
                state.observed() ? next : Responder.of(resource).checkCommand());
    }
}
