package dev.rekindle.node;

import dev.rekindle.node.controlplane.ApiServerCheck;
import dev.rekindle.node.controlplane.Kubelet;
import dev.rekindle.node.controlplane.StaticPod;
import dev.rekindle.source.failure.CommandFailedException;
import java.io.IOException;
import java.time.Duration;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;

/** Observes whether a cluster works, once this node's API server does. A restored object proves nothing, so it waits for writes. */
final class ClusterCheck {
    /** A lease that was held at the time of the backup expires after 15 s. */
    private static final Duration LEASE_TIMEOUT = Duration.ofMinutes(2);

    /** A load balancer needs some health checks, and a virtual address an election. */
    private static final Duration ENDPOINT_TIMEOUT = Duration.ofSeconds(45);

    private static final String NODE_LEASES = "/apis/coordination.k8s.io/v1/namespaces/kube-node-lease/leases";
    private static final String SYSTEM_LEASES = "/apis/coordination.k8s.io/v1/namespaces/kube-system/leases";

    private final Session session;
    private final ApiServerCheck api;
    private final NodeReport report;

    ClusterCheck(Session session, ApiServerCheck api, NodeReport report) {
        this.session = session;
        this.api = api;
        this.report = report;
    }

    /** Restarts the kubelet, which may have filled its cache from an old API server on another node. */
    void run(NodeRoles roles) throws IOException, CommandFailedException, InterruptedException {
        Map<String, String> nodeLeases = session.await("the leases", LEASE_TIMEOUT, () -> api.versions(NODE_LEASES));
        Map<String, String> systemLeases =
                session.await("the leases", LEASE_TIMEOUT, () -> api.versions(SYSTEM_LEASES));
        new Components(session).restartKubelet();
        session.user().note("the API server reads Secrets; checking the cluster");
        String node = new Kubelet(session.root()).nodeName();
        observe("node", "kubelet", "the kubelet to register " + node, LEASE_TIMEOUT, () -> {
            roles.mark(node);
            requireRenewed(NODE_LEASES, node, nodeLeases);
            return node + " is registered as a control-plane node";
        });
        for (String name : StaticPod.CONTROLLERS) {
            if (StaticPod.find(session.root(), name)
                    .filter(pod -> !pod.command().contains("--leader-elect=false"))
                    .isPresent()) {
                observe(
                        name.equals("kube-scheduler") ? "scheduler" : "controllerManager",
                        name,
                        "the lease of " + name,
                        LEASE_TIMEOUT,
                        () -> {
                            requireRenewed(SYSTEM_LEASES, name, systemLeases);
                            return "holds its lease";
                        });
            }
        }
        Optional<String> endpoint =
                session.await("cluster-info", LEASE_TIMEOUT, new ApiEndpoint(session, api)::ofWorkers);
        if (endpoint.isPresent()) {
            try (ApiServerCheck outside = NodeApiServer.open(session, endpoint.get())) {
                observe(
                        "endpoint",
                        StaticPod.API_SERVER,
                        "the API at " + endpoint.get() + ", which workers use",
                        ENDPOINT_TIMEOUT,
                        () -> endpoint.get() + answer(outside, roles, nodeLeases));
            }
        }
    }

    /** Some load balancers pass no connection back to the machine that it comes from. */
    private String answer(ApiServerCheck outside, NodeRoles roles, Map<String, String> before)
            throws IOException, InterruptedException {
        try {
            outside.requireReady();
            return " answers";
        } catch (IOException e) {
            Map<String, String> now = api.versions(NODE_LEASES);
            return roles.workers().stream()
                    .filter(worker -> isRenewed(worker, before, now))
                    .findFirst()
                    .map(worker -> " does not answer this node, but the worker " + worker + " reports")
                    .orElseThrow(() -> e);
        }
    }

    private void requireRenewed(String leases, String name, Map<String, String> before)
            throws IOException, InterruptedException {
        if (!isRenewed(name, before, api.versions(leases + "?fieldSelector=metadata.name%3D" + name))) {
            throw new IOException("it has not renewed its lease");
        }
    }

    private static boolean isRenewed(String name, Map<String, String> before, Map<String, String> now) {
        return now.containsKey(name) && !Objects.equals(now.get(name), before.get(name));
    }

    private void observe(String fact, String component, String what, Duration limit, Session.Attempt<String> attempt)
            throws InterruptedException {
        try {
            report.fact(fact, new ComponentWatch(session, component).await(what, limit, attempt));
        } catch (CommandFailedException e) {
            report.fact(fact, "NOT WORKING");
            report.fault(e.error().message());
        }
    }
}
