package dev.rekindle.policy;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rekindle.testing.Await;
import dev.rekindle.testing.kubernetes.ApiServer;
import dev.rekindle.testing.kubernetes.KubernetesApi;
import dev.rekindle.testing.kubernetes.TestNamespace;
import io.fabric8.kubernetes.api.model.GenericKubernetesResource;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.dsl.Resource;
import io.fabric8.kubernetes.client.dsl.base.PatchContext;
import io.fabric8.kubernetes.client.dsl.base.PatchType;
import io.fabric8.kubernetes.client.utils.Serialization;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/**
 * {@code config/upgrade-backup} allows a version change only if the EtcdCluster was backed up within the last hour.
 * Other changes are always allowed.
 */
@ApiServer
class UpgradeBackupIT {
    private static final Duration SOON = Duration.ofMinutes(2);
    private static final Path ETCD_CLUSTERS = Path.of("..", "e2e", "src", "test", "resources", "etcdclusters.yaml");
    private static final String REFUSAL = "no EtcdBackup of it was completed within the last hour";
    private static final String NEW_VERSION = "{\"spec\": {\"version\": \"v3.6.17\"}}";

    private KubernetesClient admin;
    private AdmissionFixture policies;

    @BeforeEach
    void install(KubernetesApi api, TestNamespace namespace) throws IOException {
        admin = api.client();
        policies = AdmissionFixture.install(api, namespace);
        policies.apply(Files.readString(ETCD_CLUSTERS));
        policies.applyDirectory("upgrade-backup", "");
        Await.until(
                "the kind to be served",
                SOON,
                () -> AdmissionFixture.rejection(() -> cluster("any").get()).isEmpty());
        asking("trial");
        Await.until("the policies to be in force", SOON, () -> refusal("trial").contains(REFUSAL));
    }

    /** Other tests of this server have EtcdClusters of their own. */
    @AfterEach
    void remove() {
        for (String kind : new String[] {"MutatingAdmissionPolicy", "ValidatingAdmissionPolicy"}) {
            admin
                    .genericKubernetesResources("admissionregistration.k8s.io/v1", kind + "Binding")
                    .list()
                    .getItems()
                    .stream()
                    .filter(one -> one.getMetadata().getName().startsWith("upgrade-backup"))
                    .forEach(one -> admin.resource(one).delete());
        }
    }

    @Test
    void commandInErrorCreatesBackupThatAllowsUpgrade() {
        asking("prod");
        String refusal = refusal("prod");
        assertThat(refusal)
                .contains("EtcdCluster prod", REFUSAL, "| kubectl -n " + policies.namespace() + " create -f -");
        GenericKubernetesResource wanted = Serialization.unmarshal(
                refusal.substring(refusal.indexOf("echo '") + 6, refusal.indexOf("' | kubectl")),
                GenericKubernetesResource.class);

        String backup = admin.resource(wanted)
                .inNamespace(policies.namespace())
                .create()
                .getMetadata()
                .getName();

        assertThat(backup).startsWith("prod-upgrade-");
        assertThat(refusal("prod")).as("not complete yet").contains(REFUSAL);
        ended(backup, "Completed", Instant.now());
        awaitAllowed("prod");
        ResourceRequests.patch(cluster("prod"), NEW_VERSION);
        assertThat(cluster("prod").get().getMetadata().getAnnotations().get("rekindle.dev/upgrade-backup-found"))
                .startsWith(backup + "@");
    }

    @Test
    void guardsEtcdImageOfStatefulSet() {
        admin.resource("""
        apiVersion: apps/v1
        kind: StatefulSet
        metadata: {name: etcd, namespace: %s, annotations: {rekindle.dev/upgrade-backup: offsite}}
        spec:
          selector: {matchLabels: {a: b}}
          template:
            metadata: {labels: {a: b}}
            spec: {containers: [{name: server, image: "bitnami/etcd:3.5.21"}, {name: proxy, image: "envoy:1"}]}
        """.formatted(policies.namespace())).create();
        asking("etcd");
        backup("of-another-kind", "etcd", "Completed", Instant.now());
        awaitAllowed("etcd");

        assertThat(imageRefusal(1, "envoy:2")).isEmpty();
        String refusal = imageRefusal(0, "mirror/etcd:3.6.4");
        assertThat(refusal).contains("StatefulSet etcd", REFUSAL);

        String command = refusal.substring(refusal.indexOf("echo '") + 6, refusal.indexOf("' | kubectl"));
        ended(
                admin.resource(Serialization.unmarshal(command, GenericKubernetesResource.class))
                        .inNamespace(policies.namespace())
                        .create()
                        .getMetadata()
                        .getName(),
                "Completed",
                Instant.now());
        Await.until(
                "a new image to be allowed",
                SOON,
                () -> imageRefusal(0, "mirror/etcd:3.6.4").isEmpty());
    }

    private String imageRefusal(int container, String image) {
        return AdmissionFixture.rejection(() -> admin.apps()
                .statefulSets()
                .inNamespace(policies.namespace())
                .withName("etcd")
                .dryRun()
                .patch(
                        PatchContext.of(PatchType.JSON),
                        "[{\"op\": \"replace\", \"path\": \"/spec/template/spec/containers/" + container
                                + "/image\", \"value\": \"" + image + "\"}]"));
    }

    @Test
    void omitsInvalidAnnotationFromCommand() {
        admin.resource(yaml("prod").replace("offsite", "\"it's; date\"")).create();

        assertThat(refusal("prod")).contains(REFUSAL, "DESTINATION").doesNotContain("it's");
    }

    @Test
    void ignoresOldFailedAndForeignBackups() {
        asking("prod");
        asking("other");
        backup("late", "prod", "Completed", Instant.now().minus(61, ChronoUnit.MINUTES));
        backup("failed", "prod", "Failed", Instant.now());
        backup("of-another", "other", "Completed", Instant.now());

        awaitAllowed("other"); // so the API server has seen the earlier backups too

        assertThat(refusal("prod")).contains(REFUSAL);
    }

    /** The annotation from the last upgrade allows nothing once its backup is deleted. */
    @Test
    void checksEveryChangeAgain() {
        asking("prod");
        backup("first", "prod", "Completed", Instant.now());
        awaitAllowed("prod");
        ResourceRequests.patch(cluster("prod"), NEW_VERSION);

        policies.delete(admin, "rekindle.dev/v1alpha1", "EtcdBackup", "first");

        Await.until(
                "the backup to be forgotten",
                SOON,
                () -> AdmissionFixture.rejection(() -> ResourceRequests.patch(
                                cluster("prod").dryRun(), "{\"spec\": {\"version\": \"v3.7.0\"}}"))
                        .contains(REFUSAL));
    }

    @Test
    void recreatedClusterNeedsNewBackup() {
        asking("prod");
        backup("before", "prod", "Completed", Instant.now());
        awaitAllowed("prod");
        Instant made = Instant.parse(admin.genericKubernetesResources("rekindle.dev/v1alpha1", "EtcdBackup")
                .inNamespace(policies.namespace())
                .withName("before")
                .get()
                .getMetadata()
                .getCreationTimestamp());

        Await.until("a second to pass", SOON, () -> Instant.now().isAfter(made.plusSeconds(1)));
        cluster("prod").delete();
        asking("prod");

        assertThat(refusal("prod")).contains(REFUSAL);
    }

    @Test
    void allowsOtherChanges() {
        asking("prod");

        assertThat(AdmissionFixture.rejection(
                        () -> ResourceRequests.patch(cluster("prod"), "{\"spec\": {\"size\": 5}}")))
                .isEmpty();
        assertThat(AdmissionFixture.rejection(() -> ResourceRequests.patch(
                        cluster("prod"),
                        "{\"metadata\": {\"annotations\": {\"rekindle.dev/upgrade-backup\": null}},"
                                + " \"spec\": {\"version\": \"v3.6.17\"}}")))
                .as("who does not ask any more")
                .isEmpty();
        assertThat(AdmissionFixture.rejection(
                        () -> ResourceRequests.patch(cluster("prod"), "{\"spec\": {\"version\": \"v3.7.0\"}}")))
                .isEmpty();
    }

    /** Users change it with kubectl edit, kubectl apply, or tools that replace the object. */
    @Test
    void appliesToEveryUpdateMethod() {
        asking("prod");
        String applied = yaml("prod").replace("v3.6.16", "v3.6.17");
        GenericKubernetesResource replaced = cluster("prod").get();
        replaced.setAdditionalProperty(
                "spec", Map.of("size", 3, "version", "v3.6.17", "storageSpec", Map.of("volumeSizeRequest", "1Gi")));

        assertThat(AdmissionFixture.rejection(
                        () -> admin.resource(applied).forceConflicts().serverSideApply()))
                .contains(REFUSAL);
        assertThat(AdmissionFixture.rejection(() -> admin.resource(replaced).update()))
                .contains(REFUSAL);
        backup("now", "prod", "Completed", Instant.now());
        awaitAllowed("prod");
        assertThat(AdmissionFixture.rejection(
                        () -> admin.resource(applied).dryRun().forceConflicts().serverSideApply()))
                .isEmpty();
        assertThat(AdmissionFixture.rejection(
                        () -> admin.resource(replaced).dryRun().update()))
                .isEmpty();
    }

    private void asking(String name) {
        admin.resource(yaml(name)).create();
    }

    private String yaml(String name) {
        return """
                apiVersion: operator.etcd.io/v1alpha1
                kind: EtcdCluster
                metadata: {name: %s, namespace: %s, annotations: {rekindle.dev/upgrade-backup: offsite}}
                spec: {size: 3, version: v3.6.16, storageSpec: {volumeSizeRequest: 1Gi}}
                """.formatted(name, policies.namespace());
    }

    /** Creates a backup with this final status. */
    private void backup(String name, String cluster, String phase, Instant completed) {
        AdmissionFixture.create(
                admin,
                policies.namespace(),
                ResourceRequests.with(
                        ResourceRequests.backup(ResourceRequests.named("etcdCluster", cluster)),
                        "metadata",
                        Map.of("name", name)));
        ended(name, phase, completed);
    }

    private void ended(String name, String phase, Instant completed) {
        ResourceRequests.patch(
                policies.controller()
                        .genericKubernetesResources("rekindle.dev/v1alpha1", "EtcdBackup")
                        .inNamespace(policies.namespace())
                        .withName(name)
                        .subresource("status"),
                "{\"status\": {\"phase\": \"%s\", \"terminal\": true, \"completionTime\": \"%s\"}}"
                        .formatted(phase, completed.truncatedTo(ChronoUnit.SECONDS)));
    }

    private void awaitAllowed(String name) {
        Await.until(
                "a new version of " + name + " to be allowed",
                SOON,
                () -> refusal(name).isEmpty());
    }

    /** Returns the error for a version change in a dry run. */
    private String refusal(String name) {
        return AdmissionFixture.rejection(
                () -> ResourceRequests.patch(cluster(name).dryRun(), NEW_VERSION));
    }

    private Resource<GenericKubernetesResource> cluster(String name) {
        return admin.genericKubernetesResources("operator.etcd.io/v1alpha1", "EtcdCluster")
                .inNamespace(policies.namespace())
                .withName(name);
    }
}
