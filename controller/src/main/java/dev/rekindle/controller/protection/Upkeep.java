package dev.rekindle.controller.protection;

import dev.rekindle.api.backup.BackupSource;
import dev.rekindle.api.schedule.EtcdBackupSchedule;
import dev.rekindle.api.schedule.EtcdBackupScheduleSpec;
import dev.rekindle.controller.schedule.Beginning;
import io.fabric8.kubernetes.api.model.ObjectMetaBuilder;
import io.fabric8.kubernetes.client.KubernetesClientException;
import io.fabric8.kubernetes.client.utils.Serialization;
import io.soabase.recordbuilder.core.RecordBuilder;
import java.time.Instant;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * A schedule that a policy has created. It follows the policy until a user edits it. Edited or not, it is suspended
 * while its etcd should not be backed up, unless a user resumes it. The policy resumes only schedules that it suspended
 * itself.
 */
@RecordBuilder.Include(EtcdBackupScheduleSpec.class)
@RecordBuilder.Options(enableWither = false)
record Upkeep(EtcdBackupSchedule schedule) {
    /** Label: the name of the managing policy. */
    static final String POLICY = "rekindle.dev/policy";

    /** Annotation: the spec that the policy last wrote, used to detect edits. */
    static final String WRITTEN = "rekindle.dev/policy-wrote";

    /** Returns whether any policy created the schedule. */
    static boolean isByPolicy(EtcdBackupSchedule schedule) {
        return labels(schedule).containsKey(POLICY);
    }

    /** Returns whether this policy was the last to manage the schedule. */
    static boolean isBy(EtcdBackupSchedule schedule, String policy) {
        return policy.equals(labels(schedule).get(POLICY));
    }

    private static Map<String, String> labels(EtcdBackupSchedule schedule) {
        return Optional.ofNullable(schedule.getMetadata().getLabels()).orElse(Map.of());
    }

    private static Map<String, String> annotations(EtcdBackupSchedule schedule) {
        return Optional.ofNullable(schedule.getMetadata().getAnnotations()).orElse(Map.of());
    }

    /** Returns whether a user resumed the schedule after the policy suspended it. */
    boolean isTakenUpAgain() {
        return !schedule.getSpec().suspend() && Beginning.pauseReason(schedule).isPresent();
    }

    /** Returns whether the schedule backs up this etcd, even if a user changed its source to URLs. */
    boolean covers(Etcd etcd) {
        BackupSource source = schedule.getSpec().template().source();
        return etcd.isMeantBy(source)
                || (source.endpoints() != null
                        && written()
                                .filter(spec -> etcd.isMeantBy(spec.template().source()))
                                .isPresent());
    }

    /** Returns whether the original or current source is an EtcdCluster. */
    boolean isOfCluster() {
        return Stream.concat(Stream.of(schedule.getSpec()), written().stream())
                .anyMatch(spec -> spec.template().source().etcdCluster() != null);
    }

    /** Serializes a spec for the annotation. */
    static String text(EtcdBackupScheduleSpec spec) {
        return Serialization.asJson(spec);
    }

    /**
     * Returns the updated schedule, or empty if it is up to date.
     *
     * @param wanted the desired schedule; empty to keep the spec
     * @param created the creation time of the etcd, if it exists
     * @param pause the reason to suspend the schedule, if any
     */
    Optional<EtcdBackupSchedule> next(Optional<FromPolicy> wanted, Optional<Instant> created, Optional<String> pause) {
        var labels = new HashMap<>(labels(schedule));
        var annotations = new HashMap<>(annotations(schedule));
        EtcdBackupScheduleSpec spec = schedule.getSpec();
        if (wanted.isPresent() && isAsWritten()) {
            spec = wanted.get().spec();
            labels.put(POLICY, wanted.get().policy().getMetadata().getName());
            annotations.put(WRITTEN, text(spec));
        }
        created.ifPresent(time -> annotations.put(Beginning.ANNOTATION, time.toString()));
        boolean suspend = isSuspended(annotations, pause);
        var next = new EtcdBackupSchedule();
        next.setMetadata(new ObjectMetaBuilder(schedule.getMetadata())
                .withLabels(labels)
                .withAnnotations(annotations)
                .build());
        next.setSpec(suspended(spec, suspend));
        boolean isSo = next.getSpec().equals(schedule.getSpec())
                && labels.equals(labels(schedule))
                && annotations.equals(annotations(schedule));
        return isSo ? Optional.empty() : Optional.of(next);
    }

    /** Returns whether the spec is unedited, apart from {@code suspend}. */
    boolean isAsWritten() {
        return written()
                .filter(spec -> spec.equals(suspended(schedule.getSpec(), spec.suspend())))
                .isPresent();
    }

    private Optional<EtcdBackupScheduleSpec> written() {
        return Optional.ofNullable(annotations(schedule).get(WRITTEN)).flatMap(Upkeep::parsed);
    }

    /** Returns empty for invalid text, since users can edit the annotation. */
    private static Optional<EtcdBackupScheduleSpec> parsed(String text) {
        try {
            return Optional.ofNullable(Serialization.unmarshal(text, EtcdBackupScheduleSpec.class));
        } catch (IllegalArgumentException | KubernetesClientException e) {
            return Optional.empty();
        }
    }

    /** Returns the new value of {@code suspend}, and updates the annotation. */
    private boolean isSuspended(Map<String, String> annotations, Optional<String> pause) {
        boolean suspended = schedule.getSpec().suspend();
        boolean byPolicy = Beginning.pauseReason(schedule).isPresent();
        if (pause.isEmpty()) {
            annotations.remove(Beginning.PAUSED);
            return suspended && !byPolicy;
        }
        if (suspended == byPolicy) {
            annotations.put(Beginning.PAUSED, pause.get());
            return true;
        }
        return suspended;
    }

    private static EtcdBackupScheduleSpec suspended(EtcdBackupScheduleSpec spec, boolean suspend) {
        return EtcdBackupScheduleSpecBuilder.builder(spec).suspend(suspend).build();
    }
}
