package dev.rekindle.controller.volume;

import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

import dev.rekindle.api.Reason;
import dev.rekindle.api.destination.EtcdBackupDestination;
import dev.rekindle.controller.ApiFixture;
import dev.rekindle.controller.kube.Install;
import dev.rekindle.controller.kube.Secrets;
import dev.rekindle.controller.status.ProblemException;
import dev.rekindle.controller.volume.VolumeServers.VolumeServerAccess;
import dev.rekindle.objectstore.net.AddressPolicy;
import dev.rekindle.testing.Core;
import dev.rekindle.testing.kubernetes.ApiServer;
import dev.rekindle.testing.kubernetes.KubernetesApi;
import dev.rekindle.testing.kubernetes.TestNamespace;
import io.fabric8.kubernetes.api.model.ObjectMeta;
import io.fabric8.kubernetes.api.model.OwnerReference;
import io.fabric8.kubernetes.api.model.PodBuilder;
import io.fabric8.kubernetes.api.model.Secret;
import io.fabric8.kubernetes.api.model.apps.Deployment;
import io.fabric8.kubernetes.api.model.apps.DeploymentStatusBuilder;
import java.net.URI;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Tests the volume server's objects against a real API server. test/e2e runs the pod on a node. */
@ApiServer
class VolumeServersIT {
    private static final String IMAGE = "example.com/rekindle/controller:1.2.3";

    private ApiFixture site;
    private Install install;
    private EtcdBackupDestination destination;
    private String name;

    @BeforeEach
    void set(KubernetesApi api, TestNamespace namespace) {
        site = ApiFixture.of(api, namespace);
        install = install(Optional.of(IMAGE));
        String destinationName = site.volume("etcd-backups");
        destination = requireNonNull(site.client()
                .resources(EtcdBackupDestination.class)
                .withName(destinationName)
                .get());
        name = VolumeServer.name(destinationName);
        claim("storageClassName: fast");
    }

    private void claim(String storageClass) {
        site.apply("""
                apiVersion: v1
                kind: PersistentVolumeClaim
                metadata: {name: etcd-backups, namespace: %s}
                spec:
                  accessModes: [ReadWriteOnce]
                  resources: {requests: {storage: 1Gi}}
                  %s
                """.formatted(site.namespace(), storageClass));
    }

    private void removeClaim() {
        site.client()
                .persistentVolumeClaims()
                .inNamespace(site.namespace())
                .withName("etcd-backups")
                .edit(claim -> {
                    claim.getMetadata().setFinalizers(List.of());
                    return claim;
                });
        site.client()
                .persistentVolumeClaims()
                .inNamespace(site.namespace())
                .withName("etcd-backups")
                .delete();
    }

    @AfterEach
    void end() {
        site.close();
    }

    @Test
    void createsPodThatServesOnlyTheClaim() {
        assertThat(refusal(destination)).contains("the volume server is not ready: its pod is starting");

        Deployment deployment = deployment();
        var pod = deployment.getSpec().getTemplate().getSpec();
        assertThat(pod.getContainers()).singleElement().satisfies(container -> {
            assertThat(container.getImage()).isEqualTo(IMAGE);
            assertThat(container.getArgs()).containsExactly("keep-volume");
            assertThat(container.getSecurityContext().getReadOnlyRootFilesystem())
                    .isTrue();
        });
        assertThat(pod.getAutomountServiceAccountToken()).isFalse();
        assertThat(pod.getNodeSelector())
                .containsEntry("kubernetes.io/os", "linux")
                .hasEntrySatisfying(
                        "kubernetes.io/arch", arch -> assertThat(arch).isIn("amd64", "arm64"));
        assertThat(pod.getVolumes().getFirst().getPersistentVolumeClaim().getClaimName())
                .isEqualTo("etcd-backups");
        assertThat(deployment.getSpec().getStrategy().getType()).isEqualTo("Recreate");
        assertThat(List.of(deployment.getMetadata(), service(), secret().getMetadata()))
                .allSatisfy(metadata -> assertThat(metadata.getOwnerReferences())
                        .extracting(OwnerReference::getUid)
                        .containsExactly(destination.getMetadata().getUid()));
    }

    @Test
    void isReadyWhenLatestPodIsReady() throws ProblemException {
        refusal(destination);
        serve();
        keepers().ensure(destination);

        assertThat(refusal(destination, install(Optional.of(IMAGE + "4")))).contains("not ready");
    }

    /** As on a bare cluster, which has no StorageClass. */
    @Test
    void reportsUnboundClaimWithFix() {
        removeClaim();
        assertThat(refusal(destination))
                .contains("PersistentVolumeClaim " + site.namespace() + "/etcd-backups does not exist; create it");

        claim("");
        assertThat(refusal(destination))
                .contains(
                        "PersistentVolumeClaim " + site.namespace() + "/etcd-backups is not bound",
                        "the cluster has no default one",
                        "docs/how-to/volumes.md");
    }

    @Core
    @Test
    void reportsPodProblems() {
        refusal(destination);
        var pod = new PodBuilder()
                .withNewMetadata()
                .withName("keeper")
                .withNamespace(site.namespace())
                .withLabels(deployment().getSpec().getTemplate().getMetadata().getLabels())
                .endMetadata()
                .withNewSpec()
                .addNewContainer()
                .withName("keeper")
                .withImage(IMAGE)
                .endContainer()
                .endSpec()
                .build();
        pod = site.client().resource(pod).create();
        pod.setStatus(new PodBuilder()
                .withNewStatus()
                .addNewCondition()
                .withType("PodScheduled")
                .withStatus("False")
                .withReason("Unschedulable")
                .withMessage("persistentvolumeclaim \"etcd-backups\" not found")
                .endCondition()
                .endStatus()
                .build()
                .getStatus());
        pod = site.client().resource(pod).updateStatus();
        assertThat(refusal(destination))
                .contains("persistentvolumeclaim \"etcd-backups\" not found", "a volume of StorageClass fast");

        pod.setStatus(new PodBuilder()
                .withNewStatus()
                .addNewContainerStatus()
                .withName("keeper")
                .withImage(IMAGE)
                .withImageID("")
                .withReady(false)
                .withRestartCount(3)
                .withNewLastState()
                .withNewTerminated()
                .withExitCode(10)
                .withMessage("the directory cannot be written to")
                .endTerminated()
                .endLastState()
                .withNewState()
                .withNewWaiting()
                .withReason("CrashLoopBackOff")
                .endWaiting()
                .endState()
                .endContainerStatus()
                .endStatus()
                .build()
                .getStatus());
        site.client().resource(pod).updateStatus();
        assertThat(refusal(destination)).contains("it exited with code 10: the directory cannot be written to");
    }

    @Test
    void revertsManualChanges() throws ProblemException {
        refusal(destination);
        serve();
        site.client()
                .apps()
                .deployments()
                .inNamespace(site.namespace())
                .withName(name)
                .edit(one -> {
                    one.getSpec().setReplicas(2);
                    one.getSpec()
                            .getTemplate()
                            .getSpec()
                            .getContainers()
                            .getFirst()
                            .setImage("evil");
                    return one;
                });
        refusal(destination);

        assertThat(deployment().getSpec().getReplicas()).isEqualTo(1);
        assertThat(deployment()
                        .getSpec()
                        .getTemplate()
                        .getSpec()
                        .getContainers()
                        .getFirst()
                        .getImage())
                .isEqualTo(IMAGE);
        site.client().resource(secret()).delete();
        VolumeServerAccess gone = null;
        try {
            gone = access();
        } catch (ProblemException e) {
            assertThat(e.reason()).isEqualTo(Reason.DESTINATION_NOT_READY);
        }
        assertThat(gone).isNull();
        refusal(destination);
        assertThat(access().url()).hasToString("https://192.0.2.7:8443");
    }

    @Test
    void renewsCertificateAndKeepsRequestSecret() throws ProblemException {
        refusal(destination);
        VolumeServerAccess before = access();
        String fingerprint = fingerprint();
        refusal(destination);
        assertThat(access()).isEqualTo(before);

        Instant later = Instant.now().plus(Duration.ofDays(340));
        assertThatExceptionOfType(ProblemException.class)
                .isThrownBy(() -> new VolumeServers(site.client(), install, () -> later).ensure(destination));

        assertThat(access().certificate()).isNotEqualTo(before.certificate());
        assertThat(access().requestSecret()).isEqualTo(before.requestSecret());
        assertThat(fingerprint()).as("the pod has to start again").isNotEqualTo(fingerprint);
    }

    /** The pod and its clients must use the same credentials. */
    @Test
    void concurrentControllersCreateOneSecret() throws Exception {
        for (int round = 0; round < 5; round++) {
            site.client().secrets().inNamespace(site.namespace()).withName(name).delete();
            try (var threads = Executors.newVirtualThreadPerTaskExecutor()) {
                List<Future<String>> looks = Stream.generate(() -> threads.submit(() -> refusal(destination)))
                        .limit(4)
                        .toList();
                for (Future<String> look : looks) {
                    look.get();
                }
            }
            assertThat(fingerprint())
                    .isEqualTo(VolumeServerSecret.read(new Secrets(site.client()).secret(site.namespace(), name))
                            .fingerprint());
        }
    }

    @Test
    void leavesForeignSecretAlone() {
        site.secret(name, Map.of("accessKeyID", "of another destination"));

        assertThat(refusal(destination)).contains("is not managed by Rekindle");

        assertThat(secret().getData()).containsOnlyKeys("accessKeyID");
        assertThat(secret().getMetadata().getOwnerReferences()).isEmpty();
    }

    /** The garbage collector deletes what the previous destination with this name owned. */
    @Test
    void recreatedDestinationAdoptsSecret() {
        refusal(destination);
        Secret before = secret();
        before.getMetadata().getOwnerReferences().getFirst().setUid("00000000-0000-0000-0000-000000000000");
        site.client().resource(before).update();

        refusal(destination);

        assertThat(secret().getMetadata().getOwnerReferences())
                .extracting(OwnerReference::getUid)
                .containsExactly(destination.getMetadata().getUid());
    }

    @Test
    void derivesValidUniqueServiceNames() {
        List<String> names = new ArrayList<>();
        for (String one : List.of("a", "a.b", "a-b", "x".repeat(56), "x".repeat(57), "x".repeat(58), "x".repeat(253))) {
            names.add(VolumeServer.name(one));
        }
        assertThat(names)
                .doesNotHaveDuplicates()
                .allSatisfy(one ->
                        assertThat(one).matches("[a-z]([-a-z0-9]*[a-z0-9])?").hasSizeLessThanOrEqualTo(63));
    }

    @Test
    void requiresImageSetting() {
        assertThat(refusal(destination, install(Optional.empty()))).contains("REKINDLE_IMAGE");
    }

    private Install install(Optional<String> image) {
        return new Install(
                site.namespace(),
                new Install.Directories(Path.of("target"), Path.of("/no/token")),
                new Install.Pods(image, Map.of(), service -> URI.create("https://192.0.2.7:8443")),
                AddressPolicy.Loopback.ALLOWED,
                List.of());
    }

    private VolumeServers keepers() {
        return keepers(install);
    }

    private VolumeServers keepers(Install of) {
        return new VolumeServers(site.client(), of, InstantSource.system());
    }

    private String refusal(EtcdBackupDestination of) {
        return refusal(of, install);
    }

    private String refusal(EtcdBackupDestination of, Install by) {
        try {
            keepers(by).ensure(of);
        } catch (ProblemException e) {
            assertThat(e.reason()).isEqualTo(Reason.DESTINATION_NOT_READY);
            return e.userMessage();
        }
        throw new AssertionError("it is ready");
    }

    /** Writes the status that the Deployment controller writes for a ready pod. */
    private void serve() {
        Deployment deployment = deployment();
        deployment.setStatus(new DeploymentStatusBuilder()
                .withObservedGeneration(deployment.getMetadata().getGeneration())
                .withReplicas(1)
                .withUpdatedReplicas(1)
                .withReadyReplicas(1)
                .withAvailableReplicas(1)
                .build());
        site.client().resource(deployment).updateStatus();
    }

    private Deployment deployment() {
        return site.client()
                .apps()
                .deployments()
                .inNamespace(site.namespace())
                .withName(name)
                .require();
    }

    private ObjectMeta service() {
        return site.client()
                .services()
                .inNamespace(site.namespace())
                .withName(name)
                .require()
                .getMetadata();
    }

    private Secret secret() {
        return site.client()
                .secrets()
                .inNamespace(site.namespace())
                .withName(name)
                .require();
    }

    private String fingerprint() {
        return requireNonNull(deployment()
                .getSpec()
                .getTemplate()
                .getMetadata()
                .getAnnotations()
                .get("rekindle.dev/credentials"));
    }

    private VolumeServerAccess access() throws ProblemException {
        return VolumeServerAccess.of(destination.getMetadata().getName(), site.namespace(), new Secrets(site.client()));
    }
}
