package dev.rekindle.controller.node;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rekindle.api.schedule.EtcdBackupSchedule;
import dev.rekindle.api.schedule.EtcdBackupScheduleSpec;
import dev.rekindle.api.schedule.EtcdBackupScheduleStatus;
import dev.rekindle.api.schedule.NodeStanding;
import dev.rekindle.api.schema.Formats;
import dev.rekindle.backup.keep.KeepReport;
import dev.rekindle.backup.keep.KeptDrills;
import dev.rekindle.backup.recorder.LogStatus;
import dev.rekindle.repository.log.RestoreWindow;
import io.fabric8.kubernetes.api.model.Node;
import io.fabric8.kubernetes.api.model.NodeBuilder;
import io.fabric8.kubernetes.client.utils.Serialization;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class NodeStatusTest {
    private static final Instant START = Instant.parse("2026-11-27T03:00:00Z");

    @ParameterizedTest
    @ValueSource(strings = {"m1", "ip-10-100-200-250.ap-southeast-2.compute.internal.example", "M_1 größe.", "a..b"})
    void derivesValidAndDistinctNames(String node) {
        assertThat(NodeDisk.resourceName(node + "-backup-20261127T030000Z"))
                .matches(Formats.DNS_NAME)
                .hasSizeLessThanOrEqualTo(63)
                .contains("20261127t030000z")
                .isNotEqualTo(NodeDisk.resourceName("x" + node + "-backup-20261127T030000Z"));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            1  | 0  | 0 of 2 nodes
            3  | 0  | m1: a backup has been due since 2026-11-27T03:00:00Z
            3  | 60 | 0 of 2 nodes
            6  | 60 | m2: the node has not reported since 2026-11-27T03:00:00Z
            63 | 60 | m1: a backup has been due
            """)
    void reportsOverdueAndSilentNodes(int minute, int runningUntil, String message) {
        EtcdBackupSchedule schedule = Serialization.unmarshal("""
                metadata: {generation: 1, creationTimestamp: '%s'}
                spec: {schedule: '@hourly', template: {source: {controlPlane: {}}, destination: {name: node}}}
                """.formatted(START), EtcdBackupSchedule.class);
        List<Node> nodes = Stream.of("m1", "m2")
                .map(name -> new NodeBuilder()
                        .withNewMetadata()
                        .withName(name)
                        .withCreationTimestamp(START.toString())
                        .endMetadata()
                        .build())
                .toList();
        KeepReport report = KeepReport.NONE
                .withDue(Optional.of(START))
                .withRunningUntil(Optional.of(START.plus(Duration.ofMinutes(runningUntil))));
        Instant now = START.plus(Duration.ofMinutes(minute));
        var disk = new NodeDisk("m1", List.of(), report, KeptDrills.NONE, 0);

        EtcdBackupScheduleStatus status = new ScheduleSummary(
                        schedule, new ApiState(nodes, Optional.of(schedule), List.of()), now)
                .with(
                        "m1",
                        before -> new OwnStanding(disk, List.of(), disk::nameOf, Optional.empty(), 1, START, now)
                                .after(before, schedule.getSpec()));

        assertThat(status.message()).startsWith(message);
    }

    @Test
    void reportsRecordingOnceAMinuteAndNoticesADeadRecorder() {
        EtcdBackupScheduleSpec spec = Serialization.unmarshal(
                        "{\"spec\": {\"schedule\": \"@hourly\", \"continuous\": {}}}", EtcdBackupSchedule.class)
                .getSpec();
        NodeStanding first =
                recording(0, 0).after(NodeStandingBuilder.builder().name("m1").build(), spec);

        assertThat(first)
                .extracting("continuous.recording", "continuous.window")
                .containsExactly(true, "2d");
        assertThat(recording(30, 30).after(first, spec)).isEqualTo(first);
        assertThat(recording(45, 55).after(first, spec))
                .extracting("continuous.reportTime", "continuous.lagSeconds")
                .containsExactly(START.plusSeconds(45), 0L);
        assertThat(recording(0, 90).after(first, spec))
                .extracting("continuous.recording", "continuous.lagSeconds")
                .containsExactly(false, 90L);
    }

    @Test
    void showsWalGapAtOnceAndNotAsAProblem() {
        EtcdBackupScheduleSpec spec = Serialization.unmarshal(
                        "{\"spec\": {\"schedule\": \"@hourly\"}}", EtcdBackupSchedule.class)
                .getSpec();
        NodeStanding first = reporting(KeepReport.NONE)
                .after(NodeStandingBuilder.builder().name("m1").build(), spec);

        NodeStanding gap =
                reporting(KeepReport.NONE.withWalGap(Optional.of("a gap"))).after(first, spec);

        assertThat(gap.walGap()).isEqualTo("a gap");
        assertThat(gap.problem()).isNull();
        assertThat(reporting(KeepReport.NONE).after(gap, spec).walGap()).isNull();
    }

    private static OwnStanding reporting(KeepReport report) {
        var disk = new NodeDisk("m1", List.of(), report, KeptDrills.NONE, 0);
        return new OwnStanding(disk, List.of(), disk::nameOf, Optional.empty(), 1, START, START);
    }

    private static OwnStanding recording(int reportedSecond, int second) {
        Optional<Instant> time = Optional.of(START.plusSeconds(reportedSecond));
        var status = new LogStatus(true, Optional.empty(), time, RestoreWindow.EMPTY, OptionalLong.empty(), List.of());
        var disk = new NodeDisk(
                "m1",
                List.of(),
                KeepReport.NONE.withContinuous(Optional.of(status)).withContinuousTime(time),
                KeptDrills.NONE,
                0);
        return new OwnStanding(disk, List.of(), disk::nameOf, Optional.empty(), 1, START, START.plusSeconds(second));
    }
}
