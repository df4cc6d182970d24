package dev.rekindle.e2e.nodes;

import dev.rekindle.testing.EtcdApi;
import dev.rekindle.testing.EtcdApiException;
import java.time.Duration;
import java.util.List;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.atomic.AtomicLong;

/**
 * Keeps writing through every member, to find two clusters that take writes. A restore raises the revision, so a write
 * with a lower revision than one that was acknowledged before it began went to a second cluster.
 */
final class WriteWatch implements AutoCloseable {
    private static final Duration PAUSE = Duration.ofMillis(100);

    private final ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor();
    private final AtomicLong highest = new AtomicLong();
    private final Set<Long> revisions = ConcurrentHashMap.newKeySet();
    private final Queue<String> violations = new ConcurrentLinkedQueue<>();

    WriteWatch(KubeadmCluster cluster, List<String> machines) {
        for (String machine : machines) {
            EtcdApi etcd = cluster.etcd(machine);
            threads.execute(() -> write(machine, etcd));
        }
    }

    List<String> violations() {
        return List.copyOf(violations);
    }

    /** Returns the revisions of the acknowledged writes, in ascending order. */
    List<Long> revisions() {
        return revisions.stream().sorted().toList();
    }

    private void write(String machine, EtcdApi etcd) {
        try (etcd) {
            while (true) {
                Thread.sleep(PAUSE);
                long before = highest.get();
                try {
                    long revision = etcd.put("/watch/" + machine, "x");
                    highest.accumulateAndGet(revision, Math::max);
                    if (!revisions.add(revision) || revision <= before) {
                        violations.add(machine + " wrote revision " + revision + " after " + before);
                    }
                } catch (EtcdApiException _) {
                    // It is down, or has no quorum.
                }
            }
        } catch (InterruptedException _) {
            // The watch is closed.
        }
    }

    @Override
    public void close() {
        threads.shutdownNow();
        threads.close();
    }
}
