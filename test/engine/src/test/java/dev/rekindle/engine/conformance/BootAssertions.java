package dev.rekindle.engine.conformance;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.rekindle.engine.SourceSnapshot;
import dev.rekindle.testing.BboltCli;
import dev.rekindle.testing.EtcdApi;
import dev.rekindle.testing.EtcdApiException;
import dev.rekindle.testing.EtcdCluster;
import dev.rekindle.testing.EtcdMember;
import dev.rekindle.testing.EtcdProcess;
import dev.rekindle.testing.Etcdutl;
import dev.rekindle.testing.PreparedSnapshot;
import dev.rekindle.testing.SnapshotShape;
import java.nio.file.Path;
import java.time.Duration;

/** Asserts that a real etcd on restored data has all keys and works normally. */
record BootAssertions(PreparedSnapshot snapshot) {
    private static final Duration LEASE = Duration.ofMinutes(5);

    /** Checks one member: data, lease, put, defragmentation, restart and a new snapshot. */
    void assertWorks(EtcdProcess etcd, Path work) {
        disableAuth(etcd.api());
        assertHolds(etcd);
        assertWrites(etcd);
        etcd.api().maintenance().defragment();
        etcd.restart();
        assertThat(etcd.api().get("after the restore")).isPresent();

        var again = work.resolve("again.db");
        etcd.etcdctl().snapshotSave(again);
        BboltCli.check(again);
        assertThat(Etcdutl.of(snapshot.version()).snapshotStatus(again).revision())
                .isEqualTo(etcd.api().revision());
    }

    /** Checks a cluster: data on every member, replication and membership. */
    void assertWorks(EtcdCluster cluster) {
        disableAuth(cluster.member(0).api());
        cluster.members().forEach(this::assertHolds);
        assertWrites(cluster.member(0));
        for (var etcd : cluster.members()) {
            assertThat(etcd.api().get("after the restore"))
                    .as("what %s reads", etcd)
                    .isPresent();
            assertThat(etcd.api().members().list())
                    .extracting(EtcdMember::name)
                    .containsExactlyInAnyOrderElementsOf(cluster.members().stream()
                            .map(member -> member.plan().name())
                            .toList());
        }
    }

    private void assertHolds(EtcdProcess etcd) {
        SourceSnapshot.of(snapshot).assertHeldBy(etcd);
        assertThat(etcd.api().leases().ids())
                .containsExactlyInAnyOrderElementsOf(snapshot.expected().leases());
        assertThat(etcd.api().maintenance().alarms()).isEmpty();
    }

    private static void assertWrites(EtcdProcess etcd) {
        var api = etcd.api();
        long before = api.revision();
        api.leases().revoke(api.leases().grant(LEASE));
        assertThat(api.put("after the restore", "written")).isEqualTo(before + 1);
    }

    /** Checks that authentication was restored, then disables it for the remaining checks. */
    private void disableAuth(EtcdApi api) {
        if (snapshot.shape() == SnapshotShape.AUTH) {
            assertThatThrownBy(() -> api.get("anything")).isInstanceOf(EtcdApiException.class);
            api.auth().login("root", SnapshotShape.ROOT_PASSWORD);
            api.auth().disable();
        }
    }
}
