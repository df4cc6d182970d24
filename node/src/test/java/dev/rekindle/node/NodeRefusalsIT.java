package dev.rekindle.node;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.protobuf.ByteString;
import dev.rekindle.localize.request.ExistingData;
import dev.rekindle.localize.request.Ownership;
import dev.rekindle.localize.request.Target;
import dev.rekindle.node.controlplane.DurableFiles;
import dev.rekindle.node.controlplane.NodeRoot;
import dev.rekindle.node.controlplane.StaticPod;
import dev.rekindle.source.failure.CommandFailedException;
import dev.rekindle.testing.Bytes;
import dev.rekindle.testing.Core;
import dev.rekindle.testing.EtcdProcess;
import dev.rekindle.testing.EtcdVersion;
import dev.rekindle.testing.LoopbackPort;
import dev.rekindle.testing.TestCertificates;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import javax.crypto.Cipher;
import javax.crypto.spec.SecretKeySpec;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Checks what a node refuses before it changes anything. One real etcd is the cluster that serves without this node. */
@Core
class NodeRefusalsIT {
    @TempDir
    private Path directory;

    private final LoopbackPort peerPort = LoopbackPort.reserve();
    private EtcdProcess etcd;
    private NodeRoot root;
    private Session session;
    private Peer other;

    @BeforeEach
    void start() throws Exception {
        root = new NodeRoot(directory);
        TestCertificates tls = TestCertificates.create(Files.createDirectories(root.resolve("/pki")));
        etcd = EtcdProcess.of(EtcdVersion.V3_6).tls(tls).start();
        other = new Peer(etcd.plan().name(), List.of(etcd.plan().peerUrl()));
        write("/etc/hostname", "self");
        DurableFiles.write(root.resolve("/bin/systemctl"), new byte[0], 0700);
        // Members share their client port, and here their address too.
        write("/etc/etcd.env", """
                ETCD_NAME=self
                ETCD_DATA_DIR=/var/lib/etcd
                ETCD_INITIAL_ADVERTISE_PEER_URLS=https://127.0.0.1:%d
                ETCD_LISTEN_CLIENT_URLS=%s
                ETCD_TRUSTED_CA_FILE=/pki/ca.crt
                ETCD_PEER_TRUSTED_CA_FILE=/pki/ca.crt
                ETCD_PEER_CERT_FILE=/pki/server.crt
                ETCD_PEER_KEY_FILE=/pki/server.key
                """.formatted(peerPort.number(), etcd.clientUrl()));
        session = new Session(root, NodeState.open(root), new DryRunUser(), Duration.ofMinutes(1), "test");
    }

    @AfterEach
    void stop() throws IOException {
        etcd.close();
        peerPort.close();
        session.state().close();
    }

    @Test
    void refusesABackupThatAKeyOfTheSameNameCannotDecrypt() throws Exception {
        byte[] secret = "0123456789abcdef".getBytes(UTF_8);
        putEncrypted("/registry/secrets/shop/db", secret);
        Path snapshot = directory.resolve("snapshot.db");
        etcd.etcdctl().snapshotSave(snapshot);
        write(StaticPod.runningFile(StaticPod.API_SERVER), """
                spec:
                  containers:
                  - command: [kube-apiserver, --client-ca-file=/pki/ca.crt, --encryption-provider-config=/pki/keys.yaml]
                """);

        assertThat(requireFit(snapshot, secret)).singleElement().asString().contains("aesgcm:key1");
        assertThatThrownBy(() -> requireFit(snapshot, new byte[secret.length]))
                .isInstanceOf(CommandFailedException.class)
                .hasMessageContaining("this node's key of that name is another one");
    }

    @Test
    void refusesAnUndoWhileTheRestoredClusterServesWithoutThisNode() throws Exception {
        Machine machine = machine(Machine.Kind.CONFIGURED);
        Journal journal = machine.journal(
                session.state(),
                Journal.Role.FIRST,
                request(Optional.empty()),
                Optional.empty(),
                Optional.empty(),
                List.of(machine.self(), other),
                1);
        session.state().write(journal.in(Journal.Phase.DONE));
        Files.createDirectories(root.resolve("/var/lib/etcd/.rekindle/archive-" + journal.token() + "/member"));

        assertThatThrownBy(new Undo(session)::run)
                .isInstanceOf(CommandFailedException.class)
                .hasMessageContaining("beside which the old cluster of self could take writes");
    }

    @Test
    void refusesToReplaceAMemberThatStillRuns() throws Exception {
        Machine machine = machine(Machine.Kind.NEW_ADDRESS);
        try (var probe = new MemberProbe(machine.etcd(), machine.self())) {
            var cluster = new ClusterSituation(probe.survey(List.of(other)), List.of());
            MemberState serving = cluster.serving().orElseThrow();
            var adding = new Rejoin(session, request(Optional.empty()), machine, probe, cluster);
            var replacing = new Rejoin(session, request(Optional.of(other.name())), machine, probe, cluster);

            assertThat(adding.run(serving)).isEqualTo(NodeOutcome.DRY_RUN);
            assertThatThrownBy(() -> replacing.run(serving))
                    .isInstanceOf(CommandFailedException.class)
                    .hasMessageContaining(other.name() + " still runs");
        }
    }

    private void putEncrypted(String key, byte[] secret) throws Exception {
        Cipher cipher = Cipher.getInstance("AES/GCM/NoPadding");
        cipher.init(Cipher.ENCRYPT_MODE, new SecretKeySpec(secret, "AES"));
        cipher.updateAAD(key.getBytes(UTF_8));
        ByteString value = ByteString.copyFromUtf8("k8s:enc:aesgcm:v1:key1:")
                .concat(ByteString.copyFrom(cipher.getIV()))
                .concat(ByteString.copyFrom(cipher.doFinal("{\"kind\":\"Secret\"}".getBytes(UTF_8))));
        etcd.api().put(Bytes.of(key), Bytes.of(value.toByteArray()));
    }

    private List<String> requireFit(Path snapshot, byte[] secret) throws Exception {
        write("/pki/keys.yaml", """
                resources:
                - resources: [secrets]
                  providers: [{aesgcm: {keys: [{name: key1, secret: "%s"}]}}]
                """.formatted(Base64.getEncoder().encodeToString(secret)));
        try (var staged = new StagedSnapshot(snapshot, root)) {
            return staged.requireFit(Optional.empty());
        }
    }

    private Machine machine(Machine.Kind kind) throws Exception {
        var target = new Target(
                root.resolve("/var/lib/etcd"), Optional.empty(), ExistingData.ARCHIVE, new Ownership.Inherited());
        return new Machine(
                new Placement(kind, root, Optional.empty(), Optional.empty(), List.of()),
                Peer.of(session.etcd()),
                session.etcd(),
                target,
                List.of());
    }

    private static NodeRequest request(Optional<String> replaced) {
        Optional<String> none = Optional.empty();
        return new NodeRequest(
                none,
                none,
                List.of(),
                List.of(),
                none,
                false,
                none,
                none,
                replaced,
                Optional.empty(),
                Optional.empty(),
                false,
                false);
    }

    private void write(String file, String text) throws IOException {
        DurableFiles.write(root.resolve(file), text.getBytes(UTF_8), DurableFiles.PRIVATE);
    }

    private final class DryRunUser implements NodeUser {
        @Override
        public boolean confirms(List<String> plan, Consent consent) {
            return false;
        }

        @Override
        public Map<String, String> environment() {
            return Map.of("PATH", root.resolve("/bin").toString());
        }

        @Override
        public void note(String text) {}
    }
}
