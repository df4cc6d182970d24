package dev.rekindle.controller.restore.steps;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rekindle.api.restore.InjectionWay;
import dev.rekindle.api.restore.PodRole;
import dev.rekindle.api.restore.PreflightReport;
import dev.rekindle.api.restore.RestorePhase;
import dev.rekindle.api.restore.Role;
import dev.rekindle.controller.restore.state.PodWatches;
import dev.rekindle.controller.restore.state.RestoreStatusDraft;
import dev.rekindle.controller.restore.state.RestoreStatusStore;
import dev.rekindle.testing.Await;
import dev.rekindle.testing.EtcdCluster;
import dev.rekindle.testing.EtcdVersion;
import dev.rekindle.testing.kubernetes.ApiServer;
import dev.rekindle.testing.kubernetes.KubernetesApi;
import dev.rekindle.testing.kubernetes.TestNamespace;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Members of a cluster of three are protected for as long as they have a quorum. */
@ApiServer
class TrialQuorumIT {
    private static final String FAILED = """
            {terminated: {exitCode: 255, reason: Error, message: "exec /jre/bin/java: exec format error"}}""";

    private EtcdCluster etcd;
    private OrderedReadyFixture fixture;
    private PodWatches watches;

    @BeforeEach
    void prepare(KubernetesApi api, TestNamespace namespace, @TempDir Path data) {
        etcd = EtcdCluster.start(EtcdVersion.V3_6, 3, data);
        etcd.member(0).api().put("key", "value");
        fixture = new OrderedReadyFixture(InstalledApi.complete(api, namespace), etcd).runsOnNodes();
        fixture.pinned();
        watches = new PodWatches(fixture.installed().controller(), (where, name) -> {});
    }

    @AfterEach
    void end() {
        watches.close();
        etcd.close();
    }

    @Test
    void triesEachRespondingNodeAndProtectsTwoOfThree() throws InterruptedException {
        etcd.member(2).stop();
        advance();
        assertThat(node().tasks()).containsExactly("Trial --ticket-dir", "Trial --ticket-dir");

        node().trialsShow(FAILED);
        advance();

        assertThat(fixture.status().phase()).as("%s", fixture.status()).isEqualTo(RestorePhase.FAILED);
        assertThat(fixture.status().message())
                .contains("exec format error", "not built for the processor of this node", "was not touched");
        assertThat(fixture.injections()).isEmpty();
    }

    @Test
    void continuesWithoutQuorum() throws InterruptedException {
        etcd.member(1).stop();
        etcd.member(2).stop();
        Await.until(
                "the last member to know no leader",
                Duration.ofMinutes(1),
                () -> etcd.member(0).api().maintenance().status().leader() == 0);
        advance();
        assertThat(node().tasks()).as("no download").containsExactly("Trial --data-dir");

        node().trialsShow(FAILED);
        advance();

        assertThat(fixture.injections()).hasSize(1);
        assertThat(TrialIT.warnings(fixture.status()))
                .singleElement()
                .asString()
                .contains("no quorum to protect", "exec format error");
        assertThat(node().trials()).isEmpty();
    }

    @Test
    void stopsWaitingForDownloadIfQuorumIsLost() throws InterruptedException {
        advance();
        etcd.member(1).stop();
        etcd.member(2).stop();

        advance();

        assertThat(fixture.injections()).hasSize(1);
        assertThat(TrialIT.warnings(fixture.status()))
                .singleElement()
                .asString()
                .contains("lost its quorum");
    }

    @Test
    void joinersDownloadNothing() throws InterruptedException {
        RestoreStatusDraft draft = RestoreStatusDraft.of(fixture.restore(), Clock.systemUTC());
        List<PodRole> roles = List.of(
                new PodRole("etcd-0", Role.SEED),
                new PodRole("etcd-1", Role.JOINER),
                new PodRole("etcd-2", Role.JOINER));
        draft.status().preflight(new PreflightReport(null, true, List.of(), List.of(), roles, InjectionWay.ADMISSION));
        new RestoreStatusStore(fixture.installed().controller()).write(fixture.restore(), draft);

        advance();

        assertThat(node().tasks())
                .containsExactlyInAnyOrder("Trial --ticket-dir", "Trial --data-dir", "Trial --data-dir");
    }

    private SimulatedNode node() {
        return new SimulatedNode(
                fixture.installed().admin(), fixture.installed().namespace());
    }

    private void advance() throws InterruptedException {
        fixture.controller(fixture.installed().controller(), watches).advance(fixture.restore());
    }
}
