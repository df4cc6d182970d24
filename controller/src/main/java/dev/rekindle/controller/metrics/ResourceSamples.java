package dev.rekindle.controller.metrics;

import dev.rekindle.api.backup.BackupSource;
import dev.rekindle.api.backup.EtcdBackup;
import dev.rekindle.api.backup.EtcdBackupStatus;
import dev.rekindle.api.backup.NodeReport;
import dev.rekindle.api.backup.StoredObjectReport;
import dev.rekindle.api.destination.EtcdBackupDestination;
import dev.rekindle.api.schedule.EtcdBackupSchedule;
import dev.rekindle.api.schedule.EtcdBackupScheduleSpec;
import dev.rekindle.common.names.MetadataKeys;
import io.fabric8.kubernetes.api.model.HasMetadata;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Describes each schedule and each of the newest backups. Users choose their number and labels, so both are limited. */
final class ResourceSamples {
    static final int MAX_BACKUPS = 500;
    static final int MAX_LABELS = 8;
    static final int MAX_LABEL_NAME_LENGTH = 63;
    private static final Pattern NOT_IN_NAME = Pattern.compile("[^a-zA-Z0-9]");

    private final Map<String, String> storageByDestination = new HashMap<>();
    private final Map<String, String> policyByScheduleUid = new HashMap<>();

    private ResourceSamples(CachedResources resources) {
        for (EtcdBackupDestination destination : resources.destinations()) {
            var spec = destination.getSpec();
            storageByDestination.put(
                    destination.getMetadata().getName(), spec.pvc() != null ? "PVC" : spec.s3() != null ? "S3" : "GCS");
        }
        for (EtcdBackupSchedule schedule : resources.schedules()) {
            policyByScheduleUid.put(schedule.getMetadata().getUid(), label(schedule, MetadataKeys.POLICY_LABEL));
        }
    }

    static Stream<MetricSample> of(CachedResources resources) {
        var samples = new ResourceSamples(resources);
        List<EtcdBackup> shown = newest(resources.backups());
        return Stream.of(
                        resources.schedules().stream().flatMap(samples::ofSchedule),
                        shown.stream().flatMap(samples::ofBackup),
                        Stream.of(new MetricSample(
                                Metric.BACKUPS_OMITTED,
                                List.of(),
                                resources.backups().size() - shown.size())))
                .flatMap(some -> some);
    }

    /** Takes the newest backup of each namespace in turn, so that none crowds out another. */
    private static List<EtcdBackup> newest(List<EtcdBackup> backups) {
        record Dated(EtcdBackup backup, Instant time) {}
        record Ranked(EtcdBackup backup, int rank) {}
        var ranked = new ArrayList<Ranked>();
        var counts = new HashMap<String, Integer>();
        backups.stream()
                .map(backup -> new Dated(
                        backup,
                        Optional.ofNullable(backup.getStatus())
                                .map(EtcdBackupStatus::startTime)
                                .orElseGet(
                                        () -> Instant.parse(backup.getMetadata().getCreationTimestamp()))))
                .sorted(Comparator.comparing(Dated::time)
                        .reversed()
                        .thenComparing(one -> one.backup().getMetadata().getUid()))
                .map(Dated::backup)
                .forEachOrdered(backup -> ranked.add(
                        new Ranked(backup, counts.merge(backup.getMetadata().getNamespace(), 1, Integer::sum))));
        return ranked.stream()
                .sorted(Comparator.comparingInt(Ranked::rank))
                .limit(MAX_BACKUPS)
                .map(Ranked::backup)
                .toList();
    }

    private Stream<MetricSample> ofSchedule(EtcdBackupSchedule schedule) {
        EtcdBackupScheduleSpec spec = schedule.getSpec();
        String destination = spec.template().destination().name();
        List<String> labels = ScheduleSamples.labels(schedule);
        List<String> info = ScheduleSamples.with(
                labels,
                spec.schedule(),
                spec.timeZone(),
                storage(spec.template().source(), destination),
                destination,
                label(schedule, MetadataKeys.POLICY_LABEL));
        return Stream.of(
                new MetricSample(Metric.SCHEDULE_INFO, info, 1),
                new MetricSample(Metric.SCHEDULE_LABELS, labels, 1, userLabels(schedule)));
    }

    private Stream<MetricSample> ofBackup(EtcdBackup backup) {
        Optional<EtcdBackupStatus> status = Optional.ofNullable(backup.getStatus());
        Optional<NodeReport> node = status.map(EtcdBackupStatus::node);
        String destination = backup.getSpec().destination().name();
        List<String> labels = List.of(
                backup.getMetadata().getNamespace(), backup.getMetadata().getName());
        List<String> info = ScheduleSamples.with(
                labels,
                status.map(EtcdBackupStatus::cluster).orElse(""),
                node.map(NodeReport::name).orElse(""),
                storage(backup.getSpec().source(), destination),
                destination,
                label(backup, MetadataKeys.SCHEDULE_LABEL),
                policyByScheduleUid.getOrDefault(label(backup, MetadataKeys.SCHEDULE_UID_LABEL), ""));
        Optional<Long> size = node.flatMap(found ->
                        found.files().stream().map(NodeReport.NodeFile::size).reduce(Long::sum))
                .or(() -> status.map(EtcdBackupStatus::object).map(StoredObjectReport::size));
        String phase = MetricSample.labelValue(RunSamples.phase(backup));
        return Stream.concat(
                Stream.of(
                        new MetricSample(Metric.BACKUP_INFO, info, 1),
                        new MetricSample(Metric.BACKUP_LABELS, labels, 1, userLabels(backup)),
                        new MetricSample(Metric.BACKUP_STATUS, ScheduleSamples.with(labels, phase), 1)),
                Stream.of(
                                status.map(EtcdBackupStatus::startTime)
                                        .map(time -> MetricSample.of(Metric.BACKUP_START, labels, time)),
                                status.map(EtcdBackupStatus::completionTime)
                                        .map(time -> MetricSample.of(Metric.BACKUP_COMPLETION, labels, time)),
                                size.map(bytes -> new MetricSample(Metric.BACKUP_SIZE, labels, bytes)))
                        .flatMap(Optional::stream));
    }

    private String storage(BackupSource source, String destination) {
        return source.controlPlane() != null ? "Local" : storageByDestination.getOrDefault(destination, "");
    }

    private static String label(HasMetadata resource, String name) {
        return resource.getMetadata().getLabels().getOrDefault(name, "");
    }

    /** Converts {@code example.com/team} to {@code label_example_com_team}. The first of two equal names wins. */
    private static Map<String, String> userLabels(HasMetadata resource) {
        return resource.getMetadata().getLabels().entrySet().stream()
                .filter(label -> !label.getKey().startsWith("rekindle.dev/")
                        && label.getKey().length() <= MAX_LABEL_NAME_LENGTH)
                .sorted(Map.Entry.comparingByKey())
                .limit(MAX_LABELS)
                .collect(Collectors.toMap(
                        label -> "label_"
                                + NOT_IN_NAME
                                        .matcher(label.getKey())
                                        .replaceAll("_")
                                        .toLowerCase(Locale.ROOT),
                        Map.Entry::getValue,
                        (first, _) -> first));
    }
}
