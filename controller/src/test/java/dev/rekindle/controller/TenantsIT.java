package dev.rekindle.controller;

import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.rekindle.api.backup.BackupPhase;
import dev.rekindle.api.backup.EtcdBackup;
import dev.rekindle.api.backup.EtcdBackupStatus;
import dev.rekindle.api.restore.EtcdRestore;
import dev.rekindle.api.restore.EtcdRestoreStatus;
import dev.rekindle.api.restore.RestorePhase;
import dev.rekindle.controller.kube.Secrets;
import dev.rekindle.controller.status.ProblemException;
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
import io.fabric8.kubernetes.api.model.DeletionPropagation;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.apps.StatefulSet;
import io.fabric8.kubernetes.api.model.apps.StatefulSetBuilder;
import io.fabric8.kubernetes.client.KubernetesClient;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.SocketTimeoutException;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.UUID;
import java.util.function.Supplier;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Teams share one controller, which runs with the rights that it is shipped with. */
@ApiServer
@Slow
class TenantsIT {
    private static final Duration SOON = Duration.ofMinutes(1);
    private static final String SET = "{statefulSet: {name: etcd}}";

    private Installation installation;
    private RunningController controller;
    private EtcdProcess etcd;
    private SimulatedStatefulSet set;
    private String destination;

    @BeforeEach
    void install(KubernetesApi api, TestNamespace namespace, @ObjectStore(StoreServer.MINIO) S3Bucket bucket) {
        installation = Installation.of(api, namespace);
        etcd = EtcdProcess.of(EtcdVersion.V3_6)
                .plan(MemberPlan.loopback("etcd-0"))
                .start();
        etcd.api().put("name", "rekindle");
        set = SimulatedStatefulSet.of(installation, etcd, SimulatedStatefulSet.Owner.NONE);
        destination = installation.store(bucket);
        controller = RunningController.start(
                installation.controller(), RunningController.Options.DEFAULT.withConcurrency(4));
    }

    @AfterEach
    void end() {
        set.close();
        controller.close();
        installation.close();
        Leftovers.remove(installation.admin());
        installation
                .admin()
                .batch()
                .v1()
                .jobs()
                .inNamespace(Installation.SYSTEM)
                .withPropagationPolicy(DeletionPropagation.BACKGROUND)
                .delete();
        etcd.close();
    }

    @Test
    void etcdInADeniedNetworkIsNotDialled() throws IOException {
        try (var listener = new ServerSocket(0, 1, InetAddress.getByName(RunningController.DENIED))) {
            EtcdBackupStatus status =
                    backUp("denied", url("http://" + RunningController.DENIED + ":" + listener.getLocalPort()));

            assertThat(status.conditions().getFirst().reason()).isEqualTo("AddressRefused");
            assertThat(status.message()).contains("denied range", "source.statefulSet");
            listener.setSoTimeout(1);
            assertThatThrownBy(listener::accept).isInstanceOf(SocketTimeoutException.class);
        }
    }

    @Test
    void urlsUnderTheNameOfAnEtcdAreNotItsLatestBackup() {
        Instant first = requireNonNull(backUp("own", SET).completionTime());
        Await.until("the next second", SOON, () -> Instant.now().isAfter(first.plusSeconds(1)));
        backUp("planted", url(etcd.clientUrl()));

        assertThat(dryRun("by-resource", "{latest: {cluster: etcd}}").message())
                .contains("may be from another etcd", "planted", "own");
        assertThat(dryRun("by-store", "{latest: {cluster: etcd, destination: {name: " + destination + "}}}")
                        .message())
                .contains("may be from another etcd");
        assertThat(dryRun("by-name", "{backup: {name: planted}}").phase()).isEqualTo(RestorePhase.COMPLETED);

        installation.delete(EtcdBackup.class, "own");
        installation.delete(EtcdBackup.class, "planted");
        changeDestination("\"discovery\": {}");
        assertThat(dryRun("discovered", "{latest: {cluster: etcd}}").message()).contains("may be from another etcd");
    }

    @Test
    void missingPolicyIsReportedAndStopsRestoresButNoBackup() throws Exception {
        String object = "{object: {destination: {name: %s}, key: %s}}"
                .formatted(
                        destination,
                        requireNonNull(backUp("first", SET).object()).key());
        try {
            installation.kubectl("delete", "validatingadmissionpolicybinding", "restore-access.rekindle.dev");

            EtcdRestoreStatus refused = dryRun("by-key", object);
            assertThat(refused.conditions().getFirst().reason()).isEqualTo("PolicyMissing");
            assertThat(refused.message()).contains("kubectl apply --server-side --force-conflicts -k config/policy");
            assertThat(dryRun("by-name", "{backup: {name: first}}").phase()).isEqualTo(RestorePhase.REFUSED);
            assertThat(backUp("second", SET).phase()).isEqualTo(BackupPhase.COMPLETED);
            awaitDestination(
                    "{.status.conditions[?(@.type=='PoliciesEnforced')].message}", "restore-access has no binding");
            assertThat(controller.scrape().body())
                    .contains(
                            "etcd_backup_admission_policy_enforced{policy=\"restore-access\"} 0.0",
                            "etcd_backup_admission_policy_enforced{policy=\"controller-only\"} 1.0");
        } finally {
            installation
                    .shell("kubectl apply --server-side --force-conflicts -k config/policy")
                    .orFail();
        }
        assertThat(dryRun("again", object).phase()).isEqualTo(RestorePhase.COMPLETED);
        awaitDestination("{.status.conditions[?(@.type=='PoliciesEnforced')].status}", "True");
    }

    @Test
    void destinationWarnsOfWhatReadersAndWritersOfTheStoreCanDo() {
        changeDestination("\"discovery\": {}");

        awaitDestination("{.status.findings[?(@.verdict=='Warning')].check}", "Encryption Signatures");
    }

    /** Of four turns each of two teams has a share of two. */
    @Test
    void teamWithFiftyTimesItsShareOfBackupsHoldsUpNoOther() throws IOException {
        try (var silent = new ServerSocket(0, 1000, InetAddress.getLoopbackAddress())) {
            String crowded = crowd(100, "source: " + url("http://127.0.0.1:" + silent.getLocalPort()));
            Await.pollSlowly(
                    "all turns to be taken",
                    SOON,
                    () -> count(crowded, BackupPhase.QUEUED) > 80 && count(crowded, BackupPhase.RUNNING) == 4);

            EtcdBackupStatus status = backUp("own", SET);

            System.out.println("behind 100 backups of a silent etcd: " + status.timings());
            assertThat(status.phase()).isEqualTo(BackupPhase.COMPLETED);
            assertThat(count(crowded, BackupPhase.QUEUED)).isGreaterThan(80);
        }
    }

    @Test
    void restoresThatWaitForASilentEtcdHoldUpNoOtherTeam() throws IOException {
        try (var silent = new ServerSocket(0, 1000, InetAddress.getLoopbackAddress())) {
            String crowded = crowd(0, "");
            installation.enable(crowded);
            installation.kubectl("create", "serviceaccount", "default", "-n", crowded);
            copyEtcd(crowded, silent.getLocalPort());
            for (int i = 0; i < 100; i++) {
                installation.apply("""
       apiVersion: rekindle.dev/v1alpha1
       kind: EtcdRestore
       metadata: {name: r-%d, namespace: %s}
       spec: {source: {backup: {name: any}}, target: %s, dryRun: true}
       """.formatted(i, crowded, SET));
            }

            backUp("own", SET);

            assertThat(dryRun("own", "{backup: {name: own}}").phase()).isEqualTo(RestorePhase.COMPLETED);
            assertThat(installation
                            .admin()
                            .resources(EtcdRestore.class)
                            .inNamespace(crowded)
                            .list()
                            .getItems())
                    .filteredOn(restore -> restore.getStatus() == null)
                    .hasSizeGreaterThan(50);
        }
    }

    /** Creates the StatefulSet and its pod again in another namespace, with another client port. */
    private void copyEtcd(String namespace, int port) {
        KubernetesClient admin = installation.admin();
        StatefulSet wanted = new StatefulSetBuilder()
                .withNewMetadata()
                .withName("etcd")
                .withNamespace(namespace)
                .endMetadata()
                .withSpec(installation
                        .find(StatefulSet.class, "etcd")
                        .orElseThrow()
                        .getSpec())
                .build();
        wanted.getSpec()
                .getTemplate()
                .getSpec()
                .getContainers()
                .getFirst()
                .getArgs()
                .set(2, "--advertise-client-urls=http://127.0.0.1:" + port);
        Pod pod = admin.resource(
                        SimulatedStatefulSet.podOf(admin.resource(wanted).create()))
                .create();
        admin.resource(SimulatedStatefulSet.running(pod)).updateStatus();
    }

    @Test
    void teamHasEightJobsAtATime() {
        String crowded = crowd(12, "source: " + SET + ", execution: Job");
        Await.pollSlowly(
                "all to be seen",
                SOON,
                () -> count(crowded, BackupPhase.QUEUED) == 12 && jobs(crowded).size() >= 8);
        installation.backup("own", "{source: " + SET + ", destination: {name: " + destination + "}, execution: Job}");
        Await.pollSlowly(
                "the other team's Job",
                SOON,
                () -> jobs(installation.namespace()).size() == 1);
        List<String> first = jobs(crowded);
        assertThat(first).hasSize(8);

        installation.kubectl(
                "delete",
                "-n",
                crowded,
                "etcdbackups.rekindle.dev",
                first.getFirst().substring(crowded.length() + 1));

        Await.pollSlowly("the next Job", SOON, () -> !first.containsAll(jobs(crowded)));
        assertThat(jobs(crowded)).hasSize(8);
    }

    /** Kubernetes does not check the name of the Secret in a pod's volume. */
    @Test
    void nameOfASecretLeadsIntoNoOtherNamespace() {
        assertThatThrownBy(() -> new Secrets(installation.admin())
                        .secret(installation.namespace(), "../../rekindle-system/secrets/store-keys"))
                .isInstanceOf(ProblemException.class);
    }

    @Test
    void restoreSaysSoIfAnotherHasTheNameOfItsInjection(KubernetesApi api) {
        backUp("first", SET);
        installation
                .as(api.serviceAccount(Installation.SYSTEM, "rekindle-controller"))
                .resource("""
            apiVersion: internal.rekindle.dev/v1alpha1
            kind: RestoreInjection
            metadata: {name: back}
            spec: {restore: x, token: x, container: etcd, podNames: [other-1], owner: {kind: StatefulSet, name: other}, ticketSecret: x-ticket}
            """)
                .inNamespace(installation.namespace())
                .create();

        installation.restore("back", Workflows.inPlace("{backup: {name: first}}", set, ""));

        Await.pollSlowly(
                "the restore to name the other",
                SOON,
                () -> String.valueOf(installation
                                .find(EtcdRestore.class, "back")
                                .orElseThrow()
                                .getStatus())
                        .contains("RestoreInjection back belongs to EtcdRestore x"));
    }

    /** Creates backups in the namespace of another team, and returns its name. */
    private String crowd(int backups, String spec) {
        String namespace = "crowded-" + UUID.randomUUID();
        installation.kubectl("create", "namespace", namespace);
        for (int i = 0; i < backups; i++) {
            installation.apply("""
                apiVersion: rekindle.dev/v1alpha1
                kind: EtcdBackup
                metadata: {name: b-%d, namespace: %s}
                spec: {destination: {name: %s}, maxAttempts: 1, %s}
                """.formatted(i, namespace, destination, spec));
        }
        return namespace;
    }

    private long count(String namespace, BackupPhase phase) {
        return installation.admin().resources(EtcdBackup.class).inNamespace(namespace).list().getItems().stream()
                .filter(backup ->
                        backup.getStatus() != null && backup.getStatus().phase() == phase)
                .count();
    }

    private List<String> jobs(String namespace) {
        return installation.admin().batch().v1().jobs().inNamespace(Installation.SYSTEM).list().getItems().stream()
                .map(job -> job.getMetadata().getAnnotations().getOrDefault("rekindle.dev/backup", ""))
                .filter(backup -> backup.startsWith(namespace + "/"))
                .toList();
    }

    private EtcdBackupStatus backUp(String name, String source) {
        installation.backup(name, "{source: " + source + ", destination: {name: " + destination + "}, maxAttempts: 1}");
        return installation
                .await(
                        EtcdBackup.class,
                        name,
                        "over",
                        backup -> backup.getStatus() != null
                                && Boolean.TRUE.equals(backup.getStatus().terminal()))
                .getStatus();
    }

    private EtcdRestoreStatus dryRun(String name, String source) {
        installation.restore(
                name, "{source: " + source + ", target: " + SET + ", existingData: Archive, dryRun: true}");
        return installation
                .await(EtcdRestore.class, name, "over", Workflows::isTerminal)
                .getStatus();
    }

    private void changeDestination(String fields) {
        installation.kubectl(
                "patch",
                "etcdbackupdestinations.rekindle.dev",
                destination,
                "--type=merge",
                "-p",
                "{\"spec\": {" + fields + "}}");
    }

    private void awaitDestination(String path, String text) {
        Supplier<String> value = () -> installation.kubectl(
                "get", "etcdbackupdestinations.rekindle.dev", destination, "-o", "jsonpath=" + path);
        Await.pollSlowly(
                "the destination to say " + text, SOON, () -> value.get().contains(text), value);
    }

    private static String url(String url) {
        return "{endpoints: {name: etcd, urls: ['" + url + "']}}";
    }
}
