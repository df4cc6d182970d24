package dev.rekindle.kubectl.operation.cli;

import dev.rekindle.api.Reason;
import dev.rekindle.api.drill.DrillTemplate;
import dev.rekindle.api.schedule.BackupTemplate;
import dev.rekindle.api.schedule.Continuous;
import dev.rekindle.api.schedule.ContinuousReport;
import dev.rekindle.api.schedule.EtcdBackupSchedule;
import dev.rekindle.api.schedule.EtcdBackupScheduleSpec;
import dev.rekindle.api.schedule.EtcdBackupScheduleStatus;
import dev.rekindle.common.names.ControlPlaneNames;
import dev.rekindle.common.process.ExitCode;
import dev.rekindle.kubectl.cluster.EtcdRef;
import dev.rekindle.kubectl.failure.PluginException;
import dev.rekindle.kubectl.operation.BackupRequest;
import dev.rekindle.kubectl.operation.ControlPlane;
import dev.rekindle.kubectl.operation.CopyKeys;
import dev.rekindle.kubectl.operation.NamespaceClient;
import dev.rekindle.kubectl.operation.OperationState;
import dev.rekindle.kubectl.operation.ResourceRef;
import dev.rekindle.kubectl.operation.Schedules;
import dev.rekindle.kubectl.terminal.Console;
import dev.rekindle.kubectl.terminal.Invocation;
import dev.rekindle.kubectl.terminal.Subcommand;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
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
            "  kubectl rekindle schedule statefulset/etcd --continuous --window 12h",
            "  kubectl rekindle schedule etcdcluster/prod --cron '0 3 * * *' --keep-daily 14",
            "  kubectl rekindle schedule control-plane --cron '0 */2 * * *' --keep-last 12",
            "  kubectl rekindle schedule control-plane --copy-to s3 --recovery-file prod.rec"
        })
@SuppressWarnings("NullAway.Init") // picocli sets the fields.
public final class ScheduleCommand implements Subcommand {
    @Parameters(
            paramLabel = "ETCD",
            description = "statefulset/NAME, deployment/NAME, etcdcluster/NAME, cozystack/NAME or control-plane.")
    private String target;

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
            names = "--continuous",
            description = "Also record every change, for a restore to any second. --continuous=false stops that.")
    private @Nullable Boolean continuous;

    @Option(
            names = "--window",
            paramLabel = "TIME",
            description = "With --continuous: how far back a restore can reach, from 1m to 35d. Default: 2d.")
    private @Nullable String window;

    @Option(
            names = "--drill",
            description = "Also rehearse a restore, by default once a week. --drill=false stops that.")
    private @Nullable Boolean drill;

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
    private NodeScheduleOptions nodes;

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
        if (target.equals(ControlPlaneNames.ETCD)) {
            scheduleNodes(invocation);
            return;
        }
        EtcdRef etcd = EtcdRef.parse(target);
        NodeScheduleOptions.reject(spec);
        CommandContext context = CommandContext.open(invocation, spec);
        NamespaceClient namespace = context.namespace();
        Optional<EtcdBackupSchedule> existing = Schedules.find(namespace, etcd, name);
        BackupRequest backups = existing.isPresent()
                ? options.change(context, etcd, existing.get())
                : options.request(context, etcd, !dryRun.isClient());
        EtcdBackupSchedule base = existing.orElseGet(() -> Schedules.hourly(namespace.name(), name, etcd, backups));
        finish(
                context,
                etcd.toString(),
                existing,
                change(backups, base, existing.isEmpty())
                        .applyTo(base, base.getSpec().copyRetention(), drill(base)));
    }

    private void scheduleNodes(Invocation invocation) throws InterruptedException {
        if (!target.equals(name)) {
            CommandContext.reject(spec, "does not apply to control-plane, which has one schedule", "--name");
        }
        CommandContext context = CommandContext.openControlPlane(invocation, spec, !dryRun.isClient());
        Optional<EtcdBackupSchedule> existing =
                context.namespace().find(EtcdBackupSchedule.class, target).filter(ControlPlane::owns);
        EtcdBackupSchedule base = existing.orElseGet(Schedules::ofNodes);
        BackupTemplate old = base.getSpec().template();
        BackupRequest backups = options.ofNodes(
                nodes.select(Objects.requireNonNull(old.source().controlPlane())), old.copies(), old.timeout());
        // The nodes follow the default rules even without a schedule, so those that are not named stay.
        EtcdBackupSchedule wanted =
                change(backups, base, false).applyTo(base, nodes.copyRetention(base.getSpec()), drill(base));
        Optional<CopyKeys> keys =
                dryRun.isClient() ? Optional.empty() : nodes.planKeys(invocation.cluster(), spec, backups.copies());
        if (keys.isPresent() && !dryRun.isSet()) {
            // A missing right or an invalid value shows before there are keys.
            var _ = save(context, existing, wanted, true);
            NodeScheduleOptions.applyKeys(context, keys.get());
        } else if (keys.filter(CopyKeys::isNew).isPresent()) {
            context.console()
                    .progress("This would also give destination "
                            + keys.get().destination().name() + " its keys, with the private ones in "
                            + keys.get().file() + " and " + keys.get().secondFile() + ".");
        }
        finish(context, target, existing, wanted);
    }

    private Schedules.Change change(BackupRequest backups, EtcdBackupSchedule base, boolean isNew) {
        return new Schedules.Change(
                cron,
                timeZone,
                suspend,
                backups,
                retention.applyTo(base.getSpec().retention(), isNew),
                continuous(base));
    }

    private @Nullable DrillTemplate drill(EtcdBackupSchedule base) {
        DrillTemplate old = base.getSpec().drill();
        return Objects.requireNonNullElse(drill, old != null)
                ? Objects.requireNonNullElse(old, new DrillTemplate(null, List.of(), null))
                : null;
    }

    private @Nullable Continuous continuous(EtcdBackupSchedule base) {
        Continuous old = base.getSpec().continuous();
        if (!Objects.requireNonNullElse(continuous, old != null)) {
            CommandContext.reject(spec, "works only with --continuous", "--window");
            return null;
        }
        // Switching it on again must not shorten the window of the changes that are still stored.
        return new Continuous(Optional.ofNullable(window)
                .or(() -> Optional.ofNullable(old).map(Continuous::window))
                .or(() -> Optional.ofNullable(base.getStatus())
                        .map(EtcdBackupScheduleStatus::continuous)
                        .map(ContinuousReport::window))
                .orElse(Schedules.DEFAULT_WINDOW));
    }

    private static EtcdBackupSchedule save(
            CommandContext context, Optional<EtcdBackupSchedule> existing, EtcdBackupSchedule wanted, boolean dryRun) {
        return existing.isPresent()
                ? Schedules.update(context.namespace(), existing.get(), wanted.getSpec(), dryRun)
                : context.namespace().create(wanted, dryRun);
    }

    private void finish(
            CommandContext context, String etcd, Optional<EtcdBackupSchedule> existing, EtcdBackupSchedule wanted)
            throws InterruptedException {
        EtcdBackupSchedule saved = dryRun.isClient() ? wanted : save(context, existing, wanted, dryRun.isSet());
        if (dryRun.isSet()) {
            context.preview(wanted);
            return;
        }
        report(
                context,
                etcd,
                awaitAcceptance(context, saved, existing),
                existing.map(old -> old.getSpec().equals(wanted.getSpec()) ? "unchanged" : "changed")
                        .orElse("created"));
    }

    /** Undoes a change that the controller cannot run, because a typo must not stop the backups. */
    private EtcdBackupSchedule awaitAcceptance(
            CommandContext context, EtcdBackupSchedule saved, Optional<EtcdBackupSchedule> previous)
            throws InterruptedException {
        EtcdBackupSchedule checked = WaitOptions.follower(context, saved, false)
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

    private void report(CommandContext context, String etcd, EtcdBackupSchedule schedule, String outcome) {
        EtcdBackupScheduleSpec saved = schedule.getSpec();
        OperationState state = OperationState.of(schedule);
        Console console = context.console();
        context.result(schedule);
        console.line(ResourceRef.of(schedule) + " " + outcome + ": " + etcd
                + (ControlPlane.owns(schedule)
                        ? " on its nodes"
                        : " to destination " + saved.template().destination().name()));
        console.line("  Runs:   " + saved.schedule() + " (" + saved.timeZone() + ")");
        console.line("  Keeps:  " + Schedules.describe(saved.retention()));
        if (saved.drill() != null) {
            console.line("  Drills: " + Objects.requireNonNullElse(saved.drill().schedule(), "once a week"));
        }
        if (saved.continuous() != null) {
            console.line(
                    "  Window: every change of the last " + saved.continuous().window());
        } else if (continuous != null) {
            console.line("  Window: no new changes are recorded");
        }
        if (ControlPlane.owns(schedule)) {
            console.line("  Copies: "
                    + (saved.template().copies().isEmpty()
                            ? "none, so losing the disks loses the cluster"
                            : "in " + String.join(", ", saved.template().copies()) + ", which keeps "
                                    + (saved.copyRetention() == null
                                            ? "the same"
                                            : Schedules.describe(saved.copyRetention()))));
        }
        if (!state.observed()) {
            throw new PluginException(
                    ExitCode.ENVIRONMENT,
                    "Timeout",
                    "the schedule is saved, but " + Responder.of(schedule).silence(),
                    Responder.of(schedule).checkCommand());
        }
        console.line("  State:  " + state.message());
        context.next(
                saved.suspend()
                        ? "schedule " + etcd + " --name "
                                + schedule.getMetadata().getName() + " --suspend=false"
                        : "status");
    }
}
