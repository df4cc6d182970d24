package dev.rekindle.kubectl.view;

import dev.rekindle.api.schedule.ContinuousReport;
import io.fabric8.kubernetes.client.utils.KubernetesSerialization;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.function.Function;

/**
 * What a schedule's continuous backup can restore.
 *
 * @param enabled false if only earlier changes are left
 * @param nodes for the control plane, the report of each node
 */
public record ContinuousStatus(
        String namespace,
        String etcd,
        String schedule,
        String destination,
        boolean enabled,
        ContinuousReport report,
        Map<String, ContinuousReport> nodes) {
    private static final KubernetesSerialization JSON = new KubernetesSerialization();

    public static List<ContinuousStatus> of(List<Resource> schedules) {
        return schedules.stream()
                .filter(schedule -> schedule.has("/status/continuous"))
                .map(ContinuousStatus::read)
                .toList();
    }

    private static ContinuousStatus read(Resource schedule) {
        var nodes = new TreeMap<String, ContinuousReport>();
        schedule.each("/status/nodes")
                .filter(node -> node.has("/continuous"))
                .forEach(node -> nodes.put(
                        node.text("/name"), JSON.convertValue(node.json().at("/continuous"), ContinuousReport.class)));
        return new ContinuousStatus(
                schedule.namespace(),
                schedule.etcd("/spec/template/source"),
                schedule.name(),
                schedule.text("/spec/template/destination/name"),
                schedule.has("/spec/continuous"),
                JSON.convertValue(schedule.json().at("/status/continuous"), ContinuousReport.class),
                nodes);
    }

    /** Describes window, lag and gaps for a terminal. */
    public String describe(Function<Instant, String> ago) {
        var lines = new ArrayList<String>();
        (nodes.isEmpty() ? Map.of("", report) : nodes).forEach((node, one) -> {
            lines.add(namespace + " " + etcd + (node.isEmpty() ? "" : " on " + node) + ": "
                    + summarize(one, Instant::toString, ago));
            one.gaps().forEach(gap -> lines.add("  gap from " + gap.from() + " to " + gap.to() + ": " + gap.cause()));
        });
        return String.join("\n", lines);
    }

    /** Summarizes one of the reports. Its age is part of that, because a recorder that is down reports nothing. */
    public String summarize(ContinuousReport one, Function<Instant, String> time, Function<Instant, String> ago) {
        int gaps = Objects.requireNonNullElse(one.gapCount(), one.gaps().size());
        return (one.firstRestorableTime() == null || one.lastRestorableTime() == null
                        ? "no time is restorable"
                        : "restorable from " + time.apply(one.firstRestorableTime()) + " to "
                                + time.apply(one.lastRestorableTime()) + ", " + gaps + (gaps == 1 ? " gap" : " gaps"))
                + (!enabled ? "; switched off" : one.recording() ? "; recording" : "; NOT recording")
                + (enabled && one.lagSeconds() != null ? ", lag " + one.lagSeconds() + "s" : "")
                + (one.reportTime() == null ? "" : " (reported " + ago.apply(one.reportTime()) + ")")
                + (enabled && one.problem() != null ? ": " + one.problem() : "");
    }
}
