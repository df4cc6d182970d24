package dev.rekindle.controller.metrics;

import dev.rekindle.api.backup.EtcdBackup;
import dev.rekindle.api.destination.EtcdBackupDestination;
import dev.rekindle.api.policy.EtcdBackupPolicy;
import dev.rekindle.api.restore.EtcdRestore;
import dev.rekindle.api.schedule.EtcdBackupSchedule;
import dev.rekindle.controller.admission.AdmissionPolicies;
import dev.rekindle.controller.kube.InformerCaches;
import dev.rekindle.controller.metrics.TransitionCounters.DurationHistogram;
import dev.rekindle.controller.schedule.ScheduleStatistics;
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

    /** The cached resources at the time of a scrape. */
    record CachedResources(
            List<EtcdBackupSchedule> schedules,
            List<EtcdBackup> backups,
            List<EtcdRestore> restores,
            List<EtcdBackupDestination> destinations,
            List<EtcdBackupPolicy> policies) {

        static CachedResources of(InformerCaches watches) {
            return new CachedResources(
                    watches.schedules().all(),
                    watches.backups().all(),
                    watches.restores().all(),
                    watches.destinations().all(),
                    watches.policies().all());
        }
    }
