package dev.rekindle.kubectl.operation.cli;

import static java.util.Objects.requireNonNull;
import static java.util.Objects.requireNonNullElse;

import dev.rekindle.api.DestinationReference;
import dev.rekindle.api.backup.EtcdBackup;
import dev.rekindle.api.restore.HashCheck;
import dev.rekindle.api.restore.ManifestNeed;
import dev.rekindle.api.restore.MissingIncrements;
import dev.rekindle.api.restore.PointInTime;
import dev.rekindle.api.restore.RestoreSource;
import dev.rekindle.common.names.ControlPlaneNames;
import dev.rekindle.common.text.TimeParser;
import dev.rekindle.kubectl.cluster.EtcdRef;
import dev.rekindle.kubectl.failure.PluginException;
import dev.rekindle.kubectl.operation.ControlPlane;
import dev.rekindle.kubectl.operation.NamespaceClient;
import dev.rekindle.kubectl.operation.ResourceRef;
import dev.rekindle.kubectl.operation.TypedPoint;
import dev.rekindle.kubectl.terminal.Console;
import java.time.Instant;
import java.time.ZoneId;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** The arguments that choose the backup to restore. */
final class RestoreSourceOptions {
    private static final String HELP = "kubectl rekindle restore --help";

    @Parameters(
            arity = "0..1",
            paramLabel = "BACKUP",
            description = "The backup's name. 'kubectl rekindle list' shows them.")
    private @Nullable String backup;

    @Option(names = "--latest", description = "Instead of BACKUP: the newest verified backup of the etcd.")
    private boolean latest;

    @Option(
            names = "--before",
            paramLabel = "TIME",
            description = "Instead of BACKUP: the newest one that was complete before this time, written as for --at.")
    private @Nullable String before;

    @Option(
            names = "--of",
            paramLabel = "[NAMESPACE/]NAME",
            description = "Without BACKUP: the etcd that was backed up. Default: the target.")
    private @Nullable String origin;

    @Option(
            names = "--from",
            paramLabel = "DESTINATION",
            description =
                    "Read the backup's copy there. Without BACKUP: search that store, which works after the cluster was lost.")
    private @Nullable String from;

    @Option(
            names = "--at",
            paramLabel = "TIME|end",
            description =
                    "Instead of BACKUP: a second of the continuous backup, such as 14:03:07, 2026-12-26T13:03:07Z or '5m ago', or its end. The default zone is this machine's.")
    private @Nullable String at;

    @Option(names = "--at-revision", paramLabel = "N", description = "Like --at, for exactly this revision.")
    private @Nullable Long revision;

    @Option(
            names = "--timeline",
            paramLabel = "NAME",
            description = "With --at-revision: the timeline, if several have that revision.")
    private @Nullable String timeline;

    @Option(
            names = "--replay-increments",
            description =
                    "BACKUP is the key of a full snapshot of etcd-druid in --from. Also restore the delta snapshots after it.")
    private boolean replayIncrements;

    /** Returns the moment to restore, if one is given, and echoes its time. */
    Optional<TypedPoint> point(Console console) {
        if (timeline != null && revision == null) {
            throw PluginException.usage("--timeline works only with --at-revision", HELP);
        }
        if (at == null && revision == null) {
            return Optional.empty();
        }
        if ((at != null && revision != null) || backup != null || before != null || replayIncrements) {
            throw PluginException.usage(
                    "--at and --at-revision exclude each other, a backup's name, --before and --replay-increments",
                    HELP);
        }
        ZoneId zone = ZoneId.systemDefault();
        TypedPoint point = at == null ? new TypedPoint(null, revision, timeline) : TypedPoint.parse(at, zone, HELP);
        if (point.time() != null) {
            console.progress("--at is " + TimeParser.echo(point.time(), zone) + " (" + point.time() + ").");
        }
        return Optional.of(point);
    }

    Optional<String> backupName() {
        return Optional.ofNullable(backup)
                .filter(_ -> !replayIncrements)
                .map(text -> ResourceRef.nameOf(text, EtcdBackup.class));
    }

    /** Returns the limit of the backups, if one is given, and echoes it. */
    Optional<Instant> before(Console console) {
        if (before == null) {
            return Optional.empty();
        }
        ZoneId zone = ZoneId.systemDefault();
        Instant time = TypedPoint.parseTime(before, zone, HELP);
        console.progress("--before is " + TimeParser.echo(time, zone) + " (" + time + ").");
        return Optional.of(time);
    }

    boolean isOfControlPlane(NamespaceClient namespace) {
        String etcd = origin == null || origin.contains("/") ? origin : namespace.name() + "/" + origin;
        return (ControlPlaneNames.NAMESPACE + "/" + ControlPlaneNames.ETCD).equals(etcd)
                || backupName()
                        .filter(name -> ControlPlane.hasBackup(namespace, name))
                        .isPresent();
    }

    RestoreSource sourceOrLatest(CommandContext context, EtcdRef target) {
        latest |= backup == null;
        return source(context, target);
    }

    RestoreSource source(CommandContext context, EtcdRef target) {
        Optional<TypedPoint> point = point(context.console());
        if (replayIncrements) {
            CommandContext.reject(
                    context.spec(), "does not work with --replay-increments", "--latest", "--before", "--of");
            if (backup == null || from == null) {
                throw PluginException.usage("--replay-increments needs the key of a full snapshot, and --from", HELP);
            }
            return new RestoreSource(
                    null,
                    null,
                    new RestoreSource.ObjectReference(
                            new DestinationReference(from),
                            backup,
                            null,
                            null,
                            ManifestNeed.OPTIONAL,
                            HashCheck.REQUIRED,
                            MissingIncrements.REFUSE,
                            true));
        }
        latest |= before != null && backup == null;
        if (point.isEmpty() && latest == (backup != null)) {
            throw PluginException.usage(
                    "give either the name of a backup or --latest, or a time with --at or --before",
                    context.namespace().command("list"));
        }
        if (backup != null) {
            if (before != null || origin != null) {
                throw PluginException.usage(
                        "--before and --of work only with --latest", context.repeat("", "--before", "--of"));
            }
            return new RestoreSource(
                    new RestoreSource.BackupReference(ResourceRef.nameOf(backup, EtcdBackup.class), from), null, null);
        }
        String etcd = requireNonNullElse(origin, target.name());
        int slash = etcd.indexOf('/');
        String namespace = slash < 0 ? null : etcd.substring(0, slash);
        DestinationReference store = from == null ? null : new DestinationReference(from);
        if (point.isPresent()) {
            return point.get().source(etcd.substring(slash + 1), store, namespace);
        }
        return new RestoreSource(
                null,
                new RestoreSource.Latest(
                        null,
                        etcd.substring(slash + 1),
                        store,
                        before(context.console()).orElse(null),
                        namespace),
                null);
    }

    /** Returns the user's command without {@code --dry-run}, for exactly the backup that the dry run chose. */
    String commandFor(CommandContext context, RestoreSource pinned, String added) {
        PointInTime point = pinned.pointInTime();
        if (point != null) {
            return context.repeat(
                    new TypedPoint(point.time(), point.revision(), point.timeline()).flags() + " " + added,
                    "--dry-run",
                    "--at",
                    "--at-revision",
                    "--timeline");
        }
        if (pinned.latest() != null) {
            return context.repeat(
                    "--before " + pinned.latest().before() + " " + added, "--dry-run", "--before", "--at");
        }
        return backup == null
                ? context.repeat(
                        requireNonNull(pinned.backup()).name() + " " + added,
                        "--dry-run",
                        "--latest",
                        "--before",
                        "--at",
                        "--of",
                        "--from")
                : context.repeat(added, "--dry-run");
    }
}
