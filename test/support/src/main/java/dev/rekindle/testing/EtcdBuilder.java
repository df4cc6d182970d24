package dev.rekindle.testing;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Configures a member. The default is a single member {@code m1} on free loopback ports, with a temporary data
 * directory and no TLS. An existing data directory is used as is. For single use by one thread.
 */
public final class EtcdBuilder {
    private static final int BIND_ATTEMPTS = 5;

    private final EtcdVersion version;
    private final List<String> flags = new ArrayList<>();
    private final Map<String, String> environment = new HashMap<>(Map.of("ETCD_VERIFY", "all"));
    private @Nullable Path dataDir;
    private @Nullable MemberPlan plan;
    private @Nullable ClusterPlan cluster;
    private @Nullable TestCertificates certificates;

    EtcdBuilder(EtcdVersion version) {
        this.version = version;
    }

    /** Sets a data directory that is kept when the process is closed. */
    public EtcdBuilder dataDir(Path directory) {
        dataDir = directory;
        return this;
    }

    /** Sets the name and ports. The caller closes the plan. */
    public EtcdBuilder plan(MemberPlan member) {
        plan = member;
        return this;
    }

    /** Sets the cluster of the member that {@link #plan} names. */
    public EtcdBuilder cluster(ClusterPlan members) {
        cluster = members;
        return this;
    }

    /** Enables TLS for clients and peers, and requires client certificates. */
    public EtcdBuilder tls(TestCertificates material) {
        certificates = material;
        return this;
    }

    /** Adds flags, which override the defaults. */
    public EtcdBuilder flags(String... more) {
        flags.addAll(List.of(more));
        return this;
    }

    /** Sets an environment variable, such as a Go failpoint. */
    public EtcdBuilder environment(String name, String value) {
        environment.put(name, value);
        return this;
    }

    /** Starts it and waits until it serves. */
    public EtcdProcess start() {
        for (int attempt = 1; ; attempt++) {
            EtcdProcess etcd = launch();
            try {
                return etcd.awaitReady();
            } catch (AssertionError failure) {
                boolean portWasTaken = etcd.log().contains("address already in use");
                etcd.close();
                // Another process can take the port between the probe and etcd's bind. Ports that the caller chose are
                // not retried.
                if (!portWasTaken || plan != null || attempt == BIND_ATTEMPTS) {
                    throw failure;
                }
            }
        }
    }

    /** Starts the member without waiting, for one that needs its peers or is expected to fail. */
    public EtcdProcess launch() {
        Runnable atClose = () -> {};
        MemberPlan member = plan;
        if (member == null) {
            member = MemberPlan.loopback("m1");
            atClose = member::close;
        }
        if (certificates != null) {
            member = member.withTls();
        }
        Path directory = dataDir;
        if (directory == null) {
            TemporaryDirectory temporary = TemporaryDirectory.create("etcd");
            directory = temporary.path().resolve("data");
            Runnable before = atClose;
            atClose = () -> {
                before.run();
                temporary.close();
            };
        }
        return EtcdProcess.launch(new EtcdSettings(
                version,
                member,
                cluster == null ? member.initialCluster() : cluster.initialCluster(),
                cluster == null ? "rekindle-test" : cluster.token(),
                directory,
                allFlags(),
                Map.copyOf(environment),
                certificates,
                atClose));
    }

    private List<String> allFlags() {
        var all = new ArrayList<String>();
        if (cluster == null) {
            // A single member need not wait seconds for its own election. For clusters on a busy machine this would be
            // too short.
            all.add("--heartbeat-interval=20");
            all.add("--election-timeout=200");
        } else if (cluster.members().size() > 2) {
            // With the default of one second, a busy machine would cause leader changes during tests.
            all.add("--election-timeout=5000");
        }
        all.addAll(flags);
        return all;
    }
}
