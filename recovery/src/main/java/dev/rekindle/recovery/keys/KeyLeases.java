package dev.rekindle.recovery.keys;

import dev.rekindle.etcd.ConnectionOptions;
import dev.rekindle.etcd.EtcdException;
import dev.rekindle.snapshot.Lease;
import dev.rekindle.snapshot.Row;
import dev.rekindle.snapshot.SnapshotFile;
import java.io.IOException;
import java.time.Duration;
import java.util.Arrays;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * The leases of the chosen keys. Each is granted again under its old ID, so keys that shared it share it again, also in
 * a later run. No lease is revoked or renewed.
 */
final class KeyLeases {
    private static final int MAX_PARALLEL_READS = 100;

    private final LiveEtcd etcd;
    private final Map<Long, Terms> terms = new HashMap<>();
    private final Set<Long> granted = new HashSet<>();

    /** The granted seconds of a lease in the backup, and in etcd or else 0. */
    record Terms(long saved, long live) {
        /** Returns whether a different lease has the ID now. */
        boolean isTaken() {
            return live != 0 && live != saved;
        }

        String note() {
            if (isTaken()) {
                return "a lease with another time to live has the ID of its lease; wait until that one ends";
            }
            return live == 0
                    ? "its lease is granted again for " + saved + " s; nobody renews it, so etcd then deletes the key"
                    : "its lease of " + saved + " s exists; etcd deletes the key when nobody renews the lease";
        }
    }

    KeyLeases(LiveEtcd etcd) {
        this.etcd = etcd;
    }

    void read(SnapshotFile snapshot, List<Row> rows) throws IOException, InterruptedException {
        long[] ids = rows.stream().mapToLong(Row::lease).sorted().toArray();
        List<Lease> used = snapshot.leases().stream()
                .filter(lease -> Arrays.binarySearch(ids, lease.id()) >= 0)
                .toList();
        for (int from = 0; from < used.size(); from += MAX_PARALLEL_READS) {
            List<Lease> some = used.subList(from, Math.min(used.size(), from + MAX_PARALLEL_READS));
            List<Long> live = etcd.send(to -> to.leases()
                    .grantedSeconds(some.stream().map(Lease::id).toList(), ConnectionOptions.DEFAULTS.callTimeout()));
            for (int i = 0; i < some.size(); i++) {
                terms.put(some.get(i).id(), new Terms(some.get(i).ttl(), live.get(i)));
            }
        }
    }

    /** Returns empty if the backup does not have the lease. */
    Optional<Terms> terms(long id) {
        return Optional.ofNullable(terms.get(id));
    }

    /** Grants a lease unless it exists. Does so only once: after it has expired, only some of its keys would return. */
    void grant(long id) throws EtcdException, InterruptedException {
        if (id != 0 && granted.add(id)) {
            etcd.send(to -> to.leases()
                    .tryGrant(id, Duration.ofSeconds(terms(id).orElseThrow().saved())));
        }
    }
}
