package dev.rekindle.kubectl.operation.cli;

import static java.util.Objects.requireNonNullElse;

import dev.rekindle.api.backup.ControlPlaneNodes;
import dev.rekindle.api.backup.EtcdBackup;
import dev.rekindle.common.names.ControlPlaneNames;
import dev.rekindle.common.names.MetadataKeys;
import dev.rekindle.kubectl.cluster.EtcdRef;
import dev.rekindle.kubectl.operation.BackupRequest;
import dev.rekindle.kubectl.operation.ControlPlane;
import dev.rekindle.kubectl.operation.ResourceNames;
import dev.rekindle.kubectl.operation.ResourceRef;
import dev.rekindle.kubectl.terminal.Invocation;
import dev.rekindle.kubectl.terminal.Subcommand;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/** {@code kubectl rekindle backup}. */
@Command(
        name = "backup",
        sortOptions = false,
        abbreviateSynopsis = true,
        description = "Take a verified backup of an etcd.",
        footer = {
            "%nExamples:",
            "  kubectl rekindle backup statefulset/etcd --wait -n team-a",
            "  kubectl rekindle backup etcdcluster/prod --to offsite --auth-secret root",
            "  kubectl rekindle backup control-plane --wait"
        })
@SuppressWarnings("NullAway.Init") // picocli sets the fields.
public final class BackupCommand implements Subcommand {
    @Parameters(
            paramLabel = "ETCD",
            description =
                    "statefulset/NAME, deployment/NAME, etcdcluster/NAME, cozystack/NAME or control-plane. 'kubectl rekindle status' lists them.")
    private String etcd;

    @Option(names = "--wait", description = "Show progress until the backup ends, and fail if it fails.")
    private boolean wait;

    @Option(names = "--name", paramLabel = "NAME", description = "Default: the etcd's name and the time.")
    private @Nullable String name;

    @Mixin
    private BackupOptions options;

    @Option(
            names = "--survivor",
            paramLabel = "POD",
            description = "Save this member of an etcd that has lost its quorum.")
    private @Nullable String survivor;

    @Option(
            names = "--node",
            paramLabel = "NODE",
            description = "For control-plane: the node that takes the backup. Default: any.")
    private @Nullable String node;

    @Option(
            names = "--accept",
            description =
                    "This state is intended, as after emptying etcd on purpose: --latest takes it and later ones.")
    private boolean accept;

    @Mixin
    private DryRunOption dryRun;

    @Mixin
    private WaitOptions waiting;

    @Spec
    private CommandSpec spec;

    @Override
    public void run(Invocation invocation) throws InterruptedException {
        if (etcd.equals(ControlPlaneNames.ETCD)) {
            CommandContext.reject(
                    spec, "does not apply to control-plane, whose schedule names the copies", "--copy-to");
            CommandContext.reject(
                    spec, "does not apply to control-plane; run 'rekindle accept' on its nodes", "--accept");
            CommandContext context = CommandContext.openControlPlane(invocation, spec, !dryRun.isClient());
            if (node != null && !dryRun.isClient()) {
                ControlPlane.checkNode(context.namespace(), node);
            }
            create(
                    context,
                    etcd,
                    options.ofNodes(
                            new ControlPlaneNodes(node, null, null), List.of(), BackupRequest.DEFAULT_TIME_LIMIT),
                    etcd + " on " + (node == null ? "any node" : "node " + node));
            return;
        }
        EtcdRef workload = EtcdRef.parse(etcd);
        CommandContext.reject(spec, "is only for control-plane", "--node");
        CommandContext context = CommandContext.open(invocation, spec);
        BackupRequest request = options.request(context, workload, !dryRun.isClient());
        create(context, workload.name(), request, workload + " to destination " + request.destination());
    }

    private void create(CommandContext context, String etcdName, BackupRequest request, String what)
            throws InterruptedException {
        EtcdBackup wanted = request.resource(
                context.namespace().name(),
                requireNonNullElse(name, ResourceNames.generate(etcdName, Instant.now())),
                survivor);
        if (accept) {
            wanted.getMetadata().setLabels(Map.of(MetadataKeys.ACCEPT_LABEL, "true"));
        }
        EtcdBackup backup = dryRun.isClient() ? wanted : context.namespace().create(wanted, dryRun.isSet());
        if (dryRun.isSet()) {
            context.preview(wanted);
            return;
        }
        context.console().line(ResourceRef.of(backup) + " created: " + what);
        if (wait) {
            Outcomes.report(context, waiting.follow(context, backup));
        } else {
            context.result(backup);
            context.next("wait " + ResourceRef.of(backup));
        }
    }
}
