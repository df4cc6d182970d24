package dev.rekindle.kubectl.operation.cli;

import dev.rekindle.api.Reason;
import dev.rekindle.api.schedule.EtcdBackupSchedule;
import dev.rekindle.api.schedule.EtcdBackupScheduleSpec;
import dev.rekindle.common.process.ExitCode;
import dev.rekindle.kubectl.cluster.EtcdRef;
import dev.rekindle.kubectl.failure.PluginException;
import dev.rekindle.kubectl.operation.BackupRequest;
import dev.rekindle.kubectl.operation.NamespaceClient;
import dev.rekindle.kubectl.operation.OperationState;
import dev.rekindle.kubectl.operation.ResourceRef;
import dev.rekindle.kubectl.operation.Schedules;
import dev.rekindle.kubectl.terminal.Console;
import dev.rekindle.kubectl.terminal.Invocation;
import dev.rekindle.kubectl.terminal.Subcommand;
import java.time.Duration;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/** {@code kubectl rekindle schedule}. */
@Command(
        name = "schedule",
        sortOptions = false,
        abbreviateSynopsis = true,
        description = {
            "Back up an etcd regularly, or change its schedule.",
            "A new schedule starts at once. By default it runs hourly, and keeps 24 hourly, 7 daily and 4 weekly backups. In an existing schedule, only what you name changes."
        },
        footer = {
            "%nExamples:",
            "  kubectl rekindle schedule statefulset/etcd -n team-a",
            "  kubectl rekindle schedule etcdcluster/prod --cron '0 3 * * *' --keep-daily 14"
        })
@SuppressWarnings("NullAway.Init") // picocli sets the fields.
public final class ScheduleCommand implements Subcommand {
    @Parameters(
            paramLabel = "ETCD",
            description = "statefulset/NAME, deployment/NAME, etcdcluster/NAME or cozystack/NAME.")
    private EtcdRef etcd;

    @Option(
            names = {"--cron", "--schedule"},
            paramLabel = "CRON",
            description = "Such as '0 3 * * *', @daily or '@every 20m'.")
    private @Nullable String cron;

    @Option(names = "--time-zone", paramLabel = "ZONE", description = "Such as Europe/Berlin. Default: UTC.")
    private @Nullable String timeZone;

    @Option(names = "--suspend", description = "Take no backups until --suspend=false.")
    private @Nullable Boolean suspend;

    @Option(
            names = "--name",
            paramLabel = "NAME",
            description = "Default: the etcd's only schedule, or else the etcd's name.")
    private @Nullable String name;

    @Mixin
    private RetentionOptions retention;

    @Mixin
    private BackupOptions options;

    @Mixin
    private DryRunOption dryRun;

    @Option(
            names = "--timeout",
            paramLabel = "TIME",
            description = "How long to wait for the controller to accept it. Default: 15s.")
    private Duration timeout = Duration.ofSeconds(15);

    @Spec
    private CommandSpec spec;

    @Override
    public void run(Invocation invocation) throws InterruptedException {
        CommandContext context = CommandContext.open(invocation, spec);
        NamespaceClient namespace = context.namespace();
        Optional<EtcdBackupSchedule> existing = Schedules.find(namespace, etcd, name);
        BackupRequest backups = existing.isPresent()
                ? options.change(context, etcd, existing.get())
                : options.request(context, etcd, !dryRun.isClient());
        EtcdBackupSchedule base = existing.orElseGet(() -> Schedules.hourly(namespace.name(), name, etcd, backups));
        EtcdBackupSchedule wanted = new Schedules.Change(
                        cron,
                        timeZone,
                        suspend,
                        backups,
                        retention.applyTo(base.getSpec().retention(), existing.isEmpty()))
                .applyTo(base);
        if (dryRun.isClient()) {
            context.preview(wanted);
            return;
        }
        EtcdBackupSchedule saved = existing.isPresent()
                ? Schedules.update(namespace, base, wanted.getSpec(), dryRun.isSet())
                : namespace.create(wanted, dryRun.isSet());
        if (dryRun.isSet()) {
            context.preview(wanted);
            return;
        }
        report(
                context,
                awaitAcceptance(context, saved, existing),
                existing.map(old -> old.getSpec().equals(wanted.getSpec()) ? "unchanged" : "changed")
                        .orElse("created"));
    }

    /** Undoes a change that the controller cannot run, because a typo must not stop the backups. */
    private EtcdBackupSchedule awaitAcceptance(
            CommandContext context, EtcdBackupSchedule saved, Optional<EtcdBackupSchedule> previous)
            throws InterruptedException {
        EtcdBackupSchedule checked = WaitOptions.follower(context)
                .await(saved, OperationState::finished, timeout)
                .orElseThrow(() -> PluginException.notFound(
                        ResourceRef.of(saved) + " was deleted in the meantime", context.repeat("")));
        OperationState state = OperationState.of(checked);
        if (!state.reason().equals(Reason.SCHEDULE_INVALID.toString())) {
            return checked;
        }
        if (previous.isPresent()) {
            Schedules.update(context.namespace(), checked, previous.get().getSpec(), false);
        } else {
            context.namespace().client().resource(checked).delete();
        }
        throw new PluginException(
                ExitCode.USAGE,
                state.reason(),
                state.message() + "; the change was undone",
                "kubectl rekindle schedule --help");
    }

    private void report(CommandContext context, EtcdBackupSchedule schedule, String outcome) {
        EtcdBackupScheduleSpec saved = schedule.getSpec();
        OperationState state = OperationState.of(schedule);
        Console console = context.console();
        context.result(schedule);
        console.line(ResourceRef.of(schedule) + " " + outcome + ": " + etcd + " to destination "
                + saved.template().destination().name());
        console.line("  Runs:   " + saved.schedule() + " (" + saved.timeZone() + ")");
        console.line("  Keeps:  " + Schedules.describe(saved.retention()));
        if (!state.observed()) {
            throw new PluginException(
                    ExitCode.ENVIRONMENT,
                    "Timeout",
                    "the schedule is saved, but no controller has reacted",
                    ProgressPrinter.CHECK_CONTROLLER);
        }
        console.line("  State:  " + state.message());
        context.next(
                saved.suspend()
                        ? "schedule " + etcd + " --name "
                                + schedule.getMetadata().getName() + " --suspend=false"
                        : "status");
    }
}
