package dev.rekindle.cli.keep;

import dev.rekindle.backup.retention.RetentionPolicy;
import dev.rekindle.cli.snapshot.EtcdOptions;
import dev.rekindle.cli.store.BackupOptionsMixin;
import dev.rekindle.cli.store.RetentionOptions;
import dev.rekindle.cli.terminal.Console;
import dev.rekindle.cli.terminal.SizeConverter;
import dev.rekindle.cli.terminal.Subcommand;
import dev.rekindle.cli.terminal.Subcommand.InterruptBehavior;
import dev.rekindle.common.process.ExitCode;
import dev.rekindle.localize.failure.Reason;
import dev.rekindle.objectstore.url.StoreUrl;
import dev.rekindle.recovery.failure.CommandFailedException;
import dev.rekindle.recovery.failure.ErrorReport;
import dev.rekindle.timetable.Timetable;
import java.nio.file.Path;
import java.time.InstantSource;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** {@code rekindle keep}. */
@Command(
        name = "keep",
        header = "Takes backups on a schedule and prunes old ones, until it is stopped.",
        description = {
            "Meant to run on the etcd host; it needs no other service. Each backup is taken and verified as by rekindle backup. Afterwards it deletes the backups"
                    + " that rekindle prune would select twice in a row. If a backup was missed during downtime, it takes one after startup.",
            "",
            "If --endpoints lists a single member, the members of the cluster stagger their backups evenly across the schedule's interval, up to one"
                    + " hour. Failures are logged and retried; only invalid options stop the command. It logs one line per event to stdout, or with"
                    + " -o json one object per event."
        },
        footer = {
            "  rekindle keep --endpoints http://127.0.0.1:2379 --to file:///var/backups/ --schedule @hourly \\",
            "      --keep-last 24 --keep-daily 7 --min-free 2GiB",
            "  rekindle keep --endpoints https://10.0.0.1:2379 --cacert ca.crt --cert client.crt \\",
            "      --key client.key --to s3://backups/prod/m1/ --schedule @daily --keep-last 14 \\",
            "      --metrics-file keep.prom -o json"
        })
public final class KeepCommand implements Subcommand {
    @Mixin
    private final EtcdOptions etcd = new EtcdOptions();

    @Mixin
    private final BackupOptionsMixin backupOptions = new BackupOptionsMixin();

    @Option(
            names = "--schedule",
            paramLabel = "TIMES",
            required = true,
            description =
                    "A five-field cron expression such as '17 * * * *', a macro such as @hourly, or '@every 20m'. Uses the time zone of --zone.")
    private String schedule = "";

    @Mixin
    private final RetentionOptions retention = new RetentionOptions();

    @Option(
            names = "--min-free",
            paramLabel = "SIZE",
            converter = SizeConverter.class,
            description =
                    "For file:/// stores: do not start a backup that would leave less than SIZE free, such as 2GiB. Retention runs first.")
    private @Nullable Long minFree;

    @Option(
            names = "--metrics-file",
            paramLabel = "FILE",
            description =
                    "Write metrics for the textfile collector of the Prometheus node exporter, which reads *.prom files.")
    private @Nullable Path metrics;

    @Override
    public InterruptBehavior interruptBehavior() {
        return InterruptBehavior.CLEAN_UP;
    }

    @Override
    public void run(Console console) throws Exception {
        StoreUrl url = backupOptions.storeUrl();
        InstantSource clock = InstantSource.system();
        RetentionPolicy policy = retention.policy();
        var task = new BackupLoop.Task(
                new KeepSource(etcd.endpoints(console), etcd.connection(console)),
                url,
                backupOptions,
                timetable(),
                freeSpaceCheck(url),
                new PruneJob(policy, clock),
                Optional.ofNullable(metrics).map(file -> new MetricsFile(file, url.toString())));
        new BackupLoop(task, console, clock).run();
    }

    private Timetable timetable() throws CommandFailedException {
        try {
            return Timetable.of(schedule, retention.zone());
        } catch (IllegalArgumentException e) {
            ErrorReport error = ErrorReport.of(ExitCode.USAGE, Reason.BAD_REQUEST.toString(), "--" + e.getMessage());
            throw (error.next().isEmpty()
                            ? error.withNext("for example, use --schedule '17 * * * *' for hourly backups")
                            : error)
                    .asException();
        }
    }

    private FreeSpaceCheck freeSpaceCheck(StoreUrl url) throws CommandFailedException {
        if (minFree == null) {
            return FreeSpaceCheck.DISABLED;
        }
        if (url.scheme() != StoreUrl.Scheme.FILE) {
            throw ErrorReport.usage(
                            "--min-free requires a file:/// store, and " + url + " is not one",
                            "omit it, or use --to file:///var/lib/rekindle/")
                    .asException();
        }
        return FreeSpaceCheck.of(Path.of(url.path()), minFree);
    }
}
