package dev.rekindle.kubectl.operation.cli;

import static java.util.Objects.requireNonNullElse;

import dev.rekindle.api.restore.BackupBefore;
import dev.rekindle.api.restore.EtcdRestore;
import dev.rekindle.api.restore.ExistingData;
import dev.rekindle.api.restore.ForeignCluster;
import dev.rekindle.api.restore.RestoreSource;
import dev.rekindle.api.restore.Rollback;
import dev.rekindle.common.names.ControlPlaneNames;
import dev.rekindle.kubectl.cluster.EtcdRef;
import dev.rekindle.kubectl.failure.PluginException;
import dev.rekindle.kubectl.operation.EtcdAccess;
import dev.rekindle.kubectl.operation.MemberPods;
import dev.rekindle.kubectl.operation.NamespaceClient;
import dev.rekindle.kubectl.operation.PreviousSettings;
import dev.rekindle.kubectl.operation.ResourceNames;
import dev.rekindle.kubectl.operation.ResourceRef;
import dev.rekindle.kubectl.operation.RestoreRequest;
import dev.rekindle.kubectl.operation.StoppedClients;
import dev.rekindle.kubectl.terminal.Invocation;
import dev.rekindle.kubectl.terminal.Subcommand;
import java.io.IOException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;

/** {@code kubectl rekindle restore}. */
@Command(
        name = "restore",
        sortOptions = false,
        customSynopsis =
                "kubectl rekindle restore (BACKUP | --latest | --before TIME | --at TIME) --into ETCD [OPTIONS]",
        description = {
            "Restore a backup into an existing etcd.",
            "It shows what would be replaced and asks first. The old data stays on its volumes, and is moved back if the restored etcd does not work."
        },
        footer = {
            "%nExamples:",
            "  kubectl rekindle restore --latest --into statefulset/etcd --dry-run",
            "  kubectl rekindle restore --at '2026-12-26 14:03:07' --into statefulset/etcd",
            "  kubectl rekindle restore before-upgrade --into etcdcluster/prod --replace"
        })
@SuppressWarnings("NullAway.Init") // picocli sets the fields.
public final class RestoreCommand implements Subcommand {
    @Option(
            names = "--into",
            required = true,
            paramLabel = "ETCD",
            description =
                    "statefulset/NAME, deployment/NAME, etcdcluster/NAME or cozystack/NAME. For control-plane, it prints the commands to run on the nodes, and fails.")
    private String into;

    private EtcdRef etcd;

    @Mixin
    private RestoreSourceOptions sources;

    @Mixin
    private DryRunOption dryRun;

    @Option(names = "--replace", description = "Replace etcd's data without asking.")
    private boolean replace;

    @Option(names = "--if-empty", description = "Do not ask, and fail if etcd holds data.")
    private boolean ifEmpty;

    @Option(names = "--allow-foreign", description = "Accept the backup of another etcd.")
    private boolean allowForeign;

    @Option(names = "--no-rollback", description = "Leave a failed restore in place for inspection.")
    private boolean noRollback;

    @Option(
            names = "--backup-before",
            paramLabel = "WHEN",
            description =
                    "Back up the data that is replaced: required, preferred or never. Default: preferred, if you may back up.")
    private @Nullable BackupBefore backupBefore;

    @Option(
            names = "--stop",
            paramLabel = "CLIENT",
            split = ",",
            description = "Scale deployment/NAME or statefulset/NAME to zero while etcd is restored. Repeatable.")
    private List<String> clients = new ArrayList<>();

    @Mixin
    private SettingsOptions settings;

    @Mixin
    private AccessOptions accessOptions;

    @Option(
            names = "--reset-password",
            description = "Give the restored user the password in --auth-secret, if the old one is lost.")
    private boolean resetPassword;

    @Option(
            names = "--name",
            paramLabel = "NAME",
            description = "The restore's name. Default: the etcd's name and the time.")
    private @Nullable String name;

    @Option(
            names = "--time-limit",
            paramLabel = "TIME",
            description = "The restore fails after this time. Default: 30m.")
    private String timeLimit = "30m";

    @Option(
            names = "--wait",
            defaultValue = "true",
            fallbackValue = "true",
            description = "On by default. --wait=false returns once the restore is created.")
    private boolean wait;

    @Mixin
    private WaitOptions waiting;

    @Spec
    private CommandSpec spec;

    @Override
    public void run(Invocation invocation) throws IOException, InterruptedException {
        if (into.equals(ControlPlaneNames.ETCD)) {
            CommandContext.requireControlPlaneNamespace(invocation);
            throw NodeRestoreRefusal.of(
                    invocation,
                    sources,
                    "the control plane is restored on its nodes, because its API server stops meanwhile");
        }
        etcd = EtcdRef.parse(into);
        CommandContext context = CommandContext.open(invocation, spec);
        if (sources.isOfControlPlane(context.namespace())) {
            throw NodeRestoreRefusal.of(
                    invocation,
                    sources,
                    "a backup of the control plane cannot be restored into " + etcd + ", only into the control plane");
        }
        RestoreRequest request = request(context);
        if (dryRun.isClient()) {
            context.preview(resource(context, request));
            return;
        }
        // A dry run reports a missing backup together with the other obstacles.
        if (!dryRun.isSet() && request.source().backup() != null) {
            context.namespace().checkBackupExists(request.source().backup().name());
        }
        if (dryRun.isSet() || !(replace || ifEmpty)) {
            EtcdRestore checked = preflight(context, request);
            request = request.pinnedTo(checked, context.namespace());
            if (request.source().latest() != null) {
                // The time limit may exclude a backup that completed during the first preflight.
                checked = preflight(context, request);
            }
            Outcomes.printPlan(
                    context.console(),
                    checked,
                    etcd + " in namespace " + context.namespace().name() + ", context "
                            + invocation.cluster().context());
            if (dryRun.isSet()) {
                context.result(checked);
                context.console().next(sources.commandFor(context, request.source(), ""));
                return;
            }
            context.confirm(
                    "replace the data of " + etcd,
                    etcd.name(),
                    "--replace",
                    sources.commandFor(context, request.source(), "--replace"));
        }
        start(context, request);
    }

    private RestoreRequest request(CommandContext context) {
        if (replace && ifEmpty) {
            throw PluginException.usage("--replace and --if-empty exclude each other", context.repeat("", "--replace"));
        }
        RestoreSource source = sources.source(context, etcd);
        EtcdAccess access = accessOptions.resolve(
                context, accessOptions.previous(() -> PreviousSettings.forRestore(context.namespace(), source, etcd)));
        // A printed resource may be piped into kubectl apply, which asks nobody.
        boolean printedWithoutConsent = dryRun.isClient() && !replace;
        if (printedWithoutConsent && !ifEmpty) {
            context.console()
                    .progress("This resource restores only into an empty etcd. --replace sets existingData: Archive.");
        }
        return new RestoreRequest(
                source,
                settings.addTo(MemberPods.addTo(
                        (resetPassword ? access.withPasswordReset() : access).target(etcd), context.namespace())),
                ifEmpty || printedWithoutConsent ? ExistingData.REFUSE : ExistingData.ARCHIVE,
                noRollback ? Rollback.NEVER : Rollback.AUTOMATIC,
                allowForeign ? ForeignCluster.ALLOW : ForeignCluster.REFUSE,
                timeLimit,
                backupBefore,
                StoppedClients.of(context.namespace(), clients));
    }

    /** Runs the controller's preflight. Only a dry run that did not pass stays in the cluster, for inspection. */
    private EtcdRestore preflight(CommandContext context, RestoreRequest request) throws InterruptedException {
        NamespaceClient namespace = context.namespace();
        EtcdRestore created = namespace.create(
                request.resource(namespace.name(), ResourceNames.generate(etcd.name(), Instant.now()), true), false);
        context.console().progress("Running the preflight, which does not change etcd.");
        EtcdRestore checked = waiting.awaitEnd(context, created);
        Outcomes.requireSuccess(context, checked);
        namespace.discard(checked);
        return checked;
    }

    private void start(CommandContext context, RestoreRequest request) throws InterruptedException {
        EtcdRestore restore = context.namespace().create(resource(context, request), false);
        ResourceRef reference = ResourceRef.of(restore);
        context.console().line(reference + " created");
        context.console()
                .next("only if you want to stop it: " + context.namespace().command("cancel " + reference));
        if (wait) {
            Outcomes.report(context, waiting.follow(context, restore));
        } else {
            context.result(restore);
            context.next(WaitOptions.resume(restore, MemberPods.modelOf(restore).isPresent()));
        }
    }

    private EtcdRestore resource(CommandContext context, RestoreRequest request) {
        return request.resource(
                context.namespace().name(),
                requireNonNullElse(name, ResourceNames.generate(etcd.name(), Instant.now())),
                false);
    }
}
