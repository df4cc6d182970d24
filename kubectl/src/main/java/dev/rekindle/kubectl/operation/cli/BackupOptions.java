package dev.rekindle.kubectl.operation.cli;

import static java.util.Objects.requireNonNullElse;

import dev.rekindle.api.backup.ControlPlaneNodes;
import dev.rekindle.api.schedule.BackupTemplate;
import dev.rekindle.api.schedule.EtcdBackupSchedule;
import dev.rekindle.common.text.ShellWord;
import dev.rekindle.kubectl.cluster.EtcdRef;
import dev.rekindle.kubectl.operation.BackupRequest;
import dev.rekindle.kubectl.operation.DestinationChoice;
import dev.rekindle.kubectl.operation.NamespaceClient;
import dev.rekindle.kubectl.operation.NamespaceEnabling;
import dev.rekindle.kubectl.operation.PreviousSettings;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** The flags that a backup and a schedule share. */
final class BackupOptions {
    @Option(
            names = "--to",
            paramLabel = "DESTINATION",
            description =
                    "Default: that of this etcd's schedule or last backup, or else the namespace's only one, or the one named default.")
    private @Nullable String destination;

    @Option(
            names = "--copy-to",
            paramLabel = "DESTINATION",
            split = ",",
            description = "Also keep a copy there. Repeatable.")
    private List<String> copies = new ArrayList<>();

    @Option(names = "--time-limit", paramLabel = "TIME", description = "A backup fails after this time. Default: 1h.")
    private @Nullable String timeLimit;

    @Mixin
    private AccessOptions access = new AccessOptions();

    /** Returns the request for a new resource. With {@code check}, it fails early if the backup cannot work. */
    BackupRequest request(CommandContext context, EtcdRef etcd, boolean check) {
        NamespaceClient namespace = context.namespace();
        if (check) {
            namespace.checkExists(etcd);
            NamespaceEnabling.checkEnabled(namespace);
        }
        Optional<PreviousSettings> previous = access.previous(() -> PreviousSettings.find(namespace, etcd));
        DestinationChoice choice = DestinationChoice.read(namespace);
        String chosen = Optional.ofNullable(destination)
                .or(() -> previous.map(PreviousSettings::destination))
                .orElseGet(() -> choice.chooseDefault(name -> context.repeat("--to " + ShellWord.quote(name))));
        if (check) {
            Stream.concat(Stream.of(chosen), copies.stream()).forEach(choice::check);
        }
        return new BackupRequest(
                access.resolve(context, previous).source(etcd),
                chosen,
                copies,
                requireNonNullElse(timeLimit, BackupRequest.DEFAULT_TIME_LIMIT));
    }

    /** Returns a request for the control plane. The arguments apply unless a flag changes them. */
    BackupRequest ofNodes(ControlPlaneNodes nodes, List<String> oldCopies, String oldTimeLimit) {
        return BackupRequest.ofNodes(
                nodes, copies.isEmpty() ? oldCopies : copies, requireNonNullElse(timeLimit, oldTimeLimit));
    }

    /** Returns the settings of a schedule, changed by the flags. */
    BackupRequest change(CommandContext context, EtcdRef etcd, EtcdBackupSchedule schedule) {
        BackupTemplate old = schedule.getSpec().template();
        Stream.concat(Stream.ofNullable(destination), copies.stream())
                .forEach(DestinationChoice.read(context.namespace())::check);
        return new BackupRequest(
                access.resolve(context, access.previous(() -> Optional.of(PreviousSettings.of(schedule))))
                        .source(etcd),
                requireNonNullElse(destination, old.destination().name()),
                copies.isEmpty() ? old.copies() : copies,
                requireNonNullElse(timeLimit, old.timeout()));
    }
}
