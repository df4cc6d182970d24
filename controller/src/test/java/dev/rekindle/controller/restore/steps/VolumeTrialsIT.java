package dev.rekindle.controller.restore.steps;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rekindle.api.Reason;
import dev.rekindle.api.restore.RestorePhase;
import dev.rekindle.controller.restore.state.PodWatches;
import dev.rekindle.controller.restore.state.RestoreStatusDraft;
import dev.rekindle.testing.Core;
import dev.rekindle.testing.EtcdProcess;
import dev.rekindle.testing.EtcdVersion;
import dev.rekindle.testing.kubernetes.ApiServer;
import dev.rekindle.testing.kubernetes.KubernetesApi;
import dev.rekindle.testing.kubernetes.TestNamespace;
import java.time.Clock;
import java.time.Duration;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/**
 * An in-place restore does not stop a running etcd whose volume lacks space for the snapshot. It continues if the
 * volume cannot be measured.
 */
@ApiServer
class VolumeTrialsIT {
    private static final String TOO_LITTLE = """
            {"terminated": {"exitCode": 0, "reason": "Completed", "message": "{\\"freeBytes\\":1500,\\"reservedBytes\\":1000,\\"kept\\":[\
            {\\"name\\":\\"archive-old\\",\\"bytes\\":600},{\\"name\\":\\"archive-new\\",\\"bytes\\":600}]}"}}""";

    private EtcdProcess etcd;
    private SingleMemberFixture fixture;
    private PodWatches watches;

    @BeforeEach
    void prepare(KubernetesApi api, TestNamespace namespace) {
        etcd = EtcdProcess.of(EtcdVersion.V3_6).start();
        fixture = new SingleMemberFixture(InstalledApi.complete(api, namespace), etcd);
        watches = new PodWatches(fixture.installed().controller(), (where, name) -> {});
    }

    @AfterEach
    void end() {
        watches.close();
        etcd.close();
    }

    @Core
    @Test
    void failsBeforeDeletingOldPodIfVolumeIsTooSmall() throws InterruptedException {
        String old = triesTheSnapshot(false);
        assertThat(fixture.node().trials()).hasSize(2);
        assertThat(fixture.injection()).isEmpty();

        fixture.node().trialsShow(TOO_LITTLE);
        advance(Duration.ZERO);

        assertThat(fixture.status().phase()).as("%s", fixture.status()).isEqualTo(RestorePhase.FAILED);
        assertThat(RestoreStatusDraft.of(fixture.restore(), Clock.systemUTC()).reason())
                .isEqualTo(Reason.NO_SPACE);
        assertThat(fixture.status().message())
                .contains(
                        "PersistentVolumeClaim/data-etcd-0 has too little space",
                        "needs 2.1 kB, and 1.5 kB are free",
                        "at least 1Mi",
                        "600 B of old data",
                        "debug -i etcd-0",
                        " rm -r /proc/1/root/var/lib/etcd/data/.rekindle/archive-old)",
                        "was not touched");
        assertThat(fixture.pod().orElseThrow().getMetadata())
                .satisfies(pod -> assertThat(pod.getUid()).isEqualTo(old))
                .satisfies(pod -> assertThat(pod.getDeletionTimestamp()).isNull());
        assertThat(fixture.injection()).isEmpty();
        assertThat(fixture.node().trials()).isEmpty();
    }

    /** Some drivers refuse a second mount. */
    @Test
    void warnsIfVolumeIsNotMountedWithinAMinute() throws InterruptedException {
        triesTheSnapshot(false);
        fixture.node().trialsShow("{waiting: {reason: ContainerCreating}}");
        advance(Duration.ofSeconds(50));
        assertThat(fixture.injection()).isEmpty();

        advance(Duration.ofSeconds(61));

        assertWarned("did not finish in time");
    }

    @Test
    void warnsIfVolumeIsExclusive() throws InterruptedException {
        triesTheSnapshot(true);

        assertWarned("ReadWriteOncePod");
    }

    private void assertWarned(String why) {
        assertThat(fixture.injection()).isPresent();
        assertThat(fixture.node().trials()).isEmpty();
        assertThat(TrialIT.warnings(fixture.status()))
                .singleElement()
                .asString()
                .contains("could not check the space for the snapshot on PersistentVolumeClaim/data-etcd-0", why);
    }

    /** Runs until the snapshot is verified without being staged, and returns the etcd pod's UID. */
    private String triesTheSnapshot(boolean exclusive) throws InterruptedException {
        fixture.runsOnNodeWithClaim(exclusive);
        fixture.pinned();
        String uid = fixture.pod().orElseThrow().getMetadata().getUid();
        advance(Duration.ZERO);
        assertThat(fixture.node().trials()).hasSize(1);
        fixture.node().trialsShow("{terminated: {exitCode: 0, message: '{\"staged\":false}'}}");
        advance(Duration.ZERO);
        return uid;
    }

    /** Reconciles once, with the clock advanced by {@code later}. */
    private void advance(Duration later) throws InterruptedException {
        fixture.controller(fixture.installed().controller(), watches, Clock.offset(Clock.systemUTC(), later))
                .advance(fixture.restore());
    }
}
