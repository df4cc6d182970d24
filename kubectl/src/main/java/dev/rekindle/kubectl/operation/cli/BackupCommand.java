package dev.rekindle.kubectl.operation.cli;

import static java.util.Objects.requireNonNullElse;

import dev.rekindle.api.backup.EtcdBackup;
import dev.rekindle.kubectl.cluster.EtcdRef;
import dev.rekindle.kubectl.operation.BackupRequest;
import dev.rekindle.kubectl.operation.ResourceNames;
import dev.rekindle.kubectl.operation.ResourceRef;
import dev.rekindle.kubectl.terminal.Invocation;
import dev.rekindle.kubectl.terminal.Subcommand;
import java.time.Instant;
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
            "  kubectl rekindle backup etcdcluster/prod --to offsite --auth-secret root"
        })
@SuppressWarnings("NullAway.Init") // picocli sets the fields.
public final class BackupCommand implements Subcommand {
    @Parameters(
            paramLabel = "ETCD",
            description =
                    "statefulset/NAME, deployment/NAME, etcdcluster/NAME or cozystack/NAME. 'kubectl rekindle status' lists them.")
    private EtcdRef etcd;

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

    @Mixin
    private DryRunOption dryRun;

    @Mixin
    private WaitOptions waiting;

    @Spec
    private CommandSpec spec;

    @Override
    public void run(Invocation invocation) throws InterruptedException {
        CommandContext context = CommandContext.open(invocation, spec);
        BackupRequest request = options.request(context, etcd, !dryRun.isClient());
        EtcdBackup wanted = request.resource(
                context.namespace().name(),
                requireNonNullElse(name, ResourceNames.generate(etcd.name(), Instant.now())),
                survivor);
        EtcdBackup backup = dryRun.isClient() ? wanted : context.namespace().create(wanted, dryRun.isSet());
        if (dryRun.isSet()) {
            context.preview(wanted);
            return;
        }
        context.console()
                .line(ResourceRef.of(backup) + " created: " + etcd + " to destination " + request.destination());
        if (wait) {
            Outcomes.report(context, waiting.follow(context, backup));
        } else {
            context.result(backup);
            context.next("wait " + ResourceRef.of(backup));
        }
    }
}
