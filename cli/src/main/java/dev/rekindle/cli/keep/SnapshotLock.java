package dev.rekindle.cli.keep;

import dev.rekindle.etcd.EtcdConnection;
import dev.rekindle.etcd.EtcdException;
import java.time.Duration;

/**
 * Lets one node at a time read etcd, also outside the staggered times. The lock is a lease with a fixed ID, so it needs
 * no API server, writes no key and ends by itself. It only delays a backup: without an answer, the backup goes ahead.
 */
final class SnapshotLock implements AutoCloseable {
    /** The bytes of "rekindle". */
    static final long LEASE_ID = 0x72656b696e646c65L;

    private static final Duration MIN_LIFE = Duration.ofMinutes(1);
    private static final long SLOW_BYTES_PER_SECOND = 10L << 20;
    private static final Duration POLL_INTERVAL = Duration.ofSeconds(1);

    private final KeepSource source;
    private long expiresNanos = System.nanoTime();

    SnapshotLock(KeepSource source) {
        this.source = source;
    }

    /** Waits for the lock, at most as long as a slow backup of every member takes. */
    void acquire(KeepSource.SourceState state) throws InterruptedException {
        Duration life = MIN_LIFE.plusSeconds(state.databaseSize() / SLOW_BYTES_PER_SECOND);
        try (EtcdConnection etcd = connect()) {
            for (long tries = life.multipliedBy(state.slot().members()).dividedBy(POLL_INTERVAL); tries > 0; tries--) {
                long asked = System.nanoTime();
                if (etcd.leases().tryGrant(LEASE_ID, life)) {
                    expiresNanos = asked + life.toNanos();
                    return;
                }
                Thread.sleep(POLL_INTERVAL);
            }
        } catch (EtcdException _) {
            // An etcd that is out of space grants no lease, and needs its backup all the more.
        }
    }

    private EtcdConnection connect() throws EtcdException {
        return EtcdConnection.open(source.endpoints().getFirst(), source.connection());
    }

    /** Releases the lock, unless it may have expired and passed to another node. */
    @Override
    public void close() {
        if (expiresNanos - System.nanoTime() > 0) {
            try (EtcdConnection etcd = connect()) {
                etcd.leases().revoke(LEASE_ID);
            } catch (EtcdException _) {
                // The lease expires.
            }
        }
    }
}
