package dev.rekindle.controller.protection;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;

import dev.rekindle.api.backup.DeletionPolicy;
import dev.rekindle.api.policy.EtcdBackupPolicyStatus;
import dev.rekindle.api.schedule.EtcdBackupSchedule;
import dev.rekindle.api.schedule.EtcdBackupScheduleSpec;
import dev.rekindle.controller.Definitions;
import dev.rekindle.controller.Site;
import dev.rekindle.testing.Await;
import dev.rekindle.testing.kubernetes.ApiServer;
import dev.rekindle.testing.kubernetes.KubernetesApi;
import dev.rekindle.testing.kubernetes.TestNamespace;
import io.fabric8.kubernetes.api.model.apps.StatefulSet;
import io.fabric8.kubernetes.api.model.rbac.RoleBinding;
import io.fabric8.kubernetes.client.KubernetesClientException;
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
class PolicyReconcilerTest {
    private static final String OPTED_OUT =
            "{\"metadata\": {\"annotations\": {\"rekindle.dev/backup\": \"disabled\"}}}";
    private static final String BACK_IN = "{\"metadata\": {\"annotations\": {\"rekindle.dev/backup\": null}}}";

    private PolicyScene scene;

    @BeforeEach
    void set(KubernetesApi api, TestNamespace namespace) {
        scene = new PolicyScene(api, namespace);
    }

    @AfterEach
    void end() {
        scene.close();
    }

    @Test
    void createsScheduleForEachEtcd() {
        scene.statefulSet("etcd");
        scene.statefulSet("other", "app: etcd, tier: gold", List.of());
        scene.statefulSet("database", "app.kubernetes.io/name: postgresql", List.of());
        String store = scene.destination("store");
        String policy = scene.policy("all", store, "retention: {keepLast: 7}", "execution: Job");

        EtcdBackupPolicyStatus status = scene.look(policy);

        assertThat(scene.schedules())
                .extracting(schedule -> schedule.getMetadata().getName())
                .containsExactlyInAnyOrder("etcd", "other");
        EtcdBackupScheduleSpec spec = scene.schedule("etcd").getSpec();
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
        assertThat(PolicyScene.reason(status)).isEqualTo("FirstBackupsUnderWay");
        RoleBinding binding = scene.client()
                .resources(RoleBinding.class)
                .inNamespace(scene.site.namespace())
                .withName("rekindle-controller")
                .require();
        assertThat(binding.getRoleRef().getName()).isEqualTo("rekindle-enabled-namespace");
    }

    @Test
    void reportsBackedUpAndTroubledEtcds() {
        scene.statefulSet("etcd");
        scene.statefulSet("locked");
        String policy = scene.policy("all", scene.destination("store"));
        scene.look(policy);

        scene.succeeds("etcd");
        scene.fails("locked");

        EtcdBackupPolicyStatus status = scene.look(policy);
        assertThat(status.message()).isEqualTo("2 found: 1 backed up, 0 awaited, 0 opted out, 1 in trouble");
        assertThat(PolicyScene.reason(status)).isEqualTo("EtcdsInTrouble");
        assertThat(status.troubles()).singleElement().satisfies(trouble -> {
            assertThat(trouble.etcd()).isEqualTo(scene.site.namespace() + "/StatefulSet/locked");
            assertThat(trouble.message())
                    .contains("EtcdBackupSchedule locked", "refuses the login", "Use a user with etcd's root role");
        });
        scene.succeeds("locked");
        assertThat(PolicyScene.reason(scene.look(policy))).isEqualTo("Protected");
    }

    @Test
    void updatesOnlyUneditedSchedules() {
        scene.statefulSet("edited");
        scene.statefulSet("untouched");
        scene.statefulSet("suspended");
        String policy = scene.policy("all", scene.destination("store"), "retention: {keepLast: 7}");
        scene.look(policy);
        scene.edit("edited", "{\"spec\": {\"retention\": {\"keepLast\": 99}}}");
        scene.edit("suspended", "{\"spec\": {\"suspend\": true}}");
        EtcdBackupScheduleSpec edited = scene.schedule("edited").getSpec();

        String bucket = scene.destination("bucket");
        scene.policy("all", bucket, "retention: {keepLast: 7}");
        EtcdBackupPolicyStatus status = scene.look(policy);

        assertThat(scene.schedule("edited").getSpec()).isEqualTo(edited);
        assertThat(scene.schedule("untouched")
                        .getSpec()
                        .template()
                        .destination()
                        .name())
                .isEqualTo(bucket);
        assertThat(scene.schedule("suspended")
                        .getSpec()
                        .template()
                        .destination()
                        .name())
                .isEqualTo(bucket);
        assertThat(scene.schedule("suspended").getSpec().suspend()).isTrue();
        assertThat(status.optedOut()).isEqualTo(1);
    }

    @Test
    void createsNoSecondScheduleAfterSourceChangesToUrls() {
        scene.statefulSet("etcd");
        String policy = scene.policy("all", scene.destination("store"));
        scene.look(policy);

        scene.edit(
                "etcd",
                "{\"spec\": {\"template\": {\"source\": {\"statefulSet\": null, \"endpoints\": {\"name\": \"etcd\", \"urls\": [\"https://etcd:2379\"]}}}}}");
        scene.look(policy);

        assertThat(scene.schedules()).hasSize(1);
        assertThat(scene.schedule("etcd").getSpec().suspend()).isFalse();
    }

    /** Simulates an admission webhook that is down, for which the API server returns 500. */
    @Test
    void rejectedScheduleDoesNotBlockOtherEtcds() {
        scene.statefulSet("blocked");
        scene.statefulSet("etcd");
        String policy = scene.policy("all", scene.destination("store"));
        scene.refuseSchedule("blocked");

        EtcdBackupPolicyStatus status = scene.lookOnce(policy);

        assertThat(scene.schedules())
                .extracting(schedule -> schedule.getMetadata().getName())
                .containsExactly("etcd");
        assertThat(status.troubles()).singleElement().satisfies(trouble -> {
            assertThat(trouble.etcd()).endsWith("/StatefulSet/blocked");
            assertThat(trouble.message()).contains("failed calling webhook");
        });
    }

    @Test
    void skipsEtcdWhileOptedOut() {
        scene.statefulSet("never", "rekindle.dev/backup: disabled");
        scene.statefulSet("etcd");
        String policy = scene.policy("all", scene.destination("store"));
        scene.look(policy);
        scene.edit("etcd", "{\"spec\": {\"timeZone\": \"Europe/Berlin\"}}");

        scene.changeSet("etcd", OPTED_OUT);

        assertThat(scene.look(policy).optedOut()).isEqualTo(2);
        assertThat(scene.schedules()).singleElement().satisfies(schedule -> {
            assertThat(schedule.getSpec().suspend()).isTrue();
            assertThat(schedule.getSpec().timeZone()).isEqualTo("Europe/Berlin");
            assertThat(schedule.getMetadata().getAnnotations().get("rekindle.dev/paused"))
                    .contains("StatefulSet etcd has the annotation rekindle.dev/backup: disabled");
        });
        scene.changeSet("etcd", BACK_IN);
        assertThat(scene.look(policy).optedOut()).isEqualTo(1);
        assertThat(scene.schedule("etcd").getSpec().suspend()).isFalse();
        assertThat(scene.schedule("etcd").getMetadata().getAnnotations()).doesNotContainKey("rekindle.dev/paused");
        assertThat(scene.schedule("etcd").getSpec().timeZone()).isEqualTo("Europe/Berlin");
    }

    @Test
    void respectsManualResumeAndSuspend() {
        scene.statefulSet("etcd");
        scene.statefulSet("other");
        String policy = scene.policy("all", scene.destination("store"));
        scene.look(policy);
        scene.edit("other", "{\"spec\": {\"suspend\": true}}");
        scene.changeSet("etcd", OPTED_OUT);
        scene.changeSet("other", OPTED_OUT);
        scene.look(policy);

        scene.edit("etcd", "{\"spec\": {\"suspend\": false}}");
        scene.look(policy);
        assertThat(scene.schedule("etcd").getSpec().suspend()).isFalse();

        scene.changeSet("etcd", BACK_IN);
        scene.changeSet("other", BACK_IN);
        scene.look(policy);
        assertThat(scene.schedule("etcd").getSpec().suspend()).isFalse();
        assertThat(scene.schedule("other").getSpec().suspend()).isTrue();
    }

    @Test
    void suspendsScheduleUntilDeletedEtcdIsRecreated() {
        scene.statefulSet("etcd");
        String policy = scene.policy("all", scene.destination("store"));
        scene.look(policy);
        String uid = scene.schedule("etcd").getMetadata().getUid();

        scene.client()
                .resources(StatefulSet.class)
                .inNamespace(scene.site.namespace())
                .withName("etcd")
                .delete();

        assertThat(scene.look(policy).found()).isZero();
        assertThat(scene.schedule("etcd").getSpec().suspend()).isTrue();
        scene.statefulSet("etcd");
        assertThat(scene.look(policy).found()).isEqualTo(1);
        assertThat(scene.schedule("etcd").getSpec().suspend()).isFalse();
        assertThat(scene.schedule("etcd").getMetadata().getAnnotations())
                .containsEntry(
                        "rekindle.dev/etcd-created",
                        scene.set("etcd").getMetadata().getCreationTimestamp());
        assertThat(scene.schedule("etcd").getMetadata().getUid())
                .as("so that its retention goes on over what the lost one has left")
                .isEqualTo(uid);
    }

    @Test
    void ignoresBackupsOfPreviousEtcdWithSameName() {
        scene.statefulSet("etcd");
        String policy = scene.policy("all", scene.destination("store"));
        scene.look(policy);
        Instant created = Instant.parse(scene.set("etcd").getMetadata().getCreationTimestamp());

        scene.succeeds("etcd", created.minusSeconds(1));
        assertThat(scene.look(policy).awaited()).isEqualTo(1);
        assertThat(scene.schedule("etcd").getMetadata().getAnnotations())
                .as("by which the schedule takes one at once")
                .containsEntry("rekindle.dev/etcd-created", created.toString());

        scene.succeeds("etcd", created);
        assertThat(scene.look(policy).backedUp()).isEqualTo(1);
    }

    @Test
    void reportsWhenNothingIsFound() {
        String policy = scene.policyFor(
                "{from: Names, names: [" + scene.site.namespace() + ", kube-system]}",
                "all",
                scene.destination("store"));

        EtcdBackupPolicyStatus status = scene.look(policy);
        assertThat(PolicyScene.reason(status)).isEqualTo("NothingFound");
        assertThat(status.message())
                .startsWith("no etcd found yet, so this policy backs up nothing")
                .contains("dqlite, not etcd");

        scene.staticPod("etcd-m1");
        assertThat(scene.look(policy).message())
                .contains(
                        "the cluster's own etcd runs in static pods (etcd-m1), which policies do not back up; use config/static-pods");
    }

    @Test
    void reportsUnprotectedEtcds() throws Exception {
        String namespace = scene.site.namespace();
        scene.statefulSet("druid", "app.kubernetes.io/name: main", List.of());
        scene.statefulSet("scheduled", "app: other", List.of());
        scene.personsSchedule("nightly", "scheduled");
        scene.statefulSet("unwanted", "app: other", List.of("rekindle.dev/backup: disabled"));
        String policy = scene.policy("all", scene.destination("store"));

        try (var _ = Definitions.foreign(scene.client(), "etcd-operator.cozystack.io", "v1alpha2", "EtcdCluster")) {
            scene.site.apply("""
                    apiVersion: etcd-operator.cozystack.io/v1alpha2
                    kind: EtcdCluster
                    metadata: {name: tenant, namespace: %s}
                    """.formatted(namespace));
            EtcdBackupPolicyStatus status = scene.look(policy);

            assertThat(status.unprotected())
                    .extracting(EtcdBackupPolicyStatus.Trouble::etcd)
                    .containsExactly(namespace + "/EtcdCluster/tenant", namespace + "/StatefulSet/druid");
            assertThat(status.message()).contains("2 detected but not protected");
            assertThat(Site.holds(status.conditions(), "Stalled")).isTrue();
        }
    }

    @Test
    void skipsEtcdsScaledToZeroOrBeingRestored() {
        scene.statefulSet("etcd");
        scene.statefulSet("restored", "rekindle.dev/restore-lock: back/uid/token");
        String policy = scene.policy("all", scene.destination("store"));
        scene.look(policy);

        scene.scale("etcd", 0);

        EtcdBackupPolicyStatus status = scene.look(policy);
        assertThat(status.optedOut()).isEqualTo(1);
        assertThat(status.awaited()).isEqualTo(1);
        assertThat(scene.schedules())
                .extracting(schedule -> schedule.getSpec().suspend())
                .containsExactly(true);
        scene.scale("etcd", 3);
        scene.changeSet("restored", "{\"metadata\": {\"annotations\": {\"rekindle.dev/restore-lock\": null}}}");
        scene.look(policy);
        assertThat(scene.schedules())
                .extracting(
                        schedule -> schedule.getMetadata().getName(),
                        schedule -> schedule.getSpec().suspend())
                .containsExactlyInAnyOrder(tuple("etcd", false), tuple("restored", false));
    }

    @Test
    void defersToUserSchedule() {
        scene.statefulSet("etcd");
        scene.statefulSet("other");
        scene.personsSchedule("nightly", "etcd");
        String policy = scene.policy("all", scene.destination("store"));

        scene.look(policy);
        assertThat(scene.schedules())
                .extracting(schedule -> schedule.getMetadata().getName())
                .containsExactlyInAnyOrder("nightly", "other");
        scene.personsSchedule("mine", "other");
        scene.look(policy);
        assertThat(scene.schedule("other").getSpec().suspend()).isTrue();
        assertThat(scene.schedule("mine").getMetadata().getLabels()).isNullOrEmpty();

        scene.delete("mine");
        scene.look(policy);
        assertThat(scene.schedule("other").getSpec().suspend()).isFalse();
    }

    @Test
    void recreatesDeletedSchedule() {
        scene.statefulSet("etcd");
        String policy = scene.policy("all", scene.destination("store"));
        scene.look(policy);

        scene.delete("etcd");
        scene.look(policy);

        assertThat(scene.schedules()).hasSize(1);
    }

    @Test
    void narrowerPolicyWinsAndWiderOneTakesOver() {
        scene.statefulSet("etcd");
        scene.statefulSet("gold", "app: etcd, tier: gold", List.of());
        String cheap = scene.destination("cheap");
        String good = scene.destination("good");
        String narrow = "statefulSets: [{matchLabels: {tier: gold}}]";
        String wide = scene.policyFor(
                "{from: Labels, matchLabels: {kubernetes.io/metadata.name: " + scene.site.namespace() + "}}",
                "wide",
                cheap);
        assertThat(scene.look(wide).found()).isEqualTo(2);

        String gold = scene.policy("narrow", good, narrow);
        assertThat(scene.look(wide).found()).isEqualTo(1);
        assertThat(scene.look(gold).found()).isEqualTo(1);
        assertThat(destination("gold")).isEqualTo(good);
        assertThat(destination("etcd")).isEqualTo(cheap);

        scene.client().resource(scene.policy(gold)).delete();
        scene.look(wide);
        assertThat(destination("gold")).isEqualTo(cheap);
        assertThat(scene.schedules()).hasSize(2);
    }

    private String destination(String schedule) {
        return scene.schedule(schedule).getSpec().template().destination().name();
    }

    @Test
    void waitsForReadyDestination() {
        scene.statefulSet("etcd");
        String policy = scene.policy("all", scene.absentDestination("store"));

        assertThat(PolicyScene.reason(scene.look(policy))).isEqualTo("DestinationNotFound");
        String store = scene.destination("store");
        scene.say(store, "False");
        assertThat(PolicyScene.reason(scene.look(policy))).isEqualTo("DestinationNotReady");
        assertThat(scene.schedules()).isEmpty();
        scene.say(store, "True");
        scene.look(policy);
        assertThat(scene.schedules()).hasSize(1);
    }

    @Test
    void keepsOldDestinationUntilNewOneIsUsable() {
        scene.statefulSet("etcd");
        String store = scene.destination("store");
        String policy = scene.policy("all", store);
        scene.look(policy);
        scene.succeeds("etcd");
        String bucket = scene.absentDestination("bucket");

        scene.policy("all", bucket);
        assertThat(PolicyScene.reason(scene.look(policy))).isEqualTo("DestinationNotFound");
        assertThat(destination("etcd")).isEqualTo(store);

        scene.destination("bucket", "{from: Names, names: [other]}");
        assertThat(scene.look(policy).troubles())
                .singleElement()
                .satisfies(trouble -> assertThat(trouble.message()).contains("may not use destination " + bucket));
        assertThat(destination("etcd")).isEqualTo(store);

        scene.destination("bucket");
        scene.look(policy);
        assertThat(destination("etcd")).isEqualTo(bucket);
    }

    @Test
    void reportsNamespaceWithoutDestinationAccess() {
        scene.statefulSet("etcd");
        String store = scene.destination("store", "{from: Names, names: [other]}");

        EtcdBackupPolicyStatus status = scene.look(scene.policy("all", store));

        assertThat(scene.schedules()).isEmpty();
        assertThat(status.troubles())
                .singleElement()
                .satisfies(trouble ->
                        assertThat(trouble.message()).contains("may not use destination", "spec.namespaces"));
    }

    @Test
    void usesAlternativeNameOnCollision() {
        scene.statefulSet("etcd");
        scene.statefulSet("etcd-of-another");
        scene.personsSchedule("etcd", "etcd-of-another");

        scene.look(scene.policy("all", scene.destination("store")));

        assertThat(scene.schedules())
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
        scene.statefulSet("etcd");
        scene.statefulSet("other");
        String policy = scene.policy("all", scene.destination("store"));

        int killed = 0;
        while (scene.lookAndDie(policy, killed % 3)) {
            killed++;
        }
        scene.look(policy);

        assertThat(killed).isGreaterThanOrEqualTo(7);
        assertThat(scene.schedules())
                .extracting(schedule -> schedule.getMetadata().getName())
                .containsExactlyInAnyOrder("etcd", "other");
    }

    @Test
    void findsEtcdClustersAfterCrdIsInstalled() throws IOException {
        removeKind();
        scene.statefulSet("etcd");
        String policy = scene.policy("all", scene.destination("store"));
        assertThat(scene.look(policy).found()).isEqualTo(1);

        installKind();
        Await.patiently(
                "both to be found",
                Duration.ofMinutes(1),
                () -> Integer.valueOf(2).equals(scene.look(policy).found()));
        EtcdBackupSchedule schedule = scene.schedule("prod");
        assertThat(schedule.getSpec().template().source().etcdCluster()).isNotNull();
    }

    /** This happens while the CRD is reinstalled, or if etcd-operator serves only another version. */
    @Test
    void keepsSchedulesAndReportsUnservedCrd() throws IOException {
        installKind();
        String policy = scene.policy("all", scene.destination("store"));
        scene.look(policy);
        scene.succeeds("prod");
        assertThat(PolicyScene.reason(scene.look(policy))).isEqualTo("Protected");

        removeKind();
        Await.patiently(
                "the policy to miss the kind",
                Duration.ofMinutes(1),
                () -> Integer.valueOf(0).equals(scene.look(policy).found()));

        assertThat(scene.schedule("prod").getSpec().suspend()).isFalse();
        EtcdBackupPolicyStatus status = scene.look(policy);
        assertThat(PolicyScene.reason(status)).isEqualTo("EtcdClustersNotServed");
        assertThat(status.message())
                .contains(
                        "operator.etcd.io/v1alpha1",
                        "their schedules keep running: " + scene.site.namespace() + "/prod");
        scene.edit("prod", "{\"spec\": {\"suspend\": true}}");
        assertThat(PolicyScene.reason(scene.look(policy))).isEqualTo("NothingFound");
    }

    private void removeKind() {
        var definitions = scene.site.client().apiextensions().v1().customResourceDefinitions();
        definitions.withName("etcdclusters.operator.etcd.io").delete();
        Await.patiently(
                "the kind EtcdCluster to be gone",
                Duration.ofMinutes(1),
                () -> definitions.withName("etcdclusters.operator.etcd.io").get() == null);
    }

    /** Installs the CRD and an EtcdCluster named prod. */
    private void installKind() throws IOException {
        scene.site.apply(
                Files.readString(Path.of("..", "test", "e2e", "src", "test", "resources", "etcdclusters.yaml")));
        Await.patiently("the kind to be served", Duration.ofMinutes(1), this::hasACluster);
    }

    private boolean hasACluster() {
        try {
            scene.site.apply("""
                    apiVersion: operator.etcd.io/v1alpha1
                    kind: EtcdCluster
                    metadata: {name: prod, namespace: %s}
                    spec: {size: 1, version: v3.6.16}
                    """.formatted(scene.site.namespace()));
            return true;
        } catch (KubernetesClientException notYet) {
            return false;
        }
    }
}
