package dev.rekindle.controller.metrics;

import static dev.rekindle.controller.metrics.MetricFixtures.complete;
import static org.assertj.core.api.Assertions.assertThat;

import com.sun.management.ThreadMXBean;
import dev.rekindle.api.Reason;
import dev.rekindle.api.backup.EtcdBackup;
import dev.rekindle.api.destination.EtcdBackupDestination;
import dev.rekindle.api.policy.EtcdBackupPolicy;
import dev.rekindle.api.restore.EtcdRestore;
import dev.rekindle.api.schedule.EtcdBackupSchedule;
import dev.rekindle.controller.admission.AdmissionPolicies;
import dev.rekindle.controller.kube.InformerCaches;
import dev.rekindle.controller.kube.InformerCaches.InformerCache;
import io.fabric8.kubernetes.api.model.HasMetadata;
import java.lang.management.ManagementFactory;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

class ControllerMetricsTest {
    private static final String NIGHTLY = "schedule=nightly";
    private static final String ATTEMPT =
            "{number: %d, id: a-%1$d, startTime: \"2026-11-27T05:00:00Z\", endTime: \"2026-11-27T05:01:00Z\", reason: %s}";

    private final InformerCaches watches = InformerCaches.create();
    private final ControllerMetrics measurements =
            new ControllerMetrics("1.2.3", Instant.parse("2026-11-27T00:00:01Z"), watches);

    @AfterEach
    void close() {
        measurements.close();
    }

    @Test
    void reportsNewSchedule() {
        put(MetricFixtures.schedule("nightly", "", "{}"));

        Scrape scrape = scrape();

        assertThat(scrape.value(Metric.SCHEDULE_ENABLED, NIGHTLY, "namespace=shop", "cluster=prod"))
                .isEqualTo(1);
        assertThat(scrape.value(Metric.SCHEDULE_INTERVAL, NIGHTLY)).isEqualTo(3600);
        assertThat(scrape.value(Metric.LAST_SUCCESS, NIGHTLY)).isEqualTo(at("00:00:00"));
        assertThat(scrape.value(Metric.LAST_VERIFIED, NIGHTLY, "level=logical")).isEqualTo(at("00:00:00"));
        assertThat(scrape.value(Metric.MISSED, NIGHTLY)).isZero();
        assertThat(scrape.value(Metric.LAST_MISSED, NIGHTLY)).isZero();
        assertThat(scrape.value(Metric.GC_DELETED, NIGHTLY)).isZero();
        assertThat(scrape.value(Metric.BACKUPS_ENDED, NIGHTLY, "result=success"))
                .isZero();
        assertThat(scrape.value(Metric.BACKUPS_ENDED, NIGHTLY, "result=failure"))
                .isZero();
        assertThat(scrape.of(Metric.LAST_EXECUTION)).isEmpty();
        assertThat(scrape.of(Metric.LAST_SIZE)).isEmpty();
    }

    @Test
    void reportsScheduleStatusAndBackups() {
        put(MetricFixtures.schedule("nightly", ", suspend: true", """
                {missedRuns: 3, lastMissed: {scheduledTime: "2026-11-27T02:00:00Z", message: x}, nextScheduleTime: "2026-11-27T06:00:00Z",
                 lastSuccess: {backup: nightly-04, scheduledTime: "2026-11-27T04:00:00Z", completionTime: "2026-11-27T04:01:00Z"},
                 lastFailure: {backup: nightly-05, scheduledTime: "2026-11-27T05:00:00Z", reason: SourceUnreachable},
                 retention: {plannedTime: "2026-11-27T04:01:00Z", removed: 7, decisions: [
                   {backup: a, action: Hold, reason: locked}, {backup: b, action: Keep, reason: wanted}]}}
                """));
        put(complete("nightly", 3, "Passed"));
        put(complete("nightly", 4, "Skipped"));
        put(MetricFixtures.backup("nightly", 6, "{phase: Running}"));
        put(complete("another", 5, "Passed"));

        Scrape scrape = scrape();

        assertThat(scrape.value(Metric.SCHEDULE_ENABLED)).isZero();
        assertThat(scrape.value(Metric.SCHEDULE_NEXT)).isEqualTo(at("06:00:00"));
        assertThat(scrape.value(Metric.LAST_EXECUTION)).isZero();
        assertThat(scrape.value(Metric.LAST_SUCCESS)).isEqualTo(at("04:01:00"));
        assertThat(scrape.value(Metric.LAST_VERIFIED, "level=object")).isEqualTo(at("04:01:00"));
        assertThat(scrape.value(Metric.LAST_VERIFIED, "level=structure")).isEqualTo(at("04:01:00"));
        assertThat(scrape.value(Metric.LAST_VERIFIED, "level=logical")).isEqualTo(at("03:01:00"));
        assertThat(scrape.value(Metric.LAST_SIZE)).isEqualTo(1000);
        assertThat(scrape.value(Metric.LAST_REVISION)).isEqualTo(4);
        assertThat(scrape.value(Metric.LAST_KEYS)).isEqualTo(10);
        assertThat(scrape.value(Metric.LAST_DURATION)).isEqualTo(2.5);
        assertThat(scrape.value(Metric.MEMBERS_DIFFERING)).isEqualTo(1);
        assertThat(scrape.value(Metric.SCHEDULE_BACKUPS)).isEqualTo(2);
        assertThat(scrape.value(Metric.SCHEDULE_ACTIVE)).isEqualTo(1);
        assertThat(scrape.value(Metric.MISSED)).isEqualTo(3);
        assertThat(scrape.value(Metric.LAST_MISSED)).isEqualTo(at("02:00:00"));
        assertThat(scrape.value(Metric.GC_DELETED)).isEqualTo(7);
        assertThat(scrape.value(Metric.GC_BLOCKED)).isEqualTo(1);
        assertThat(scrape.value(Metric.BACKUPS, "phase=Completed")).isEqualTo(3);
        assertThat(scrape.value(Metric.BACKUPS, "phase=Running")).isEqualTo(1);
        assertThat(scrape.value(Metric.BACKUPS, "phase=Failed")).isZero();
    }

    @Test
    void countsCopiesByDestination() {
        put(MetricFixtures.schedule("nightly", "", "{}"));
        put(MetricFixtures.copying("copied", "[tape, minio]"));
        put(MetricFixtures.destination("offsite", "", "{}"));
        put(MetricFixtures.destination("tape", "", "{}"));
        put(
                MetricFixtures.copied(
                        3,
                        "{destination: tape, phase: Completed, attempts: 1, object: {destination: tape, key: k, size: 600, sha256: \"00\"}}"));
        put(MetricFixtures.copied(4, "{destination: tape, phase: Retrying, attempts: 2, reason: StoreUnavailable}"));

        Scrape scrape = scrape();

        assertThat(scrape.of(Metric.LAST_COPIED)).hasSize(2);
        assertThat(scrape.value(Metric.LAST_COPIED, "schedule=copied", "destination=tape"))
                .isEqualTo(at("03:01:00"));
        assertThat(scrape.value(Metric.LAST_COPIED, "schedule=copied", "destination=minio"))
                .isEqualTo(at("00:00:00"));
        assertThat(scrape.value(Metric.COPIES, "destination=tape", "phase=Completed"))
                .isEqualTo(1);
        assertThat(scrape.value(Metric.COPIES, "destination=tape", "phase=Retrying"))
                .isEqualTo(1);
        assertThat(scrape.value(Metric.COPIES, "destination=offsite", "phase=Completed"))
                .isZero();
        assertThat(scrape.value(Metric.OBJECTS, "destination=tape")).isEqualTo(1);
        assertThat(scrape.value(Metric.STORED_BYTES, "destination=tape")).isEqualTo(600);
        assertThat(scrape.value(Metric.OBJECTS, "destination=offsite")).isEqualTo(2);
    }

    /** Holds until a backup completes, even if {@code failedHistoryLimit: 0} deletes the failed run. */
    @Test
    void countsHashMismatchAsDifferingMember() {
        String failure =
                "lastFailure: {backup: a, scheduledTime: \"2026-11-27T05:00:00Z\", reason: SourceHashMismatch}";
        put(MetricFixtures.schedule("nightly", "", "{" + failure + "}"));

        assertThat(scrape().value(Metric.MEMBERS_DIFFERING)).isEqualTo(1);

        put(MetricFixtures.schedule(
                "nightly", "", "{" + failure + ", lastSuccess: {backup: b, scheduledTime: \"2026-11-27T06:00:00Z\"}}"));

        assertThat(scrape().value(Metric.MEMBERS_DIFFERING)).isZero();
    }

    @Test
    void invalidScheduleIsStalledAndHasNoInterval() {
        put(MetricFixtures.schedule("nightly", ", timeZone: Nowhere/Here", """
                {conditions: [{type: Stalled, status: "True", lastTransitionTime: "2026-11-27T00:00:00Z", reason: ScheduleInvalid, message: x}]}
                """));

        assertThat(scrape().of(Metric.SCHEDULE_INTERVAL)).isEmpty();
        assertThat(scrape().value(Metric.SCHEDULE_STALLED)).isEqualTo(1);
    }

    @Test
    void reportsDestinationProbeAndStoredBackups() {
        put(MetricFixtures.destination("offsite", "", """
                {lastProbeTime: "2026-11-27T05:00:00Z", clockSkewMilliseconds: 120,
                 conditions: [{type: Ready, status: "True", lastTransitionTime: "2026-11-27T00:00:00Z", reason: Available, message: x}],
                 findings: [{check: Put, verdict: Good}, {check: Lifecycle, verdict: Warning}, {check: ObjectLock, verdict: Unknown}]}
                """));
        put(MetricFixtures.destination("untried", "", "{}"));
        put(complete("nightly", 3, "Passed"));
        put(complete("nightly", 4, "Passed"));

        Scrape scrape = scrape();

        assertThat(scrape.value(Metric.DESTINATION_AVAILABLE, "destination=offsite"))
                .isEqualTo(1);
        assertThat(scrape.value(Metric.DESTINATION_PROBED, "destination=offsite"))
                .isEqualTo(at("05:00:00"));
        assertThat(scrape.value(Metric.DESTINATION_SKEW)).isEqualTo(0.12);
        assertThat(scrape.value(Metric.DESTINATION_CHECK, "check=Put")).isEqualTo(1);
        assertThat(scrape.value(Metric.DESTINATION_CHECK, "check=Lifecycle")).isEqualTo(0.5);
        assertThat(scrape.of(Metric.DESTINATION_CHECK, "check=ObjectLock")).isEmpty();
        assertThat(scrape.value(Metric.OBJECTS, "destination=offsite")).isEqualTo(2);
        assertThat(scrape.value(Metric.STORED_BYTES, "destination=offsite")).isEqualTo(1200);
        assertThat(scrape.value(Metric.NAMESPACE_BYTES, "destination=offsite")).isEqualTo(1200);
        assertThat(scrape.value(Metric.OLDEST)).isEqualTo(at("03:01:00"));
        assertThat(scrape.value(Metric.DESTINATION_AVAILABLE, "destination=untried"))
                .isZero();
        assertThat(scrape.value(Metric.DESTINATION_PROBED, "destination=untried"))
                .isEqualTo(at("00:00:00"));
        assertThat(scrape.value(Metric.OBJECTS, "destination=untried")).isZero();
    }

    @Test
    void reportsPolicyCounts() {
        put(MetricFixtures.policy("default", """
                {found: 9, backedUp: 5, awaited: 1, optedOut: 1, troubled: 2,
                 conditions: [{type: Reconciling, status: "True", lastTransitionTime: "2026-11-27T00:00:00Z", reason: EtcdsInTrouble, message: x}]}
                """));
        put(MetricFixtures.policy("new", "{}"));

        Scrape scrape = scrape();

        assertThat(scrape.value(Metric.POLICY_READY, "policy=default")).isZero();
        assertThat(scrape.value(Metric.POLICY_ETCDS, "policy=default", "standing=backed-up"))
                .isEqualTo(5);
        assertThat(scrape.value(Metric.POLICY_ETCDS, "policy=default", "standing=troubled"))
                .isEqualTo(2);
        assertThat(scrape.value(Metric.POLICY_ETCDS, "policy=new", "standing=backed-up"))
                .isZero();
    }

    @Test
    void reportsDiscoveryTimesOnlyIfEnabled() {
        String asked = ", discovery: {}";
        put(MetricFixtures.destination("plain", "", "{}"));
        put(MetricFixtures.destination("new", asked, "{}"));
        put(MetricFixtures.destination("whole", asked, "{discovery: {lastRunTime: \"2026-11-27T05:00:00Z\"}}"));
        put(MetricFixtures.destination(
                "broken",
                asked,
                "{discovery: {lastRunTime: \"2026-11-27T05:00:00Z\", lastFailureTime: \"2026-11-27T06:00:00Z\"}}"));

        Scrape scrape = scrape();

        assertThat(scrape.of(Metric.DISCOVERY_COMPLETED, "destination=plain")).isEmpty();
        assertThat(scrape.of(Metric.DISCOVERY_FAILED, "destination=plain")).isEmpty();
        assertThat(scrape.value(Metric.DISCOVERY_COMPLETED, "destination=new")).isEqualTo(at("00:00:00"));
        assertThat(scrape.value(Metric.DISCOVERY_FAILED, "destination=new")).isZero();
        assertThat(scrape.value(Metric.DISCOVERY_COMPLETED, "destination=whole"))
                .isEqualTo(at("05:00:00"));
        assertThat(scrape.value(Metric.DISCOVERY_FAILED, "destination=whole")).isZero();
        assertThat(scrape.value(Metric.DISCOVERY_COMPLETED, "destination=broken"))
                .isEqualTo(at("05:00:00"));
        assertThat(scrape.value(Metric.DISCOVERY_FAILED, "destination=broken")).isEqualTo(at("06:00:00"));
    }

    @Test
    void reportsReadinessAndStartTime() {
        assertThat(Scrape.of(measurements.scrape(false)).value(Metric.READY)).isZero();
        assertThat(Scrape.of(measurements.scrape(true)).value(Metric.READY)).isEqualTo(1);
        assertThat(scrape().value(Metric.STARTED)).isEqualTo(at("00:00:01"));
    }

    @Test
    void reportsWhetherAdmissionPoliciesAreEnforced() {
        measurements.setPolicies(List.of(
                new AdmissionPolicies.State("intact", "config/policy", Optional.empty()),
                new AdmissionPolicies.State("deleted", "config/policy", Optional.of("is missing"))));

        assertThat(scrape().value(Metric.ADMISSION_POLICY, "policy=intact")).isEqualTo(1);
        assertThat(scrape().value(Metric.ADMISSION_POLICY, "policy=deleted")).isZero();
    }

    @Test
    void undoIsNoFailureAndRunsSinceItsRequest() {
        String undo =
                "target: StatefulSet/prod, undo: {possible: false, message: m, requestTime: \"2026-11-27T06:00:00Z\"}";
        put(
                MetricFixtures.restore(
                        "older",
                        "",
                        "{phase: Completed, terminal: true, target: StatefulSet/prod, completionTime: \"2026-11-27T01:00:00Z\"}"));
        put(MetricFixtures.restore(
                "undone",
                "",
                "{phase: RolledBack, terminal: true, completionTime: \"2026-11-27T02:00:00Z\", " + undo + "}"));
        put(MetricFixtures.restore(
                "running", "", "{phase: RollingBack, startTime: \"2026-11-27T03:00:00Z\", " + undo + "}"));

        Scrape scrape = scrape();

        assertThat(scrape.value(Metric.RESTORE_STATUS)).isEqualTo(1);
        assertThat(scrape.value(Metric.RESTORE_RUNNING)).isEqualTo(at("06:00:00"));
    }

    @Test
    void reportsLatestRestoreOfTarget() {
        String over = "{phase: %s, terminal: true, target: StatefulSet/prod, completionTime: \"2026-11-27T%s:00Z\"}";
        put(MetricFixtures.restore("older", "", over.formatted("Completed", "01:00")));
        put(MetricFixtures.restore("newer", "", over.formatted("RolledBack", "02:00")));
        put(MetricFixtures.restore("cancelled", "", over.formatted("Cancelled", "03:00")));
        put(MetricFixtures.restore("dry", ", dryRun: true", over.formatted("Completed", "04:00")));
        put(MetricFixtures.restore("running", "", """
                {phase: Proving, target: StatefulSet/prod, startTime: "2026-11-27T05:00:00Z"}"""));

        Scrape scrape = scrape();

        assertThat(scrape.value(Metric.RESTORE_STATUS, "target=StatefulSet/prod", "namespace=shop"))
                .isZero();
        assertThat(scrape.value(Metric.RESTORE_TIME)).isEqualTo(at("02:00:00"));
        assertThat(scrape.value(Metric.RESTORE_RUNNING)).isEqualTo(at("05:00:00"));
        assertThat(scrape.value(Metric.RESTORES, "phase=RolledBack")).isEqualTo(1);
        assertThat(scrape.value(Metric.RESTORES_ENDED, "result=success")).isZero();
    }

    @Test
    void countsFinishedRunOnce() {
        put(MetricFixtures.schedule("nightly", "", "{}"));
        EtcdBackup begun = MetricFixtures.backup("nightly", 5, "{phase: Running}");
        EtcdBackup retried = MetricFixtures.backup(
                "nightly", 5, "{phase: Retrying, attempts: [" + ATTEMPT.formatted(1, "StreamStalled") + "]}");
        EtcdBackup failed = MetricFixtures.backup(
                "nightly",
                5,
                "{phase: Failed, terminal: true, attempts: [" + ATTEMPT.formatted(1, "StreamStalled") + ", "
                        + ATTEMPT.formatted(2, "NoLeader") + "]}");

        changes(watches.backups(), begun, retried);
        changes(watches.backups(), retried, failed);
        changes(watches.backups(), failed, failed);
        changes(watches.backups(), begun, complete("nightly", 5, "Passed"));

        Scrape scrape = scrape();
        assertThat(scrape.value(Metric.BACKUPS_ENDED, NIGHTLY, "result=failure"))
                .isEqualTo(1);
        assertThat(scrape.value(Metric.BACKUPS_ENDED, NIGHTLY, "result=success"))
                .isEqualTo(1);
        assertThat(scrape.value(Metric.ATTEMPTS_FAILED, "reason=StreamStalled")).isEqualTo(1);
        assertThat(scrape.value(Metric.ATTEMPTS_FAILED, "reason=NoLeader")).isEqualTo(1);
        assertThat(scrape.value(Metric.ATTEMPTS_FAILED, "reason=StoreFull")).isZero();
        assertThat(scrape.series())
                .filteredOn(one -> one.name().equals("etcd_backup_job_duration_seconds_sum"))
                .filteredOn(one -> one.labels().containsValue("stream"))
                .extracting(Scrape.Series::value)
                .containsExactly(1.5);
    }

    /** Its stored object still counts. */
    @Test
    void doesNotCountDiscoveredBackupAsRun() {
        put(MetricFixtures.destination("offsite", "", "{}"));
        EtcdBackup made = MetricFixtures.backup("", 5, "{}");
        EtcdBackup found = MetricFixtures.backup("", 5, """
                {phase: Completed, terminal: true, completionTime: "2026-11-27T05:01:00Z",
                 object: {destination: offsite, key: a/b/5.db, size: 600, sha256: "00"},
                 timings: {streamMilliseconds: 1500},
                 attempts: [%s],
                 discovered: {time: "2026-11-27T06:00:00Z", backupUid: x}}
                """.formatted(ATTEMPT.formatted(1, "StreamStalled")));
        put(found);

        changes(watches.backups(), made, found);

        Scrape scrape = scrape();
        assertThat(scrape.of(Metric.BACKUPS_ENDED, "result=success"))
                .allSatisfy(one -> assertThat(one.value()).isZero());
        assertThat(scrape.value(Metric.ATTEMPTS_FAILED, "reason=StreamStalled")).isZero();
        assertThat(scrape.series())
                .filteredOn(one -> one.name().equals("etcd_backup_job_duration_seconds_count"))
                .allSatisfy(one -> assertThat(one.value()).isZero());
        assertThat(scrape.value(Metric.OBJECTS, "destination=offsite")).isEqualTo(1);
    }

    @Test
    void countsFailedRestoreByReason() {
        EtcdRestore failed = MetricFixtures.restore("back", "", """
                {phase: Failed, terminal: true, conditions: [
                 {type: Stalled, status: "True", lastTransitionTime: "2026-11-27T00:00:00Z", reason: BootFailed, message: x}]}
                """);
        put(failed);
        changes(watches.restores(), MetricFixtures.restore("back", "", "{phase: Proving}"), failed);

        assertThat(scrape().value(Metric.RESTORES_ENDED, "result=failure")).isEqualTo(1);
        assertThat(scrape().value(Metric.RESTORES_FAILED, "reason=BootFailed")).isEqualTo(1);
    }

    @Test
    void dropsSeriesOfDeletedResources() {
        EtcdBackupSchedule schedule = MetricFixtures.schedule("nightly", "", "{}");
        put(schedule);
        changes(
                watches.backups(),
                MetricFixtures.backup("nightly", 5, "{phase: Running}"),
                complete("nightly", 5, "Passed"));
        assertThat(scrape().series()).anyMatch(one -> one.labels().containsValue("nightly"));

        watches.schedules().store().remove("shop/nightly");

        assertThat(scrape().series()).noneMatch(one -> one.labels().containsValue("nightly"));
    }

    @Test
    void initializesSeriesForAllFailureReasons() {
        assertThat(scrape().of(Metric.ATTEMPTS_FAILED))
                .extracting(one -> one.labels().get("reason"))
                .contains(Reason.STORE_FULL.toString(), Reason.SOURCE_HASH_MISMATCH.toString())
                .doesNotContain(Reason.COMPLETED.toString(), Reason.RUNNING.toString());
    }

    /**
     * docs/decisions/0018 promises at most 40 series per schedule, and 60,000 for a thousand. Prints the scrape cost.
     */
    @Test
    void limitsSeriesForThousandSchedules() {
        EtcdBackupSchedule schedule = MetricFixtures.schedule("one", "", """
                {lastSuccess: {backup: b, scheduledTime: "2026-11-27T04:00:00Z", completionTime: "2026-11-27T04:01:00Z"},
                 lastFailure: {backup: a, scheduledTime: "2026-11-27T03:00:00Z"}, nextScheduleTime: "2026-11-27T05:00:00Z"}""");
        List<EtcdBackup> backups = IntStream.rangeClosed(1, 10)
                .mapToObj(hour -> complete("one", hour, "Passed"))
                .toList();
        for (int i = 0; i < 1_000; i++) {
            String name = "s" + i;
            put(MetricFixtures.named(schedule, new EtcdBackupSchedule(), name));
            backups.forEach(backup -> put(MetricFixtures.named(backup, new EtcdBackup(), name)));
        }
        scrape();
        long allocated = threads().getCurrentThreadAllocatedBytes();
        long before = threads().getCurrentThreadCpuTime();
        String text = measurements.scrape(true);
        Duration time = Duration.ofNanos(threads().getCurrentThreadCpuTime() - before);
        long garbage = threads().getCurrentThreadAllocatedBytes() - allocated;

        Scrape scrape = Scrape.of(text);
        Map<String, Long> each = scrape.series().stream()
                .filter(one -> one.labels().containsKey("schedule"))
                .collect(Collectors.groupingBy(one -> one.labels().get("schedule"), Collectors.counting()));
        System.out.printf(
                "1,000 schedules with 10,000 backups: %d series, %d each, %d KiB, one scrape in %d ms of processor time and %d MiB of short-lived memory%n",
                scrape.series().size(), each.get("s7"), text.length() / 1024, time.toMillis(), garbage >> 20);
        assertThat(each).hasSize(1_000);
        assertThat(each.values()).allMatch(count -> count <= 40);
        assertThat(scrape.series()).hasSizeLessThanOrEqualTo(60_000);
        assertThat(time).isLessThan(Duration.ofSeconds(5));
    }

    @Test
    void namesRunsOnlyInTheLabelBackup() {
        put(MetricFixtures.schedule("nightly", "", "{}"));
        IntStream.rangeClosed(1, 9).forEach(hour -> put(complete("nightly", hour, "Passed")));

        assertThat(scrape().series())
                .filteredOn(one -> !one.labels().containsKey("backup"))
                .allSatisfy(one -> assertThat(one.labels().values()).noneMatch(value -> value.matches("nightly-.*")));
    }

    private static ThreadMXBean threads() {
        return (ThreadMXBean) ManagementFactory.getThreadMXBean();
    }

    private static double at(String time) {
        return Instant.parse("2026-11-27T" + time + "Z").getEpochSecond();
    }

    private Scrape scrape() {
        return Scrape.of(measurements.scrape(true));
    }

    private static <R extends HasMetadata> void changes(InformerCache<R> watched, R before, R now) {
        watched.notifyListeners(before, now);
    }

    private void put(EtcdBackupSchedule schedule) {
        watches.schedules().store().put(key(schedule), schedule);
    }

    private void put(EtcdBackup backup) {
        watches.backups().store().put(key(backup), backup);
    }

    private void put(EtcdRestore restore) {
        watches.restores().store().put(key(restore), restore);
    }

    private void put(EtcdBackupDestination destination) {
        watches.destinations().store().put(destination.getMetadata().getName(), destination);
    }

    private void put(EtcdBackupPolicy policy) {
        watches.policies().store().put(policy.getMetadata().getName(), policy);
    }

    private static String key(HasMetadata one) {
        return String.join(
                "/", List.of(one.getMetadata().getNamespace(), one.getMetadata().getName()));
    }
}
