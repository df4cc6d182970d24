package dev.rekindle.cli;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rekindle.backup.keep.AgentFiles;
import dev.rekindle.backup.keep.KeepPlan;
import dev.rekindle.backup.keep.KeptDrills;
import dev.rekindle.drill.check.DataCheck;
import dev.rekindle.testing.Await;
import dev.rekindle.testing.Command;
import dev.rekindle.testing.Core;
import dev.rekindle.testing.EtcdVersion;
import dev.rekindle.testing.RunningCommand;
import dev.rekindle.testing.TestCache;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneOffset;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;

/** Drills a node's backup whose objects a real API server wrote. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class ControlPlaneDrillIT {
    private static final Duration TIMEOUT = Duration.ofMinutes(4);
    private static final String ENCRYPTION = """
    apiVersion: apiserver.config.k8s.io/v1
    kind: EncryptionConfiguration
    resources: [{resources: [secrets], providers: [{aesgcm: {keys: [{name: one, secret: KEY}]}}]}]
    """;
    private static final String KEY = "A".repeat(32);

    /** Each of the last two makes an ordinary API server call the hook while it starts. */
    private static final String OBJECTS = """
    apiVersion: v1
    kind: List
    items:
    - {apiVersion: v1, kind: Secret, metadata: {name: db, namespace: kube-system}, stringData: {a: b}}
    - {apiVersion: v1, kind: Service, metadata: {name: hook, namespace: kube-system}, spec: {type: ExternalName, externalName: localhost}}
    - apiVersion: apiregistration.k8s.io/v1
      kind: APIService
      metadata: {name: v1.hook.example}
      spec: {group: hook.example, version: v1, groupPriorityMinimum: 1, versionPriority: 1, insecureSkipTLSVerify: true,
        service: {name: hook, namespace: kube-system, port: PORT}}
    - apiVersion: admissionregistration.k8s.io/v1
      kind: ValidatingWebhookConfiguration
      metadata: {name: hook}
      webhooks:
      - {name: all.hook.example, admissionReviewVersions: [v1], sideEffects: None, failurePolicy: Ignore, clientConfig: {url: 'https://127.0.0.1:PORT'},
        rules: [{apiGroups: ['*'], apiVersions: ['*'], operations: ['*'], resources: ['*']}]}
    """;

    private final AtomicInteger calls = new AtomicInteger();
    private final Path apiServer = TestCache.binary("kube-api", "kube-apiserver");
    private final Path etcd = EtcdVersion.V3_6.binaries().etcd();
    private ServerSocket hook;
    private EtcdHosts hosts;
    private EtcdHosts.Host host;

    @BeforeAll
    void start(@TempDir Path directory) throws IOException {
        hook = new ServerSocket(0, 50, InetAddress.getLoopbackAddress());
        Thread.startVirtualThread(() -> {
            while (!hook.isClosed()) {
                try (var _ = hook.accept()) {
                    calls.incrementAndGet();
                } catch (IOException _) {
                    // The test has ended.
                }
            }
        });
        hosts = EtcdHosts.start(directory, 1);
        host = hosts.host(1);
        Files.writeString(
                Files.createDirectories(host.path("/etc/kubernetes/manifests")).resolve("kube-apiserver.yaml"),
                "spec: {containers: [{command: [kube-apiserver, --encryption-provider-config=/etc/kubernetes/keys.yaml]}]}");
        Path tls = host.path("/etc/ssl/etcd/ssl");
        int port;
        try (var free = new ServerSocket(0)) {
            port = free.getLocalPort();
        }
        try (RunningCommand server = Command.of(
                        apiServer,
                        "--bind-address=127.0.0.1",
                        "--advertise-address=127.0.0.1",
                        "--secure-port=" + port,
                        "--endpoint-reconciler-type=none",
                        "--watch-cache=false",
                        "--service-cluster-ip-range=10.96.0.0/12",
                        "--cert-dir=" + directory,
                        "--token-auth-file="
                                + Files.writeString(directory.resolve("tokens"), "test,admin,1,system:masters\n"),
                        "--etcd-servers=" + host.endpoint(),
                        "--etcd-cafile=" + tls.resolve("ca.crt"),
                        "--etcd-certfile=" + tls.resolve("member.crt"),
                        "--etcd-keyfile=" + tls.resolve("member.key"),
                        "--service-account-issuer=test",
                        "--service-account-key-file=" + tls.resolve("member.crt"),
                        "--service-account-signing-key-file=" + tls.resolve("member.key"),
                        "--encryption-provider-config=" + useKey(KEY))
                .start()) {
            Command apply = Command.of(
                    TestCache.binary("kube-api", "kubectl"),
                    "--kubeconfig=/dev/null",
                    "--cache-dir=" + directory,
                    "--server=https://127.0.0.1:" + port,
                    "--token=test",
                    "--insecure-skip-tls-verify",
                    "apply",
                    "--validate=false",
                    "-f",
                    Files.writeString(
                                    directory.resolve("objects.yaml"),
                                    OBJECTS.replace("PORT", String.valueOf(hook.getLocalPort())))
                            .toString());
            Await.pollSlowly(
                    "the objects, and a call of the hook",
                    TIMEOUT,
                    () -> apply.run().exit() == 0 && calls.get() > 0,
                    server::output);
        }
    }

    @AfterAll
    void stop() throws IOException {
        hosts.close();
        hook.close();
    }

    @Core
    @Test
    void readsSecretsWithTheBackupsKeyAndCallsNoWebhook() throws IOException {
        String backup = backUp("right", KEY);
        calls.set(0);

        assertThat(drill(backup, "--expect-prefix=/registry/secrets/").orFail().out())
                .contains("Secrets read 1", "found 1 key");
        assertThat(calls).hasValue(0);
        assertThat(drill(backup, "--expect-prefix=/registry/secrets/=2").out())
                .contains("expected at least 2", "NOT PROVED");
    }

    @Test
    void failsIfTheBackupHasAnotherKey() throws IOException {
        assertThat(drill(backUp("wrong", "B".repeat(32)), "--expect-key=/registry/secrets/kube-system/db")
                        .out())
                .contains("cannot decrypt", "NOT PROVED");
    }

    @Test
    void keepDrillsWithTheProgramsOfStaticPodsOnly() throws IOException {
        backUp("x-kept", KEY);
        container("etcd", "0".repeat(32), etcd);
        container("kube-apiserver", UUID.randomUUID().toString(), apiServer);
        var files = new AgentFiles(host.path("/var/lib/rekindle"));
        files.write(new KeepPlan(
                Optional.empty(),
                List.of(),
                Optional.empty(),
                Optional.empty(),
                Optional.of(new KeepPlan.Drills(
                        "@every 1m",
                        ZoneOffset.UTC,
                        List.of(
                                new DataCheck.Prefix("/registry/", 9),
                                new DataCheck.Key("/registry/namespaces/kube-system", Optional.empty()))))));

        keepUntil("no API server was started");
        KeptDrills.Run run = files.drills().passed().getFirst();
        assertThat(files.directory().resolve(run.report().orElseThrow()))
                .content()
                .contains("at least 9 keys", "kube-system exists", "not checked");

        files.write(files.drills().started(Instant.now()));
        Path left = Files.createDirectory(files.directory().resolve(".rekindle-drill"));
        keepUntil("ended during the drill");
        assertThat(left).doesNotExist();
    }

    private void keepUntil(String text) {
        try (RunningCommand keep = host.start("keep", "--control-plane", "--with-agent", "--min-free", "1MiB")) {
            Await.pollSlowly("a drill", TIMEOUT, () -> keep.output().contains("drill"), keep::output);
            assertThat(keep.output()).contains(text);
        }
    }

    private void container(String name, String uid, Path program) throws IOException {
        Path bundle = host.path("/run/containerd/io.containerd.runtime.v2.task/k8s.io/" + uid);
        Files.copy(
                program,
                Files.createDirectories(bundle.resolve("rootfs/usr/local/bin")).resolve(name));
        Files.writeString(bundle.resolve("config.json"), """
    {"annotations": {"io.kubernetes.cri.container-name": "%s", "io.kubernetes.cri.sandbox-namespace": "kube-system", "io.kubernetes.cri.sandbox-uid": "%s"}}
    """.formatted(name, uid));
    }

    private Path useKey(String key) throws IOException {
        return Files.writeString(host.path("/etc/kubernetes/keys.yaml"), ENCRYPTION.replace("KEY", key));
    }

    private String backUp(String name, String key) throws IOException {
        useKey(key);
        return host.rekindle("backup", "--control-plane", "--name", name, "-o", "json")
                .orFail()
                .json()
                .path("object")
                .asText();
    }

    private CommandLineRun drill(String backup, String check) {
        return CommandLineRun.of(
                "drill", "--from", backup, "--etcd", etcd.resolveSibling(""), "--kube-apiserver", apiServer, check);
    }
}
