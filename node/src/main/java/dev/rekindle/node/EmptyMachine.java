package dev.rekindle.node;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.google.protobuf.ByteString;
import dev.rekindle.localize.request.Target;
import dev.rekindle.node.controlplane.DurableFiles;
import dev.rekindle.node.controlplane.FileArchive;
import dev.rekindle.node.controlplane.NodeRoot;
import dev.rekindle.node.controlplane.StaticPod;
import dev.rekindle.source.failure.CommandFailedException;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Instant;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Gives an empty machine its files, and runs kubeadm where it needs new ones. Every method can be repeated. */
record EmptyMachine(Session session) {
    /** What kubeadm issues for each node. */
    private static final Pattern OF_ONE_NODE = Pattern.compile(
            "/var/lib/kubelet/.*|/etc/(default|sysconfig)/kubelet|/etc/kubernetes/(manifests/.*|[^/]*\\.conf)|.*/(apiserver[^/]*|front-proxy-client|etcd/(server|peer|healthcheck-client))\\.(crt|key)");

    /** Puts back the files of this address. etcd's manifest comes last, because a machine with one counts as complete. */
    void putBackNode() throws IOException, CommandFailedException, InterruptedException {
        FileArchive files = Machine.savedFiles(session);
        Map<String, String> stopped = new HashMap<>();
        StaticPod.CLIENTS.forEach(name -> stopped.put(StaticPod.runningFile(name), StaticPod.stoppedFile(name)));
        String etcd = StaticPod.runningFile(StaticPod.ETCD);
        session.user().note("putting back " + files.entries().size() + " files");
        files.renamed(name -> name.equals(etcd) ? Optional.empty() : Optional.of(stopped.getOrDefault(name, name)))
                .unpack(session.root());
        if (files.certificatesExpire().filter(Instant.now()::isAfter).isPresent()) {
            session.user().note("renewing expired certificates");
            session.run("kubeadm", "certs", "renew", "all");
        }
        files.renamed(name -> name.equals(etcd) ? Optional.of(StaticPod.stoppedFile(StaticPod.ETCD)) : Optional.empty())
                .unpack(session.root());
    }

    /** Puts back the CAs, the key of service accounts, and the files that the components' flags name. */
    void putBackCluster() throws IOException {
        Machine.savedFiles(session)
                .renamed(name ->
                        Optional.of(name).filter(OF_ONE_NODE.asMatchPredicate().negate()))
                .unpack(session.root());
    }

    /** Writes the configuration for {@link #init}: the cluster's own, the old kubelet's, and this machine's name and address. */
    void prepareInit(Machine machine, StagedSnapshot snapshot) throws IOException, CommandFailedException {
        ByteString text = snapshot.configMapEntry("kubeadm-config", "ClusterConfiguration")
                .orElseThrow(() -> Refusals.refused(
                        "FilesMissing",
                        "the snapshot has no readable ConfigMap kubeadm-config, which a new address needs",
                        "restore on a machine with the address of a former node"));
        JsonNode cluster = NodeRoot.parseYaml(text.toByteArray(), "kubeadm-config");
        ObjectNode init = JsonNodeFactory.instance
                .objectNode()
                .put("apiVersion", cluster.path("apiVersion").asText())
                .put("kind", "InitConfiguration");
        init.putObject("nodeRegistration").put("name", machine.self().name());
        init.putObject("localAPIEndpoint").put("advertiseAddress", address(machine.self()));
        // The restored cluster has its add-ons and tokens, and may have replaced or removed some.
        init.putArray("skipPhases").add("addon").add("show-join-command");
        String kubelet = "/var/lib/kubelet/config.yaml";
        String documents = NodeRoot.toYaml(init)
                + NodeRoot.toYaml(cluster)
                + (machine.etcd().root().has(kubelet)
                        ? NodeRoot.toYaml(machine.etcd().root().yaml(kubelet))
                        : "");
        DurableFiles.write(configuration(), documents.getBytes(StandardCharsets.UTF_8), DurableFiles.PRIVATE);
    }

    /** Lets kubeadm start a control plane on the restored data. */
    void init(Target target) throws IOException, CommandFailedException, InterruptedException {
        kubeadm(
                "DirAvailable-" + session.root().nameOf(target.dataDir()).replace('/', '-'),
                "init",
                "--config",
                configuration().toString());
    }

    /** Lets kubeadm add this machine to a cluster that serves. */
    void join(Peer self) throws IOException, CommandFailedException, InterruptedException {
        Path admin = Machine.savedEtcd(session).root().resolve("/etc/kubernetes/admin.conf");
        kubeadm(
                "",
                "join",
                "--control-plane",
                "--discovery-file",
                admin.toString(),
                "--node-name",
                self.name(),
                "--apiserver-advertise-address",
                address(self));
    }

    private void kubeadm(String ignored, String... arguments)
            throws IOException, CommandFailedException, InterruptedException {
        session.user().note("running kubeadm " + arguments[0]);
        // kubeadm would refuse the files and ports of its own interrupted run.
        boolean isRepeated = session.root().has("/etc/kubernetes/admin.conf")
                || session.root().has(StaticPod.runningFile(StaticPod.API_SERVER));
        Stream<String> flag = Stream.of(isRepeated ? "all" : ignored)
                .filter(checks -> !checks.isEmpty())
                .map(checks -> "--ignore-preflight-errors=" + checks);
        session.run("kubeadm", Stream.concat(Stream.of(arguments), flag).toArray(String[]::new));
    }

    private Path configuration() throws IOException {
        return session.state().work().resolve("kubeadm.yaml");
    }

    private static String address(Peer peer) {
        return peer.peerEndpoint().host().replaceAll("[\\[\\]]", "");
    }
}
