package dev.rekindle.kubectl.install;

import dev.rekindle.kubectl.cluster.Cluster;
import java.util.Comparator;
import java.util.Optional;
import java.util.Set;

/** Waits for the controller's pod, and explains why it does not start. */
final class Rollout {
    private static final String KUBECTL = "kubectl -n " + Cluster.SYSTEM_NAMESPACE;
    private static final String WAITING = "/status/containerStatuses/0/state/waiting";
    private static final String LAST_EXIT = "/status/containerStatuses/0/lastState/terminated";

    private Rollout() {}

    /** Replaces a pod that could not get its image, because the kubelet would retry only after up to five minutes. */
    static void retryPull(ApiObjects api) {
        api.deleteAll(Workload.CONTROLLER.pods(api).filter(Rollout::lacksImage));
    }

    static Optional<Poller.Pending> check(ApiObjects api) {
        Optional<ControllerDeployment> deployment = ControllerDeployment.find(api);
        if (deployment.filter(ControllerDeployment::isRolledOut).isPresent()) {
            return Optional.empty();
        }
        return Workload.CONTROLLER
                .pods(api)
                .min(Comparator.comparing(ApiObject::isDeleted))
                .map(Rollout::explain)
                .or(() -> Optional.of(pending(
                        deployment
                                .flatMap(found -> found.object().condition("ReplicaFailure", "True"))
                                .map(failure -> failure.path("message").asText())
                                .orElse("it has no pod yet"),
                        KUBECTL + " describe deployment rekindle-controller")));
    }

    static Poller.Pending explain(ApiObject pod) {
        String describe = KUBECTL + " describe pod " + pod.name();
        if (pod.isDeleted()) {
            return pending("the old pod is stopping", describe);
        }
        if (lacksImage(pod)) {
            return pending(
                    "the node cannot pull its image: " + pod.text(WAITING + "/message"),
                    pod.text("/spec/containers/0/image").startsWith("rekindle/")
                            ? "run install with --load, or with --registry REGISTRY if the node has ever pulled this image from a registry"
                            : "let the nodes reach and trust the registry; if it needs a login, run: kubectl rekindle install --pull-secret NAME");
        }
        if (!pod.text(LAST_EXIT + "/exitCode").isEmpty()) {
            return pending(
                    "it exited with code " + pod.text(LAST_EXIT + "/exitCode") + " (" + pod.text(LAST_EXIT + "/reason")
                            + ")",
                    KUBECTL + " logs --previous " + pod.name());
        }
        String cause = pod.condition("PodScheduled", "False")
                .map(condition -> condition.path("message").asText())
                .orElseGet(() -> pod.text(WAITING + "/message"));
        return pending(cause.isEmpty() ? "its pod is starting" : cause, describe);
    }

    private static boolean lacksImage(ApiObject pod) {
        return Set.of("ErrImagePull", "ImagePullBackOff").contains(pod.text(WAITING + "/reason"));
    }

    private static Poller.Pending pending(String cause, String next) {
        return new Poller.Pending("the controller: " + cause, next);
    }
}
