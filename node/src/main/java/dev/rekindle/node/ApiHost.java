package dev.rekindle.node;

import dev.rekindle.etcd.ConnectionOptions;
import dev.rekindle.etcd.Endpoint;
import dev.rekindle.etcd.EtcdConnection;
import dev.rekindle.etcd.EtcdException;
import dev.rekindle.etcd.MemberStatus;
import dev.rekindle.node.controlplane.Distribution;
import dev.rekindle.node.controlplane.Kubelet;
import dev.rekindle.node.controlplane.Profile;
import dev.rekindle.source.failure.CommandFailedException;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

/** Brings back a control-plane node whose etcd runs on other hosts. It has no data, so it needs no journal and no undo. */
record ApiHost(Session session, Placement placement) {
    private static final Duration CONNECT_TIMEOUT = Duration.ofSeconds(2);

    NodeOutcome rejoin(NodeRequest request) throws IOException, CommandFailedException, InterruptedException {
        MemberStatus etcd = requireEtcd(request);
        List<String> plan = new ArrayList<>(
                List.of("Start this host's API server, controllers and kubelet anew, on the etcd that serves revision "
                        + etcd.revision() + ". No data is lost."));
        plan.addAll(new PlacementPlan(placement, session.root()).lines());
        if (!session.user().confirms(plan, NodeUser.Consent.PROCEED)) {
            return NodeOutcome.DRY_RUN;
        }
        var components = new Components(session);
        components.stopClients();
        if (placement.files().isPresent()) {
            new FileInstaller(session).install(placement.files().get());
        }
        components.restartKubelet();
        var report = new NodeReport();
        var startup = new Startup(session);
        startup.startApi(placement.move(), List.of(), true, report);
        startup.backUp(placement.kind(), etcd, report);
        return report.outcome(
                NodeOutcome.Result.REJOINED, "the API server of " + new Kubelet(session.root()).nodeName() + " serves");
    }

    private MemberStatus requireEtcd(NodeRequest request) throws IOException, CommandFailedException {
        Profile profile = Distribution.KUBEADM.profile(placement.root());
        String cause = "";
        for (Endpoint endpoint : profile.endpoints()) {
            try (EtcdConnection etcd = EtcdConnection.open(
                    endpoint, ConnectionOptions.DEFAULTS.withTls(profile.tls()).withConnectTimeout(CONNECT_TIMEOUT))) {
                long _ = etcd.kv().linearizableRevision();
                return etcd.maintenance().status();
            } catch (EtcdException e) {
                cause = String.valueOf(e.getMessage());
            }
        }
        throw Refusals.refused(
                "NoQuorum",
                "this host's etcd runs elsewhere, and does not serve: " + cause,
                "first run this on one of its hosts: rekindle node restore" + request.options() + " --latest");
    }
}
