package dev.rekindle.node;

import dev.rekindle.etcd.EtcdConnection;
import dev.rekindle.etcd.MemberStatus;
import dev.rekindle.node.controlplane.LocalEtcd;
import dev.rekindle.node.controlplane.StaticPod;
import dev.rekindle.source.failure.CommandFailedException;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;

/** Verifies a member that has been started, brings up the rest of the control plane, and reports what it has observed. */
record Startup(Session session) {
    private static final Duration API_TIMEOUT = Duration.ofMinutes(5);
    private static final int MAX_NAMED_NODES = 10;

    /** Waits until this node's own member serves linearizable reads, which takes a quorum. */
    MemberStatus awaitEtcd(Optional<String> clusterId, long minRevision, Duration limit)
            throws IOException, CommandFailedException, InterruptedException {
        LocalEtcd etcd = session.etcd();
        try (var probe = new MemberProbe(etcd, Peer.of(etcd))) {
            return session.await("etcd to serve", limit, () -> {
                try (EtcdConnection connection = probe.connect(Peer.of(etcd))) {
                    long revision = connection.kv().linearizableRevision();
                    MemberStatus status = connection.maintenance().status();
                    String found = Long.toHexString(status.clusterId());
                    if (!clusterId.orElse(found).equals(found) || revision < minRevision) {
                        throw new IOException("it serves cluster " + found + " at revision " + revision + ", not "
                                + clusterId.orElse(found) + " at " + minRevision + " or later");
                    }
                    return status;
                }
            });
        }
    }

    /** Runs after {@link #awaitEtcd}, so that no API server starts before its etcd has a quorum. */
    NodeOutcome complete(Journal journal, MemberStatus status, NodeOutcome.Result result)
            throws IOException, CommandFailedException, InterruptedException {
        var components = new Components(session);
        components.startClients();
        LocalEtcd etcd = session.etcd();
        Map<String, String> facts = new LinkedHashMap<>();
        facts.put("clusterId", Long.toHexString(status.clusterId()));
        facts.put("revision", Long.toString(status.revision()));
        Map<String, Boolean> nodes = Map.of();
        Optional<StaticPod> apiServer = StaticPod.find(session.root(), StaticPod.API_SERVER);
        if (apiServer.isPresent()) {
            session.user().note("etcd serves; starting the API server");
            try (var api = NodeApiServer.open(session, apiServer.get())) {
                int secrets = session.await("the API server", API_TIMEOUT, api::readSecrets);
                facts.put(
                        "apiServer",
                        secrets == 0 ? "ready; the cluster has no Secret to read" : "ready, and reads Secrets");
                nodes = session.await("the list of Nodes", API_TIMEOUT, api::nodes);
            }
            // It may have filled its cache from an old API server on another node.
            components.restartKubelet();
        }
        List<String> remaining = new ArrayList<>();
        try (var probe = new MemberProbe(etcd, Peer.of(etcd));
                EtcdConnection connection = probe.connect(Peer.of(etcd))) {
            List<Peer> members = session.await(
                    "the list of members",
                    API_TIMEOUT,
                    () -> Peer.voters(connection.maintenance().members().members()));
            List<Peer> running = probe.running(members, status.clusterId());
            facts.put("members", Peer.names(running) + " (" + running.size() + " of " + members.size() + ")");
            addOtherMembers(
                    journal,
                    result,
                    members.stream().filter(peer -> !peer.isAmong(running)).toList(),
                    remaining);
            addNodes(result, nodes, members, apiServer.isPresent(), remaining);
        }
        facts.put("firstBackup", new NodeBackups(session).takeFirst(etcd, status.databaseSize()));
        journal.archive().ifPresent(archive -> facts.put("oldData", archive + "; rekindle node undo puts it back"));
        if (journal.machine() != Machine.Kind.CONFIGURED) {
            remaining.add("Start this machine's backups again, unless a DaemonSet takes them.");
        }
        String what = result.name().toLowerCase(Locale.ROOT);
        return new NodeOutcome(
                result, what + ": " + etcd.name() + " serves at revision " + status.revision(), facts, remaining);
    }

    private static void addOtherMembers(
            Journal journal, NodeOutcome.Result result, List<Peer> missing, List<String> remaining) {
        Optional<String> join = journal.ticket()
                .map(_ -> journal.joinTicket().command(journal.request().recoveryFile()));
        if (!missing.isEmpty()) {
            String command =
                    result == NodeOutcome.Result.UNDONE ? "rekindle node undo" : join.orElse("rekindle node rejoin");
            remaining.add("On " + Peer.names(missing) + ", run: " + command);
        } else if (result == NodeOutcome.Result.RESTORED
                && journal.peers().size() == 1
                && (journal.machine() != Machine.Kind.CONFIGURED
                        || journal.request().onlyThisNode())) {
            remaining.add("To add a control-plane node, run there: " + join.orElseThrow());
        }
    }

    private static void addNodes(
            NodeOutcome.Result result,
            Map<String, Boolean> nodes,
            List<Peer> members,
            boolean hasApiServer,
            List<String> remaining) {
        if (result == NodeOutcome.Result.REJOINED) {
            return;
        }
        if (!hasApiServer) {
            remaining.add(
                    "This host runs only etcd. Restart every API server, controller manager, scheduler and kubelet: they cache newer state.");
            return;
        }
        List<String> names = members.stream().map(Peer::name).toList();
        List<String> workers = nodes.keySet().stream()
                .filter(node -> !nodes.getOrDefault(node, false))
                .toList();
        List<String> former = nodes.keySet().stream()
                .filter(node -> nodes.getOrDefault(node, false) && !names.contains(node))
                .toList();
        // With kubespray, members are not named like their Nodes.
        if (!former.isEmpty() && names.stream().anyMatch(nodes::containsKey)) {
            remaining.add(
                    "Delete the Nodes that are no longer members, and keep their old disks from starting: kubectl delete node "
                            + String.join(" ", former));
        }
        if (!workers.isEmpty()) {
            remaining.add("Restart the kubelet on "
                    + (workers.size() > MAX_NAMED_NODES
                            ? "all " + workers.size() + " workers"
                            : String.join(", ", workers))
                    + ": systemctl restart kubelet");
        }
        remaining.add(
                "Restart your operators, which cache newer state, and look for volumes and load balancers that no object names.");
    }
}
