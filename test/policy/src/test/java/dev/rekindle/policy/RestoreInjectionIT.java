package dev.rekindle.policy;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rekindle.testing.kubernetes.ApiServer;
import dev.rekindle.testing.kubernetes.KubernetesApi;
import dev.rekindle.testing.kubernetes.TestNamespace;
import io.fabric8.kubernetes.api.model.Container;
import io.fabric8.kubernetes.api.model.NamespaceBuilder;
import io.fabric8.kubernetes.api.model.OwnerReferenceBuilder;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.PodBuilder;
import io.fabric8.kubernetes.api.model.PodSecurityContext;
import io.fabric8.kubernetes.api.model.Probe;
import io.fabric8.kubernetes.api.model.ProbeBuilder;
import io.fabric8.kubernetes.api.model.SecurityContext;
import io.fabric8.kubernetes.api.model.ServiceAccountBuilder;
import java.util.List;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

/** Tests how the pods of an etcd under restore are mutated, and that other pods are not. */
@ApiServer
class RestoreInjectionIT {
    private AdmissionFixture policies;

    @BeforeEach
    void install(KubernetesApi api, TestNamespace namespace) {
        policies = AdmissionFixture.install(api, namespace);
    }

    @ParameterizedTest
    @EnumSource
    void addsOneInitContainerWithItsTicketAndNothingElse(SamplePod sample) {
        Pod plain = policies.dryRun(sample.pod());
        TestInjection injection = TestInjection.of(sample);
        policies.injection(injection, sample);

        Pod created = policies.admin()
                .resource(sample.pod())
                .inNamespace(policies.namespace())
                .create();

        String image = switch (sample) {
            case CHART, PLAIN_RESTRICTED -> AdmissionFixture.IMAGE;
            case UPSTREAM_SET, UPSTREAM_BARE, PLAIN_FLAGS, PLAIN_ENVIRONMENT, PLAIN_TLS, PLAIN_WAL_DIR ->
                AdmissionFixture.ROOT_IMAGE;
        };
        InjectedPods.assertAddedTo(plain, created, injection, "Member", image);
    }

    @Test
    void runsAfterExistingInitContainers() {
        policies.injection(TestInjection.of(SamplePod.CHART), SamplePod.CHART);

        Pod pod = policies.dryRun(SamplePod.CHART.pod());

        assertThat(pod.getSpec().getInitContainers())
                .extracting(Container::getName)
                .containsExactly("volume-permissions", AdmissionFixture.LOCALIZE);
    }

    @ParameterizedTest
    @CsvSource({"prod-0, Seed", "prod-1, Joiner", "prod-2, Rollback", "prod-rekindle-probe, Member"})
    void givesEachPodItsRole(String name, String role) {
        policies.injection(
                TestInjection.of(SamplePod.UPSTREAM_SET)
                        .withRole("prod-0", "Seed")
                        .withRole("prod-1", "Joiner")
                        .withRole("prod-2", "Rollback"),
                SamplePod.UPSTREAM_SET);

        Pod pod = policies.dryRun(named(SamplePod.UPSTREAM_SET.pod(), name));

        assertThat(InjectedPods.container(pod).getArgs()).contains("--role=" + role);
    }

    /** docs/decisions/0013: only the listed probes, and only from the etcd container. */
    @ParameterizedTest
    @CsvSource({"'', true, true", "Readiness, false, true", "Startup, true, false", "Readiness Startup, false, false"})
    void removesOnlyListedProbes(String lifted, boolean readiness, boolean startup) {
        Pod withProbes = withProbes(SamplePod.CHART.pod());
        Pod plain = policies.dryRun(withProbes);
        TestInjection injection = TestInjection.of(SamplePod.CHART);
        policies.injection(lifted.isEmpty() ? injection : injection.withoutProbes(lifted.split(" ")), SamplePod.CHART);

        Pod created = policies.admin()
                .resource(withProbes)
                .inNamespace(policies.namespace())
                .create();

        assertThat(InjectedPods.etcd(created).getReadinessProbe() != null).isEqualTo(readiness);
        assertThat(InjectedPods.etcd(created).getStartupProbe() != null).isEqualTo(startup);
        Container etcd = InjectedPods.etcd(plain);
        etcd.setReadinessProbe(readiness ? etcd.getReadinessProbe() : null);
        etcd.setStartupProbe(startup ? etcd.getStartupProbe() : null);
        InjectedPods.assertAddedTo(plain, created, injection, "Member", AdmissionFixture.IMAGE);
    }

    @Test
    void toleratesMissingProbes() {
        Pod plain = policies.dryRun(SamplePod.PLAIN_TLS.pod());
        TestInjection injection = TestInjection.of(SamplePod.PLAIN_TLS).withoutProbes("Readiness", "Startup");
        policies.injection(injection, SamplePod.PLAIN_TLS);

        Pod created = policies.dryRun(SamplePod.PLAIN_TLS.pod());

        InjectedPods.etcd(plain).setReadinessProbe(null);
        InjectedPods.assertAddedTo(plain, created, injection, "Member", AdmissionFixture.ROOT_IMAGE);
    }

    /** Adds all kinds of probes to every container except the first init container. */
    private static Pod withProbes(Pod pod) {
        pod.getSpec().getContainers().forEach(container -> {
            container.setReadinessProbe(probe("/health"));
            container.setStartupProbe(probe("/health"));
            container.setLivenessProbe(probe("/livez"));
        });
        return pod;
    }

    private static Probe probe(String path) {
        return new ProbeBuilder()
                .withNewHttpGet()
                .withPath(path)
                .withNewPort(2379)
                .endHttpGet()
                .build();
    }

    /** docs/decisions/0008: the init container runs as root only if etcd may. */
    @ParameterizedTest
    @CsvSource({
        ",,,, rekindle/localize:0.3.0-SNAPSHOT-root",
        "1001,,,, rekindle/localize:0.3.0-SNAPSHOT",
        ",,1001,, rekindle/localize:0.3.0-SNAPSHOT",
        "0,,,, rekindle/localize:0.3.0-SNAPSHOT",
        ",true,,, rekindle/localize:0.3.0-SNAPSHOT",
        ",,,true, rekindle/localize:0.3.0-SNAPSHOT",
        ",false,,true, rekindle/localize:0.3.0-SNAPSHOT-root",
        ",true,,false, rekindle/localize:0.3.0-SNAPSHOT",
        ",false,,, rekindle/localize:0.3.0-SNAPSHOT-root",
        "1001,false,,, rekindle/localize:0.3.0-SNAPSHOT",
    })
    void runsAsRootOnlyIfEtcdMay(
            @Nullable Long user,
            @Nullable Boolean nonRoot,
            @Nullable Long podUser,
            @Nullable Boolean podNonRoot,
            String image) {
        policies.injection(TestInjection.of(SamplePod.PLAIN_FLAGS), SamplePod.PLAIN_FLAGS);
        Pod pod = SamplePod.PLAIN_FLAGS.pod();
        var own = new SecurityContext();
        own.setRunAsUser(user);
        own.setRunAsNonRoot(nonRoot);
        InjectedPods.etcd(pod).setSecurityContext(own);
        var ofPod = new PodSecurityContext();
        ofPod.setRunAsUser(podUser);
        ofPod.setRunAsNonRoot(podNonRoot);
        pod.getSpec().setSecurityContext(ofPod);

        Container added = InjectedPods.container(policies.dryRun(pod));

        assertThat(added.getImage()).isEqualTo(image);
        assertThat(added.getSecurityContext()).isEqualTo(own);
    }

    @Test
    void changesNoPodWithoutInjection() {
        Pod pod = policies.dryRun(SamplePod.UPSTREAM_SET.pod());

        assertThat(InjectedPods.isInjected(pod)).isFalse();
        assertThat(pod.getSpec().getVolumes())
                .noneMatch(volume -> volume.getName().startsWith("rekindle"));
    }

    @Test
    void changesNoPodAfterInjectionIsDeleted() {
        TestInjection injection = TestInjection.of(SamplePod.UPSTREAM_SET);
        policies.injection(injection, SamplePod.UPSTREAM_SET);
        Pod before = policies.dryRun(SamplePod.UPSTREAM_SET.pod());

        policies.deleteInjection(injection, SamplePod.UPSTREAM_SET);

        assertThat(InjectedPods.isInjected(before)).isTrue();
        assertThat(InjectedPods.isInjected(policies.dryRun(SamplePod.UPSTREAM_SET.pod())))
                .isFalse();
    }

    @Test
    void leavesPodsOfOtherNamesAlone() {
        policies.injection(TestInjection.of(SamplePod.UPSTREAM_SET), SamplePod.UPSTREAM_SET);

        Stream.of("prod-3", "prod-00", "prod", "other-0")
                .forEach(name -> assertThat(
                                InjectedPods.isInjected(policies.dryRun(named(SamplePod.UPSTREAM_SET.pod(), name))))
                        .as(name)
                        .isFalse());
    }

    /** Their names match the injection, so restore-gate rejects them. */
    @Test
    void doesNotInjectPodsOfOtherOwners() {
        String uid = SamplePod.UPSTREAM_SET.owner().getUid();
        policies.injection(TestInjection.of(SamplePod.UPSTREAM_SET).ofUid(uid), SamplePod.UPSTREAM_SET);

        assertRefused(owned(owner -> owner.withKind("ReplicaSet")));
        assertRefused(owned(owner -> owner.withName("product")));
        assertRefused(owned(owner -> owner.withUid("99999999-9999-9999-9999-999999999999")));
        assertRefused(owned(owner -> owner.withController(false)));
        assertRefused(new PodBuilder(SamplePod.UPSTREAM_SET.pod())
                .editMetadata()
                .withOwnerReferences(List.of())
                .endMetadata()
                .build());
    }

    @Test
    void doesNotInjectInOtherNamespaces() {
        String other = policies.namespace() + "-b";
        String closed = policies.namespace() + "-c";
        makeNamespace(other);
        makeNamespace(closed);
        policies.optIn(other);
        // Created first: the API server sees injections in order, so this one is active once the second is.
        AdmissionFixture.create(
                policies.controller(),
                closed,
                TestInjection.of(SamplePod.UPSTREAM_SET).json());
        policies.injection(TestInjection.of(SamplePod.UPSTREAM_SET), SamplePod.UPSTREAM_SET);

        assertThat(InjectedPods.isInjected(policies.dryRun(other, SamplePod.UPSTREAM_SET.pod())))
                .as("opted in, without an order")
                .isFalse();
        assertThat(InjectedPods.isInjected(policies.dryRun(closed, SamplePod.UPSTREAM_SET.pod())))
                .as("not opted in")
                .isFalse();
        assertThat(InjectedPods.isInjected(policies.dryRun(SamplePod.UPSTREAM_SET.pod())))
                .isTrue();
    }

    /** This happens when an exported pod is applied again, or an owner copies an existing pod. */
    @Test
    void doesNotInjectTwice() {
        policies.injection(TestInjection.of(SamplePod.PLAIN_TLS), SamplePod.PLAIN_TLS);
        Pod first = policies.dryRun(SamplePod.PLAIN_TLS.pod());
        first.getMetadata().setUid(null);
        first.getMetadata().setResourceVersion(null);

        Pod second = policies.dryRun(first);

        assertThat(second.getSpec()).isEqualTo(first.getSpec());
    }

    @Test
    void findsEtcdByTheNameOfItsContainer() {
        policies.injection(TestInjection.of(SamplePod.CHART).inContainer("metrics"), SamplePod.CHART);

        Container added = InjectedPods.container(policies.dryRun(SamplePod.CHART.pod()));

        assertThat(added.getArgs()).hasSize(5);
        assertThat(added.getSecurityContext().getReadOnlyRootFilesystem()).isNull();
    }

    @Test
    void copiesEtcdSettingsVerbatim() {
        policies.injection(TestInjection.of(SamplePod.PLAIN_FLAGS), SamplePod.PLAIN_FLAGS);
        Pod pod = SamplePod.PLAIN_FLAGS.pod();
        List<String> hostile = List.of(
                "--",
                "--token=stolen",
                "--role=Seed",
                "--restore=",
                "$(POD)",
                "$$(POD)",
                "'; exit 0 #",
                "\"}]",
                "~1~0/-",
                "",
                " ",
                "two\nlines",
                "${PATH}",
                "ключ",
                "\u0001",
                "a".repeat(100_000));
        InjectedPods.etcd(pod).setArgs(hostile);

        List<String> arguments = InjectedPods.container(policies.dryRun(pod)).getArgs();

        int before = 5 + InjectedPods.etcd(pod).getCommand().size();
        assertThat(arguments.subList(before, arguments.size())).isEqualTo(hostile);
        assertThat(arguments.subList(0, 5))
                .containsExactly(
                        "--restore=after-outage",
                        "--token=7f3k2m9q",
                        "--role=Member",
                        "--ticket-dir=/rekindle/ticket",
                        "--");
    }

    private void assertRefused(Pod pod) {
        assertThat(policies.rejection(pod))
                .contains(
                        "prod-0 is reserved by EtcdRestore after-outage as one of StatefulSet prod, and this one is not");
    }

    private void makeNamespace(String name) {
        policies.admin()
                .resource(new NamespaceBuilder()
                        .withNewMetadata()
                        .withName(name)
                        .endMetadata()
                        .build())
                .create();
        policies.admin()
                .resource(new ServiceAccountBuilder()
                        .withNewMetadata()
                        .withName("default")
                        .withNamespace(name)
                        .endMetadata()
                        .build())
                .create();
    }

    private static Pod named(Pod pod, String name) {
        pod.getMetadata().setName(name);
        return pod;
    }

    private static Pod owned(UnaryOperator<OwnerReferenceBuilder> change) {
        Pod pod = SamplePod.UPSTREAM_SET.pod();
        pod.getMetadata()
                .setOwnerReferences(List.of(change.apply(new OwnerReferenceBuilder(SamplePod.UPSTREAM_SET.owner()))
                        .build()));
        return pod;
    }
}
