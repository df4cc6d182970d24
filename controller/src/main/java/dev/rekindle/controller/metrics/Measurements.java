package dev.rekindle.controller.metrics;

import dev.rekindle.api.backup.EtcdBackup;
import dev.rekindle.api.destination.EtcdBackupDestination;
import dev.rekindle.api.policy.EtcdBackupPolicy;
import dev.rekindle.api.restore.EtcdRestore;
import dev.rekindle.api.schedule.EtcdBackupSchedule;
import dev.rekindle.controller.admission.AdmissionPolicies;
import dev.rekindle.controller.kube.Watches;
import dev.rekindle.controller.metrics.Tally.Durations;
import dev.rekindle.controller.schedule.ScheduleFacts;
import dev.rekindle.controller.schedule.SpecTimetable.LongestInterval;
import io.javaoperatorsdk.operator.api.monitoring.Metrics;
import io.javaoperatorsdk.operator.monitoring.micrometer.MicrometerMetrics;
import io.micrometer.core.instrument.Meter;
import io.micrometer.core.instrument.binder.jvm.JvmGcMetrics;
import io.micrometer.core.instrument.binder.jvm.JvmMemoryMetrics;
import io.micrometer.core.instrument.binder.jvm.JvmThreadMetrics;
import io.micrometer.core.instrument.binder.system.ProcessorMetrics;
import io.micrometer.core.instrument.binder.system.UptimeMetrics;
import io.micrometer.core.instrument.config.MeterFilter;
import io.micrometer.core.instrument.distribution.DistributionStatisticConfig;
import io.micrometer.prometheusmetrics.PrometheusConfig;
import io.micrometer.prometheusmetrics.PrometheusMeterRegistry;
import io.prometheus.metrics.model.registry.MultiCollector;
import io.prometheus.metrics.model.snapshots.CounterSnapshot;
import io.prometheus.metrics.model.snapshots.GaugeSnapshot;
import io.prometheus.metrics.model.snapshots.HistogramSnapshot;
import io.prometheus.metrics.model.snapshots.Labels;
import io.prometheus.metrics.model.snapshots.MetricSnapshot;
import io.prometheus.metrics.model.snapshots.MetricSnapshots;
import java.time.Duration;
import java.time.Instant;
import java.util.Arrays;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Produces {@code /metrics}. Rekindle's metrics are computed from the informer caches at each scrape, which contacts
 * neither the API server nor a store. Thread-safe.
 */
public final class Measurements implements AutoCloseable {
    /** The framework requests seventy buckets for each timer. */
    private static final MeterFilter FEW_BUCKETS = new MeterFilter() {
        @Override
        public DistributionStatisticConfig configure(Meter.Id id, DistributionStatisticConfig config) {
            return id.getName().startsWith("operator.sdk.")
                    ? DistributionStatisticConfig.builder()
                            .percentilesHistogram(false)
                            .serviceLevelObjectives(Stream.of(
                                            Duration.ofMillis(10),
                                            Duration.ofMillis(100),
                                            Duration.ofSeconds(1),
                                            Duration.ofSeconds(10),
                                            Duration.ofMinutes(1))
                                    .mapToDouble(Duration::toNanos)
                                    .toArray())
                            .build()
                            .merge(config)
                    : config;
        }
    };

    /** Retries are unlimited, and the framework would create a series for each retry number. */
    private static final MeterFilter NO_COUNT_OF_RETRIES =
            MeterFilter.ignoreTags("reconciliations.retries.number", "reconciliations.retries.last");

    private final Watches watches;
    private final String version;
    private final LongestInterval intervals = new LongestInterval();
    private final Tally tally = new Tally();
    private final JvmGcMetrics collections = new JvmGcMetrics();
    private final Instant started;
    private final PrometheusMeterRegistry registry = new PrometheusMeterRegistry(PrometheusConfig.DEFAULT);

    private volatile List<AdmissionPolicies.State> policies = List.of();

    /** The readiness that the current scrape reports. */
    private boolean ready;

    /** Starts to measure the cached resources. The version and start time are the controller's. */
    public Measurements(String version, Instant started, Watches watches) {
        this.version = version;
        this.started = started;
        this.watches = watches;
        watches.backups().listen(tally::changed);
        watches.restores().listen(tally::changed);
        registry.config().meterFilter(FEW_BUCKETS).meterFilter(NO_COUNT_OF_RETRIES);
        new JvmMemoryMetrics().bindTo(registry);
        new JvmThreadMetrics().bindTo(registry);
        new ProcessorMetrics().bindTo(registry);
        new UptimeMetrics().bindTo(registry);
        collections.bindTo(registry);
        registry.getPrometheusRegistry().register(new Exposition(this::samples, tally));
    }

    /** Records the result of the last admission policy check. */
    public void setPolicies(List<AdmissionPolicies.State> states) {
        policies = states;
    }

    /** Returns the framework's metrics sink. It omits resource names, whose cardinality is unbounded. */
    public Metrics ofFramework() {
        return MicrometerMetrics.withoutPerResourceMetrics(registry);
    }

    /**
     * Returns all metrics in the Prometheus text format. Concurrent scrapes would only take more memory.
     *
     * @param ready the result of {@code /readyz}
     */
    public synchronized String scrape(boolean ready) {
        this.ready = ready;
        return registry.scrape();
    }

    private Stream<Sample> samples() {
        var now = Resources.of(watches);
        intervals.keep(now.schedules().stream().map(EtcdBackupSchedule::getSpec).toList());
        return Stream.of(
                        Stream.of(
                                new Sample(Metric.BUILD_INFO, List.of(version), 1),
                                Sample.of(Metric.READY, List.of(), ready),
                                Sample.of(Metric.STARTED, List.of(), started)),
                        ScheduleSamples.of(ScheduleFacts.of(now.schedules(), now.backups()), intervals),
                        RunSamples.of(now.backups(), now.restores()),
                        DestinationSamples.of(now.destinations(), now.backups()),
                        now.policies().stream().flatMap(ScheduleSamples::ofPolicy),
                        policies.stream()
                                .map(policy -> Sample.of(
                                        Metric.ADMISSION_POLICY,
                                        List.of(policy.name()),
                                        policy.defect().isEmpty())),
                        tally.samples(now))
                .flatMap(samples -> samples);
    }

    @Override
    public void close() {
        collections.close();
        registry.close();
    }

    /** Passes samples and histograms to the Prometheus registry. Omits metrics that have no sample. */
    static final class Exposition implements MultiCollector {
        private static final String TOTAL = "_total";

        private final Supplier<Stream<Sample>> samples;
        private final Tally tally;

        Exposition(Supplier<Stream<Sample>> samples, Tally tally) {
            this.samples = samples;
            this.tally = tally;
        }

        @Override
        public MetricSnapshots collect() {
            Map<Metric, List<Sample>> found = samples.get()
                    .collect(Collectors.groupingBy(
                            Sample::metric, () -> new EnumMap<>(Metric.class), Collectors.toList()));
            return new MetricSnapshots(Arrays.stream(Metric.values())
                    .flatMap(metric -> snapshot(metric, found.getOrDefault(metric, List.of())).stream())
                    .toList());
        }

        private Optional<MetricSnapshot> snapshot(Metric metric, List<Sample> found) {
            return switch (metric.type()) {
                case GAUGE -> Optional.of(found).filter(some -> !some.isEmpty()).map(some -> gauge(metric, some));
                case COUNTER ->
                    Optional.of(found).filter(some -> !some.isEmpty()).map(some -> counter(metric, some));
                case HISTOGRAM -> Optional.of(histogram(metric));
            };
        }

        private static MetricSnapshot gauge(Metric metric, List<Sample> samples) {
            var snapshot = GaugeSnapshot.builder().name(metric.toString()).help(metric.help());
            samples.forEach(sample -> snapshot.dataPoint(GaugeSnapshot.GaugeDataPointSnapshot.builder()
                    .labels(labels(metric, sample.labels()))
                    .value(sample.value())
                    .build()));
            return snapshot.build();
        }

        private static MetricSnapshot counter(Metric metric, List<Sample> samples) {
            String name = metric.toString().substring(0, metric.toString().length() - TOTAL.length());
            var snapshot = CounterSnapshot.builder().name(name).help(metric.help());
            samples.forEach(sample -> snapshot.dataPoint(CounterSnapshot.CounterDataPointSnapshot.builder()
                    .labels(labels(metric, sample.labels()))
                    .value(sample.value())
                    .build()));
            return snapshot.build();
        }

        private MetricSnapshot histogram(Metric metric) {
            var snapshot = HistogramSnapshot.builder().name(metric.toString()).help(metric.help());
            tally.durations().forEach((series, durations) -> {
                if (series.metric() == metric) {
                    Durations.Seen seen = durations.seen();
                    snapshot.dataPoint(HistogramSnapshot.HistogramDataPointSnapshot.builder()
                            .labels(labels(metric, series.labels()))
                            .classicHistogramBuckets(seen.buckets())
                            .sum(seen.seconds())
                            .build());
                }
            });
            return snapshot.build();
        }

        private static Labels labels(Metric metric, List<String> values) {
            return Labels.of(metric.labels(), values);
        }
    }

    /** The cached resources at the time of a scrape. */
    record Resources(
            List<EtcdBackupSchedule> schedules,
            List<EtcdBackup> backups,
            List<EtcdRestore> restores,
            List<EtcdBackupDestination> destinations,
            List<EtcdBackupPolicy> policies) {

        static Resources of(Watches watches) {
            return new Resources(
                    watches.schedules().all(),
                    watches.backups().all(),
                    watches.restores().all(),
                    watches.destinations().all(),
                    watches.policies().all());
        }
    }
}
