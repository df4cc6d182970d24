package dev.rekindle.console.schedule;

import dev.rekindle.api.schedule.Retention;
import dev.rekindle.console.page.EtcdId;
import dev.rekindle.console.page.Links;
import dev.rekindle.console.page.Visit;
import dev.rekindle.kubectl.cluster.Cluster;
import dev.rekindle.kubectl.operation.Schedules;
import dev.rekindle.kubectl.view.Resource;
import dev.rekindle.kubectl.view.Scope;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;

/** A schedule as the page of its etcd lists it. */
public record ScheduleRow(
        String name,
        String path,
        String etcd,
        String state,
        String message,
        String when,
        Optional<Instant> nextRun,
        String destinations,
        String keeps) {

    /** Reads the schedules of an etcd. Returns empty if they cannot be read. */
    public static Optional<List<ScheduleRow>> read(Visit visit, EtcdId etcd) {
        Cluster cluster = visit.cluster();
        return visit.readOptional(
                        "the schedules",
                        "schedules " + etcd.namespace(),
                        () -> new Scope(cluster, Optional.of(etcd.namespace()))
                                .list(Cluster.API, "etcdbackupschedules", "", one -> of(cluster, one)))
                .map(all ->
                        all.stream().filter(row -> etcd.isSameAs(row.etcd())).toList());
    }

    private static ScheduleRow of(Cluster cluster, Resource schedule) {
        return new ScheduleRow(
                schedule.name(),
                Links.schedule(schedule.namespace(), schedule.name()),
                schedule.etcd("/spec/template/source"),
                stateOf(schedule),
                schedule.message(),
                CronText.describe(schedule.text("/spec/schedule"), schedule.text("/spec/timeZone")),
                schedule.time("/status/nextScheduleTime").filter(_ -> !schedule.is("/spec/suspend")),
                (schedule.has("/spec/template/source/controlPlane")
                                ? "each node"
                                : schedule.text("/spec/template/destination/name"))
                        + schedule.each("/spec/template/copies")
                                .map(copy -> ", copy in " + copy.text(""))
                                .collect(Collectors.joining()),
                Schedules.describe(
                                schedule.has("/spec/retention")
                                        ? cluster.convert(schedule.json().at("/spec/retention"), Retention.class)
                                        : null)
                        + (schedule.has("/spec/continuous")
                                ? ". Every change of the last " + schedule.text("/spec/continuous/window")
                                : "")
                        + (schedule.has("/spec/copyRetention")
                                ? ". Of the copies: "
                                        + Schedules.describe(cluster.convert(
                                                schedule.json().at("/spec/copyRetention"), Retention.class))
                                : ""));
    }

    private static String stateOf(Resource schedule) {
        if (schedule.is("/spec/suspend")) {
            return "Suspended";
        }
        return schedule.condition("Ready", "True")
                .map(_ -> "Ready")
                .or(() -> schedule.condition("Ready", "False").map(_ -> "Not ready"))
                .orElse("Pending");
    }

    public boolean suspended() {
        return state.equals("Suspended");
    }
}
