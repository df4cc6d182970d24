package dev.rekindle.kubectl.view;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.databind.JsonNode;
import dev.rekindle.kubectl.cluster.Cluster;
import java.net.URLEncoder;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Gatherers;
import java.util.stream.Stream;

/**
 * Reads the backups that decide the status, without the history of schedules. A schedule names its last success, but
 * keeps that name after the backup is deleted. So the backup itself is read, and the history only if it is gone.
 */
final class RecentBackups {
    private static final int MAX_CONCURRENT_REQUESTS = 16;

    /** Keeps the label selector below the 8 KB that proxies allow for a URL. */
    private static final int MAX_SKIPPED_SCHEDULES = 150;

    /** Leaves out the backups of data that a restore has replaced. */
    private static final String ORDINARY = "!rekindle.dev/before-restore";

    private RecentBackups() {}

    private record History(String scheduleUid, List<BackupSummary> newest) {}

    static List<BackupSummary> read(Scope scope, List<Resource> schedules) {
        List<History> skipped = schedules.stream()
                .filter(schedule -> !schedule.text("/status/lastSuccess/backup").isEmpty())
                .sorted(Comparator.comparingInt(
                        schedule -> -schedule.json().at("/status/completed").asInt()))
                .limit(MAX_SKIPPED_SCHEDULES)
                .gather(Gatherers.mapConcurrent(
                        MAX_CONCURRENT_REQUESTS, schedule -> history(scope.cluster(), schedule)))
                .filter(history -> history.newest().stream().anyMatch(BackupSummary::verified))
                .toList();
        String others = skipped.isEmpty()
                ? ORDINARY
                : skipped.stream()
                        .map(History::scheduleUid)
                        .collect(Collectors.joining(",", ORDINARY + ",rekindle.dev/schedule-uid notin (", ")"));
        return Stream.concat(
                        skipped.stream().flatMap(history -> history.newest().stream()),
                        scope.list(Cluster.API, "etcdbackups", others, BackupSummary::of).stream())
                .toList();
    }

    private static History history(Cluster cluster, Resource schedule) {
        String backups = Cluster.API + "/namespaces/" + schedule.namespace() + "/etcdbackups/";
        return new History(
                schedule.text("/metadata/uid"),
                Stream.concat(
                                Stream.of("/status/lastSuccess/backup", "/status/lastRun/backup")
                                        .map(schedule::text),
                                schedule.each("/status/nodes").map(node -> node.text("/lastSuccess/backup")))
                        .filter(name -> !name.isEmpty())
                        .distinct()
                        .flatMap(name ->
                                Scope.ifAllowed(() -> cluster.get(backups + URLEncoder.encode(name, UTF_8))).stream())
                        .filter(JsonNode::isObject)
                        .map(Resource::new)
                        .map(BackupSummary::of)
                        .toList());
    }
}
