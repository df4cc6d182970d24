package dev.rekindle.kubectl.view;

import dev.rekindle.api.Reason;
import dev.rekindle.common.names.ControlPlaneNames;
import dev.rekindle.common.text.ShellWord;
import dev.rekindle.kubectl.view.ControlPlaneStatus.Copy;
import dev.rekindle.kubectl.view.ControlPlaneStatus.Node;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Derives the state of each control-plane node from the schedule and the backups. */
final class ControlPlaneFacts {
    /** A node reports at least every two minutes. If all are down, nobody writes that into the status. */
    private static final Duration MAX_SILENCE = Duration.ofMinutes(5);

    private static final Duration MIN_CERTIFICATE_LIFE = Duration.ofDays(30);
    private static final String SCHEDULE = "kubectl rekindle schedule " + ControlPlaneNames.ETCD;

    private final Optional<Resource> schedule;
    private final Instant now;
    private final List<Node> nodes;

    ControlPlaneFacts(Optional<Resource> schedule, List<BackupSummary> backups, Instant now) {
        this.schedule = schedule;
        this.now = now;
        Map<String, BackupSummary> newest = BackupSummary.newestByNode(backups);
        this.nodes = schedule.isPresent()
                ? schedule.get()
                        .each("/status/nodes")
                        .map(report -> node(schedule.get(), report, newest.get(report.text("/name")), now))
                        .toList()
                : newest.entrySet().stream()
                        .map(one ->
                                new Node(one.getKey(), EtcdState.UNKNOWN, one.getValue(), null, null, List.of(), ""))
                        .toList();
    }

    private static Node node(Resource schedule, Resource report, @Nullable BackupSummary newest, Instant now) {
        boolean suspended = schedule.is("/spec/suspend");
        // The other nodes judge one that has never reported, because they know when it joined.
        String problem = report.time("/reportTime")
                .filter(now.minus(MAX_SILENCE)::isAfter)
                .map(time -> "it has not reported since " + time)
                .orElse(report.text("/problem"));
        EtcdState working = newest == null ? EtcdState.PENDING : EtcdState.PROTECTED;
        return new Node(
                report.text("/name"),
                !problem.isEmpty() ? EtcdState.FAILING : suspended ? EtcdState.SUSPENDED : working,
                newest,
                report.time("/nextScheduleTime").filter(_ -> !suspended).orElse(null),
                report.has("/freeBytes") ? report.number("/freeBytes") : null,
                report.each("/copies")
                        .map(copy -> new Copy(
                                copy.text("/destination"),
                                copy.time("/lastCopied").orElse(null)))
                        .toList(),
                problem);
    }

    ControlPlaneStatus status() {
        return new ControlPlaneStatus(
                nodes,
                each("/spec/template/copies")
                        .map(name -> newestCopy(name.text("")))
                        .toList());
    }

    private Copy newestCopy(String destination) {
        return new Copy(
                destination,
                nodes.stream()
                        .flatMap(node -> node.copies().stream())
                        .filter(copy -> copy.destination().equals(destination))
                        .flatMap(copy -> Stream.ofNullable(copy.lastCopied()))
                        .max(Comparator.naturalOrder())
                        .orElse(null));
    }

    boolean awaitsFirstBackups() {
        return nodes.isEmpty() || nodes.stream().anyMatch(node -> node.state() == EtcdState.PENDING);
    }

    /** Returns the failures of the nodes, or else that of the schedule, which would repeat them. */
    List<Trouble> failures() {
        List<String> ofNodes = nodes.stream()
                .filter(node -> !node.problem().isEmpty())
                .map(node -> "node " + node.name() + ": " + node.problem())
                .toList();
        return (ofNodes.isEmpty()
                        ? schedule.filter(one -> !one.is("/spec/suspend")).flatMap(this::scheduleFailure).stream()
                        : ofNodes.stream())
                .map(message -> new Trouble(message, ControlPlaneSetup.CHECK_PODS))
                .toList();
    }

    private Optional<String> scheduleFailure(Resource active) {
        return active.condition("Ready", "False")
                .filter(ready -> !ready.text("/reason").equals(Reason.FIRST_BACKUPS_UNDER_WAY.toString()))
                .map(ready -> "schedule " + active.name() + ": " + ready.text("/message"))
                .or(() -> Optional.of("no selected node has reported")
                        .filter(_ -> nodes.isEmpty() && active.created().isBefore(now.minus(MAX_SILENCE))));
    }

    /** Returns what would hinder a restore although the nodes take their backups. */
    List<Trouble> advice(boolean mayReadSchedule) {
        var advice = new ArrayList<Trouble>();
        each("/status/nodes")
                .forEach(node -> node.each("/copies")
                        .filter(copy -> copy.has("/missing"))
                        .forEach(copy -> advice.add(new Trouble(
                                "node " + node.text("/name") + ": its newest backup has no copy in "
                                        + copy.text("/destination") + ": " + copy.text("/missing"),
                                "kubectl describe etcdbackupdestinations.rekindle.dev " + copy.text("/destination")))));
        each("/status/nodes")
                .filter(node -> node.has("/walGap"))
                .forEach(node -> advice.add(new Trouble(
                        "node " + node.text("/name") + ": " + node.text("/walGap")
                                + "; back up more often, schedule with --continuous, or raise etcd's --max-wals",
                        SCHEDULE + " --continuous")));
        each("/status/nodes")
                .forEach(node -> node.each("/gaps")
                        .forEach(gap -> advice.add(new Trouble(
                                "node " + node.text("/name") + ": " + gap.text(""), backUp(node.text("/name"))))));
        List<Copy> copies = status().copies();
        if (schedule.isEmpty() && mayReadSchedule) {
            advice.add(new Trouble(
                    "without a schedule, the nodes neither report their state nor copy their backups", SCHEDULE));
        } else if (schedule.isPresent() && copies.stream().allMatch(copy -> copy.lastCopied() == null)) {
            advice.add(new Trouble(
                    (copies.isEmpty() ? "the backups are not copied off the nodes" : "there is no copy yet")
                            + ", so losing the disks loses the cluster",
                    copies.isEmpty()
                            ? SCHEDULE + " --copy-to DESTINATION --recovery-file FILE"
                            : "kubectl rekindle destinations"));
        }
        nodes.forEach(node -> Optional.ofNullable(node.lastVerified())
                .map(BackupSummary::node)
                .flatMap(this::adviceOnFiles)
                .ifPresent(advice::add));
        return advice;
    }

    private static String backUp(String node) {
        return "kubectl rekindle backup " + ControlPlaneNames.ETCD + " --node " + ShellWord.quote(node) + " --wait";
    }

    private Optional<Trouble> adviceOnFiles(BackupSummary.OnNode backup) {
        String again = backUp(backup.name());
        if (!backup.withFiles()) {
            return Optional.of(new Trouble(
                    "node " + backup.name()
                            + ": its newest backup lacks the node's certificates and keys, so it cannot restore an empty machine",
                    again));
        }
        return Optional.ofNullable(backup.certificatesExpire())
                .filter(now.plus(MIN_CERTIFICATE_LIFE)::isAfter)
                .map(time -> new Trouble(
                        "node " + backup.name() + ": a certificate in its newest backup "
                                + (time.isBefore(now) ? "expired " : "expires ") + time,
                        "renew the node's certificates, then: " + again));
    }

    private Stream<Resource> each(String pointer) {
        return schedule.stream().flatMap(one -> one.each(pointer));
    }
}
