package dev.rekindle.e2e.release;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rekindle.api.backup.BackupPhase;
import dev.rekindle.api.backup.EtcdBackup;
import dev.rekindle.api.backup.EtcdBackupStatus;
import dev.rekindle.api.restore.EtcdRestore;
import dev.rekindle.api.restore.EtcdRestoreStatus;
import dev.rekindle.api.restore.RestorePhase;
import dev.rekindle.api.schedule.EtcdBackupSchedule;
import dev.rekindle.e2e.restore.HowTo;
import dev.rekindle.testing.Await;
import io.fabric8.kubernetes.client.KubernetesClient;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** The destinations, schedules, backups and restores that must survive an upgrade. */
record UpgradeLoad(KubernetesClient client, String namespace) {
    static final String BUCKET = "bucket";
    static final String VOLUME = "volume";
    private static final Duration TIMEOUT = Duration.ofMinutes(2);

    /** Creates both destinations, each with a schedule of its name that runs every minute. */
    void start() {
        Map<String, String> keys = client.secrets()
                .inNamespace(namespace)
                .withName("store")
                .require()
                .getData();
        create("""
    apiVersion: v1
    kind: Secret
    metadata: {name: bucket, namespace: rekindle-system}
    data: {accessKeyID: %s, secretAccessKey: %s}
    """.formatted(keys.get("AWS_ACCESS_KEY_ID"), keys.get("AWS_SECRET_ACCESS_KEY")));
        create("""
    apiVersion: v1
    kind: PersistentVolumeClaim
    metadata: {name: etcd-backups, namespace: rekindle-system}
    spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}}
    """);
        create("EtcdBackupDestination", VOLUME, "{pvc: {claimName: etcd-backups}, namespaces: {from: All}}");
        create("EtcdBackupDestination", BUCKET, """
    s3:
      bucket: backups
      endpoint: http://store.%s.svc:9000
      addressing: Path
      plainHttp: Allowed
      privateNetworks: Allowed
      credentials: {from: Secret, secret: {name: bucket}}
    namespaces: {from: All}
    """.formatted(namespace));
        HowTo.run("kubectl wait --for=condition=Ready etcdbackupdestinations.rekindle.dev --all --timeout=2m");
        for (String destination : List.of(BUCKET, VOLUME)) {
            create("EtcdBackupSchedule", destination, """
    schedule: "* * * * *"
    immediate: false
    template: {source: {statefulSet: {name: etcd}}, destination: {name: %s}}
    """.formatted(destination));
        }
    }

    /** Returns once the controller reports that it has received a part of the snapshot. */
    void startBackup(String name, String destination, String url) {
        create("EtcdBackup", name, """
    source: {endpoints: {name: slow, urls: ["%s"], discovery: NamedOnly}}
    destination: {name: %s}
    """.formatted(url, destination));
        awaitBackup(
                name,
                "to stream",
                status -> status.phase() == BackupPhase.RUNNING
                        && status.progress() != null
                        && status.progress().bytesDone() != null
                        && status.progress().bytesDone() > 0);
    }

    EtcdBackupStatus awaitCompleted(String name) {
        EtcdBackupStatus end = awaitBackup(name, "to end", status -> Boolean.TRUE.equals(status.terminal()));
        assertThat(end.phase()).as("%s: %s", name, end).isEqualTo(BackupPhase.COMPLETED);
        return end;
    }

    /** Creates a restore into the spare etcd. */
    void startRestore(String name, String backup) {
        create("EtcdRestore", name, """
    source: {backup: {name: %s}}
    target: {statefulSet: {name: spare}}
    existingData: Archive
    foreignCluster: Allow
    """.formatted(backup));
    }

    /** Returns the names of the backups for every minute from a schedule's creation to a time. Fails if one is missing. */
    List<String> scheduledUntil(String schedule, Instant end) {
        Instant created = Instant.parse(client.resources(EtcdBackupSchedule.class)
                .inNamespace(namespace)
                .withName(schedule)
                .require()
                .getMetadata()
                .getCreationTimestamp());
        return Stream.iterate(
                        created.truncatedTo(ChronoUnit.MINUTES), end::isAfter, time -> time.plus(1, ChronoUnit.MINUTES))
                .skip(1)
                .map(time -> {
                    Await.pollSlowly(
                            "the run of " + schedule + " at " + time,
                            TIMEOUT,
                            () -> scheduledAt(schedule, time).size() == 1);
                    return scheduledAt(schedule, time).getFirst();
                })
                .toList();
    }

    private List<String> scheduledAt(String schedule, Instant time) {
        return client
                .resources(EtcdBackup.class)
                .inNamespace(namespace)
                .withLabel("rekindle.dev/schedule", schedule)
                .list()
                .getItems()
                .stream()
                .map(EtcdBackup::getMetadata)
                .filter(backup -> time.toString().equals(backup.getAnnotations().get("rekindle.dev/scheduled-time")))
                .map(backup -> backup.getName())
                .toList();
    }

    /** Suspends the schedules and waits until nothing writes to the stores. */
    void stop() {
        HowTo.run(
                "kubectl -n " + namespace
                        + " patch etcdbackupschedules.rekindle.dev bucket volume --type=merge -p '{\"spec\": {\"suspend\": true}}'");
        client.resources(EtcdBackup.class)
                .inNamespace(namespace)
                .list()
                .getItems()
                .forEach(backup -> awaitCompleted(backup.getMetadata().getName()));
    }

    private EtcdBackupStatus awaitBackup(String name, String what, Predicate<EtcdBackupStatus> wanted) {
        var backup = client.resources(EtcdBackup.class).inNamespace(namespace).withName(name);
        Await.pollSlowly(
                "EtcdBackup/" + name + " " + what,
                TIMEOUT,
                () -> Optional.ofNullable(backup.require().getStatus())
                        .filter(wanted)
                        .isPresent(),
                () -> "; last seen: " + backup.require().getStatus());
        return backup.require().getStatus();
    }

    void awaitRestore(String name, RestorePhase phase) {
        var restore = client.resources(EtcdRestore.class).inNamespace(namespace).withName(name);
        Await.pollSlowly(
                "EtcdRestore/" + name + " to be " + phase,
                TIMEOUT,
                () -> Optional.ofNullable(restore.require().getStatus())
                        .filter(status -> status.phase() == phase || Boolean.TRUE.equals(status.terminal()))
                        .isPresent(),
                () -> "; last seen: " + restore.require().getStatus());
        EtcdRestoreStatus status = restore.require().getStatus();
        assertThat(status.phase()).as("%s: %s", name, status).isEqualTo(phase);
    }

    /** Uses kubectl, because today's Java types would add fields that the old CRDs lack. */
    private void create(String kind, String name, String spec) {
        HowTo.run("""
    kubectl -n %s create -f - <<END
    apiVersion: rekindle.dev/v1alpha1
    kind: %s
    metadata: {name: %s}
    spec:
    %sEND
    """.formatted(namespace, kind, name, spec.indent(2)));
    }

    private void create(String yaml) {
        client.resource(yaml).create();
    }
}
