package dev.rekindle.kubectl.operation.cli;

import dev.rekindle.api.backup.ControlPlaneNodes;
import dev.rekindle.api.schedule.EtcdBackupScheduleSpec;
import dev.rekindle.api.schedule.Retention;
import dev.rekindle.common.keys.RecoveryFile;
import dev.rekindle.kubectl.cluster.Cluster;
import dev.rekindle.kubectl.failure.PluginException;
import dev.rekindle.kubectl.operation.CopyKeys;
import dev.rekindle.kubectl.terminal.Console;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;

/** The flags that only the control plane's schedule has. */
final class NodeScheduleOptions {
    @Option(
            names = "--recovery-file",
            paramLabel = "FILE",
            description =
                    "For control-plane: the file that restores the copies. The first --copy-to of a destination generates keys, and writes FILE and FILE.escrow. An existing file is checked, and never overwritten.")
    private @Nullable Path recoveryFile;

    @Option(
            names = "--keep-copies",
            paramLabel = "RULE=N",
            split = ",",
            hideParamSyntax = true,
            description =
                    "For control-plane: the --keep rules of each node's copies, such as daily=30,monthly=12. Default: those of its disk.")
    private Map<RetentionOptions.Rule, Integer> keepCopies = new LinkedHashMap<>();

    @Option(
            names = "--node-selector",
            paramLabel = "LABELS",
            description = "For control-plane: only nodes with these labels, such as zone=a,disk=ssd. '' selects all.")
    private @Nullable String selector;

    @Option(
            names = "--node-count",
            paramLabel = "N",
            description = "For control-plane: only the first N of them by name. 0 selects all.")
    private @Nullable Integer count;

    static void reject(CommandSpec spec) {
        CommandContext.reject(
                spec,
                "is only for control-plane",
                "--recovery-file",
                "--keep-copies",
                "--node-selector",
                "--node-count");
    }

    ControlPlaneNodes select(ControlPlaneNodes old) {
        return new ControlPlaneNodes(
                old.nodeName(),
                selector == null ? old.nodeSelector() : labels(selector),
                count == null ? old.nodeCount() : count);
    }

    private static @Nullable Map<String, String> labels(String text) {
        if (text.isBlank()) {
            return null;
        }
        Map<String, String> labels = new TreeMap<>();
        for (String label : text.split(",", -1)) {
            if (!label.strip().matches("[-\\w./]+=[-\\w.]*")) {
                throw PluginException.usage(
                        "'" + label + "' in --node-selector is not KEY=VALUE", "kubectl get nodes --show-labels");
            }
            String[] parts = label.strip().split("=", 2);
            labels.put(parts[0], parts[1]);
        }
        return labels;
    }

    /** Returns the changed retention of copies. Their first own rules start from those that they had to follow. */
    @Nullable Retention copyRetention(EtcdBackupScheduleSpec old) {
        return keepCopies.isEmpty()
                ? old.copyRetention()
                : RetentionOptions.of(keepCopies)
                        .applyTo(old.copyRetention() == null ? old.retention() : old.copyRetention(), false);
    }

    /** Checks the destinations, if the user has named them or a file. */
    Optional<CopyKeys> planKeys(Cluster cluster, CommandSpec spec, List<String> copies) {
        return recoveryFile != null || spec.commandLine().getParseResult().hasMatchedOption("--copy-to")
                ? CopyKeys.plan(cluster, copies, Optional.ofNullable(recoveryFile))
                : Optional.empty();
    }

    static void applyKeys(CommandContext context, CopyKeys keys) {
        Console console = context.console();
        keys.apply(context.namespace(), console::line);
        console.line(
                "  Keep " + keys.file()
                        + " secret and outside the cluster, with the store's credentials. The cluster cannot decrypt its copies.");
        if (keys.isNew()) {
            console.line("  Move " + keys.secondFile() + " to another safe place. It restores them too.");
        }
        keys.location().needs().forEach(need -> console.line("  A restore also needs " + need + "."));
        console.line("  To restore on an empty machine: "
                + RecoveryFile.command(String.valueOf(keys.file().getFileName())));
    }
}
