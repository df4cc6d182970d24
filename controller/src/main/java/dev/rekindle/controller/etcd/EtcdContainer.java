package dev.rekindle.controller.etcd;

import static java.util.Objects.requireNonNullElse;

import dev.rekindle.snapshot.EtcdFlags;
import io.fabric8.kubernetes.api.model.Container;
import io.fabric8.kubernetes.api.model.EnvFromSource;
import io.fabric8.kubernetes.api.model.EnvVar;
import io.fabric8.kubernetes.api.model.EnvVarSource;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.PodStatus;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;

/** The etcd container of a pod, with its flags and variables as far as the pod spec shows them. Secrets are not read. */
public final class EtcdContainer {
    private final Pod pod;
    private final Container container;
    private final Function<String, Optional<Map<String, String>>> configMaps;
    private final Map<String, String> variables = new HashMap<>();
    private final EtcdFlags flags;

    /**
     * Resolves the container's variables and parses its command.
     *
     * @param configMaps returns the data of a ConfigMap by name
     */
    public EtcdContainer(Pod pod, Container container, Function<String, Optional<Map<String, String>>> configMaps) {
        this.pod = pod;
        this.container = container;
        this.configMaps = configMaps;
        resolveVariables();
        List<String> command = Stream.concat(container.getCommand().stream(), container.getArgs().stream())
                .map(word -> EtcdFlags.expand(word, variables))
                .toList();
        this.flags = new EtcdFlags(command, variables);
    }

    /** Finds a container by name, without reading ConfigMaps. */
    static Optional<EtcdContainer> named(Pod pod, String name) {
        return containers(pod)
                .filter(container -> container.getName().equals(name))
                .findFirst()
                .map(container -> new EtcdContainer(pod, container, _ -> Optional.empty()));
    }

    /** Returns the container named {@code etcd}, else the first. */
    static Optional<EtcdContainer> findDefault(Pod pod) {
        return named(pod, "etcd").or(() -> containers(pod).findFirst().flatMap(first -> named(pod, first.getName())));
    }

    /** Returns a setting by its flag name, without surrounding white space. */
    Optional<String> setting(String flag) {
        return flags.get(flag).map(String::strip).filter(value -> !value.isEmpty());
    }

    public EtcdFlags flags() {
        return flags;
    }

    public Container container() {
        return container;
    }

    Pod pod() {
        return pod;
    }

    /** Returns true if an {@code ETCD_*} variable may have a value that was not read, for example from a Secret. */
    public boolean hasUnknownVariables() {
        return container.getEnvFrom().stream().anyMatch(source -> source.getConfigMapRef() == null)
                || container.getEnv().stream()
                        .map(EnvVar::getName)
                        .anyMatch(name -> name.startsWith("ETCD_") && !variables.containsKey(name));
    }

    /** Follows the kubelet's order: {@code envFrom} first, then each variable, which may refer to earlier ones. */
    private void resolveVariables() {
        for (EnvFromSource source : container.getEnvFrom()) {
            if (source.getConfigMapRef() != null) {
                String prefix = requireNonNullElse(source.getPrefix(), "");
                configMaps
                        .apply(source.getConfigMapRef().getName())
                        .orElseGet(Map::of)
                        .forEach((key, value) -> variables.put(prefix + key, value));
            }
        }
        for (EnvVar variable : container.getEnv()) {
            String name = variable.getName();
            resolve(variable).ifPresentOrElse(value -> variables.put(name, value), () -> variables.remove(name));
        }
    }

    private Optional<String> resolve(EnvVar variable) {
        EnvVarSource source = variable.getValueFrom();
        if (source == null) {
            return Optional.of(EtcdFlags.expand(requireNonNullElse(variable.getValue(), ""), variables));
        }
        if (source.getFieldRef() != null) {
            return switch (String.valueOf(source.getFieldRef().getFieldPath())) {
                case "metadata.name" -> Optional.ofNullable(pod.getMetadata().getName());
                case "metadata.namespace" ->
                    Optional.ofNullable(pod.getMetadata().getNamespace());
                case "status.podIP" -> Optional.ofNullable(pod.getStatus()).map(PodStatus::getPodIP);
                default -> Optional.empty();
            };
        }
        return Optional.ofNullable(source.getConfigMapKeyRef())
                .flatMap(ref -> configMaps.apply(ref.getName()).map(data -> data.get(ref.getKey())));
    }

    private static Stream<Container> containers(Pod pod) {
        return pod.getSpec() == null ? Stream.empty() : pod.getSpec().getContainers().stream();
    }

    /** Whether etcd accepts the common name of a client certificate as a login ({@code --client-cert-auth}). */
    public enum CertificateLogin {
        ON,
        OFF,
        /** The pod spec does not show all settings. */
        UNKNOWN;

        /** Reads the setting from a pod's container. */
        public static CertificateLogin of(Pod pod, String container) {
            Optional<EtcdContainer> etcd = EtcdContainer.named(pod, container);
            Optional<String> flag = etcd.flatMap(found -> found.setting("client-cert-auth"));
            if (flag.isPresent()) {
                return flag.get().equalsIgnoreCase("true") || flag.get().equals("1") ? ON : OFF;
            }
            return etcd.filter(CertificateLogin::showsSettings).isPresent() ? OFF : UNKNOWN;
        }

        /**
         * Returns true if the flags are in the container spec itself, rather than in a file, a ConfigMap or a script. Every
         * etcd that serves clients needs {@code --listen-client-urls}, so that flag shows where they are.
         */
        private static boolean showsSettings(EtcdContainer etcd) {
            return etcd.setting("listen-client-urls").isPresent()
                    && etcd.setting("config-file").isEmpty()
                    && etcd.container().getEnvFrom().isEmpty();
        }
    }
}
