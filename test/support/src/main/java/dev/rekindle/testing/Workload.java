package dev.rekindle.testing;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.TreeMap;
import java.util.stream.Collectors;

/**
 * A seeded, repeatable workload of puts, overwrites, deletes, transactions, leases and compactions. It keeps its own
 * model of the expected keyspace. Not thread-safe.
 */
public final class Workload {
    private static final Duration LEASE = Duration.ofDays(365);
    private static final int NAMES = 400;
    private static final int LARGEST_TXN = 20;

    private final Random random;
    private final TreeMap<Bytes, Content> model = new TreeMap<>();
    private final List<Long> leases = new ArrayList<>();
    private EtcdApi api; // another one after a restore
    private long revision = 1;
    private long compacted;

    private Workload(EtcdApi api, long seed) {
        this.api = api;
        this.random = new Random(seed);
    }

    /** The content of a live key; the lease is 0 for none. */
    private record Content(Bytes value, long lease) {}

    /** Whether the workload compacts the history. */
    public enum Compactions {
        NONE,
        SOME
    }

    /** Creates a workload for an empty etcd that nothing else writes to. */
    public static Workload on(EtcdApi api, long seed) {
        return new Workload(api, seed);
    }

    /** Continues in the etcd that this keyspace was restored to. Its revision may differ. */
    public Workload continueIn(EtcdProcess restored) {
        api = restored.api();
        revision = api.revision();
        compacted = Math.max(0, restored.hashKv(0).compactRevision());
        return this;
    }

    /** Runs this many more operations. */
    public Workload run(int operations, Compactions compactions) {
        for (int i = 0; i < operations; i++) {
            int dice = random.nextInt(100);
            if (dice < 55) {
                put();
            } else if (dice < 70) {
                delete();
            } else if (dice < 88) {
                transaction();
            } else if (dice < 95) {
                putWithLease();
            } else if (dice < 98) {
                revokeLease();
            } else if (compactions == Compactions.SOME && revision > compacted) {
                compact(compacted + 1 + random.nextLong(revision - compacted));
            }
        }
        return this;
    }

    /** Compacts at a revision that was not compacted yet. */
    public Workload compact(long at) {
        if (at > compacted && at <= revision) {
            api.compact(at);
            compacted = at;
        }
        return this;
    }

    /** Returns the revision after the last operation. */
    public long revision() {
        return revision;
    }

    /** Returns the expected values by key. */
    public Map<Bytes, Bytes> liveValues() {
        return model.entrySet().stream()
                .collect(Collectors.toMap(
                        Map.Entry::getKey, entry -> entry.getValue().value(), (a, b) -> b, TreeMap::new));
    }

    /** Asserts that etcd matches the model. */
    public void assertMatches(EtcdApi etcd) {
        Map<Bytes, Content> found = etcd.list("").stream()
                .collect(Collectors.toMap(
                        EtcdKeyValue::key, row -> new Content(row.value(), row.lease()), (a, b) -> b, TreeMap::new));
        assertThat(found).isEqualTo(model);
    }

    private void put() {
        put(new TxnOperation.Put(key(), value(), 0));
    }

    private void put(TxnOperation.Put put) {
        revision = api.put(put);
        model.put(put.key(), new Content(put.value(), put.lease()));
    }

    private void putWithLease() {
        // The ID is seeded too. One chosen by etcd would change the rows and hashes between runs.
        long lease = random.nextLong(1, Long.MAX_VALUE);
        api.leases().grant(LEASE, lease);
        leases.add(lease);
        put(new TxnOperation.Put(key(), value(), lease));
    }

    private void revokeLease() {
        if (!leases.isEmpty()) {
            long lease = leases.remove(random.nextInt(leases.size()));
            api.leases().revoke(lease);
            model.values().removeIf(content -> content.lease() == lease);
            revision = api.revision();
        }
    }

    private void delete() {
        Bytes key = key();
        revision = api.txn(List.of(new TxnOperation.Delete(key)));
        model.remove(key);
    }

    private void transaction() {
        var operations = new TreeMap<Bytes, TxnOperation>();
        for (int i = random.nextInt(LARGEST_TXN); i >= 0; i--) {
            Bytes key = key();
            operations.put(
                    key, random.nextInt(4) == 0 ? new TxnOperation.Delete(key) : new TxnOperation.Put(key, value(), 0));
        }
        revision = api.txn(List.copyOf(operations.values()));
        operations.forEach((key, operation) -> {
            switch (operation) {
                case TxnOperation.Put put -> model.put(key, new Content(put.value(), 0));
                case TxnOperation.Delete gone -> model.remove(gone.key());
            }
        });
    }

    /** Picks from a few hundred keys, so that they get a history. Some are one byte, some long, some binary. */
    private Bytes key() {
        int name = random.nextInt(NAMES);
        return switch (name % 10) {
            case 0 -> Bytes.of(new byte[] {(byte) name, 0, (byte) 0xFF, (byte) (name >> 8)});
            case 1 -> Bytes.of("/long/" + "x".repeat(name * 5));
            case 2 -> Bytes.of(new byte[] {(byte) name});
            default -> Bytes.of("/registry/things/ns-" + name % 7 + "/name-" + name);
        };
    }

    /** Mostly short, sometimes empty, sometimes longer than a page. */
    private Bytes value() {
        int dice = random.nextInt(20);
        int size = dice == 0 ? 0 : dice == 1 ? 4000 + random.nextInt(20_000) : random.nextInt(300);
        byte[] value = new byte[size];
        random.nextBytes(value);
        return Bytes.of(value);
    }
}
