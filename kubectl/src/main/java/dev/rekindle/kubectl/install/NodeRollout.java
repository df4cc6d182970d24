package dev.rekindle.kubectl.install;

import dev.rekindle.common.names.ControlPlaneNames;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/** Waits until each control-plane node reports a backup, and explains why one does not. */
final class NodeRollout {
    private static final String WHO = "the control plane's backups";
    private static final String KUBECTL = "kubectl -n " + ControlPlaneNames.NAMESPACE;
    private static final Duration MAX_SILENCE = Duration.ofMinutes(5);

    private NodeRollout() {}

    static Optional<Poller.Pending> check(ApiObjects api) {
        if (NodeDaemonSet.find(api).filter(NodeDaemonSet::isRolledOut).isEmpty()) {
            return NodeDaemonSet.pods(api)
                    .filter(pod -> pod.condition("Ready", "True").isEmpty())
                    .findFirst()
                    .map(pod -> Rollout.explain(WHO, pod))
                    .or(() -> pending("not every node has its pod yet", KUBECTL + " describe daemonset rekindle-keep"));
        }
        Optional<ApiObject> schedule = api.get(ObjectId.NODE_SCHEDULE);
        Optional<ApiObject> current = schedule.filter(NodeRollout::isCurrent);
        if (schedule.filter(NodeRollout::isSuspended).isPresent()
                || current.flatMap(one -> one.condition("Ready", "True")).isPresent()) {
            return Optional.empty();
        }
        return pending(
                current.map(one -> one.text("/status/message")).orElse("no node has reported yet"),
                KUBECTL + " logs -l app.kubernetes.io/name=rekindle-keep --all-containers --prefix");
    }

    /** Returns the nodes that report a backup on their disks. */
    static List<String> backedUp(ApiObject schedule) {
        return schedule.items("/status/nodes")
                .filter(node -> node.has("lastSuccess"))
                .map(node -> node.path("name").asText())
                .toList();
    }

    static String describe(ApiObject schedule) {
        if (isSuspended(schedule)) {
            return "The control plane's schedule is suspended, so its nodes take no backups.";
        }
        return "The control plane's etcd has a verified backup on " + String.join(", ", backedUp(schedule)) + "."
                + (schedule.json().at("/spec/template/copies").isEmpty()
                        ? "\nLosing these disks loses the cluster. For copies in a bucket: kubectl rekindle schedule control-plane --copy-to DESTINATION --recovery-file FILE"
                        : "");
    }

    private static boolean isSuspended(ApiObject schedule) {
        return schedule.json().at("/spec/suspend").asBoolean();
    }

    /** Only the agents write the status, so it stays Ready when all have stopped. */
    private static boolean isCurrent(ApiObject schedule) {
        return schedule.text("/status/observedGeneration").equals(schedule.text("/metadata/generation"))
                && schedule.json().at("/status/nodes").findValuesAsText("reportTime").stream()
                        .anyMatch(time -> Instant.parse(time).plus(MAX_SILENCE).isAfter(Instant.now()));
    }

    private static Optional<Poller.Pending> pending(String cause, String next) {
        return Optional.of(new Poller.Pending(WHO + ": " + cause, next));
    }
}
