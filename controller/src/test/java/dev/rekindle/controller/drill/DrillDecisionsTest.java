package dev.rekindle.controller.drill;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rekindle.api.backup.SnapshotReport;
import dev.rekindle.api.drill.DrillResult;
import dev.rekindle.api.drill.DrillRun;
import dev.rekindle.api.drill.EtcdRestoreDrill;
import dev.rekindle.api.drill.EtcdRestoreDrillStatus;
import dev.rekindle.controller.restore.state.DrillRunBuilder;
import dev.rekindle.controller.status.Conditions;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.client.utils.Serialization;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.Collections;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class DrillDecisionsTest {
    private static final Instant START = Instant.parse("2026-11-27T03:00:00Z");
    private static final Instant NOW = START.plusSeconds(180);
    private static final DrillRun RUN =
            DrillRunBuilder.builder().startTime(START).dataAtRiskSeconds(7201L).build();
    private static final String RESTORED = """
        initContainerStatuses: [{name: restore-localize, state: {terminated: {exitCode: 0, finishedAt: '2026-11-27T03:00:05Z',
          message: '{"elapsedMs":2000,"restoredHashKv":{"hash":"0000000a","revision":7,"compactRevision":-1}}'}}}],
        """;

    @Test
    void namespacesTakeTurnsAlsoAfterRestartOrDeletion() {
        EtcdRestoreDrill ran = finished(drill("a", "ran", ""), checked(10, 41));
        EtcdRestoreDrill second = drill("a", "first", "");
        EtcdRestoreDrill other = drill("b", "second", "");
        var queue = new DrillQueue();
        assertThat(queue.next(List.of(ran, second, other, drill("c", "off", "suspend: true")), NOW))
                .containsExactly(other, second);
        assertThat(queue.next(List.of(second, other), NOW)).containsExactly(other, second);
        other.setStatus(new DrillStatuses(other, NOW).running("").active(RUN).build());
        assertThat(new DrillQueue().next(List.of(second, other), NOW)).isEmpty();
    }

    @Test
    void followsScheduleAndKeepsLastSuccess() {
        EtcdRestoreDrill drill = drill("a", "daily", "schedule: '0 6 * * *', timeZone: Europe/Berlin");
        assertThat(drill.getStatus().nextScheduleTime()).isEqualTo(START);
        EtcdRestoreDrillStatus status = finished(
                        finished(finished(drill, checked(10, 9)), checked(10, 41)), checked(11, 5))
                .getStatus();
        assertThat(status)
                .extracting("passed", "failed", "backIn", "atRisk", "nextScheduleTime")
                .containsExactly(2L, 1L, "41s", "2h1m", START.plusSeconds(7200));
        assertThat(status.history()).extracting("recoveryMilliseconds").containsExactly(9000L);
        assertThat(Conditions.active(status.conditions()).orElseThrow())
                .extracting("type", "reason")
                .containsExactly("Stalled", "ProofFailed");
        assertThat(drill("a", "never", "schedule: '0 0 31 2 *'").getStatus().conditions())
                .allMatch(one -> one.reason().equals("ScheduleInvalid"));
    }

    @Test
    void boundsRecoveryTimeIfNodesClockIsWrong() {
        assertThat(checked(10, -3600).recoveryMilliseconds()).isEqualTo(2000);
        assertThat(checked(10, 3600).recoveryMilliseconds()).isEqualTo(180_000);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        NoSpace | phase: Failed, reason: Evicted, message: low on ephemeral-storage
        Evicted | phase: Failed, reason: Evicted, message: low on memory
        DeadlineExceeded | phase: Failed, reason: DeadlineExceeded
        PodUnschedulable | conditions: [{type: PodScheduled, status: "False", reason: Unschedulable}]
        ImagePullFailed | initContainerStatuses: [{name: restore-localize, state: {waiting: {reason: ErrImagePull}}}]
        | initContainerStatuses: [{name: restore-localize, state: {waiting: {reason: PodInitializing}}}]
        ImagePullFailed | containerStatuses: [{name: etcd, state: {waiting: {reason: ImagePullBackOff}}}]
        BootFailed | containerStatuses: [{name: etcd, state: {terminated: {exitCode: 2, message: panic}}}]
        OutOfMemory | containerStatuses: [{name: etcd, state: {terminated: {exitCode: 137, reason: OOMKilled}}}]
        ImageWithoutEtcd | containerStatuses: [{name: etcd, state: {terminated: {exitCode: 128, message: executable file not found in $PATH}}}]
        Internal | containerStatuses: [{name: check, state: {terminated: {exitCode: 0, message: "{}"}}}]
        | containerStatuses: [{name: check, state: {running: {}}}]
        """)
    void givesEachFailureItsReason(String reason, String status) {
        assertThat(observe((status.startsWith("container") ? RESTORED : "") + status)
                        .reason())
                .isEqualTo(reason);
    }

    @Test
    void readsBackupOnlyIfDamageCanExplainTheFailure() {
        assertThat(observe("initContainerStatuses: [{name: restore-localize, state: {terminated: {exitCode: 20}}}]"))
                .matches(DrillEvidence::mayBeDamaged);
        assertThat(List.of(
                        checked(10, 5),
                        checked(11, 5),
                        observe(
                                "initContainerStatuses: [{name: restore-localize, state: {waiting: {reason: ErrImagePull}}}]"),
                        observe(RESTORED + "containerStatuses: [{name: etcd, state: {terminated: {exitCode: 2}}}]")))
                .noneMatch(DrillEvidence::mayBeDamaged);
    }

    @Test
    void longestReportFitsTerminationMessage() {
        var step = new DrillRun.Step("鍵".repeat(512), DrillResult.FAILED, 1_000_000L, "鍵".repeat(512));
        String json = new CheckProcess.Report(Collections.nCopies(20, step), "CheckFailed", 1L, null).json(250);
        assertThat(json.getBytes(StandardCharsets.UTF_8)).hasSizeLessThan(4096);
        assertThat(CheckProcess.Report.parse(json).orElseThrow().steps()).hasSize(20);
    }

    private static DrillRun checked(long hash, long seconds) {
        return observe(RESTORED + """
        containerStatuses: [{name: check, state: {terminated: {exitCode: 0, message: '{"steps":[
          {"name":"a","result":"Passed"},{"name":"b","result":"Passed"},{"name":"c","result":"Passed"}],
          "writtenAt":%d,"hash":{"value":%d,"revision":7,"compactRevision":-1}}'}}}]
        """.formatted(START.plusSeconds(seconds).toEpochMilli(), hash));
    }

    private static DrillRun observe(String status) {
        Pod pod = Serialization.unmarshal("""
        metadata: {name: p, creationTimestamp: '%s'}
        spec: {containers: [{name: etcd, image: etcd}]}
        status: {%s}
        """.formatted(START, status.replace('\n', ' ')), Pod.class);
        return new PodOutcome(pod, Serialization.unmarshal("revision: 7", SnapshotReport.class), RUN, NOW).observe();
    }

    private static EtcdRestoreDrill finished(EtcdRestoreDrill drill, DrillRun run) {
        return DrillStatuses.copy(drill, new DrillStatuses(drill, NOW).finished(run));
    }

    private static EtcdRestoreDrill drill(String namespace, String name, String spec) {
        EtcdRestoreDrill drill =
                Serialization.unmarshal("""
        metadata: {namespace: %s, name: '%s', uid: '%2$s', generation: 1, creationTimestamp: '%s'}
        spec: {%s}
        """.formatted(namespace, name, START, spec), EtcdRestoreDrill.class);
        return DrillStatuses.copy(drill, new DrillStatuses(drill, NOW).idle());
    }
}
