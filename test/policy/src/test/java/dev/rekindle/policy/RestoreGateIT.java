package dev.rekindle.policy;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rekindle.testing.Await;
import dev.rekindle.testing.Core;
import dev.rekindle.testing.kubernetes.ApiServer;
import dev.rekindle.testing.kubernetes.KubernetesApi;
import dev.rekindle.testing.kubernetes.TestNamespace;
import io.fabric8.kubernetes.api.model.Container;
import io.fabric8.kubernetes.api.model.ContainerBuilder;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.PodBuilder;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.function.UnaryOperator;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** No pod of an etcd under restore starts without the init container of that restore. */
@ApiServer
@Core
class RestoreGateIT {
    private static final SamplePod SHAPE = SamplePod.UPSTREAM_SET;
    private static final Duration SOON = Duration.ofMinutes(1);

    private AdmissionFixture policies;

    @BeforeEach
    void install(KubernetesApi api, TestNamespace namespace) {
        policies = AdmissionFixture.install(api, namespace);
        policies.injection(TestInjection.of(SHAPE), SHAPE);
    }

    @Test
    void rejectsForeignInitContainerWithSameName() {
        String notOurs = "restore-localize is not the one of this restore";

        assertThat(rejection(localize -> localize.withImage("evil:1"))).contains(notOurs);
        assertThat(rejection(localize -> localize.withImage(AdmissionFixture.IMAGE + "@sha256:" + "0".repeat(64))))
                .contains(notOurs);
        assertThat(rejection(localize -> localize.withCommand("/bin/true"))).contains(notOurs);
        assertThat(rejection(localize -> localize.withRestartPolicy("Always"))).contains(notOurs);
        assertThat(rejection(localize -> localize.withArgs())).contains(notOurs);
        assertThat(rejection(localize -> localize.withArgs("--token=7f3k2m9q"))).contains(notOurs);
        assertThat(rejection(localize -> argument(localize, 1, "--token=another")))
                .contains(notOurs);
        assertThat(rejection(localize -> argument(localize, 2, "--role=Joiner")))
                .contains(notOurs);
        assertThat(rejection(localize -> argument(localize, 3, "--ticket-dir=/var/lib/etcd")))
                .contains(notOurs);
        assertThat(rejection(localize -> argument(localize, 4, "--owner=0:0"))).contains(notOurs);
        assertThat(rejection(localize -> localize)).isEmpty();
    }

    @Test
    void rejectsPodWhoseEtcdDiffersFromInitContainer() {
        assertThat(rejection(localize -> argument(localize, 6, "--name=another")))
                .contains("the command of container etcd was changed after restore-localize had been given it");
        assertThat(rejection(localize -> localize.addToArgs("--data-dir=/elsewhere")))
                .contains("the command of container etcd was changed");
    }

    @Test
    void rejectsOtherTicket() {
        Pod pod = injected();
        pod.getSpec().getVolumes().stream()
                .filter(volume -> volume.getName().equals("rekindle-ticket"))
                .forEach(volume -> volume.getSecret().setSecretName("root-password"));

        assertThat(policies.rejection(pod)).contains("its ticket is not the Secret after-outage-ticket");
        assertThat(rejection(localize ->
                        localize.editLastVolumeMount().withSubPath("another").endVolumeMount()))
                .contains("its ticket is not");
    }

    @Test
    void listsContainersIfEtcdContainerIsMissing() {
        Pod pod = SHAPE.pod();
        pod.getSpec().getContainers().getFirst().setName("database");

        assertThat(policies.rejection(pod))
                .contains(
                        "pod prod-0 is reserved by EtcdRestore after-outage, which expects etcd in container etcd, and its containers are database: name the right one");
    }

    @Test
    void rejectsPodMatchedByTwoRestores() {
        policies.injection(TestInjection.of(SHAPE).named("second", "0second0"));
        TestInjection third = TestInjection.of(SamplePod.PLAIN_FLAGS).named("third", "0third00");
        policies.injection(third, SamplePod.PLAIN_FLAGS);

        assertThat(policies.rejection(SHAPE.pod())).contains("restore-localize is not the one of this restore");
    }

    /** This holds even if the next injection, which allows the pod, already exists. */
    @Test
    void rejectsPodWhileInjectionHoldsIt() {
        policies.deleteInjection(TestInjection.of(SHAPE), SHAPE);
        TestInjection joiners =
                TestInjection.of(SHAPE).named("joining", "0joining").withRole("prod-0", "Joiner");
        policies.injection(joiners.holding("prod-0"), SHAPE);
        String held = "pod prod-0 is reserved by EtcdRestore joining, and may start only after the first";

        assertThat(policies.rejection(SHAPE.pod())).contains(held);
        assertThat(policies.rejection(named("prod-1"))).isEmpty();

        AdmissionFixture.create(
                policies.controller(),
                policies.namespace(),
                ResourceRequests.with(joiners.json(), "metadata", Map.of("name", "joining-joiners")));
        assertThat(policies.rejection(SHAPE.pod())).contains(held);

        policies.delete(policies.controller(), "internal.rekindle.dev/v1alpha1", "RestoreInjection", "joining");
        Await.until(
                "the pod to be let come",
                SOON,
                () -> policies.rejection(SHAPE.pod()).isEmpty());
        assertThat(InjectedPods.container(policies.dryRun(SHAPE.pod())).getArgs())
                .contains("--role=Joiner");
    }

    private static Pod named(String name) {
        return new PodBuilder(SHAPE.pod())
                .editMetadata()
                .withName(name)
                .endMetadata()
                .build();
    }

    /** Simulates an API server that has not seen the injection yet. */
    @Test
    void gateLabelWorksWithoutInjection() {
        Pod gated = labelled(SamplePod.PLAIN_TLS.pod(), "7f3k2m9q");

        assertThat(policies.rejection(gated))
                .contains(
                        "label rekindle.dev/restore-gate keeps pod etcd-0 from starting before the restore with token 7f3k2m9q is injected");
        policies.injection(TestInjection.of(SamplePod.PLAIN_TLS).named("tls", "7f3k2m9q"), SamplePod.PLAIN_TLS);
        assertThat(policies.rejection(gated)).isEmpty();
        assertThat(policies.rejection(labelled(SamplePod.PLAIN_TLS.pod(), "another")))
                .contains("with token another");
    }

    /** Returns the error for an injected pod whose init container was changed; empty if it is accepted. */
    private String rejection(UnaryOperator<ContainerBuilder> change) {
        Pod pod = injected();
        List<Container> containers = pod.getSpec().getInitContainers();
        containers.set(
                0, change.apply(new ContainerBuilder(containers.getFirst())).build());
        return policies.rejection(pod);
    }

    private static ContainerBuilder argument(ContainerBuilder localize, int index, String value) {
        return localize.setToArgs(index, value);
    }

    private Pod injected() {
        Pod pod = policies.dryRun(SHAPE.pod());
        pod.getMetadata().setUid(null);
        return pod;
    }

    private static Pod labelled(Pod pod, String token) {
        return new PodBuilder(pod)
                .editMetadata()
                .addToLabels("rekindle.dev/restore-gate", token)
                .endMetadata()
                .build();
    }
}
