package dev.rekindle.node;

import dev.rekindle.common.names.ControlPlaneNames;
import dev.rekindle.common.text.ShellWord;
import dev.rekindle.etcd.EtcdConnection;
import dev.rekindle.etcd.MemberStatus;
import dev.rekindle.node.controlplane.ApiServerCheck;
import dev.rekindle.node.controlplane.Kubelet;
import dev.rekindle.node.controlplane.LocalEtcd;
import dev.rekindle.node.controlplane.NodeAddress;
import dev.rekindle.node.controlplane.StaticPod;
import dev.rekindle.source.failure.CommandFailedException;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Verifies a member that has been started, brings up the rest of the control plane, and reports what it has observed. */
record Startup(Session session) {
    private static final Duration API_TIMEOUT = Duration.ofMinutes(5);
    private static final int MAX_NAMED_NODES = 10;
    private static final String KUBECTL = "kubectl --kubeconfig " + NodeAddress.ADMIN_KUBECONFIG;

    /** Waits until this node's own member serves linearizable reads, which takes a quorum. */
    MemberStatus awaitEtcd(Optional<String> clusterId, long minRevision, Duration limit)
            throws IOException, CommandFailedException, InterruptedException {
        LocalEtcd etcd = session.etcd();
        try (var probe = new MemberProbe(etcd, Peer.of(etcd))) {
            return new ComponentWatch(session, StaticPod.ETCD).await("etcd to serve", limit, () -> {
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
        LocalEtcd etcd = session.etcd();
        var report = new NodeReport();
        report.fact("clusterId", Long.toHexString(status.clusterId()));
        report.fact("revision", Long.toString(status.revision()));
        try (var probe = new MemberProbe(etcd, Peer.of(etcd));
                EtcdConnection connection = probe.connect(Peer.of(etcd))) {
            List<Peer> members = session.await(
                    "the list of members",
                    API_TIMEOUT,
                    () -> Peer.voters(connection.maintenance().members().members()));
            if (StaticPod.find(session.root(), StaticPod.API_SERVER).isPresent()) {
                session.user().note("etcd serves; starting the API server");
                startApi(journal.move(), members, result != NodeOutcome.Result.REJOINED, report);
            }
            List<Peer> running = probe.running(members, status.clusterId());
            report.fact("members", Peer.names(running) + " (" + running.size() + " of " + members.size() + ")");
            addOtherMembers(
                    journal,
                    result,
                    members.stream().filter(peer -> !peer.isAmong(running)).toList(),
                    report);
        }
        if (result != NodeOutcome.Result.REJOINED
                && StaticPod.find(session.root(), StaticPod.API_SERVER).isEmpty()) {
            report.step(
                    "This host runs only etcd, and API servers cache newer state. On each of their hosts, run: rekindle node rejoin"
                            + journal.request().options());
        }
        backUp(journal.machine(), status, report);
        journal.archive()
                .ifPresent(archive -> report.fact(
                        "oldData", archive + (journal.hasMoved() ? "" : "; rekindle node undo puts it back")));
        return report.outcome(result, etcd.name() + " serves at revision " + status.revision());
    }

    /**
     * Starts the API server and the controllers, and checks the cluster.
     *
     * @param members of this node's etcd; empty if that runs elsewhere
     * @param isRewound whether clients may have seen a newer state
     */
    void startApi(Optional<Move> move, List<Peer> members, boolean isRewound, NodeReport report)
            throws IOException, CommandFailedException, InterruptedException {
        var watch = new ComponentWatch(session, StaticPod.API_SERVER);
        new Components(session).startClients();
        String url = NodeApiServer.url(
                StaticPod.find(session.root(), StaticPod.API_SERVER).orElseThrow());
        try (ApiServerCheck api = NodeApiServer.open(session, url)) {
            int secrets = watch.await("the API server", API_TIMEOUT, api::readSecrets);
            report.fact(
                    "apiServer",
                    secrets == 0 ? "ready; the cluster has no Secret to read" : "ready, and reads Secrets");
            var endpoint = new ApiEndpoint(session, api);
            List<Move> abandoned = abandoned(move, members);
            boolean isRedirected = session.await("the API's address to change", API_TIMEOUT, () -> {
                endpoint.redirect(abandoned, NodeAddress.hostOf(url));
                return move.filter(abandoned::contains).isPresent()
                        && endpoint.ofWorkers().equals(Optional.of(url));
            });
            var roles = new NodeRoles(api, move);
            new ClusterCheck(session, api, report).run(roles);
            String own = new Kubelet(session.root()).nodeName();
            List<String> workers = session.await("the list of Nodes", API_TIMEOUT, roles::workers).stream()
                    .filter(name -> !name.equals(own))
                    .toList();
            addFormerNodes(session.await("the list of Nodes", API_TIMEOUT, roles::controlPlane), members, report);
            addClients(workers, Optional.of(url).filter(_ -> isRedirected), isRewound, report);
        }
    }

    /** Returns this node's moves from addresses that no member has. A node that is added may have the files of one that runs. */
    private List<Move> abandoned(Optional<Move> move, List<Peer> members) throws IOException {
        return Stream.concat(
                        move.stream(), session.state().journals().stream().flatMap(journal -> journal.move().stream()))
                .filter(Move::changesAddress)
                .filter(one -> members.stream()
                        .noneMatch(peer ->
                                NodeAddress.hostOf(peer.urls().getFirst()).equals(one.oldAddress())))
                .filter(one -> !members.isEmpty() || !MemberProbe.runsKubelet(one.oldAddress()))
                .toList();
    }

    /** Takes the first backup. */
    void backUp(Machine.Kind machine, MemberStatus status, NodeReport report) throws InterruptedException {
        report.fact("firstBackup", new NodeBackups(session).takeFirst(status.databaseSize()));
        if (machine != Machine.Kind.CONFIGURED) {
            report.step(
                    "Unless a DaemonSet takes this machine's backups, put back their settings in /etc/rekindle, and run:"
                            + " systemctl enable --now rekindle-control-plane");
        }
    }

    private static void addOtherMembers(
            Journal journal, NodeOutcome.Result result, List<Peer> missing, NodeReport report) {
        Optional<String> join = journal.ticket()
                .map(_ -> journal.joinTicket().command(journal.request().recoveryFile()));
        if (!missing.isEmpty()) {
            String command =
                    result == NodeOutcome.Result.UNDONE ? "rekindle node undo" : join.orElse("rekindle node rejoin");
            report.step("On " + Peer.names(missing) + ", run: " + command);
        } else if (result == NodeOutcome.Result.RESTORED
                && journal.peers().size() == 1
                && (journal.machine() != Machine.Kind.CONFIGURED
                        || journal.hasMoved()
                        || journal.request().onlyThisNode())) {
            report.step("To add a control-plane node, "
                    + (journal.request().recoveryFile().isPresent()
                            ? ""
                            : "copy " + ControlPlaneNames.DIRECTORY + " to it if it is empty, and ")
                    + "run there: " + join.orElseThrow());
        }
    }

    private static void addFormerNodes(List<String> controlPlane, List<Peer> members, NodeReport report) {
        List<String> names = members.stream().map(Peer::name).toList();
        List<String> former =
                controlPlane.stream().filter(node -> !names.contains(node)).toList();
        // With kubespray, members are not named like their Nodes. A member that has not started has its old name.
        if (!former.isEmpty() && names.stream().anyMatch(controlPlane::contains)) {
            report.step("Delete the Nodes that are no longer members, and keep their old disks from starting: "
                    + KUBECTL + " delete node " + String.join(" ", former));
        }
    }

    /** @param newUrl where the API is now, if workers know another address */
    private static void addClients(
            List<String> workers, Optional<String> newUrl, boolean isRewound, NodeReport report) {
        String named =
                workers.size() > MAX_NAMED_NODES ? "all " + workers.size() + " workers" : String.join(", ", workers);
        if (!workers.isEmpty() && newUrl.isPresent()) {
            report.step("The workers do not reach the API yet. On " + named + ", run: sed -i "
                    + ShellWord.quote("s|server: .*|server: " + newUrl.get() + "|")
                    + " /etc/kubernetes/kubelet.conf && systemctl restart kubelet");
        } else if (!workers.isEmpty() && isRewound) {
            report.step("Restart the kubelet on " + named + ": systemctl restart kubelet");
        }
        newUrl.ifPresent(url -> report.step("Set the server in your own kubeconfigs to " + url + "."));
        if (isRewound) {
            report.step(
                    "Restart your operators, which cache newer state, and look for volumes and load balancers that no object names.");
        }
    }
}
