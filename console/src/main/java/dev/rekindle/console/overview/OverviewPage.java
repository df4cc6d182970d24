package dev.rekindle.console.overview;

import dev.rekindle.console.http.Response;
import dev.rekindle.console.page.Display;
import dev.rekindle.console.page.Links;
import dev.rekindle.console.page.Slice;
import dev.rekindle.console.page.Visit;
import dev.rekindle.console.schedule.ScheduleDraft;
import dev.rekindle.kubectl.view.BackupSummary;
import dev.rekindle.kubectl.view.ClusterStatus;
import dev.rekindle.kubectl.view.EtcdState;
import dev.rekindle.kubectl.view.Scope;
import dev.rekindle.timetable.Timetable;
import java.time.DateTimeException;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneId;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Collectors;

/**
 * Every etcd that the user can see, worst first.
 *
 * @param namespace empty for all
 * @param status empty if the user may not list the backups there
 */
public record OverviewPage(
        Optional<String> namespace, String filter, Optional<ClusterStatus> status, Slice<ClusterStatus.Etcd> etcds) {
    /** Allows for a backup that is still running. */
    private static final Duration MAX_DELAY = Duration.ofMinutes(5);

    private static final int MAX_COUNTED_RUNS = 100;

    public static Response show(Visit visit) {
        Optional<String> namespace = visit.listedNamespace();
        Optional<ClusterStatus> status = Scope.ifAllowed(() -> visit.readStatus(namespace));
        String filter = visit.request().field("q");
        String wanted = filter.toLowerCase(Locale.ROOT);
        List<ClusterStatus.Etcd> etcds = status.map(ClusterStatus::etcds).orElse(List.of()).stream()
                .filter(etcd -> (etcd.namespace() + "/" + etcd.etcd()).contains(wanted)
                        || etcd.state().toString().equalsIgnoreCase(wanted))
                .toList();
        return visit.render(
                "overview",
                new OverviewPage(namespace, filter, status, Slice.of(etcds, visit.request())),
                Duration.ofSeconds(10));
    }

    /** Returns how many etcds are in each state, worst first. */
    public Map<EtcdState, Long> counts() {
        return status.orElseThrow().etcds().stream()
                .collect(Collectors.groupingBy(ClusterStatus.Etcd::state, TreeMap::new, Collectors.counting()));
    }

    public String linkTo(EtcdState state) {
        return Links.withQuery("/", Map.of("namespace", namespace.orElse(""), "q", state.toString()));
    }

    /** Compares the age of the last verified backup with the schedules. Returns empty if it is on schedule. */
    public static Optional<String> backlog(ClusterStatus.Etcd etcd, Instant now) {
        BackupSummary last = etcd.lastVerified();
        long due = last == null
                ? 0
                : etcd.schedules().stream()
                        .mapToLong(schedule -> runsBetween(schedule, last.time(), now.minus(MAX_DELAY)))
                        .max()
                        .orElse(0);
        return due == 0
                ? Optional.empty()
                : Optional.of((due == MAX_COUNTED_RUNS ? "at least " : "") + Display.count(due, "run") + " behind");
    }

    private static long runsBetween(ClusterStatus.Schedule schedule, Instant from, Instant to) {
        try {
            return ScheduleDraft.runsAfter(Timetable.of(schedule.schedule(), ZoneId.of(schedule.timeZone())), from)
                    .limit(MAX_COUNTED_RUNS)
                    .takeWhile(to::isAfter)
                    .count();
        } catch (IllegalArgumentException | DateTimeException _) {
            // The controller reports an invalid schedule as the etcd's trouble.
            return 0;
        }
    }
}
