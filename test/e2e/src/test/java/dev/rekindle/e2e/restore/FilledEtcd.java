package dev.rekindle.e2e.restore;

import com.google.protobuf.ByteString;
import dev.rekindle.api.restore.RestoreTarget;
import dev.rekindle.common.ticket.OutputLine;
import dev.rekindle.e2e.EtcdPods;
import dev.rekindle.e2e.plain.PlainEtcd;
import dev.rekindle.etcd.ConnectionOptions;
import dev.rekindle.etcd.Endpoint;
import dev.rekindle.etcd.EtcdConnection;
import dev.rekindle.etcd.EtcdException;
import dev.rekindle.etcd.KvOperation;
import dev.rekindle.testing.Await;
import io.fabric8.kubernetes.api.model.Quantity;
import io.fabric8.kubernetes.client.KubernetesClient;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ThreadLocalRandom;
import java.util.stream.IntStream;

/** Three members with a given amount of data, which run as non-root with an fsGroup. */
final class FilledEtcd {

    static final RestoreTarget TARGET = new RestoreTarget(
            null, new RestoreTarget.StatefulSetTarget(PlainEtcd.NAME, "etcd"), null, List.of(), null, null);
    static final String PREFIX = "filler-";
    static final int KEYS_PER_MEGABYTE = 64;

    private FilledEtcd() {}

    /** Starts them, and writes the fixture's keys and this much of random values. */
    static EtcdPods start(KubernetesClient client, String namespace, Path scratch, int megabytes) throws IOException {
        EtcdPods etcd = PlainEtcd.RESTRICTED.create(client, namespace, scratch, set -> {
            // By default, each member would keep 5,000 of the large transactions in memory.
            set.getSpec()
                    .getTemplate()
                    .getSpec()
                    .getContainers()
                    .getFirst()
                    .getArgs()
                    .addAll(List.of("--quota-backend-bytes=" + (8L << 30), "--snapshot-catchup-entries=500"));
            set.getSpec()
                    .getVolumeClaimTemplates()
                    .getFirst()
                    .getSpec()
                    .getResources()
                    .setRequests(Map.of("storage", new Quantity((1000 + 4 * megabytes) + "M")));
            return set;
        });
        etcd.awaitVoters(ClusterRestoreFixture.MEMBERS);
        etcd.write(ClusterRestoreFixture.KEYS);
        var endpoint = new Endpoint(
                Endpoint.Scheme.HTTP, etcd.pods().getFirst().getStatus().getPodIP(), 2379);
        try (var connection = EtcdConnection.open(
                endpoint, ConnectionOptions.DEFAULTS.withTimeouts(Duration.ofMinutes(1), Duration.ofMinutes(1)))) {
            IntStream.range(0, megabytes).forEach(number -> writeMegabyte(connection, number));
        }
        return etcd;
    }

    /** Returns what each member's init container reported. */
    static List<Boolean> usedStagedFile(EtcdPods etcd) {
        return etcd.pods().stream()
                .map(pod -> pod.getStatus()
                        .getInitContainerStatuses()
                        .getFirst()
                        .getState()
                        .getTerminated()
                        .getMessage())
                .map(message -> OutputLine.last(message).staged())
                .toList();
    }

    /** Retries, because a busy disk can cause an election. */
    private static void writeMegabyte(EtcdConnection connection, int number) {
        var puts = new ArrayList<KvOperation>();
        byte[] value = new byte[1_000_000 / KEYS_PER_MEGABYTE];
        for (int i = 0; i < KEYS_PER_MEGABYTE; i++) {
            ThreadLocalRandom.current().nextBytes(value);
            puts.add(new KvOperation.Put(
                    ByteString.copyFromUtf8(PREFIX + number + "-" + i), ByteString.copyFrom(value), 0));
        }
        Await.pollSlowly("etcd to take megabyte " + number, ClusterRestoreFixture.DEADLINE, () -> {
            try {
                connection.kv().apply(puts);
                return true;
            } catch (EtcdException e) {
                System.err.println(e.getMessage());
                return false;
            }
        });
    }
}
