package dev.rekindle.controller.kube;

import dev.rekindle.api.destination.Toleration;
import io.fabric8.kubernetes.api.model.PodSecurityContext;
import io.fabric8.kubernetes.api.model.PodSecurityContextBuilder;
import io.fabric8.kubernetes.api.model.SecurityContext;
import io.fabric8.kubernetes.api.model.SecurityContextBuilder;
import io.fabric8.kubernetes.api.model.TolerationBuilder;
import io.fabric8.kubernetes.client.KubernetesClient;
import java.util.List;
import java.util.Locale;
import java.util.Optional;

/** What every pod that the controller makes has in common: what Pod Security Admission calls restricted. The user is the image's, or the one that the platform assigns. */
public final class RestrictedPod {
    private static final long GROUP_OF_THE_IMAGE = 65532;

    private RestrictedPod() {}

    /** Of the pod. */
    public static PodSecurityContext pod() {
        return new PodSecurityContextBuilder()
                .withRunAsNonRoot(true)
                .withNewSeccompProfile()
                .withType("RuntimeDefault")
                .endSeccompProfile()
                .build();
    }

    /** Of a pod that writes to a volume, which is given to its group. A platform that assigns users also assigns that group. */
    public static PodSecurityContext podWithVolume(boolean usersAreAssigned) {
        return pod().edit()
                .withFsGroup(usersAreAssigned ? null : GROUP_OF_THE_IMAGE)
                .withFsGroupChangePolicy("OnRootMismatch")
                .build();
    }

    /** Whether pods of this namespace get their user from the platform. OpenShift marks each namespace with its range. */
    public static boolean usersAreAssigned(KubernetesClient client, String namespace) {
        return Optional.ofNullable(client.namespaces().withName(namespace).get())
                .map(found -> found.getMetadata().getAnnotations())
                .filter(annotations -> annotations.containsKey("openshift.io/sa.scc.uid-range"))
                .isPresent();
    }

    /** Of each container. */
    public static SecurityContext container() {
        return new SecurityContextBuilder()
                .withAllowPrivilegeEscalation(false)
                .withReadOnlyRootFilesystem(true)
                .withNewCapabilities()
                .withDrop("ALL")
                .endCapabilities()
                .build();
    }

    /** As Kubernetes has them. */
    public static List<io.fabric8.kubernetes.api.model.Toleration> tolerations(List<Toleration> tolerations) {
        return tolerations.stream()
                .map(one -> new TolerationBuilder()
                        .withKey(one.key())
                        .withOperator(spelled(one.operator().name()))
                        .withValue(one.value())
                        .withEffect(Optional.ofNullable(one.effect())
                                .map(effect -> spelled(effect.name()))
                                .orElse(null))
                        .build())
                .toList();
    }

    /** {@code NO_SCHEDULE} as {@code NoSchedule}. */
    private static String spelled(String name) {
        var text = new StringBuilder();
        for (String word : name.split("_", -1)) {
            text.append(word.charAt(0)).append(word.substring(1).toLowerCase(Locale.ROOT));
        }
        return text.toString();
    }
}
