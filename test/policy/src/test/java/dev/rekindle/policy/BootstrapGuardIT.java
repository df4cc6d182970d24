package dev.rekindle.policy;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rekindle.testing.Await;
import dev.rekindle.testing.Core;
import dev.rekindle.testing.kubernetes.ApiServer;
import dev.rekindle.testing.kubernetes.KubernetesApi;
import dev.rekindle.testing.kubernetes.TestNamespace;
import io.fabric8.kubernetes.api.model.Container;
import io.fabric8.kubernetes.api.model.EnvVar;
import io.fabric8.kubernetes.api.model.OwnerReference;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.PodBuilder;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** A member of a bootstrapped cluster never bootstraps a new one. */
@ApiServer
@Core
class BootstrapGuardIT {
    private static final String MEMBERS = "bare-0=https://bare-0.bare:2380,bare-1=https://bare-1.bare:2380";
    private static final String STATE = "ETCD_INITIAL_CLUSTER_STATE";
    private static final String CLUSTER = "ETCD_INITIAL_CLUSTER";

    private AdmissionFixture policies;

    @BeforeEach
    void install(KubernetesApi api, TestNamespace namespace) {
        policies = AdmissionFixture.install(api, namespace);
    }

    @Test
    void joinsExistingCluster() {
        Pod plain = policies.dryRun(SamplePod.UPSTREAM_BARE.pod());
        guard(SamplePod.UPSTREAM_BARE, MEMBERS);

        Pod guarded = policies.dryRun(SamplePod.UPSTREAM_BARE.pod());

        Container expected = InjectedPods.etcd(plain);
        expected.getEnv().set(2, variable(STATE, "existing"));
        expected.getEnv().set(3, variable(CLUSTER, MEMBERS));
        assertThat(withoutToken(InjectedPods.etcd(guarded))).isEqualTo(withoutToken(expected));
        assertThat(guarded.getSpec().getInitContainers()).isEmpty();
    }

    @Test
    void keepsInitialClusterIfGuardHasNoMembers() {
        guard(SamplePod.UPSTREAM_BARE, "");

        List<EnvVar> environment = InjectedPods.etcd(policies.dryRun(SamplePod.UPSTREAM_BARE.pod()))
                .getEnv();

        assertThat(environment)
                .contains(
                        variable(STATE, "existing"),
                        variable(CLUSTER, "bare-0=https://bare-0.bare.team-a.svc.cluster.local:2380"));
    }

    /** The owner is adding this member. An outdated list would keep it from starting, and nothing would recreate it. */
    @Test
    void keepsInitialClusterForPodMissingFromGuard() {
        guard(SamplePod.UPSTREAM_BARE, "bare-1=https://bare-1.bare:2380,bare-00=https://bare-00.bare:2380");

        List<EnvVar> environment = InjectedPods.etcd(policies.dryRun(SamplePod.UPSTREAM_BARE.pod()))
                .getEnv();

        assertThat(environment)
                .contains(
                        variable(STATE, "existing"),
                        variable(CLUSTER, "bare-0=https://bare-0.bare.team-a.svc.cluster.local:2380"));
    }

    /** A container's own variable overrides the ConfigMap's. */
    @Test
    void overridesVariablesFromConfigMap() {
        guard(SamplePod.UPSTREAM_SET, "prod-0=http://prod-0.prod:2380");

        Container etcd = InjectedPods.etcd(policies.dryRun(SamplePod.UPSTREAM_SET.pod()));

        assertThat(etcd.getEnv())
                .endsWith(variable(STATE, "existing"), variable(CLUSTER, "prod-0=http://prod-0.prod:2380"));
        assertThat(etcd.getEnvFrom()).hasSize(1);
    }

    /** A flag overrides a variable, so it is changed too, in every syntax that etcd accepts. */
    @Test
    void changesTheFlags() {
        guard(SamplePod.UPSTREAM_BARE, MEMBERS);
        Pod pod = SamplePod.UPSTREAM_BARE.pod();
        Container etcd = InjectedPods.etcd(pod);
        etcd.setCommand(List.of("etcd", "-initial-cluster-state", "new", "--initial-cluster=bare-0=https://a:2380"));
        etcd.setArgs(List.of(
                "--initial-cluster-state=new",
                "--initial-cluster",
                "bare-0=https://a:2380",
                "--initial-cluster-token=x",
                "--name=--initial-cluster"));
        etcd.setEnv(List.of());

        Container guarded = InjectedPods.etcd(policies.dryRun(pod));

        assertThat(guarded.getCommand())
                .containsExactly("etcd", "-initial-cluster-state", "existing", "--initial-cluster=" + MEMBERS);
        assertThat(guarded.getArgs())
                .containsExactly(
                        "--initial-cluster-state=existing",
                        "--initial-cluster",
                        MEMBERS,
                        "--initial-cluster-token=x",
                        "--name=--initial-cluster");
        assertThat(guarded.getEnv()).containsExactly(variable(STATE, "existing"), variable(CLUSTER, MEMBERS));
    }

    @Test
    void leavesOtherPodsAlone() {
        guard(SamplePod.UPSTREAM_BARE, MEMBERS);
        Pod ofTheNext = SamplePod.UPSTREAM_BARE.pod();
        ofTheNext.getMetadata().getOwnerReferences().getFirst().setUid("99999999-9999-9999-9999-999999999999");
        Pod ofNobody = new PodBuilder(SamplePod.UPSTREAM_BARE.pod())
                .editMetadata()
                .withOwnerReferences(List.of())
                .endMetadata()
                .build();

        assertThat(InjectedPods.etcd(policies.dryRun(ofTheNext)).getEnv()).contains(variable(STATE, "new"));
        assertThat(InjectedPods.etcd(policies.dryRun(ofNobody)).getEnv()).contains(variable(STATE, "new"));
        assertThat(InjectedPods.etcd(policies.dryRun(SamplePod.PLAIN_ENVIRONMENT.pod()))
                        .getEnv())
                .contains(variable(STATE, "new"));
    }

    /** The guard is created before the injection is deleted, so both apply for a while. */
    @Test
    void worksDuringRestore() {
        guard(SamplePod.UPSTREAM_BARE, MEMBERS);
        policies.injection(
                TestInjection.of(SamplePod.UPSTREAM_BARE).withRole("bare-0", "Seed"), SamplePod.UPSTREAM_BARE);

        Pod pod = policies.dryRun(SamplePod.UPSTREAM_BARE.pod());

        assertThat(InjectedPods.container(pod).getArgs()).contains("--role=Seed");
        assertThat(InjectedPods.etcd(pod).getEnv()).contains(variable(STATE, "existing"), variable(CLUSTER, MEMBERS));
    }

    @Test
    void worksDuringRestoreOfEtcdConfiguredByFlags() {
        guard(SamplePod.PLAIN_FLAGS, "etcd-0=http://etcd-0.etcd:2380");
        policies.injection(TestInjection.of(SamplePod.PLAIN_FLAGS), SamplePod.PLAIN_FLAGS);

        Pod pod = policies.dryRun(SamplePod.PLAIN_FLAGS.pod());

        assertThat(InjectedPods.isInjected(pod)).isTrue();
        assertThat(InjectedPods.etcd(pod).getCommand()).contains("--initial-cluster=etcd-0=http://etcd-0.etcd:2380");
    }

    /** Creates a guard as the controller and waits until it takes effect. */
    private void guard(SamplePod sample, String members) {
        OwnerReference owner = sample.owner();
        var spec = new TreeMap<String, Object>(Map.of(
                "container",
                "etcd",
                "owner",
                Map.of("kind", owner.getKind(), "name", owner.getName(), "uid", owner.getUid())));
        if (!members.isEmpty()) {
            spec.put("initialCluster", members);
        }
        AdmissionFixture.create(
                policies.controller(),
                policies.namespace(),
                Map.of(
                        "apiVersion",
                        "internal.rekindle.dev/v1alpha1",
                        "kind",
                        "BootstrapGuard",
                        "metadata",
                        Map.of("name", owner.getName()),
                        "spec",
                        spec));
        Await.until(
                "the guard to be acted on",
                Duration.ofSeconds(60),
                () -> InjectedPods.etcd(policies.dryRun(sample.pod())).getEnv().contains(variable(STATE, "existing")));
    }

    private static EnvVar variable(String name, String value) {
        return new EnvVar(name, value, null);
    }

    /** The mount of the service account token has a different name in every pod. */
    private static Container withoutToken(Container container) {
        var mounts = new ArrayList<>(container.getVolumeMounts());
        mounts.removeIf(mount -> mount.getName().startsWith("kube-api-access"));
        container.setVolumeMounts(mounts);
        return container;
    }
}
