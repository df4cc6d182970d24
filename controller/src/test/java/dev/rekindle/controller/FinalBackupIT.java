package dev.rekindle.controller;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.rekindle.api.backup.BackupPhase;
import dev.rekindle.api.backup.EtcdBackup;
import dev.rekindle.controller.SimulatedStatefulSet.Owner;
import dev.rekindle.testing.Await;
import dev.rekindle.testing.Core;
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
import io.fabric8.kubernetes.api.model.GenericKubernetesResource;
import io.fabric8.kubernetes.api.model.NamespaceBuilder;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.events.v1.Event;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;

/**
 * Tests {@code config/final-backup}: an annotated cluster is deleted only after a backup, and a blocked deletion is
 * reported.
 */
@ApiServer
class FinalBackupIT {
    private static final Duration SOON = Duration.ofMinutes(1);
    private static final String CONFIG = Path.of("..", "config", "final-backup").toString();
    private static final String MARK = "rekindle.dev/final-backup";

    private static Installation installation;
    private static RunningController controller;

    @BeforeAll
    static void install(KubernetesApi api, TestNamespace namespace) {
        installation = Installation.of(api, namespace);
        installation.kubectl("apply", "--server-side", "-k", CONFIG);
        Await.until("the policy to be in force", SOON, FinalBackupIT::isInForce);
        controller = RunningController.start(installation.controller(), Installation.SYSTEM);
    }

    @AfterAll
    static void uninstall() {
        controller.close();
        installation.kubectl("delete", "-k", CONFIG);
        installation.close();
    }

    @Test
    void deletesClusterAfterFinalBackup(@ObjectStore(StoreServer.MINIO) S3Bucket bucket) {
        String destination = installation.store(bucket);
        try (EtcdProcess etcd = EtcdProcess.of(EtcdVersion.V3_6)
                        .plan(MemberPlan.loopback("ec-0"))
                        .start();
                var _ = SimulatedStatefulSet.of(installation, etcd, Owner.OPERATOR)) {
            etcd.api().put("name", "rekindle");
            asking("ec", installation.namespace(), destination);
            installation.await(Pod.class, "ec-0", "there", _ -> true);
            assertThatThrownBy(() -> delete("ec", installation.namespace(), "--cascade=foreground"))
                    .hasMessageContaining("deletes its members first");

            delete("ec", installation.namespace());

            Await.pollSlowly(
                    "the cluster to be gone",
                    SOON,
                    () -> found("ec", installation.namespace()).isEmpty());
            assertThat(installation
                            .admin()
                            .resources(EtcdBackup.class)
                            .inNamespace(installation.namespace())
                            .list()
                            .getItems())
                    .filteredOn(backup -> backup.getMetadata().getName().startsWith("ec-"))
                    .singleElement()
                    .satisfies(backup -> {
                        assertThat(backup.getMetadata().getName()).startsWith("ec-final-");
                        assertThat(backup.getStatus().phase()).isEqualTo(BackupPhase.COMPLETED);
                    });
        }
    }

    @Slow
    @Test
    void takesNoBackupWhileItsPolicyIsMissing() {
        String namespace = installation.namespace();
        try (var _ = MissingBinding.of(installation.admin(), "final-backup-access")) {
            asking("unchecked", namespace, "nowhere");
            delete("unchecked", namespace);

            Await.pollSlowly(
                    "the refusal",
                    Duration.ofSeconds(90),
                    () -> installation.admin().v1().events().inNamespace(namespace).list().getItems().stream()
                            .anyMatch(event -> event.getMessage().contains("final-backup-access has no binding")));
            assertThat(installation.kubectl("-n", namespace, "get", "etcdbackups.rekindle.dev", "-o", "name"))
                    .doesNotContain("unchecked");
            installation.kubectl(
                    "-n",
                    namespace,
                    "annotate",
                    "etcdclusters.operator.etcd.io",
                    "unchecked",
                    "rekindle.dev/final-backup-");
        }
    }

    /** That operator's finalizer marks its clusters. It deletes their volumes as soon as the deletion is requested. */
    @Core
    @Test
    void deniesDeletionOfEtcdMembersUntilRecentBackupExists(@ObjectStore(StoreServer.MINIO) S3Bucket bucket) {
        String namespace = installation.namespace();
        String destination = installation.store(bucket);
        try (EtcdProcess etcd = EtcdProcess.of(EtcdVersion.V3_6).start()) {
            etcd.api().put("name", "rekindle");
            installation.apply(cluster("members", namespace, destination)
                    .replace("annotations:", "finalizers: [operator.etcd.io/cluster-cleanup], annotations:"));
            Pod pod = (Pod) installation
                    .apply("""
                    apiVersion: v1
                    kind: Pod
                    metadata: {name: members-0, namespace: %s, ownerReferences: [{apiVersion: operator.etcd.io/v1alpha1, kind: EtcdMember, name: members-0, uid: u, controller: true}]}
                    spec: {containers: [{name: etcd, image: any, args: ["--advertise-client-urls=%s"]}]}
                    """.formatted(namespace, etcd.clientUrl()))
                    .getFirst();
            installation
                    .admin()
                    .resource(pod.edit()
                            .withNewStatus()
                            .withPodIP("127.0.0.1")
                            .endStatus()
                            .build())
                    .updateStatus();
            assertThatThrownBy(() -> delete("members", namespace))
                    .hasMessageContaining("kubectl rekindle backup etcdcluster/members");

            installation.backup(
                    "last", "source: {etcdCluster: {name: members}}\ndestination: {name: " + destination + "}\n");

            Await.pollSlowly(
                    "the backup to be found",
                    SOON,
                    () -> found("members", namespace)
                            .orElseThrow()
                            .getMetadata()
                            .getAnnotations()
                            .containsValue("last"));
            delete("members", namespace);
            Await.pollSlowly(
                    "an Event",
                    SOON,
                    () -> events("members", namespace).contains("EtcdBackup/last is its final backup"));
            installation.kubectl(
                    "-n",
                    namespace,
                    "patch",
                    "etcdcluster",
                    "members",
                    "--type=merge",
                    "-p",
                    "{\"metadata\": {\"finalizers\": null}}");
        }
    }

    @Core
    @Test
    void failedBackupBlocksDeletionUntilAnnotationIsRemoved() {
        asking("held", installation.namespace(), "Not_A_Name");

        delete("held", installation.namespace());

        Await.pollSlowly(
                "an Event",
                SOON,
                () -> events("held", installation.namespace())
                        .contains("annotate etcdclusters.operator.etcd.io held " + MARK + "-"));
        assertThat(found("held", installation.namespace())).isPresent();
        installation.kubectl("-n", installation.namespace(), "annotate", "etcdcluster", "held", MARK + "-");
        assertThat(found("held", installation.namespace())).isEmpty();
    }

    /** Attempts go on for half an hour. */
    @Core
    @Test
    void reportsCauseWhileRetrying(@ObjectStore(StoreServer.MINIO) S3Bucket bucket) {
        asking("bare", installation.namespace(), installation.store(bucket));

        delete("bare", installation.namespace());

        Await.pollSlowly(
                "an Event",
                SOON,
                () -> events("bare", installation.namespace())
                        .contains("annotate etcdclusters.operator.etcd.io bare " + MARK + "-"),
                () -> "; there are: " + events("bare", installation.namespace()));
        assertThat(events("bare", installation.namespace()))
                .contains("deletion is delayed", "is being retried: ", "no pods");
        installation.kubectl("-n", installation.namespace(), "annotate", "etcdcluster", "bare", MARK + "-");
        assertThat(found("bare", installation.namespace())).isEmpty();
    }

    /** A policy is in force a moment after it was applied, and the next command of the page may be faster. */
    @Test
    void protectsClusterAnnotatedBeforePolicyWasEnforced() {
        installation.kubectl("delete", "-k", CONFIG);
        Await.until("the policy to be forgotten", SOON, () -> !isInForce());
        installation
                .admin()
                .resource(cluster("early", installation.namespace(), "nowhere"))
                .create();

        installation.kubectl("apply", "--server-side", "-k", CONFIG);

        Await.pollSlowly(
                "the cluster to be held",
                SOON,
                () -> found("early", installation.namespace())
                        .orElseThrow()
                        .getMetadata()
                        .getFinalizers()
                        .contains(MARK));
        installation.kubectl("-n", installation.namespace(), "annotate", "etcdcluster", "early", MARK + "-");
        delete("early", installation.namespace());
    }

    /** No namespace controller runs here, so only Rekindle deletes anything. */
    @Test
    void doesNotBlockNamespaceDeletion() {
        String doomed = installation
                        .namespace()
                        .substring(0, Math.min(50, installation.namespace().length())) + "-doomed";
        installation
                .admin()
                .resource(new NamespaceBuilder()
                        .withNewMetadata()
                        .withName(doomed)
                        .endMetadata()
                        .build())
                .create();
        installation.enable(doomed);
        asking("swept", doomed, "nowhere");

        installation.kubectl("delete", "namespace", doomed, "--wait=false");
        delete("swept", doomed);

        Await.pollSlowly(
                "the cluster to be gone", SOON, () -> found("swept", doomed).isEmpty());
        Await.pollSlowly(
                "an Event",
                SOON,
                () -> events("swept", "default").contains("EtcdCluster swept was deleted with its namespace"));
    }

    /** Makes a cluster that asks for a final backup. */
    private static void asking(String name, String namespace, String destination) {
        installation.admin().resource(cluster(name, namespace, destination)).create();
        assertThat(found(name, namespace).orElseThrow().getMetadata().getFinalizers())
                .contains(MARK);
    }

    private static boolean isInForce() {
        return installation
                .admin()
                .resource(cluster("trial", installation.namespace(), "x"))
                .dryRun()
                .create()
                .getMetadata()
                .getFinalizers()
                .contains(MARK);
    }

    private static String cluster(String name, String namespace, String destination) {
        return """
                apiVersion: operator.etcd.io/v1alpha1
                kind: EtcdCluster
                metadata: {name: %s, namespace: %s, annotations: {%s: %s}}
                spec: {size: 1, version: v3.6.16, storageSpec: {volumeSizeRequest: 1Gi}}
                """.formatted(name, namespace, MARK, destination);
    }

    private static void delete(String name, String namespace, String... options) {
        var arguments = new ArrayList<>(List.of("-n", namespace, "delete", "etcdcluster", name, "--wait=false"));
        arguments.addAll(List.of(options));
        installation.kubectl(arguments.toArray(String[]::new));
    }

    /** Returns the Events about a cluster. */
    private static String events(String cluster, String namespace) {
        return installation.admin().events().v1().events().inNamespace(namespace).list().getItems().stream()
                .filter(event -> event.getRegarding().getName().equals(cluster)
                        || event.getNote().contains(cluster))
                .map(Event::getNote)
                .collect(Collectors.joining("\n"));
    }

    private static Optional<GenericKubernetesResource> found(String name, String namespace) {
        return Optional.ofNullable(installation
                .admin()
                .genericKubernetesResources("operator.etcd.io/v1alpha1", "EtcdCluster")
                .inNamespace(namespace)
                .withName(name)
                .get());
    }
}
