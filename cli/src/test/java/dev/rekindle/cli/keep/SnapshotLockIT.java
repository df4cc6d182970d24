package dev.rekindle.cli.keep;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.rekindle.etcd.ConnectionOptions;
import dev.rekindle.etcd.Endpoint;
import dev.rekindle.testing.Core;
import dev.rekindle.testing.EtcdBinary;
import dev.rekindle.testing.EtcdProcess;
import java.util.List;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.junit.jupiter.api.Test;

@Core
class SnapshotLockIT {
    /** The size makes the lease outlast any test. */
    private static final KeepSource.SourceState STATE = new KeepSource.SourceState(new MemberSlot(0, 3), 8L << 30, 1);

    @Test
    void letsOneNodeReadAtATime(@EtcdBinary EtcdProcess etcd) throws Exception {
        var source = new KeepSource(
                List.of(Endpoint.parse(etcd.clientUrl(), Endpoint.Scheme.HTTP)), ConnectionOptions.DEFAULTS);
        try (ExecutorService other = Executors.newSingleThreadExecutor();
                var second = new SnapshotLock(source)) {
            Future<Boolean> acquired;
            try (var first = new SnapshotLock(source)) {
                first.acquire(STATE);
                acquired = other.submit(() -> {
                    second.acquire(STATE);
                    return true;
                });
                assertThatThrownBy(() -> acquired.get(2, TimeUnit.SECONDS)).isInstanceOf(TimeoutException.class);
            }
            acquired.get(1, TimeUnit.MINUTES);
            assertThat(etcd.api().leases().ids()).containsExactly(SnapshotLock.LEASE_ID);
        }
        assertThat(etcd.api().leases().ids()).isEmpty();
    }
}
