package dev.rekindle.kubectl.view;

import com.fasterxml.jackson.databind.JsonNode;
import dev.rekindle.common.names.ControlPlaneNames;
import dev.rekindle.common.process.ExitCode;
import dev.rekindle.kubectl.cluster.Cluster;
import dev.rekindle.kubectl.failure.PluginException;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Checks whether the nodes report backups of the cluster's own etcd, and explains why not. */
public final class ControlPlaneSetup {
    public static final String CHECK_PODS = "kubectl get pods -o wide -n " + ControlPlaneNames.NAMESPACE;

    private static final String INSTALL = "kubectl rekindle install --control-plane";

    /** The API server selects from its cache, so a large cluster costs etcd nothing. */
    private static final String SELECT = "?resourceVersion=0&labelSelector=";

    private ControlPlaneSetup() {}

    /** Fails if no node would answer a request. A user who may not read the DaemonSet goes on. */
    public static void requireAgents(Cluster cluster) {
        if (!Scope.ifAllowed(() -> hasAgent(daemonSet(cluster))).orElse(true)) {
            Trouble why =
                    explain(cluster).orElse(new Trouble("the control plane's backups are not installed", INSTALL));
            throw new PluginException(
                    ExitCode.TARGET,
                    "NotInstalled",
                    why.message(),
                    why.next().isEmpty() ? "kubectl rekindle status" : why.next());
        }
    }

    /** Says why this etcd has no schedule and no backup; empty if the user cannot tell. There may be no next step. */
    static Optional<Trouble> explain(Cluster cluster) {
        return Scope.ifAllowed(() -> explain(cluster, daemonSet(cluster))).flatMap(note -> note);
    }

    private static Optional<Trouble> explain(Cluster cluster, Resource daemonSet) {
        if (hasAgent(daemonSet)) {
            return Optional.of(new Trouble("no node has reported a backup yet", CHECK_PODS));
        }
        if (daemonSet.has("/spec")) {
            return Optional.of(new Trouble("the DaemonSet rekindle-keep does not report its backups", INSTALL));
        }
        List<JsonNode> someNodes = items(cluster, "/api/v1/nodes?limit=3");
        if (someNodes.isEmpty()) {
            return Optional.empty();
        }
        Stream<JsonNode> servers = Stream.of(ControlPlaneKind.values())
                .map(ControlPlaneKind::nodeLabel)
                .distinct()
                .flatMap(label -> items(cluster, "/api/v1/nodes" + SELECT + label).stream());
        ControlPlaneKind kind = ControlPlaneKind.detect(
                Stream.concat(someNodes.stream(), servers).toList(),
                items(cluster, "/api/v1/namespaces/kube-system/pods" + SELECT + "component+in+(etcd,kube-apiserver)"));
        return Optional.of(
                kind.isSupported()
                        ? new Trouble("the backups of the cluster's own etcd are not installed", INSTALL)
                        : new Trouble(kind.description(), ""));
    }

    private static List<JsonNode> items(Cluster cluster, String path) {
        return cluster.get(path).path("items").valueStream().toList();
    }

    private static Resource daemonSet(Cluster cluster) {
        return new Resource(
                cluster.get("/apis/apps/v1/namespaces/" + ControlPlaneNames.NAMESPACE + "/daemonsets/rekindle-keep"));
    }

    private static boolean hasAgent(Resource daemonSet) {
        return daemonSet
                .each("/spec/template/spec/containers")
                .anyMatch(container -> container.text("/name").equals("agent"));
    }
}
