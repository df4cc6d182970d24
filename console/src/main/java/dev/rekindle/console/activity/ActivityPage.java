package dev.rekindle.console.activity;

import dev.rekindle.api.backup.EtcdBackup;
import dev.rekindle.api.restore.EtcdRestore;
import dev.rekindle.api.schedule.EtcdBackupSchedule;
import dev.rekindle.console.http.Response;
import dev.rekindle.console.page.Visit;
import dev.rekindle.kubectl.cluster.Cluster;
import dev.rekindle.kubectl.view.Scope;
import io.fabric8.kubernetes.api.model.HasMetadata;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The newest events, oldest first.
 *
 * @param omitted the number of older events
 */
public record ActivityPage(Optional<String> namespace, String filter, List<ActivityLine> lines, int omitted) {
    private static final int MAX_LINES = 200;

    /** Routine backups would hide all else. A schedule reports its last failure itself. */
    private static final String NOT_ROUTINE = "!rekindle.dev/schedule-uid,!rekindle.dev/discovered";

    private record Kind(Class<? extends HasMetadata> type, String word, String labels) {}

    public static Response show(Visit visit, Journal journal) {
        Optional<String> namespace = visit.listedNamespace();
        String filter = visit.request().field("q");
        List<ActivityLine> all = Stream.of(
                        new Kind(EtcdBackupSchedule.class, "schedule", ""),
                        new Kind(EtcdBackup.class, "backup", NOT_ROUTINE),
                        new Kind(EtcdRestore.class, "restore", ""))
                .flatMap(kind -> read(visit, namespace, kind).stream()
                        .flatMap(lines ->
                                Stream.concat(lines.stream(), journal.deletions(kind.type(), namespace).stream())))
                .filter(line -> filter.isEmpty() || line.toString().contains(filter))
                .distinct()
                .sorted(Comparator.comparing(ActivityLine::time))
                .toList();
        int omitted = Math.max(0, all.size() - MAX_LINES);
        return visit.render(
                "activity",
                new ActivityPage(namespace, filter, all.subList(omitted, all.size()), omitted),
                Duration.ofSeconds(15));
    }

    private static Optional<List<ActivityLine>> read(Visit visit, Optional<String> namespace, Kind kind) {
        String plural = HasMetadata.getPlural(kind.type());
        return visit.readOptional(
                "the " + kind.word() + "s",
                "activity " + plural + namespace,
                () -> new Scope(visit.cluster(), namespace)
                        .list(Cluster.API, plural, kind.labels(), ActivityLine::of).stream()
                                .flatMap(List::stream)
                                .toList());
    }

    public String text() {
        return lines.stream().map(ActivityLine::toString).collect(Collectors.joining("\n"));
    }
}
