package dev.rekindle.controller;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rekindle.controller.SimulatedStatefulSet.Owner;
import dev.rekindle.controller.metrics.Metric;
import dev.rekindle.controller.metrics.Queries;
import dev.rekindle.controller.metrics.Scrape;
import dev.rekindle.testing.Await;
import dev.rekindle.testing.EtcdProcess;
import dev.rekindle.testing.EtcdVersion;
import dev.rekindle.testing.MemberPlan;
import dev.rekindle.testing.Slow;
import dev.rekindle.testing.kubernetes.ApiServer;
import dev.rekindle.testing.kubernetes.KubernetesApi;
import dev.rekindle.testing.kubernetes.TestNamespace;
import dev.rekindle.testing.store.ObjectStore;
import dev.rekindle.testing.store.S3Bucket;
import dev.rekindle.testing.store.StoreServer;
import io.fabric8.kubernetes.api.model.events.v1.Event;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;

/** Checks {@code /metrics} and Events of a controller that runs all workflows. */
@ApiServer(audit = ApiServer.Audit.SERVICE_ACCOUNTS)
@Slow
class MetricsIT {
    private static final Duration SOON = Duration.ofMinutes(2);

    /** There only while a restore runs, or covered by NodeMetricsTest, DrillSamplesTest and ContinuousIT. */
    private static final Set<Metric> NOT_NOW = Arrays.stream(Metric.values())
            .filter(metric -> metric == Metric.RESTORE_RUNNING || metric.name().matches("(NODE|CONTINUOUS|DRILL)_.*"))
            .collect(Collectors.toUnmodifiableSet());

    @Test
    void exportsAllMetricsOfAlertsAndDashboard(
            KubernetesApi api, TestNamespace namespace, @ObjectStore(StoreServer.MINIO) S3Bucket bucket)
            throws IOException, InterruptedException {
        try (var installation = Installation.of(api, namespace);
                EtcdProcess etcd = EtcdProcess.of(EtcdVersion.V3_6)
                        .plan(MemberPlan.loopback("etcd-0"))
                        .start();
                SimulatedStatefulSet set = SimulatedStatefulSet.of(installation, etcd, Owner.NONE)) {
            etcd.api().put("name", "rekindle");
            try (var controller = RunningController.start(installation.controller(), Installation.SYSTEM)) {
                work(installation, set, bucket);
                System.gc(); // the GC pause metric appears after the first pause
                Await.until(
                        "the metrics to have followed",
                        SOON,
                        () -> {
                            Scrape now = Scrape.of(scraped(controller));
                            return now.labels().containsKey("jvm_gc_pause_seconds_sum")
                                    && now.of(Metric.BACKUPS_ENDED, "schedule=hourly", "result=success").stream()
                                            .anyMatch(one -> one.value() == 1)
                                    && ours(now).equals(listed());
                        },
                        () -> "; there are " + ours(Scrape.of(scraped(controller))));
                String text = scraped(controller);
                Files.writeString(Path.of("target", "metrics.txt"), text);
                Scrape scrape = Scrape.of(text);

                assertThat(controller.scrape().headers().firstValue("Content-Type"))
                        .hasValueSatisfying(type -> assertThat(type).startsWith("text/plain; version=0.0.4"));
                assertThat(ours(scrape)).isEqualTo(listed());
                theFrameworkCountsNoRetries(scrape);
                Queries.assertCoveredBy(
                        scrape, NOT_NOW.stream().map(Metric::toString).collect(Collectors.toSet()));
                eventsTellTheStory(installation);
                try (var another = RunningController.start(installation.controller(), Installation.SYSTEM)) {
                    // What it knows it has read; the first is asked again, as its destination may have been tried
                    // meanwhile.
                    Await.until(
                            "another controller to say the same",
                            SOON,
                            () -> ofApi(Scrape.of(scraped(another))).equals(ofApi(Scrape.of(scraped(controller)))));
                }
            }
        }
    }

    private static void work(Installation installation, SimulatedStatefulSet set, S3Bucket bucket) {
        var job = new Workflows(installation);
        String destination = installation.store(bucket, "discovery: {interval: 1h}");
        job.awaitProbe(destination);
        installation.policy(destination, "");
        job.takesBySchedule("hourly", "{statefulSet: {name: etcd}}", destination);
        job.backUp("by-hand", "{statefulSet: {name: etcd}}", destination);
        job.failsBySchedule("failing", "{statefulSet: {name: etcd}}");
        installation.apply("""
                apiVersion: rekindle.dev/v1alpha1
                kind: EtcdBackupSchedule
                metadata: {name: yearly, namespace: %s}
                spec:
                  schedule: "@yearly"
                  template: {source: {statefulSet: {name: etcd}}, destination: {name: %s}, copies: [elsewhere]}
                """.formatted(installation.namespace(), destination));
        installation.restore("back", Workflows.inPlace("{backup: {name: by-hand}}", set, ""));
        job.awaitRestore("back");
    }

    /** Each of our metrics that is there, with its labels. */
    private static Map<String, Set<String>> ours(Scrape scrape) {
        return scrape.labels().entrySet().stream()
                .filter(one -> one.getKey().startsWith("etcd_"))
                .collect(Collectors.toMap(
                        one -> one.getKey().replaceAll("_(bucket|sum|count)$", ""),
                        one -> new TreeSet<>(one.getValue().stream()
                                .filter(label -> !label.equals("le") && !label.startsWith("label_"))
                                .toList()),
                        (one, other) -> one,
                        TreeMap::new));
    }

    /** Each of the list, with the labels of the list. */
    private static Map<String, Set<String>> listed() {
        return Arrays.stream(Metric.values())
                .filter(metric -> !NOT_NOW.contains(metric))
                .collect(Collectors.toMap(
                        Metric::toString, metric -> new TreeSet<>(metric.labels()), (one, other) -> one, TreeMap::new));
    }

    /** A label with the retry count would have unbounded cardinality. */
    private static void theFrameworkCountsNoRetries(Scrape scrape) {
        assertThat(scrape.labels().entrySet())
                .filteredOn(one -> one.getKey().startsWith("operator_sdk_"))
                .hasSizeGreaterThan(5)
                .allSatisfy(one -> assertThat(one.getValue())
                        .as(one.getKey())
                        .isSubsetOf(
                                "group",
                                "kind",
                                "scope",
                                "version",
                                "action",
                                "event",
                                "exception",
                                "type",
                                "controller",
                                "resource_group",
                                "resource_kind",
                                "resource_scope",
                                "resource_version",
                                "le"));
    }

    private static void eventsTellTheStory(Installation installation) {
        Await.until(
                "the Events to be written",
                SOON,
                () -> reasons(installation, "EtcdRestore", "back").contains("Completed")
                        && reasons(installation, "EtcdBackup", "by-hand").containsAll(List.of("Running", "Completed"))
                        && reasons(installation, "EtcdBackupSchedule", "failing")
                                .contains("LastRunFailed"),
                () -> "; there are " + all(installation));
        assertThat(all(installation)).allSatisfy(event -> {
            assertThat(event.getReportingController()).isEqualTo("rekindle.dev/controller");
            assertThat(event.getNote()).isNotBlank();
            assertThat(event.getRegarding().getUid()).isNotBlank();
        });
        Map<String, Long> each = all(installation).stream()
                .collect(Collectors.groupingBy(
                        event -> event.getRegarding().getKind() + "/"
                                + event.getRegarding().getName(),
                        TreeMap::new,
                        Collectors.counting()));
        System.out.println("Events: " + each);
        assertThat(each.values()).allMatch(count -> count <= 10);
    }

    private static List<String> reasons(Installation installation, String kind, String name) {
        return all(installation).stream()
                .filter(event -> event.getRegarding().getKind().equals(kind)
                        && event.getRegarding().getName().equals(name))
                .map(Event::getReason)
                .toList();
    }

    private static List<Event> all(Installation installation) {
        return installation
                .admin()
                .events()
                .v1()
                .events()
                .inNamespace(installation.namespace())
                .list()
                .getItems()
                .stream()
                .filter(event -> event.getRegarding().getApiVersion() != null
                        && event.getRegarding().getApiVersion().startsWith("rekindle.dev/"))
                .toList();
    }

    /** What is computed from the resources. */
    private static Map<String, Double> ofApi(Scrape scrape) {
        Set<String> names = Arrays.stream(Metric.values())
                .filter(metric -> metric.origin() == Metric.Origin.API)
                .map(Metric::toString)
                .collect(Collectors.toSet());
        return scrape.series().stream()
                .filter(one -> names.contains(one.name()))
                .collect(Collectors.toMap(one -> one.name() + one.labels(), Scrape.Series::value));
    }

    private static String scraped(RunningController controller) {
        try {
            return controller.scrape().body();
        } catch (IOException e) {
            throw new AssertionError(e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new AssertionError(e);
        }
    }
}
