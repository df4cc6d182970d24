package dev.rekindle.controller.restore.steps;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rekindle.api.internal.OrderedRole;
import dev.rekindle.api.internal.PodOwner;
import dev.rekindle.api.internal.RestoreInjection;
import dev.rekindle.api.internal.RestoreInjectionSpec;
import dev.rekindle.api.restore.EtcdRestore;
import dev.rekindle.api.restore.InjectionWay;
import dev.rekindle.api.restore.PreflightReport;
import dev.rekindle.controller.restore.injection.RestoreInjections;
import dev.rekindle.controller.restore.injection.TemplateInjection;
import dev.rekindle.controller.restore.state.InjectedPod;
import dev.rekindle.controller.restore.state.RestoreStatusDraft;
import dev.rekindle.controller.restore.target.ExpectedPod;
import dev.rekindle.controller.restore.target.ObservedTarget;
import dev.rekindle.controller.restore.target.Targets;
import dev.rekindle.controller.status.ProblemException;
import dev.rekindle.testing.Await;
import dev.rekindle.testing.kubernetes.ApiServer;
import dev.rekindle.testing.kubernetes.KubernetesApi;
import dev.rekindle.testing.kubernetes.TestNamespace;
import io.fabric8.kubernetes.api.model.Container;
import io.fabric8.kubernetes.api.model.ManagedFieldsEntry;
import io.fabric8.kubernetes.api.model.ObjectMetaBuilder;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.PodBuilder;
import io.fabric8.kubernetes.api.model.Volume;
import io.fabric8.kubernetes.api.model.VolumeMount;
import io.fabric8.kubernetes.api.model.apps.StatefulSet;
import io.fabric8.kubernetes.api.model.apps.StatefulSetBuilder;
import io.fabric8.kubernetes.client.KubernetesClientException;
import io.fabric8.kubernetes.client.utils.Serialization;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.function.UnaryOperator;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Template injection adds what the policy would add, and reverts all of it. */
@ApiServer
class TemplateInjectionIT {
    private static final Path SETS = Path.of("..", "test", "e2e", "src", "test", "resources", "plain");
    private static final Duration SOON = Duration.ofMinutes(3);

    private InstalledApi installed;
    private TemplateInjection template;

    @BeforeEach
    void install(KubernetesApi api, TestNamespace namespace) {
        installed = InstalledApi.complete(api, namespace);
        template = new TemplateInjection(installed.controller(), InstalledApi.IMAGES);
    }

    /** On an API server that supports both methods, they produce identical pods. */
    @ParameterizedTest
    @ValueSource(strings = {"flags", "environment", "tls", "wal-dir", "restricted"})
    void addsWhatThePolicyAdds(String file) throws ProblemException, IOException {
        StatefulSet set = create(file);
        ObservedTarget target = observed();
        RestoreInjection injection = injection(target);
        installed.controller().resource(injection).create();

        Pod templated = named(ExpectedPod.fromTemplate(template.dryRun(target, injection, OrderedRole.MEMBER), 0));
        Await.until("the order to be acted on", SOON, () -> isInjected(target.expectedPod()));

        assertThat(text(dryRun(templated))).isEqualTo(text(dryRun(named(target.expectedPod()))));
        assertThat(set().getMetadata().getResourceVersion())
                .isEqualTo(set.getMetadata().getResourceVersion());
    }

    @ParameterizedTest
    @ValueSource(strings = {"flags", "environment", "tls", "wal-dir", "restricted"})
    void revertsTemplateCompletely(String file) throws ProblemException, IOException {
        StatefulSet before = create(file);
        ObservedTarget target = observed();

        template.apply(target, injection(target), OrderedRole.MEMBER);
        StatefulSet between = set();
        template.revert(restore());

        assertThat(between.getSpec().getTemplate().getSpec().getInitContainers())
                .extracting(Container::getName)
                .contains(InjectedPod.LOCALIZE);
        assertThat(declared(set())).isEqualTo(declared(before));
        assertThat(set().getMetadata().getManagedFields())
                .extracting(ManagedFieldsEntry::getManager)
                .isEqualTo(before.getMetadata().getManagedFields().stream()
                        .map(ManagedFieldsEntry::getManager)
                        .toList());
    }

    /** Earlier init containers may chown the volume to etcd's user. */
    @Test
    void runsLastAndKeepsChangesOfOthers() throws ProblemException, IOException {
        create("flags");
        edit(set -> new StatefulSetBuilder(set)
                .editSpec()
                .editTemplate()
                .editSpec()
                .addNewInitContainer()
                .withName("volume-permissions")
                .withImage("busybox:1")
                .endInitContainer()
                .endSpec()
                .endTemplate()
                .endSpec()
                .build());
        ObservedTarget target = observed();

        template.apply(target, injection(target), OrderedRole.MEMBER);
        boolean stands = template.isApplied(observed(), injection(target), OrderedRole.MEMBER);
        boolean wayBack = template.isApplied(observed(), injection(target), OrderedRole.ROLLBACK);
        List<String> between = initContainers();
        edit(set ->
                new StatefulSetBuilder(set).editSpec().withReplicas(5).endSpec().build());
        template.revert(restore());
        template.revert(restore());

        assertThat(stands).isTrue();
        assertThat(wayBack).isFalse();
        assertThat(between).containsExactly("volume-permissions", InjectedPod.LOCALIZE);
        assertThat(initContainers()).containsExactly("volume-permissions");
        assertThat(set().getSpec().getReplicas()).isEqualTo(5);
    }

    @Test
    void switchesToRollbackRole() throws ProblemException, IOException {
        StatefulSet before = create("flags");
        ObservedTarget target = observed();
        template.apply(target, injection(target), OrderedRole.MEMBER);

        template.apply(observed(), injection(target), OrderedRole.ROLLBACK);

        assertThat(template.isApplied(observed(), injection(target), OrderedRole.ROLLBACK))
                .isTrue();
        assertThat(initContainers()).containsExactly(InjectedPod.LOCALIZE);
        template.revert(restore());
        assertThat(declared(set())).isEqualTo(declared(before));
    }

    private StatefulSet create(String file) throws IOException {
        StatefulSet set = Serialization.unmarshal(Files.readString(SETS.resolve(file + ".yaml")), StatefulSet.class);
        return installed
                .admin()
                .resource(set)
                .inNamespace(installed.namespace())
                .fieldManager("its-owner")
                .serverSideApply();
    }

    private void edit(UnaryOperator<StatefulSet> change) {
        installed
                .admin()
                .apps()
                .statefulSets()
                .inNamespace(installed.namespace())
                .withName(SingleMemberFixture.SET)
                .edit(change);
    }

    private ObservedTarget observed() throws ProblemException {
        return new Targets(installed.admin()).observe(restore());
    }

    private StatefulSet set() {
        return installed
                .admin()
                .apps()
                .statefulSets()
                .inNamespace(installed.namespace())
                .withName(SingleMemberFixture.SET)
                .get();
    }

    private List<String> initContainers() {
        return set().getSpec().getTemplate().getSpec().getInitContainers().stream()
                .map(Container::getName)
                .toList();
    }

    private RestoreInjection injection(ObservedTarget target) {
        var injection = new RestoreInjection();
        injection.setMetadata(new ObjectMetaBuilder()
                .withName(SingleMemberFixture.RESTORE)
                .withNamespace(installed.namespace())
                .build());
        injection.setSpec(new RestoreInjectionSpec(
                SingleMemberFixture.RESTORE,
                SingleMemberFixture.TOKEN,
                "etcd",
                List.of("etcd-0", RestoreInjections.probePodName(target)),
                List.of(),
                new PodOwner("StatefulSet", SingleMemberFixture.SET, null),
                SingleMemberFixture.RESTORE + "-ticket",
                List.of()));
        return injection;
    }

    private EtcdRestore restore() {
        EtcdRestore restore = Serialization.unmarshal("""
                apiVersion: rekindle.dev/v1alpha1
                kind: EtcdRestore
                metadata: {name: back, namespace: %s}
                spec:
                  source: {backup: {name: some}}
                  target: {statefulSet: {name: etcd, container: etcd}}
                  existingData: Archive
                """.formatted(installed.namespace()), EtcdRestore.class);
        RestoreStatusDraft draft = RestoreStatusDraft.of(restore, Clock.systemUTC());
        draft.status()
                .preflight(new PreflightReport(null, true, List.of(), List.of(), List.of(), InjectionWay.TEMPLATE));
        restore.setStatus(draft.build());
        return restore;
    }

    private Pod named(Pod pod) {
        return new PodBuilder(pod)
                .editMetadata()
                .withName("etcd-0")
                .endMetadata()
                .build();
    }

    private Pod dryRun(Pod pod) {
        return installed.admin().resource(pod).dryRun().create();
    }

    private boolean isInjected(Pod shape) {
        try {
            return InjectedPod.hasToken(dryRun(named(shape)), SingleMemberFixture.TOKEN);
        } catch (KubernetesClientException refusedByTheGate) {
            return false;
        }
    }

    /** Omits values that differ per request, and the position of the service account token. */
    private static String text(Pod pod) {
        Pod copy = new PodBuilder(pod)
                .editMetadata()
                .withUid(null)
                .withCreationTimestamp(null)
                .withManagedFields(List.of())
                .endMetadata()
                .withStatus(null)
                .build();
        copy.getSpec().getVolumes().sort(Comparator.comparing(TemplateInjectionIT::kind));
        copy.getSpec()
                .getInitContainers()
                .forEach(one -> one.getVolumeMounts().sort(Comparator.comparing(VolumeMount::getMountPath)));
        return Serialization.asYaml(copy).replaceAll("kube-api-access-[a-z0-9]{5}", "kube-api-access");
    }

    private static String kind(Volume volume) {
        return volume.getName().replaceAll("^kube-api-access.*", "kube-api-access");
    }

    /** Returns everything that the owner declares. */
    private static String declared(StatefulSet set) {
        return Serialization.asYaml(new StatefulSetBuilder(set)
                .editMetadata()
                .withGeneration(null)
                .withResourceVersion(null)
                .withManagedFields(List.of())
                .endMetadata()
                .withStatus(null)
                .build());
    }
}
