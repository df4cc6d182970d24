package dev.rekindle.controller.restore.injection;

import dev.rekindle.api.internal.OrderedRole;
import dev.rekindle.api.internal.RestoreInjectionSpec;
import dev.rekindle.controller.restore.state.InjectedPod;
import io.fabric8.kubernetes.api.model.Container;
import io.fabric8.kubernetes.api.model.ContainerBuilder;
import io.fabric8.kubernetes.api.model.PodSecurityContext;
import io.fabric8.kubernetes.api.model.PodSpec;
import io.fabric8.kubernetes.api.model.SecurityContext;
import io.fabric8.kubernetes.api.model.Volume;
import io.fabric8.kubernetes.api.model.VolumeBuilder;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * What {@code config/policy/restore-injection.yaml} adds to a pod, built in Java for template injection. A test keeps
 * the two equal.
 *
 * @param container the init container
 * @param ticket the volume with the ticket
 */
public record LocalizeContainer(Container container, Volume ticket) {
    public static final String TICKET = "rekindle-ticket";
    public static final String TICKET_DIRECTORY = "/rekindle/ticket";
    public static final int READABLE_BY_ALL = 0444;

    /**
     * Builds the container for a pod template. Empty if the template lacks the etcd container that the injection names.
     */
    static Optional<LocalizeContainer> of(
            PodSpec spec, RestoreInjectionSpec injection, OrderedRole role, LocalizeImages images) {
        return spec.getContainers().stream()
                .filter(one -> one.getName().equals(injection.container()))
                .findFirst()
                .map(etcd -> new LocalizeContainer(
                        container(
                                etcd,
                                mayBeRoot(spec, etcd) ? images.root() : images.nonRoot(),
                                arguments(injection, role)),
                        ticket(injection)));
    }

    private static Container container(Container etcd, String image, List<String> own) {
        return new ContainerBuilder()
                .withName(InjectedPod.LOCALIZE)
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
                .withTerminationMessagePolicy("FallbackToLogsOnError")
                .withVolumeMounts(etcd.getVolumeMounts())
                .addNewVolumeMount()
                .withName(TICKET)
                .withMountPath(TICKET_DIRECTORY)
                .withReadOnly(true)
                .endVolumeMount()
                .build();
    }

    private static List<String> arguments(RestoreInjectionSpec injection, OrderedRole role) {
        String name = switch (role) {
            case SEED -> "Seed";
            case MEMBER -> "Member";
            case JOINER -> "Joiner";
            case ROLLBACK -> "Rollback";
        };
        List<String> fixed = List.of(
                "--restore=" + injection.restore(),
                "--token=" + injection.token(),
                "--role=" + name,
                "--ticket-dir=" + TICKET_DIRECTORY);
        return Stream.of(fixed, injection.options(), List.of("--"))
                .flatMap(List::stream)
                .toList();
    }

    /**
     * The volume is optional: the Secret is deleted when the restore ends, and a rebooted node mounts the volume again.
     */
    private static Volume ticket(RestoreInjectionSpec injection) {
        return new VolumeBuilder()
                .withName(TICKET)
                .withNewSecret()
                .withSecretName(injection.ticketSecret())
                .withDefaultMode(READABLE_BY_ALL)
                .withOptional(true)
                .endSecret()
                .build();
    }

    /**
     * Returns whether nothing in the pod prevents etcd from running as root. Only then is the root image used
     * (docs/decisions/0008).
     */
    public static boolean mayBeRoot(PodSpec spec, Container etcd) {
        Optional<SecurityContext> own = Optional.ofNullable(etcd.getSecurityContext());
        Optional<PodSecurityContext> common = Optional.ofNullable(spec.getSecurityContext());
        boolean nonRoot = own.map(SecurityContext::getRunAsNonRoot)
                .or(() -> common.map(PodSecurityContext::getRunAsNonRoot))
                .orElse(false);
        return own.map(SecurityContext::getRunAsUser).isEmpty()
                && common.map(PodSecurityContext::getRunAsUser).isEmpty()
                && !nonRoot;
    }

    /**
     * The {@code restore-localize} images. Only the installation chooses them, in {@code config/policy/values.yaml}.
     *
     * @param nonRoot runs as 65532, or as the pod's user
     * @param root runs as root, for an etcd that does
     */
    public record LocalizeImages(String nonRoot, String root) {}
}
