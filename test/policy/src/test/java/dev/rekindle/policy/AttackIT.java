package dev.rekindle.policy;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rekindle.testing.kubernetes.ApiServer;
import dev.rekindle.testing.kubernetes.KubernetesApi;
import dev.rekindle.testing.kubernetes.TestNamespace;
import io.fabric8.kubernetes.api.model.ConfigMapBuilder;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.PodBuilder;
import io.fabric8.kubernetes.api.model.apps.StatefulSet;
import io.fabric8.kubernetes.api.model.apps.StatefulSetBuilder;
import io.fabric8.kubernetes.api.model.rbac.PolicyRule;
import io.fabric8.kubernetes.api.model.rbac.PolicyRuleBuilder;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.dsl.RollableScalableResource;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Tests the policies against a user who has permissions only in a tenant's namespace. */
@ApiServer
class AttackIT {
    private static final SamplePod SHAPE = SamplePod.UPSTREAM_SET;

    private static final PolicyRule PODS_AND_CONFIG_MAPS = new PolicyRuleBuilder()
            .withApiGroups("")
            .withResources("pods", "configmaps")
            .withVerbs("*")
            .build();

    private static final PolicyRule EVERYTHING = new PolicyRuleBuilder()
            .withApiGroups("*")
            .withResources("*")
            .withVerbs("*")
            .build();

    private AdmissionFixture policies;
    private KubernetesClient tenant;
    private KubernetesClient owner;

    @BeforeEach
    void install(KubernetesApi api, TestNamespace namespace) {
        policies = AdmissionFixture.install(api, namespace);
        tenant = policies.as(api.user("mallory-" + namespace.name(), namespace, PODS_AND_CONFIG_MAPS));
        owner = policies.as(api.user("owner-" + namespace.name(), namespace, EVERYTHING));
    }

    @Test
    void cannotWriteInjection() {
        Map<String, Object> injection = TestInjection.of(SHAPE).json();

        assertThat(AdmissionFixture.rejection(() -> created(tenant, injection)))
                .contains("cannot create resource \"restoreinjections\"");
        assertThat(AdmissionFixture.rejection(() -> created(owner, injection)))
                .contains(
                        "only Rekindle (" + AdmissionFixture.CONTROLLER + ") writes restoreinjections; you are owner-");
        assertThat(AdmissionFixture.rejection(() -> created(policies.admin(), injection)))
                .contains(
                        "only Rekindle (" + AdmissionFixture.CONTROLLER + ") writes restoreinjections; you are admin");
    }

    @Test
    void cannotDeleteInjection() {
        TestInjection injection = TestInjection.of(SHAPE);
        policies.injection(injection, SHAPE);

        assertThat(AdmissionFixture.rejection(() -> deleted(owner, "RestoreInjection", injection.name())))
                .contains("only Rekindle")
                .contains("writes restoreinjections");
        assertThat(InjectedPods.isInjected(policies.dryRun(SHAPE.pod()))).isTrue();
    }

    /** A storage version migration does this. */
    @Test
    void allowsUnchangedUpdateOfInjection() {
        TestInjection injection = TestInjection.of(SHAPE);
        policies.injection(injection, SHAPE);
        var stored = owner.genericKubernetesResources("internal.rekindle.dev/v1alpha1", "RestoreInjection")
                .inNamespace(policies.namespace())
                .withName(injection.name());

        assertThat(AdmissionFixture.rejection(
                        () -> owner.resource(stored.require()).update()))
                .isEmpty();
        assertThat(AdmissionFixture.rejection(() ->
                        ResourceRequests.patch(stored, "{\"metadata\": {\"finalizers\": [\"example.com/stay\"]}}")))
                .contains("only Rekindle");
    }

    /** The cleanup of a terminating namespace may delete injections, but not write them. */
    @Test
    void allowsDeletingInjectionWithNamespace(KubernetesApi api) {
        TestInjection injection = TestInjection.of(SHAPE);
        policies.injection(injection, SHAPE);
        KubernetesClient collector =
                policies.as(api.user("system:serviceaccount:kube-system:namespace-controller", "system:masters"));

        assertThat(AdmissionFixture.rejection(() -> created(
                        collector, injection.named("another", "0another").json())))
                .contains("only Rekindle");
        assertThat(AdmissionFixture.rejection(() -> deleted(collector, "RestoreInjection", injection.name())))
                .isEmpty();
    }

    @Test
    void cannotWriteRestoreOrBackupStatus() {
        Map<String, Object> restore = ResourceRequests.restore("etcd", ResourceRequests.fromBackup("before"));
        created(policies.admin(), restore);
        var status = owner.genericKubernetesResources("rekindle.dev/v1alpha1", "EtcdRestore")
                .inNamespace(policies.namespace())
                .withName("restore")
                .subresource("status");

        String refusal = AdmissionFixture.rejection(
                () -> ResourceRequests.patch(status, "{\"status\": {\"phase\": \"Completed\"}}"));

        assertThat(refusal).contains("only Rekindle").contains("writes etcdrestores/status; you are owner-");
    }

    /** Whatever a tenant writes into pods and ConfigMaps, the image is the installed one. */
    @Test
    void cannotChooseTheImage() {
        policies.injection(TestInjection.of(SHAPE), SHAPE);
        tenant.resource(new ConfigMapBuilder()
                        .withNewMetadata()
                        .withName("rekindle-policy-values")
                        .withNamespace(policies.namespace())
                        .endMetadata()
                        .addToData("localize", "evil:1")
                        .addToData("localize-root", "evil:1")
                        .build())
                .create();
        Pod pod = new PodBuilder(SHAPE.pod())
                .editMetadata()
                .addToAnnotations("rekindle.dev/image", "evil:1")
                .addToLabels("rekindle.dev/image", "evil")
                .endMetadata()
                .build();
        InjectedPods.etcd(pod).setImage("evil:1");

        Pod created = tenant.resource(pod).inNamespace(policies.namespace()).create();

        assertThat(InjectedPods.container(created).getImage()).isEqualTo(AdmissionFixture.ROOT_IMAGE);
    }

    @Test
    void cannotHaveAnotherSecretMountedAsTheTicket() {
        policies.injection(TestInjection.of(SHAPE), SHAPE);
        Pod pod = new PodBuilder(SHAPE.pod())
                .editSpec()
                .addNewVolume()
                .withName("rekindle-ticket")
                .withNewSecret()
                .withSecretName("root-password")
                .endSecret()
                .endVolume()
                .endSpec()
                .build();

        String refusal = AdmissionFixture.rejection(
                () -> tenant.resource(pod).inNamespace(policies.namespace()).create());

        assertThat(refusal).contains("rekindle-ticket").containsAnyOf("Duplicate value", "its ticket is not");
    }

    /**
     * A forged owner only gets that restore's ticket, which anyone who can create pods in the namespace can mount
     * anyway.
     */
    @Test
    void gainsNothingByAForgedOwner() {
        policies.injection(TestInjection.of(SHAPE), SHAPE);
        Pod plain = SHAPE.pod();

        Pod created = tenant.resource(plain).inNamespace(policies.namespace()).create();

        assertThat(created.getSpec().getVolumes().stream()
                        .filter(volume -> volume.getSecret() != null)
                        .map(volume -> volume.getSecret().getSecretName()))
                .containsExactly("after-outage-ticket");
    }

    @Test
    void cannotAddOrRemoveLock() {
        StatefulSet set = set();
        owner.resource(set).create();
        String lock = "annotation rekindle.dev/restore-lock on statefulsets etcd is set and removed by Rekindle";

        assertThat(AdmissionFixture.rejection(() -> annotate(owner, "mine"))).contains(lock);
        assertThat(AdmissionFixture.rejection(() -> annotate(policies.admin(), "mine")))
                .contains(lock);
        assertThat(AdmissionFixture.rejection(() -> annotate(policies.controller(), "restore/uid/token")))
                .isEmpty();
        assertThat(AdmissionFixture.rejection(() -> annotate(owner, "mine"))).contains(lock);
        assertThat(AdmissionFixture.rejection(() -> annotate(owner, null))).contains(lock);
        assertThat(AdmissionFixture.rejection(
                        () -> ResourceRequests.patch(set(owner).subresource("status"), annotations("mine"))))
                .contains(lock);
        assertThat(AdmissionFixture.rejection(
                        () -> ResourceRequests.patch(set(owner), "{\"spec\": {\"replicas\": 5}}")))
                .isEmpty();
        assertThat(AdmissionFixture.rejection(() -> annotate(policies.controller(), null)))
                .isEmpty();
    }

    @Test
    void cannotCreateLockedTarget() {
        StatefulSet locked = new StatefulSetBuilder(set())
                .editMetadata()
                .addToAnnotations(AdmissionFixture.LOCK, "mine")
                .endMetadata()
                .build();

        assertThat(AdmissionFixture.rejection(() -> owner.resource(locked).create()))
                .contains("is set and removed by Rekindle");
    }

    @Test
    void evenTheControllerCreatesPodsInADryRunOnly() {
        assertThat(AdmissionFixture.rejection(() -> policies.controller()
                        .resource(SHAPE.pod())
                        .inNamespace(policies.namespace())
                        .create()))
                .contains("Rekindle's controller creates pods in a dry run only");
        assertThat(AdmissionFixture.rejection(() -> policies.controller()
                        .resource(SHAPE.pod())
                        .inNamespace(policies.namespace())
                        .dryRun()
                        .create()))
                .isEmpty();
    }

    private StatefulSet set() {
        return new StatefulSetBuilder()
                .withNewMetadata()
                .withName("etcd")
                .withNamespace(policies.namespace())
                .endMetadata()
                .withNewSpec()
                .withServiceName("etcd")
                .withNewSelector()
                .addToMatchLabels("app", "etcd")
                .endSelector()
                .withNewTemplate()
                .withNewMetadata()
                .addToLabels("app", "etcd")
                .endMetadata()
                .withSpec(SamplePod.PLAIN_FLAGS.pod().getSpec())
                .endTemplate()
                .endSpec()
                .build();
    }

    private String annotate(KubernetesClient who, @Nullable String value) {
        return ResourceRequests.patch(set(who), annotations(value));
    }

    private static String annotations(@Nullable String value) {
        return "{\"metadata\": {\"annotations\": {\"" + AdmissionFixture.LOCK + "\": "
                + (value == null ? "null" : "\"" + value + "\"") + "}}}";
    }

    private RollableScalableResource<StatefulSet> set(KubernetesClient who) {
        return who.apps().statefulSets().inNamespace(policies.namespace()).withName("etcd");
    }

    private String created(KubernetesClient who, Map<String, Object> object) {
        AdmissionFixture.create(who, policies.namespace(), object);
        return "";
    }

    private String deleted(KubernetesClient who, String kind, String name) {
        policies.delete(who, "internal.rekindle.dev/v1alpha1", kind, name);
        return "";
    }
}
