package dev.rekindle.controller.policy;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;

import dev.rekindle.api.backup.BackupSource;
import dev.rekindle.api.backup.DeletionPolicy;
import dev.rekindle.api.policy.EtcdBackupPolicyStatus;
import dev.rekindle.api.schedule.EtcdBackupSchedule;
import dev.rekindle.api.schedule.EtcdBackupScheduleSpec;
import dev.rekindle.testing.Await;
import dev.rekindle.testing.Core;
import dev.rekindle.testing.kubernetes.ApiServer;
import dev.rekindle.testing.kubernetes.ForeignKind;
import dev.rekindle.testing.kubernetes.KubernetesApi;
import dev.rekindle.testing.kubernetes.TestNamespace;
import io.fabric8.kubernetes.api.model.apps.StatefulSet;
import io.fabric8.kubernetes.api.model.rbac.RoleBinding;
import io.fabric8.kubernetes.client.KubernetesClientException;
import io.fabric8.kubernetes.client.dsl.base.PatchContext;
import io.fabric8.kubernetes.client.dsl.base.PatchType;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Tests how a policy manages schedules and respects user changes. */
@ApiServer
class PolicyReconcilerIT {
    private static final String OPTED_OUT =
            "{\"metadata\": {\"annotations\": {\"rekindle.dev/backup\": \"disabled\"}}}";
    private static final String BACK_IN = "{\"metadata\": {\"annotations\": {\"rekindle.dev/backup\": null}}}";

    private PolicyFixture fixture;

    @BeforeEach
    void set(KubernetesApi api, TestNamespace namespace) {
        fixture = new PolicyFixture(api, namespace);
    }

    @AfterEach
    void end() {
        fixture.close();
    }

    @Core
    @Test
    void reportsWhatCannotBeRestoredUntilTheTemplateChanges() {
        fixture.statefulSet("etcd");
        String policy = fixture.policy("all", fixture.destination("store"));

        assertThat(fixture.reconcile(policy).notRestorable()).singleElement().satisfies(trouble -> {
            assertThat(trouble.etcd()).endsWith("/StatefulSet/etcd");
            assertThat(trouble.message()).contains("does not show etcd's data directory");
        });

        fixture.site.client().resource(fixture.set("etcd")).patch(PatchContext.of(PatchType.STRATEGIC_MERGE), """
        {"spec": {"template": {"spec": {"volumes": [{"name": "data", "persistentVolumeClaim": {"claimName": "data"}}],
          "containers": [{"name": "server", "command": ["etcd", "--data-dir=/data"], "volumeMounts": [{"name": "data", "mountPath": "/data"}]}]}}}}""");
        assertThat(fixture.reconcile(policy).notRestorable()).isEmpty();
    }

    /** An entrypoint may first run etcd without its login. */
    @Test
    void waitsForAReadyPodBeforeTheFirstBackup() {
        fixture.statefulSet("etcd");
        String policy = fixture.policy("all", fixture.destination("store"));

        readyPods(0);
        assertThat(fixture.reconcile(policy).awaited()).isEqualTo(1);
        assertThat(fixture.schedules()).isEmpty();
        readyPods(1);
        fixture.reconcile(policy);
        assertThat(fixture.schedules()).hasSize(1);
    }

    private void readyPods(int count) {
        fixture.site
                .client()
                .resource(fixture.set("etcd")
                        .edit()
                        .withNewStatus()
                        .withObservedGeneration(1L)
                        .withReplicas(1)
                        .withReadyReplicas(count)
                        .endStatus()
                        .build())
                .updateStatus();
    }

    @Test
    void reportsEtcdInADeployment() {
        for (String name : List.of("etcd", "etcd-operator")) {
            fixture.site.apply("""
        apiVersion: apps/v1
        kind: Deployment
        metadata: {name: %1$s, namespace: %2$s}
        spec: {selector: {matchLabels: {a: b}}, template: {metadata: {labels: {a: b}}, spec: {containers: [{name: main, image: "example.com/%1$s:v1"}]}}}
        """.formatted(name, fixture.site.namespace()));
        }

        assertThat(fixture.reconcile(fixture.policy("all", fixture.destination("store")))
                        .unprotected())
                .singleElement()
                .satisfies(trouble -> assertThat(trouble.etcd()).endsWith("/Deployment/etcd"));
    }

    @Core
    @Test
    void createsScheduleForDeploymentWithClaim() {
        fixture.site.apply("""
                apiVersion: apps/v1
                kind: Deployment
                metadata: {name: etcd, namespace: %s}
                spec:
                  selector: {matchLabels: {app: etcd}}
                  template:
                    metadata: {labels: {app: etcd}}
                    spec:
                      containers: [{name: db, image: "quay.io/coreos/etcd:v3.6.4", command: [etcd, --data-dir=/elsewhere], volumeMounts: [{name: data, mountPath: /data}]}]
                      volumes: [{name: data, persistentVolumeClaim: {claimName: data}}]
                """.formatted(fixture.site.namespace()));

        EtcdBackupPolicyStatus status = fixture.reconcile(fixture.policy("all", fixture.destination("store")));

        assertThat(fixture.schedules())
                .extracting(schedule -> schedule.getSpec().template().source().owner())
                .containsExactly(new BackupSource.OwnerSource("apps/v1", "Deployment", "etcd", "db"));
        assertThat(status.notRestorable())
                .singleElement()
                .satisfies(trouble -> assertThat(trouble.message()).contains("not on a volume"));
    }

    @Test
    void createsScheduleForEachEtcd() {
        fixture.statefulSet("etcd");
        fixture.statefulSet("other", "app: etcd, tier: gold", List.of());
        fixture.statefulSet("database", "app.kubernetes.io/name: postgresql", List.of());
        String store = fixture.destination("store");
        String policy = fixture.policy("all", store, "retention: {keepLast: 7}", "execution: Job");

        EtcdBackupPolicyStatus status = fixture.reconcile(policy);

        assertThat(fixture.schedules())
                .extracting(schedule -> schedule.getMetadata().getName())
                .containsExactlyInAnyOrder("etcd", "other");
        EtcdBackupScheduleSpec spec = fixture.schedule("etcd").getSpec();
        assertThat(spec.schedule()).matches("[0-9]{1,2} \\* \\* \\* \\*");
        assertThat(spec.immediate()).isTrue();
        assertThat(spec.template().source().statefulSet())
                .satisfies(source -> assertThat(source.container()).isEqualTo("server"));
        assertThat(spec.template().destination().name()).isEqualTo(store);
        assertThat(spec.template().deletionPolicy()).isEqualTo(DeletionPolicy.RETAIN);
        assertThat(spec.retention())
                .satisfies(retention -> assertThat(retention.keepLast()).isEqualTo(7));
        assertThat(status.found()).isEqualTo(2);
        assertThat(status.awaited()).isEqualTo(2);
        assertThat(PolicyFixture.reason(status)).isEqualTo("FirstBackupsUnderWay");
        RoleBinding binding = fixture.client()
                .resources(RoleBinding.class)
                .inNamespace(fixture.site.namespace())
                .withName("rekindle-controller")
                .require();
        assertThat(binding.getRoleRef().getName()).isEqualTo("rekindle-enabled-namespace");
    }

    @Test
    void reportsBackedUpAndTroubledEtcds() {
        fixture.statefulSet("etcd");
        fixture.statefulSet("locked");
        String policy = fixture.policy("all", fixture.destination("store"));
        fixture.reconcile(policy);

        fixture.succeeds("etcd");
        fixture.fails("locked");

        EtcdBackupPolicyStatus status = fixture.reconcile(policy);
        assertThat(status.message()).isEqualTo("2 found: 1 backed up, 0 awaited, 0 opted out, 1 in trouble");
        assertThat(PolicyFixture.reason(status)).isEqualTo("EtcdsInTrouble");
        assertThat(status.troubles()).singleElement().satisfies(trouble -> {
            assertThat(trouble.etcd()).isEqualTo(fixture.site.namespace() + "/StatefulSet/locked");
            assertThat(trouble.message())
                    .contains("EtcdBackupSchedule locked", "refuses the login", "Use a user with etcd's root role");
        });
        fixture.succeeds("locked");
        assertThat(PolicyFixture.reason(fixture.reconcile(policy))).isEqualTo("Protected");
    }

    @Test
    void updatesOnlyUneditedSchedules() {
        fixture.statefulSet("edited");
        fixture.statefulSet("untouched");
        fixture.statefulSet("suspended");
        String policy = fixture.policy("all", fixture.destination("store"), "retention: {keepLast: 7}");
        fixture.reconcile(policy);
        fixture.edit("edited", "{\"spec\": {\"retention\": {\"keepLast\": 99}}}");
        fixture.edit("suspended", "{\"spec\": {\"suspend\": true}}");
        EtcdBackupScheduleSpec edited = fixture.schedule("edited").getSpec();

        String bucket = fixture.destination("bucket");
        fixture.policy("all", bucket, "retention: {keepLast: 7}");
        EtcdBackupPolicyStatus status = fixture.reconcile(policy);

        assertThat(fixture.schedule("edited").getSpec()).isEqualTo(edited);
        assertThat(fixture.schedule("untouched")
                        .getSpec()
                        .template()
                        .destination()
                        .name())
                .isEqualTo(bucket);
        assertThat(fixture.schedule("suspended")
                        .getSpec()
                        .template()
                        .destination()
                        .name())
                .isEqualTo(bucket);
        assertThat(fixture.schedule("suspended").getSpec().suspend()).isTrue();
        assertThat(status.optedOut()).isEqualTo(1);
    }

    @Test
    void createsNoSecondScheduleAfterSourceChangesToUrls() {
        fixture.statefulSet("etcd");
        String policy = fixture.policy("all", fixture.destination("store"));
        fixture.reconcile(policy);

        fixture.edit(
                "etcd",
                "{\"spec\": {\"template\": {\"source\": {\"statefulSet\": null, \"endpoints\": {\"name\": \"etcd\", \"urls\": [\"https://etcd:2379\"]}}}}}");
        fixture.reconcile(policy);

        assertThat(fixture.schedules()).hasSize(1);
        assertThat(fixture.schedule("etcd").getSpec().suspend()).isFalse();
    }

    /** Simulates an admission webhook that is down, for which the API server returns 500. */
    @Test
    void rejectedScheduleDoesNotBlockOtherEtcds() {
        fixture.statefulSet("blocked");
        fixture.statefulSet("etcd");
        String policy = fixture.policy("all", fixture.destination("store"));
        fixture.refuseSchedule("blocked");

        EtcdBackupPolicyStatus status = fixture.reconcileOnce(policy);

        assertThat(fixture.schedules())
                .extracting(schedule -> schedule.getMetadata().getName())
                .containsExactly("etcd");
        assertThat(status.troubles()).singleElement().satisfies(trouble -> {
            assertThat(trouble.etcd()).endsWith("/StatefulSet/blocked");
            assertThat(trouble.message()).contains("failed calling webhook");
        });
    }

    @Test
    void skipsEtcdWhileOptedOut() {
        fixture.statefulSet("never", "rekindle.dev/backup: disabled");
        fixture.statefulSet("etcd");
        String policy = fixture.policy("all", fixture.destination("store"));
        fixture.reconcile(policy);
        fixture.edit("etcd", "{\"spec\": {\"timeZone\": \"Europe/Berlin\"}}");

        fixture.changeSet("etcd", OPTED_OUT);

        assertThat(fixture.reconcile(policy).optedOut()).isEqualTo(2);
        assertThat(fixture.schedules()).singleElement().satisfies(schedule -> {
            assertThat(schedule.getSpec().suspend()).isTrue();
            assertThat(schedule.getSpec().timeZone()).isEqualTo("Europe/Berlin");
            assertThat(schedule.getMetadata().getAnnotations().get("rekindle.dev/paused"))
                    .contains("StatefulSet etcd has the annotation rekindle.dev/backup: disabled");
        });
        fixture.changeSet("etcd", BACK_IN);
        assertThat(fixture.reconcile(policy).optedOut()).isEqualTo(1);
        assertThat(fixture.schedule("etcd").getSpec().suspend()).isFalse();
        assertThat(fixture.schedule("etcd").getMetadata().getAnnotations()).doesNotContainKey("rekindle.dev/paused");
        assertThat(fixture.schedule("etcd").getSpec().timeZone()).isEqualTo("Europe/Berlin");
    }

    @Test
    void respectsManualResumeAndSuspend() {
        fixture.statefulSet("etcd");
        fixture.statefulSet("other");
        String policy = fixture.policy("all", fixture.destination("store"));
        fixture.reconcile(policy);
        fixture.edit("other", "{\"spec\": {\"suspend\": true}}");
        fixture.changeSet("etcd", OPTED_OUT);
        fixture.changeSet("other", OPTED_OUT);
        fixture.reconcile(policy);

        fixture.edit("etcd", "{\"spec\": {\"suspend\": false}}");
        fixture.reconcile(policy);
        assertThat(fixture.schedule("etcd").getSpec().suspend()).isFalse();

        fixture.changeSet("etcd", BACK_IN);
        fixture.changeSet("other", BACK_IN);
        fixture.reconcile(policy);
        assertThat(fixture.schedule("etcd").getSpec().suspend()).isFalse();
        assertThat(fixture.schedule("other").getSpec().suspend()).isTrue();
    }

    @Test
    void suspendsScheduleUntilDeletedEtcdIsRecreated() {
        fixture.statefulSet("etcd");
        String policy = fixture.policy("all", fixture.destination("store"));
        fixture.reconcile(policy);
        String uid = fixture.schedule("etcd").getMetadata().getUid();

        fixture.client()
                .resources(StatefulSet.class)
                .inNamespace(fixture.site.namespace())
                .withName("etcd")
                .delete();

        assertThat(fixture.reconcile(policy).found()).isZero();
        assertThat(fixture.schedule("etcd").getSpec().suspend()).isTrue();
        fixture.statefulSet("etcd");
        assertThat(fixture.reconcile(policy).found()).isEqualTo(1);
        assertThat(fixture.schedule("etcd").getSpec().suspend()).isFalse();
        assertThat(fixture.schedule("etcd").getMetadata().getAnnotations())
                .containsEntry(
                        "rekindle.dev/etcd-created",
                        fixture.set("etcd").getMetadata().getCreationTimestamp());
        assertThat(fixture.schedule("etcd").getMetadata().getUid())
                .as("so that its retention goes on over what the lost one has left")
                .isEqualTo(uid);
    }

    @Test
    void ignoresBackupsOfPreviousEtcdWithSameName() {
        fixture.statefulSet("etcd");
        String policy = fixture.policy("all", fixture.destination("store"));
        fixture.reconcile(policy);
        Instant created = Instant.parse(fixture.set("etcd").getMetadata().getCreationTimestamp());

        fixture.succeeds("etcd", created.minusSeconds(1));
        assertThat(fixture.reconcile(policy).awaited()).isEqualTo(1);
        assertThat(fixture.schedule("etcd").getMetadata().getAnnotations())
                .as("by which the schedule takes one at once")
                .containsEntry("rekindle.dev/etcd-created", created.toString());

        fixture.succeeds("etcd", created);
        assertThat(fixture.reconcile(policy).backedUp()).isEqualTo(1);
    }

    @Core
    @Test
    void reportsWhenNothingIsFound() {
        String policy = fixture.policyFor(
                "{from: Names, names: [" + fixture.site.namespace() + ", kube-system]}",
                "all",
                fixture.destination("store"));

        EtcdBackupPolicyStatus status = fixture.reconcile(policy);
        assertThat(PolicyFixture.reason(status)).isEqualTo("NothingFound");
        assertThat(status.message())
                .startsWith("no etcd found yet, so this policy backs up nothing")
                .contains("dqlite, not etcd");

        fixture.staticPod("etcd-m1");
        assertThat(fixture.reconcile(policy).message())
                .contains(
                        "the cluster's own etcd runs in static pods (etcd-m1), which policies do not back up; kubectl rekindle status shows");
    }

    @Core
    @Test
    void reportsUnprotectedEtcds() throws Exception {
        String namespace = fixture.site.namespace();
        fixture.statefulSet("druid", "app.kubernetes.io/name: main", List.of());
        fixture.statefulSet("scheduled", "app: other", List.of());
        fixture.userSchedule("nightly", "scheduled");
        fixture.statefulSet("unwanted", "app: other", List.of("rekindle.dev/backup: disabled"));
        String policy = fixture.policy("all", fixture.destination("store"));

        try (var _ = ForeignKind.install(fixture.client(), "etcd-operator.cozystack.io/v1alpha2", "EtcdCluster")) {
            fixture.site.apply("""
                    apiVersion: etcd-operator.cozystack.io/v1alpha2
                    kind: EtcdCluster
                    metadata: {name: tenant, namespace: %s}
                    spec: {replicas: 3, storage: {medium: Memory}}
                    """.formatted(namespace));
            EtcdBackupPolicyStatus status = fixture.reconcile(policy);

            assertThat(status.unprotected())
                    .extracting(EtcdBackupPolicyStatus.Trouble::etcd)
                    .containsExactly(namespace + "/StatefulSet/druid");
            assertThat(status.notRestorable())
                    .extracting(EtcdBackupPolicyStatus.Trouble::etcd)
                    .containsExactly(namespace + "/EtcdCluster.etcd-operator.cozystack.io/tenant");
            assertThat(status.message()).contains("1 found", "1 detected but not protected");
        }
    }

    @Test
    void skipsEtcdsScaledToZeroOrBeingRestored() {
        fixture.statefulSet("etcd");
        fixture.statefulSet("restored", "rekindle.dev/restore-lock: back/uid/token");
        String policy = fixture.policy("all", fixture.destination("store"));
        fixture.reconcile(policy);

        fixture.scale("etcd", 0);

        EtcdBackupPolicyStatus status = fixture.reconcile(policy);
        assertThat(status.optedOut()).isEqualTo(1);
        assertThat(status.awaited()).isEqualTo(1);
        assertThat(fixture.schedules())
                .extracting(schedule -> schedule.getSpec().suspend())
                .containsExactly(true);
        fixture.scale("etcd", 3);
        fixture.changeSet("restored", "{\"metadata\": {\"annotations\": {\"rekindle.dev/restore-lock\": null}}}");
        fixture.reconcile(policy);
        assertThat(fixture.schedules())
                .extracting(
                        schedule -> schedule.getMetadata().getName(),
                        schedule -> schedule.getSpec().suspend())
                .containsExactlyInAnyOrder(tuple("etcd", false), tuple("restored", false));
    }

    @Test
    void defersToUserSchedule() {
        fixture.statefulSet("etcd");
        fixture.statefulSet("other");
        fixture.userSchedule("nightly", "etcd");
        String policy = fixture.policy("all", fixture.destination("store"));

        fixture.reconcile(policy);
        assertThat(fixture.schedules())
                .extracting(schedule -> schedule.getMetadata().getName())
                .containsExactlyInAnyOrder("nightly", "other");
        fixture.userSchedule("mine", "other");
        fixture.reconcile(policy);
        assertThat(fixture.schedule("other").getSpec().suspend()).isTrue();
        assertThat(fixture.schedule("mine").getMetadata().getLabels()).isNullOrEmpty();

        fixture.delete("mine");
        fixture.reconcile(policy);
        assertThat(fixture.schedule("other").getSpec().suspend()).isFalse();
    }

    @Test
    void recreatesDeletedSchedule() {
        fixture.statefulSet("etcd");
        String policy = fixture.policy("all", fixture.destination("store"));
        fixture.reconcile(policy);

        fixture.delete("etcd");
        fixture.reconcile(policy);

        assertThat(fixture.schedules()).hasSize(1);
    }

    @Test
    void narrowerPolicyWinsAndWiderOneTakesOver() {
        fixture.statefulSet("etcd");
        fixture.statefulSet("gold", "app: etcd, tier: gold", List.of());
        String cheap = fixture.destination("cheap");
        String good = fixture.destination("good");
        String narrow = "statefulSets: [{matchLabels: {tier: gold}}]";
        String wide = fixture.policyFor(
                "{from: Labels, matchLabels: {kubernetes.io/metadata.name: " + fixture.site.namespace() + "}}",
                "wide",
                cheap);
        assertThat(fixture.reconcile(wide).found()).isEqualTo(2);

        String gold = fixture.policy("narrow", good, narrow);
        assertThat(fixture.reconcile(wide).found()).isEqualTo(1);
        assertThat(fixture.reconcile(gold).found()).isEqualTo(1);
        assertThat(destination("gold")).isEqualTo(good);
        assertThat(destination("etcd")).isEqualTo(cheap);

        fixture.client().resource(fixture.policy(gold)).delete();
        fixture.reconcile(wide);
        assertThat(destination("gold")).isEqualTo(cheap);
        assertThat(fixture.schedules()).hasSize(2);
    }

    private String destination(String schedule) {
        return fixture.schedule(schedule).getSpec().template().destination().name();
    }

    @Test
    void waitsForReadyDestination() {
        fixture.statefulSet("etcd");
        String policy = fixture.policy("all", fixture.absentDestination("store"));

        assertThat(PolicyFixture.reason(fixture.reconcile(policy))).isEqualTo("DestinationNotFound");
        String store = fixture.destination("store");
        fixture.setReady(store, "False");
        assertThat(PolicyFixture.reason(fixture.reconcile(policy))).isEqualTo("DestinationNotReady");
        assertThat(fixture.schedules()).isEmpty();
        fixture.setReady(store, "True");
        fixture.reconcile(policy);
        assertThat(fixture.schedules()).hasSize(1);
    }

    @Core
    @Test
    void keepsOldDestinationUntilNewOneIsUsable() {
        fixture.statefulSet("etcd");
        String store = fixture.destination("store");
        String policy = fixture.policy("all", store);
        fixture.reconcile(policy);
        fixture.succeeds("etcd");
        String bucket = fixture.absentDestination("bucket");

        fixture.policy("all", bucket);
        assertThat(PolicyFixture.reason(fixture.reconcile(policy))).isEqualTo("DestinationNotFound");
        assertThat(destination("etcd")).isEqualTo(store);

        fixture.destination("bucket", "{from: Names, names: [other]}");
        assertThat(fixture.reconcile(policy).troubles())
                .singleElement()
                .satisfies(trouble -> assertThat(trouble.message()).contains("may not use destination " + bucket));
        assertThat(destination("etcd")).isEqualTo(store);

        fixture.destination("bucket");
        fixture.reconcile(policy);
        assertThat(destination("etcd")).isEqualTo(bucket);
    }

    @Test
    void reportsNamespaceWithoutDestinationAccess() {
        fixture.statefulSet("etcd");
        String store = fixture.destination("store", "{from: Names, names: [other]}");

        EtcdBackupPolicyStatus status = fixture.reconcile(fixture.policy("all", store));

        assertThat(fixture.schedules()).isEmpty();
        assertThat(status.troubles())
                .singleElement()
                .satisfies(trouble ->
                        assertThat(trouble.message()).contains("may not use destination", "spec.namespaces"));
    }

    @Test
    void usesAlternativeNameOnCollision() {
        fixture.statefulSet("etcd");
        fixture.statefulSet("etcd-of-another");
        fixture.userSchedule("etcd", "etcd-of-another");

        fixture.reconcile(fixture.policy("all", fixture.destination("store")));

        assertThat(fixture.schedules())
                .filteredOn(schedule -> !schedule.getMetadata().getName().equals("etcd"))
                .singleElement()
                .satisfies(schedule -> {
                    assertThat(schedule.getMetadata().getName()).matches("etcd-[0-9a-f]{8}");
                    assertThat(schedule.getSpec().template().source().statefulSet())
                            .satisfies(source -> assertThat(source.name()).isEqualTo("etcd"));
                });
    }

    @Test
    void convergesAfterCrashAtAnyWrite() {
        fixture.statefulSet("etcd");
        fixture.statefulSet("other");
        String policy = fixture.policy("all", fixture.destination("store"));

        int killed = 0;
        while (fixture.reconcileAndCrash(policy, killed % 3)) {
            killed++;
        }
        fixture.reconcile(policy);

        assertThat(killed).isGreaterThanOrEqualTo(7);
        assertThat(fixture.schedules())
                .extracting(schedule -> schedule.getMetadata().getName())
                .containsExactlyInAnyOrder("etcd", "other");
    }

    @Test
    void findsEtcdClustersAfterCrdIsInstalled() throws IOException {
        removeKind();
        fixture.statefulSet("etcd");
        String policy = fixture.policy("all", fixture.destination("store"));
        assertThat(fixture.reconcile(policy).found()).isEqualTo(1);

        installKind();
        Await.pollSlowly(
                "both to be found",
                Duration.ofMinutes(1),
                () -> Integer.valueOf(2).equals(fixture.reconcile(policy).found()));
        EtcdBackupSchedule schedule = fixture.schedule("prod");
        assertThat(schedule.getSpec().template().source().etcdCluster()).isNotNull();
    }

    /** This happens while the CRD is reinstalled, or if etcd-operator serves only another version. */
    @Test
    void keepsSchedulesAndReportsUnservedCrd() throws IOException {
        installKind();
        String policy = fixture.policy("all", fixture.destination("store"));
        fixture.reconcile(policy);
        fixture.succeeds("prod");
        assertThat(PolicyFixture.reason(fixture.reconcile(policy))).isEqualTo("Protected");

        removeKind();
        Await.pollSlowly(
                "the policy to miss the kind",
                Duration.ofMinutes(1),
                () -> Integer.valueOf(0).equals(fixture.reconcile(policy).found()));

        assertThat(fixture.schedule("prod").getSpec().suspend()).isFalse();
        EtcdBackupPolicyStatus status = fixture.reconcile(policy);
        assertThat(PolicyFixture.reason(status)).isEqualTo("EtcdClustersNotServed");
        assertThat(status.message())
                .contains(
                        "operator.etcd.io/v1alpha1",
                        "their schedules keep running: " + fixture.site.namespace() + "/prod");
        fixture.edit("prod", "{\"spec\": {\"suspend\": true}}");
        assertThat(PolicyFixture.reason(fixture.reconcile(policy))).isEqualTo("NothingFound");
    }

    private void removeKind() {
        var definitions = fixture.site.client().apiextensions().v1().customResourceDefinitions();
        definitions.withName("etcdclusters.operator.etcd.io").delete();
        Await.pollSlowly(
                "the kind EtcdCluster to be gone",
                Duration.ofMinutes(1),
                () -> definitions.withName("etcdclusters.operator.etcd.io").get() == null);
    }

    /** Installs the CRD and an EtcdCluster named prod. */
    private void installKind() throws IOException {
        fixture.site.apply(
                Files.readString(Path.of("..", "test", "e2e", "src", "test", "resources", "etcdclusters.yaml")));
        Await.pollSlowly("the kind to be served", Duration.ofMinutes(1), this::hasACluster);
    }

    private boolean hasACluster() {
        try {
            fixture.site.apply("""
                    apiVersion: operator.etcd.io/v1alpha1
                    kind: EtcdCluster
                    metadata: {name: prod, namespace: %s}
                    spec: {size: 1, version: v3.6.16}
                    """.formatted(fixture.site.namespace()));
            return true;
        } catch (KubernetesClientException notYet) {
            return false;
        }
    }
}
