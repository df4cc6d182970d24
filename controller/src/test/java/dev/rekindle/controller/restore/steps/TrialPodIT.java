package dev.rekindle.controller.restore.steps;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rekindle.api.restore.EtcdRestore;
import dev.rekindle.controller.restore.trial.TrialMessages;
import dev.rekindle.controller.restore.trial.TrialPod;
import dev.rekindle.controller.restore.trial.TrialPod.MemberVolume;
import dev.rekindle.testing.kubernetes.ApiServer;
import dev.rekindle.testing.kubernetes.KubernetesApi;
import dev.rekindle.testing.kubernetes.TestNamespace;
import io.fabric8.kubernetes.api.model.Container;
import io.fabric8.kubernetes.api.model.LocalObjectReference;
import io.fabric8.kubernetes.api.model.NamespaceBuilder;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.Toleration;
import io.fabric8.kubernetes.client.utils.Serialization;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** A trial pod can start wherever its member can. */
@ApiServer
class TrialPodIT {
    private static final String RESTRICTED = """
            securityContext: {runAsNonRoot: true, runAsUser: 1000}""";

    @Test
    void progressNamesEachNodeAndActivityOnce() {
        var activities = new LinkedHashMap<TrialPod, String>();
        for (int user = 1; user <= 3; user++) {
            activities.put(trial("ns", "securityContext: {runAsUser: " + user + "}"), "it measures");
        }

        assertThat(activities).hasSize(3);
        assertThat(TrialMessages.inProgress(activities)).endsWith("is being tried on node node-1: it measures");
    }

    @Test
    void isAdmittedToRestrictedNamespace(KubernetesApi api, TestNamespace namespace) {
        InstalledApi installed = InstalledApi.complete(api, namespace);
        installed
                .admin()
                .namespaces()
                .withName(namespace.name())
                .edit(one -> new NamespaceBuilder(one)
                        .editMetadata()
                        .addToLabels("pod-security.kubernetes.io/enforce", "restricted")
                        .endMetadata()
                        .build());
        String hard = "{pods: '5', requests.cpu: '1', requests.memory: 1Gi, limits.cpu: '4', limits.memory: 4Gi}";
        String quota = """
                apiVersion: v1
                kind: ResourceQuota
                metadata: {name: all, namespace: %s}
                spec: {hard: %s}
                """.formatted(namespace.name(), hard);
        installed.admin().resource(quota).create();
        installed
                .admin()
                .resource(quota
                        + "status: {hard: %s, used: {pods: '0', requests.cpu: '0', requests.memory: '0', limits.cpu: '0', limits.memory: '0'}}"
                                .formatted(hard))
                .updateStatus();

        Pod created = installed
                .controller()
                .resource(trial(namespace.name(), RESTRICTED).build())
                .create();

        assertThat(created.getSpec().getContainers().getFirst().getImage())
                .isEqualTo(InstalledApi.IMAGES.orElseThrow().nonRoot());
    }

    /** If etcd sets no user, the platform may assign one and reject any other (OpenShift). */
    @Test
    void usesEtcdUserAndInitContainerImage() {
        var named = container(trial("ns", RESTRICTED));
        var nobody = container(trial("ns", "securityContext: {runAsNonRoot: true}"));
        var root = container(trial("ns", "terminationGracePeriodSeconds: 30"));

        assertThat(named.getSecurityContext().getRunAsUser()).isEqualTo(1000);
        assertThat(named.getImage()).isEqualTo("rekindle/localize:0.3.0-SNAPSHOT");
        assertThat(nobody.getSecurityContext().getRunAsUser()).isNull();
        assertThat(nobody.getSecurityContext().getRunAsNonRoot()).isTrue();
        assertThat(nobody.getImage()).isEqualTo("rekindle/localize:0.3.0-SNAPSHOT");
        assertThat(root.getSecurityContext().getRunAsUser()).isNull();
        assertThat(root.getSecurityContext().getRunAsNonRoot()).isNull();
        assertThat(root.getImage()).isEqualTo("rekindle/localize:0.3.0-SNAPSHOT-root");
    }

    @Test
    void copiesOnlySchedulingSettings() {
        Pod pod = trial("ns", RESTRICTED).build();

        assertThat(pod.getSpec().getTolerations())
                .containsExactly(new Toleration("NoSchedule", "only", "Exists", null, null));
        assertThat(pod.getSpec().getRuntimeClassName()).isEqualTo("gvisor");
        assertThat(pod.getSpec().getPriorityClassName()).isEqualTo("important");
        assertThat(pod.getSpec().getServiceAccountName()).isEqualTo("etcd");
        assertThat(pod.getSpec().getAutomountServiceAccountToken()).isFalse();
        assertThat(pod.getSpec().getImagePullSecrets()).containsExactly(new LocalObjectReference("registry"));
        assertThat(pod.getSpec().getVolumes())
                .singleElement()
                .satisfies(
                        volume -> assertThat(volume.getSecret().getSecretName()).isEqualTo("back-ticket"));
        assertThat(pod.getMetadata().getLabels()).containsOnlyKeys("app.kubernetes.io/name");
        assertThat(pod.getMetadata().getOwnerReferences())
                .singleElement()
                .satisfies(owner -> assertThat(owner.getKind()).isEqualTo("EtcdRestore"));
    }

    /** The kubelet changes a volume's group or SELinux label for a pod with an fsGroup or write access. */
    @Test
    void mountsVolumeWithoutChangingOwnership() {
        TrialPod reader = trial("ns", "securityContext: {runAsUser: 1000, fsGroup: 2000, supplementalGroups: [3000]}");
        TrialPod trial = new TrialPod(
                reader.restore(),
                reader.member(),
                reader.container(),
                reader.pullSecrets(),
                reader.images(),
                Optional.of(new MemberVolume("data-etcd-0", "/var/lib/etcd/data", "/data", false)));

        Pod pod = trial.build();

        assertThat(trial.name()).isNotEqualTo(reader.name());
        assertThat(pod.getSpec().getVolumes()).singleElement().satisfies(volume -> {
            assertThat(volume.getPersistentVolumeClaim().getClaimName()).isEqualTo("data-etcd-0");
            assertThat(volume.getPersistentVolumeClaim().getReadOnly()).isTrue();
        });
        assertThat(pod.getSpec().getSecurityContext().getFsGroup()).isNull();
        assertThat(pod.getSpec().getSecurityContext().getSupplementalGroups()).containsExactly(3000L, 2000L);
        assertThat(container(trial).getArgs()).endsWith("--role=Trial", "--data-dir=/rekindle/data/data");
        assertThat(container(trial).getVolumeMounts())
                .singleElement()
                .satisfies(mount -> assertThat(mount.getReadOnly()).isTrue());
    }

    private static Container container(TrialPod trial) {
        return trial.build().getSpec().getContainers().getFirst();
    }

    private static TrialPod trial(String namespace, String security) {
        EtcdRestore restore = Serialization.unmarshal("""
                apiVersion: rekindle.dev/v1alpha1
                kind: EtcdRestore
                metadata: {name: back, namespace: %s, uid: 55555555-5555-5555-5555-555555555555}
                """.formatted(namespace), EtcdRestore.class);
        // Omitted for the real API server, which does not have these classes.
        String classes = namespace.equals("ns") ? """
                  serviceAccountName: etcd
                  runtimeClassName: gvisor
                  priorityClassName: important
                """ : "";
        Pod member = Serialization.unmarshal("""
                apiVersion: v1
                kind: Pod
                metadata: {name: etcd-0, labels: {app: etcd}}
                spec:
                  nodeName: node-1
                  %s
                  tolerations: [{key: only, operator: Exists, effect: NoSchedule}]
                  containers:
                  - {name: etcd, image: etcd, env: [{name: A, value: b}]}
                  volumes: [{name: data, emptyDir: {}}]
                """.formatted(security) + classes, Pod.class);
        return new TrialPod(
                restore,
                member,
                "etcd",
                List.of(new LocalObjectReference("registry")),
                InstalledApi.IMAGES.orElseThrow(),
                Optional.empty());
    }
}
