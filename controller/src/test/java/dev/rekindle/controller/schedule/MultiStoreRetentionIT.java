package dev.rekindle.controller.schedule;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rekindle.api.backup.BackupPhase;
import dev.rekindle.api.backup.CopyReport;
import dev.rekindle.api.destination.EtcdBackupDestination;
import dev.rekindle.api.schedule.RetentionAction;
import dev.rekindle.api.schedule.RetentionReport;
import dev.rekindle.testing.Core;
import dev.rekindle.testing.EtcdProcess;
import dev.rekindle.testing.EtcdVersion;
import dev.rekindle.testing.kubernetes.ApiServer;
import dev.rekindle.testing.kubernetes.KubernetesApi;
import dev.rekindle.testing.kubernetes.TestNamespace;
import dev.rekindle.testing.store.ObjectStore;
import dev.rekindle.testing.store.S3Bucket;
import dev.rekindle.testing.store.StoreServer;
import io.fabric8.kubernetes.client.dsl.base.PatchContext;
import io.fabric8.kubernetes.client.dsl.base.PatchType;
import java.time.Duration;
import java.util.Objects;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Tests retention across several stores, one of which is unreachable. */
@ApiServer
class MultiStoreRetentionIT {
    private static final Duration SOON = Duration.ofMinutes(2);

    private EtcdProcess etcd;
    private ScheduleFixture fixture;

    @BeforeEach
    void start(KubernetesApi api, TestNamespace namespace) {
        etcd = EtcdProcess.of(EtcdVersion.V3_6).start();
        fixture = new ScheduleFixture(api, namespace);
        fixture.takeBackups();
    }

    @AfterEach
    void end() {
        fixture.close();
        etcd.close();
    }

    @Test
    void deletedDestinationHoldsOnlyItsOwnBackups(@ObjectStore(StoreServer.MINIO) S3Bucket bucket) {
        String former = fixture.site.destination(bucket);
        String present = fixture.site.destination(bucket);
        fixture.create(former, etcd.clientUrl(), "retention: {keepLast: 1, minAge: 0s}");
        takes(1);
        fixture.change("{\"spec\": {\"template\": {\"destination\": {\"name\": \"" + present + "\"}}}}");
        takes(2);
        fixture.site
                .client()
                .resources(EtcdBackupDestination.class)
                .withName(former)
                .delete();

        takes(3);
        takes(4);

        fixture.site.awaitGone(fixture.name(2), SOON);
        assertThat(fixture.names()).containsExactly(fixture.name(1), fixture.name(3), fixture.name(4));
        assertThat(report().notes())
                .anySatisfy(note -> assertThat(note)
                        .startsWith("nothing is deleted from destination " + former + ", which cannot be listed: "));
    }

    /** Deleting a backup deletes its copies, and no newer backup has one. */
    @Test
    void keepsNewestCopyWhileNewCopiesFail(@ObjectStore(StoreServer.MINIO) S3Bucket bucket) {
        String first = fixture.site.destination(bucket);
        var elsewhere = new S3Bucket(bucket.server(), bucket.name() + "-elsewhere");
        elsewhere.server().requests().createBucket(elsewhere.name());
        String second = fixture.site.destination(elsewhere);
        fixture.create(first, etcd.clientUrl(), "retention: {keepLast: 1, minAge: 0s}");
        fixture.change("{\"spec\": {\"template\": {\"copies\": [\"" + second + "\"]}}}");
        takes(1);
        fixture.site.await(
                fixture.name(1),
                "copied",
                status -> status.copies().stream().map(CopyReport::phase).allMatch(BackupPhase.COMPLETED::equals));
        fixture.site
                .client()
                .resources(EtcdBackupDestination.class)
                .withName(second)
                .patch(
                        PatchContext.of(PatchType.JSON_MERGE),
                        "{\"spec\": {\"s3\": {\"endpoint\": \"http://127.0.0.1:1\"}}}");

        for (int hour = 2; hour <= 5; hour++) {
            takes(hour);
        }

        assertThat(report().decisions()).anySatisfy(one -> {
            assertThat(one.backup()).isEqualTo(fixture.name(1));
            assertThat(one.action()).isEqualTo(RetentionAction.KEEP);
            assertThat(one.reason()).contains("the newest backup with a copy in destination " + second);
        });
        assertThat(fixture.site.get(fixture.name(1)).getMetadata().getDeletionTimestamp())
                .isNull();
    }

    @Core
    @Test
    void keepsTheOnlyCopiedBackupBeyondKeepLast(
            @ObjectStore(StoreServer.MINIO) S3Bucket bucket, @ObjectStore(StoreServer.MINIO) S3Bucket elsewhere) {
        String second = fixture.site.destination(elsewhere);
        fixture.create(fixture.site.destination(bucket), etcd.clientUrl(), "retention: {keepLast: 1, minAge: 0s}");
        fixture.change("{\"spec\": {\"template\": {\"copies\": [\"" + second + "\"]}}}");
        takes(1);
        fixture.site.await(
                fixture.name(1), "copied", status -> status.copies().stream().anyMatch(copy -> copy.object() != null));
        fixture.site
                .client()
                .resources(EtcdBackupDestination.class)
                .withName(second)
                .delete();

        takes(2);

        assertThat(report().decisions())
                .contains(new RetentionReport.Decided(
                        fixture.name(1),
                        RetentionAction.KEEP,
                        "the newest backup with a copy in destination " + second));
    }

    private void takes(int hour) {
        fixture.moveClockTo(hour, 0);
        fixture.reconcile();
        fixture.site.await(fixture.name(hour), "complete", status -> status.phase() == BackupPhase.COMPLETED);
        fixture.reconcile();
    }

    private RetentionReport report() {
        return Objects.requireNonNull(fixture.status().retention());
    }
}
