package dev.rekindle.controller.metrics;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rekindle.api.backup.EtcdBackup;
import dev.rekindle.api.schedule.EtcdBackupSchedule;
import dev.rekindle.common.names.MetadataKeys;
import dev.rekindle.controller.kube.InformerCaches;
import io.fabric8.kubernetes.client.utils.Serialization;
import java.time.Instant;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** The metrics of control-plane nodes and of single resources. */
class NodeMetricsTest {
    private final InformerCaches watches = InformerCaches.create();
    private final ControllerMetrics metrics = new ControllerMetrics("1.2.3", Instant.EPOCH, watches);

    @BeforeEach
    void addControlPlane() {
        watches.schedules().store().put("control-plane", Serialization.unmarshal("""
                apiVersion: rekindle.dev/v1alpha1
                kind: EtcdBackupSchedule
                metadata: {name: control-plane, namespace: rekindle-nodes, uid: u, creationTimestamp: "2026-11-27T00:00:00Z"}
                spec: {schedule: "17 * * * *", template: {source: {controlPlane: {}}, destination: {name: node}, copies: [offsite]}}
                status:
                  nodes:
                  - {name: m1, reportTime: "2026-11-27T09:00:00Z", completed: 2, failures: 3, missedRuns: 4, freeBytes: 5,
                     lastSuccess: {backup: b, scheduledTime: "2026-11-27T04:00:00Z", completionTime: "2026-11-27T04:01:00Z"},
                     copies: [{destination: offsite, lastCopied: "2026-11-27T02:01:00Z"}]}
                  - {name: m2, problem: it has never reported}
                """, EtcdBackupSchedule.class));
        put(mirrored(4, "08:00"));
        put(mirrored(3, "08:01"));
    }

    @AfterEach
    void close() {
        metrics.close();
    }

    @Test
    void reportsEachNode() {
        Scrape scrape = scrape();

        Map.of(
                        Metric.NODE_REPORTED,
                        at("09:00"),
                        Metric.NODE_PROBLEM,
                        0.0,
                        Metric.NODE_LAST_SUCCESS,
                        at("04:01"),
                        Metric.NODE_LAST_COPIED,
                        at("02:01"),
                        Metric.NODE_LAST_SIZE,
                        4000.0,
                        Metric.NODE_LAST_DURATION,
                        2.5,
                        Metric.NODE_CERTIFICATES,
                        at("14:00"),
                        Metric.NODE_BACKUPS,
                        2.0,
                        Metric.NODE_FAILURES,
                        3.0,
                        Metric.NODE_MISSED,
                        4.0)
                .forEach((metric, value) -> assertThat(scrape.value(metric, "node=m1"))
                        .as("%s", metric)
                        .isEqualTo(value));
        assertThat(scrape.value(Metric.NODE_FREE)).isEqualTo(5);
        assertThat(scrape.value(Metric.NODE_PROBLEM, "node=m2")).isEqualTo(1);
        assertThat(scrape.value(Metric.NODE_REPORTED, "node=m2")).isEqualTo(at("00:00"));
        assertThat(scrape.value(Metric.NODE_LAST_COPIED, "node=m2")).isEqualTo(at("00:00"));
        assertThat(scrape.of(Metric.NODE_CERTIFICATES, "node=m2")).isEmpty();
    }

    @Test
    void scheduleAndDestinationMetricsFitMirroredBackups() {
        watches.destinations().store().put("node", MetricFixtures.destination("node", "", "{}"));
        Scrape scrape = scrape();

        assertThat(scrape.value(Metric.LAST_SIZE, "cluster=control-plane")).isEqualTo(4000);
        assertThat(scrape.value(Metric.LAST_COPIED)).isEqualTo(at("02:01"));
        assertThat(scrape.value(Metric.OBJECTS, "destination=node")).isZero();
    }

    @Test
    void countsNewBackupsButNotOldFiles() {
        var created = new EtcdBackup();
        watches.backups().notifyListeners(created, mirrored(3, "08:00"));
        watches.backups().notifyListeners(created, mirrored(8, "08:02"));

        assertThat(scrape().value(Metric.BACKUPS_ENDED, "result=success")).isEqualTo(1);
    }

    @Test
    void describesEachBackup() {
        Scrape scrape = scrape();
        String backup = "backup=m1-4";

        assertThat(scrape.of(Metric.BACKUP_INFO, backup, "node=m1", "storage=Local", "schedule=control-plane"))
                .hasSize(1);
        assertThat(scrape.of(Metric.BACKUP_LABELS, backup, "label_a_team=x")).hasSize(1);
        assertThat(scrape.of(Metric.BACKUP_STATUS, backup, "phase=Completed")).hasSize(1);
        assertThat(scrape.value(Metric.BACKUP_START, backup)).isEqualTo(at("04:00"));
        assertThat(scrape.value(Metric.BACKUP_COMPLETION, backup)).isEqualTo(at("04:01"));
        assertThat(scrape.value(Metric.BACKUP_SIZE, backup)).isEqualTo(630);
    }

    @Test
    void describesEachSchedule() {
        EtcdBackupSchedule schedule = MetricFixtures.schedule("nightly", "", "{}");
        schedule.getMetadata().setLabels(Map.of(MetadataKeys.POLICY_LABEL, "default", "team", "a"));
        watches.schedules().store().put("nightly", schedule);
        watches.destinations().store().put("offsite", MetricFixtures.destination("offsite", "", "{}"));
        put(MetricFixtures.backup("nightly", 1, "null"));
        Scrape scrape = scrape();

        assertThat(scrape.of(Metric.SCHEDULE_INFO, "cron=0 * * * *", "storage=PVC", "policy=default"))
                .hasSize(1);
        assertThat(scrape.of(Metric.SCHEDULE_LABELS, "label_team=a")).hasSize(1);
        assertThat(scrape.of(Metric.BACKUP_INFO, "storage=PVC", "policy=default"))
                .hasSize(1);
    }

    @Test
    void limitsBackupsAndLabelsWithoutCrowdingOutANamespace() {
        EtcdBackup newer = MetricFixtures.complete("one", 9, "Passed");
        "abcdefghijkl".chars().forEach(letter -> newer.getMetadata().getLabels().put(Character.toString(letter), "x"));
        for (int i = 0; i < ResourceSamples.MAX_BACKUPS; i++) {
            put(MetricFixtures.named(newer, new EtcdBackup(), "s" + i));
        }
        Scrape scrape = scrape();

        assertThat(scrape.value(Metric.BACKUPS_OMITTED)).isEqualTo(2);
        assertThat(scrape.of(Metric.BACKUP_INFO, "node=m1")).hasSize(2);
        assertThat(scrape.of(Metric.BACKUP_LABELS))
                .hasSize(ResourceSamples.MAX_BACKUPS)
                .allMatch(one -> one.labels().size() <= 2 + ResourceSamples.MAX_LABELS);
    }

    private static EtcdBackup mirrored(int hour, String created) {
        return Serialization.unmarshal("""
                apiVersion: rekindle.dev/v1alpha1
                kind: EtcdBackup
                metadata: {name: m1-%1$d, namespace: rekindle-nodes, uid: m1-%1$d, creationTimestamp: "2026-11-27T%2$s:00Z",
                  labels: {rekindle.dev/schedule: control-plane, a.team: x, a/team: z}}
                spec: {source: {controlPlane: {nodeName: m1}}, destination: {name: node}}
                status: {phase: Completed, terminal: true, startTime: "2026-11-27T0%1$d:00:00Z", completionTime: "2026-11-27T0%1$d:01:00Z",
                  object: {destination: node, key: a.db, size: 600, sha256: "00"}, timings: {totalMilliseconds: 2500},
                  snapshot: {size: %1$d000, sha256: "00", revision: 1, totalKeys: 1},
                  node: {name: m1, certificatesExpire: "2026-11-27T1%1$d:00:00Z", files: [{path: a, size: 600}, {path: b, size: 30}]}}
                """.formatted(hour, created), EtcdBackup.class);
    }

    private void put(EtcdBackup backup) {
        watches.backups().store().put(backup.getMetadata().getName(), backup);
    }

    private Scrape scrape() {
        return Scrape.of(metrics.scrape(true));
    }

    private static double at(String time) {
        return Instant.parse("2026-11-27T" + time + ":00Z").getEpochSecond();
    }
}
