package dev.rekindle.kubectl.operation.cli;

import static java.util.Objects.requireNonNull;
import static java.util.Objects.requireNonNullElse;

import dev.rekindle.api.DestinationReference;
import dev.rekindle.api.backup.EtcdBackup;
import dev.rekindle.api.restore.RestoreSource;
import dev.rekindle.common.names.ControlPlaneNames;
import dev.rekindle.kubectl.cluster.EtcdRef;
import dev.rekindle.kubectl.failure.PluginException;
import dev.rekindle.kubectl.operation.ControlPlane;
import dev.rekindle.kubectl.operation.NamespaceClient;
import dev.rekindle.kubectl.operation.ResourceRef;
import java.time.Instant;
import java.time.OffsetDateTime;
import java.time.format.DateTimeParseException;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** The arguments that choose the backup to restore. */
final class RestoreSourceOptions {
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
            description = "With --latest: ignore backups after this time, such as 2026-11-27T03:00:00Z.")
    private @Nullable String before;

    @Option(
            names = "--of",
            paramLabel = "[NAMESPACE/]NAME",
            description = "With --latest: the etcd that was backed up. Default: the target.")
    private @Nullable String origin;

    @Option(
            names = "--from",
            paramLabel = "DESTINATION",
            description =
                    "Read the backup's copy there. With --latest: search that store, which works after the cluster was lost.")
    private @Nullable String from;

    Optional<String> backupName() {
        return Optional.ofNullable(backup).map(text -> ResourceRef.nameOf(text, EtcdBackup.class));
    }

    Optional<Instant> before() {
        return Optional.ofNullable(before).map(RestoreSourceOptions::parseTime);
    }

    boolean isOfControlPlane(NamespaceClient namespace) {
        String etcd = origin == null || origin.contains("/") ? origin : namespace.name() + "/" + origin;
        return (ControlPlaneNames.NAMESPACE + "/" + ControlPlaneNames.ETCD).equals(etcd)
                || backupName()
                        .filter(name -> ControlPlane.hasBackup(namespace, name))
                        .isPresent();
    }

    RestoreSource source(CommandContext context, EtcdRef target) {
        if (latest == (backup != null)) {
            throw PluginException.usage(
                    "give either the name of a backup or --latest",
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
        return new RestoreSource(
                null,
                new RestoreSource.Latest(
                        null,
                        etcd.substring(slash + 1),
                        from == null ? null : new DestinationReference(from),
                        before == null ? null : parseTime(before),
                        slash < 0 ? null : etcd.substring(0, slash)),
                null);
    }

    /** Returns the user's command without {@code --dry-run}, for exactly the backup that the dry run chose. */
    String commandFor(CommandContext context, RestoreSource pinned, String added) {
        if (pinned.latest() != null) {
            return context.repeat("--before " + pinned.latest().before() + " " + added, "--dry-run", "--before");
        }
        return latest
                ? context.repeat(
                        requireNonNull(pinned.backup()).name() + " " + added,
                        "--dry-run",
                        "--latest",
                        "--before",
                        "--of",
                        "--from")
                : context.repeat(added, "--dry-run");
    }

    private static Instant parseTime(String text) {
        try {
            return OffsetDateTime.parse(text).toInstant();
        } catch (DateTimeParseException _) {
            throw PluginException.usage(
                    "'" + text + "' is not a time with a zone, such as 2026-11-27T03:00:00Z",
                    "kubectl rekindle restore --help");
        }
    }
}
