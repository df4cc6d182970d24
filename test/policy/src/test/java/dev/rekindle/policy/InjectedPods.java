package dev.rekindle.policy;

import static org.assertj.core.api.Assertions.assertThat;

import io.fabric8.kubernetes.api.model.Container;
import io.fabric8.kubernetes.api.model.ContainerBuilder;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.PodBuilder;
import io.fabric8.kubernetes.api.model.Volume;
import io.fabric8.kubernetes.api.model.VolumeBuilder;
import io.fabric8.kubernetes.client.utils.Serialization;
import java.util.List;
import java.util.stream.Stream;

/** Assertions on injected pods. */
final class InjectedPods {
    private static final String TICKET = "rekindle-ticket";

    private InjectedPods() {}

    /** Returns true if the pod has the init container {@code restore-localize}. */
    static boolean isInjected(Pod pod) {
        return pod.getSpec().getInitContainers().stream()
                .anyMatch(one -> one.getName().equals(AdmissionFixture.LOCALIZE));
    }

    /** Returns the injected container. */
    static Container container(Pod pod) {
        return pod.getSpec().getInitContainers().stream()
                .filter(one -> one.getName().equals(AdmissionFixture.LOCALIZE))
                .findFirst()
                .orElseThrow(() -> new AssertionError(
                        pod.getMetadata().getName() + " has no init container " + AdmissionFixture.LOCALIZE));
    }

    static Container etcd(Pod pod) {
        return pod.getSpec().getContainers().stream()
                .filter(one -> one.getName().equals("etcd"))
                .findFirst()
                .orElseThrow();
    }

    /** Asserts that exactly one init container and one volume were appended. */
    static void assertAddedTo(Pod plain, Pod injected, TestInjection injection, String role, String image) {
        Container etcd = etcd(plain);
        Pod expected = new PodBuilder(plain)
                .editSpec()
                .addToInitContainers(expected(etcd, injection, role, image))
                .addToVolumes(ticket(injection))
                .endSpec()
                .build();

        assertThat(text(injected)).isEqualTo(text(expected));
    }

    private static Container expected(Container etcd, TestInjection injection, String role, String image) {
        List<String> own = List.of(
                "--restore=" + injection.name(),
                "--token=" + injection.token(),
                "--role=" + role,
                "--ticket-dir=/rekindle/ticket",
                "--");
        return new ContainerBuilder()
                .withName(AdmissionFixture.LOCALIZE)
                .withImage(image)
                .withImagePullPolicy("IfNotPresent")
                .withArgs(Stream.of(own, etcd.getCommand(), etcd.getArgs())
                        .flatMap(List::stream)
                        .toList())
                .withWorkingDir(etcd.getWorkingDir())
                .withEnv(etcd.getEnv())
                .withEnvFrom(etcd.getEnvFrom())
                .withResources(etcd.getResources())
                .withSecurityContext(etcd.getSecurityContext())
                .withTerminationMessagePath("/dev/termination-log")
                .withTerminationMessagePolicy("FallbackToLogsOnError")
                .withVolumeMounts(etcd.getVolumeMounts())
                .addNewVolumeMount()
                .withName(TICKET)
                .withMountPath("/rekindle/ticket")
                .withReadOnly(true)
                .endVolumeMount()
                .build();
    }

    private static Volume ticket(TestInjection injection) {
        return new VolumeBuilder()
                .withName(TICKET)
                .withNewSecret()
                .withSecretName(injection.ticket())
                .withDefaultMode(0444)
                .withOptional(true)
                .endSecret()
                .build();
    }

    /** Serializes a pod without the fields that differ per request: timestamps, UID and the token volume's name. */
    private static String text(Pod pod) {
        Pod copy = new PodBuilder(pod)
                .editMetadata()
                .withUid(null)
                .withCreationTimestamp(null)
                .withResourceVersion(null)
                .withManagedFields(List.of())
                .endMetadata()
                .withStatus(null)
                .build();
        return Serialization.asYaml(copy).replaceAll("kube-api-access-[a-z0-9]{5}", "kube-api-access");
    }
}
