package dev.rekindle.controller.protection;

import dev.rekindle.api.backup.DeletionPolicy;
import dev.rekindle.api.backup.MemberComparison;
import dev.rekindle.api.policy.EtcdBackupPolicy;
import dev.rekindle.api.policy.EtcdBackupPolicySpec;
import dev.rekindle.api.schedule.BackupTemplate;
import dev.rekindle.api.schedule.Concurrency;
import dev.rekindle.api.schedule.EtcdBackupSchedule;
import dev.rekindle.api.schedule.EtcdBackupScheduleSpec;
import dev.rekindle.controller.schedule.Beginning;
import io.fabric8.kubernetes.api.model.ObjectMetaBuilder;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.zip.CRC32;

/** The EtcdBackupSchedule that a policy wants for one etcd. It is deterministic, so all controllers agree on it. */
record FromPolicy(EtcdBackupPolicy policy, Etcd etcd) {
    private static final int LONGEST_NAME = 48;
    private static final int HOURS = 24;
    private static final int MINUTES = 60;
    private static final String SPREAD = "H";

    /** Enough attempts for a new etcd to become ready. */
    private static final int ATTEMPTS = 10;

    private static final String TIMEOUT = "1h";
    private static final int FAILED_HISTORY = 3;

    /** Returns the names to try: the etcd's name if it is short enough, then one with a hash suffix. */
    List<String> names() {
        String suffix = "-%08x".formatted(hash());
        String head = etcd.name()
                .substring(0, Math.min(etcd.name().length(), LONGEST_NAME - suffix.length()))
                .replaceAll("[-.]+$", "");
        String told = head + suffix;
        return etcd.name().length() <= LONGEST_NAME ? List.of(etcd.name(), told) : List.of(told);
    }

    EtcdBackupSchedule schedule(String name) {
        var schedule = new EtcdBackupSchedule();
        schedule.setMetadata(new ObjectMetaBuilder()
                .withNamespace(etcd.namespace())
                .withName(name)
                .addToLabels(Upkeep.POLICY, policy.getMetadata().getName())
                .addToAnnotations(Upkeep.WRITTEN, Upkeep.text(spec()))
                .addToAnnotations(Beginning.ANNOTATION, etcd.created().toString())
                .build());
        schedule.setSpec(spec());
        return schedule;
    }

    EtcdBackupScheduleSpec spec() {
        EtcdBackupPolicySpec wanted = policy.getSpec();
        var template = new BackupTemplate(
                null,
                null,
                etcd.source(),
                wanted.destination(),
                List.of(),
                // Backups must survive the accidental deletion of a namespace.
                DeletionPolicy.RETAIN,
                MemberComparison.COMPARE,
                wanted.execution(),
                ATTEMPTS,
                TIMEOUT);
        return EtcdBackupScheduleSpecBuilder.builder()
                .schedule(timetable())
                .timeZone(wanted.timeZone())
                .immediate(true)
                .concurrency(Concurrency.FORBID)
                .template(template)
                .retention(wanted.retention())
                .failedHistoryLimit(FAILED_HISTORY)
                .build();
    }

    /** Replaces H with a hash of the etcd, which is stable and spreads backups evenly. */
    private String timetable() {
        String[] fields = policy.getSpec().schedule().split(" ", -1);
        long hash = hash();
        if (fields[0].equals(SPREAD)) {
            fields[0] = String.valueOf(hash % MINUTES);
        }
        if (fields[1].equals(SPREAD)) {
            fields[1] = String.valueOf(hash / MINUTES % HOURS);
        }
        return String.join(" ", fields);
    }

    private long hash() {
        var hash = new CRC32();
        hash.update((etcd.namespace() + "/" + etcd.kind() + "/" + etcd.name()).getBytes(StandardCharsets.UTF_8));
        return hash.getValue();
    }
}
