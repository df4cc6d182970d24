package dev.rekindle.cli;

import dev.rekindle.testing.Await;
import dev.rekindle.testing.Command;
import dev.rekindle.testing.CommandResult;
import dev.rekindle.testing.EtcdVersion;
import dev.rekindle.testing.LoopbackPort;
import dev.rekindle.testing.RunningCommand;
import dev.rekindle.testing.StubScript;
import dev.rekindle.testing.TestCa;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * Hosts as kubespray sets them up for etcd, each a directory with an address on loopback. A script stands in for
 * systemctl and runs the real etcd. KubeadmIT runs the same commands on real nodes.
 */
final class EtcdHosts implements AutoCloseable {
    static final Duration TIMEOUT = Duration.ofMinutes(3);

    private final LoopbackPort clientPort = LoopbackPort.reserve();
    private final LoopbackPort peerPort = LoopbackPort.reserve();
    private final List<Host> hosts = new ArrayList<>();

    private EtcdHosts() {}

    static EtcdHosts start(Path directory, int count) throws IOException {
        var cluster = new EtcdHosts();
        for (int i = 1; i <= count; i++) {
            cluster.hosts.add(cluster.new Host(directory.resolve("etcd" + i), "etcd" + i, "127.0.0." + (10 + i)));
        }
        TestCa ca = TestCa.create("ca");
        for (Host host : cluster.hosts) {
            host.install(ca);
            host.systemctl("start");
        }
        cluster.hosts.forEach(Host::awaitWrites);
        return cluster;
    }

    private static String systemctlScript(Path root) {
        return """
            root=%s
            case $1 in
              stop) pid=$(cat "$root/pid" 2>/dev/null) || exit 0; kill -9 "$pid"; while grep -qs '^State:.[^Z]' "/proc/$pid/status"; do sleep 0.05; done; rm -f "$root/pid" ;;
              start)
                ! grep -qs '^State:.[^Z]' "/proc/$(cat "$root/pid" 2>/dev/null || echo none)/status" || exit 0
                set -a; . <(sed -n "s|=/|=$root/|; /^ETCD_/p" "$root/etc/etcd.env"); set +a
                setsid %s --unsafe-no-fsync >>"$root/log" 2>&1 </dev/null &
                echo $! >"$root/pid" ;;
            esac
            """.formatted(root, EtcdVersion.V3_6.binaries().etcd());
    }

    /** Returns a host by its number, from 1. */
    Host host(int number) {
        return hosts.get(number - 1);
    }

    List<Host> all() {
        return hosts;
    }

    /** Returns the IDs of the clusters that acknowledge a write through any host. */
    Set<String> writableClusters() {
        return hosts.parallelStream()
                .map(host -> host.etcdctl("put", "/probe", "x", "-w", "json"))
                .filter(put -> put.exit() == 0)
                .map(put -> put.json().at("/header/cluster_id").asText())
                .collect(Collectors.toSet());
    }

    @Override
    public void close() {
        hosts.forEach(host -> host.systemctl("stop"));
        clientPort.close();
        peerPort.close();
    }

    final class Host {
        private final Path root;
        private final String name;
        private final String address;

        Host(Path root, String name, String address) {
            this.root = root;
            this.name = name;
            this.address = address;
        }

        private void install(TestCa ca) throws IOException {
            Path tls = Files.createDirectories(path("/etc/ssl/etcd/ssl"));
            ca.write(tls);
            ca.issue(tls, TestCa.Subject.of("member").at(List.of(address)), TestCa.Validity.now());
            Files.writeString(path("/etc/hostname"), "node-" + name + "\n");
            String members = hosts.stream()
                    .map(host -> host.name + "=https://" + host.address + ":" + peerPort.number())
                    .collect(Collectors.joining(","));
            Files.writeString(path("/etc/etcd.env"), """
                    # Environment file for etcd
                    ETCD_NAME=%1$s
                    ETCD_DATA_DIR=/var/lib/etcd
                    ETCD_ADVERTISE_CLIENT_URLS=https://%2$s:%3$d
                    ETCD_LISTEN_CLIENT_URLS=https://%2$s:%3$d
                    ETCD_INITIAL_ADVERTISE_PEER_URLS=https://%2$s:%4$d
                    ETCD_LISTEN_PEER_URLS=https://%2$s:%4$d
                    ETCD_INITIAL_CLUSTER=%5$s
                    ETCD_INITIAL_CLUSTER_STATE=new
                    ETCD_TRUSTED_CA_FILE=%6$s/ca.crt
                    ETCD_CERT_FILE=%6$s/member.crt
                    ETCD_KEY_FILE=%6$s/member.key
                    ETCD_CLIENT_CERT_AUTH=true
                    ETCD_PEER_TRUSTED_CA_FILE=%6$s/ca.crt
                    ETCD_PEER_CERT_FILE=%6$s/member.crt
                    ETCD_PEER_KEY_FILE=%6$s/member.key
                    ETCD_PEER_CLIENT_CERT_AUTH=true
                    """.formatted(
                            name, address, clientPort.number(), peerPort.number(), members, "/etc/ssl/etcd/ssl"));
            StubScript.program(path("/bin/systemctl"), systemctlScript(root));
        }

        Path path(String path) {
            return root.resolve(path.substring(1));
        }

        String endpoint() {
            return "https://" + address + ":" + clientPort.number();
        }

        void systemctl(String verb) {
            Command.of(path("/bin/systemctl"), verb, "etcd").run().orFail();
        }

        /** Stops etcd and deletes its data. */
        void loseData() {
            systemctl("stop");
            Command.of(Path.of("rm"), "-r", path("/var/lib/etcd/member").toString())
                    .run()
                    .orFail();
        }

        Map<String, String> environment() {
            return Map.of(
                    "REKINDLE_NODE_ROOT", root.toString(), "PATH", path("/bin").toString());
        }

        CommandLineRun rekindle(Object... arguments) {
            return typing("", arguments);
        }

        CommandLineRun typing(String answer, Object... arguments) {
            return CommandLineRun.with(environment(), answer, Optional.empty(), arguments);
        }

        /** Starts a command as a process that can be killed. */
        RunningCommand start(Object... arguments) {
            return RealProcess.command(arguments)
                    .environment("REKINDLE_NODE_ROOT", root.toString())
                    .environment("PATH", path("/bin") + ":" + System.getenv("PATH"))
                    .start();
        }

        CommandResult etcdctl(String... arguments) {
            Path tls = path("/etc/ssl/etcd/ssl");
            return Command.of(
                            EtcdVersion.V3_6.binaries().etcdctl(),
                            "--endpoints=" + endpoint(),
                            "--cacert=" + tls.resolve("ca.crt"),
                            "--cert=" + tls.resolve("member.crt"),
                            "--key=" + tls.resolve("member.key"),
                            "--dial-timeout=2s",
                            "--command-timeout=3s")
                    .with(List.of(arguments))
                    .run();
        }

        void awaitWrites() {
            put("/probe", "x");
        }

        void put(String key, String value) {
            Await.pollSlowly(
                    name + " to take a write",
                    TIMEOUT,
                    () -> etcdctl("put", key, value).exit() == 0);
        }

        /** Returns the keys below {@code /keys/}, without that prefix. */
        List<String> keys() {
            return etcdctl("get", "/keys/", "--prefix", "--keys-only", "--command-timeout=1m")
                    .orFail()
                    .out()
                    .lines()
                    .filter(line -> !line.isEmpty())
                    .map(key -> key.substring("/keys/".length()))
                    .toList();
        }
    }
}
