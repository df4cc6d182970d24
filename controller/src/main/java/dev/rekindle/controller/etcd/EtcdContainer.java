package dev.rekindle.controller.etcd;

import static java.util.Objects.requireNonNullElse;

import dev.rekindle.etcd.Endpoint;
import dev.rekindle.etcd.Endpoint.Scheme;
import dev.rekindle.snapshot.EtcdFlags;
import io.fabric8.kubernetes.api.model.Container;
import io.fabric8.kubernetes.api.model.ContainerPort;
import io.fabric8.kubernetes.api.model.EnvFromSource;
import io.fabric8.kubernetes.api.model.EnvVar;
import io.fabric8.kubernetes.api.model.EnvVarSource;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.PodStatus;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The etcd container of a pod, with its flags and variables as far as the pod spec shows them. Secrets are not read. */
public final class EtcdContainer {
    private static final Pattern SHELL_VARIABLE = Pattern.compile("\\$(?:\\{(\\w+)}|(\\w+))");
    private static final Pattern ASSIGNMENT = Pattern.compile("(?<![\\w${])(\\w++)=");
    private static final int MAX_SETTING_LENGTH = 4096;
    private static final long MAX_EXPANDED_LENGTH = 1 << 20;
    private static final Pattern METADATA_ENTRY = Pattern.compile("metadata\\.(labels|annotations)\\['(.+)']");

    private final Pod pod;
    private final Container container;
    private final Function<String, Optional<Map<String, String>>> configMaps;
    private final Map<String, String> variables = new HashMap<>();
    private final EtcdFlags flags;
    private boolean hasUnreadSource;
    private long expandedLength;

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
                .map(this::expand)
                .toList();
        this.flags = new EtcdFlags(command, variables);
    }

    /** Finds a container by name, without reading ConfigMaps. */
    public static Optional<EtcdContainer> named(Pod pod, String name) {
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
        return flags.get(flag)
                .or(() -> Optional.ofNullable(
                        ImageProfile.clientSettings(container).get(flag)))
                .map(String::strip)
                .filter(value -> !value.isEmpty());
    }

    public EtcdFlags flags() {
        return flags;
    }

    public Container container() {
        return container;
    }

    public Pod pod() {
        return pod;
    }

    public String podName() {
        return pod.getMetadata().getName();
    }

    String namespace() {
        return pod.getMetadata().getNamespace();
    }

    /** Returns a variable that is not empty, if the pod spec shows its value. */
    public Optional<String> variable(String name) {
        return Optional.ofNullable(variables.get(name)).filter(value -> !value.isEmpty());
    }

    /** Returns this container as it would be in a pod of another name. */
    public EtcdContainer inPod(String name) {
        return new EtcdContainer(
                pod.edit().editMetadata().withName(name).endMetadata().build(), container, configMaps);
    }

    /**
     * Replaces {@code $NAME} and {@code ${NAME}} in a setting as a shell would. Empty if a value is unknown, or if the script assigns the variable
     * itself.
     */
    public Optional<String> expandedSetting(String flag) {
        String script = String.join(" ", container.getCommand()) + " " + String.join(" ", container.getArgs());
        Set<String> assigned = ASSIGNMENT
                .matcher(script)
                .results()
                .map(found -> found.group(1))
                .collect(Collectors.toSet());
        return flags.get(flag)
                .filter(EtcdContainer::isShort)
                .map(value -> SHELL_VARIABLE.matcher(value).replaceAll(found -> {
                    String name = requireNonNullElse(found.group(1), found.group(2));
                    Optional<String> known = variable(name)
                            .or(() -> Optional.ofNullable(pod.getMetadata().getName())
                                    .filter(_ -> name.equals("HOSTNAME")));
                    return Matcher.quoteReplacement(known.filter(text -> isShort(text) && !assigned.contains(name))
                            .orElse("$"));
                }))
                .filter(value -> isShort(value) && !value.contains("$") && !value.contains("`"));
    }

    private static boolean isShort(String setting) {
        return setting.length() <= MAX_SETTING_LENGTH;
    }

    /** Returns true if an {@code ETCD_*} variable may have a value that was not read, for example from a Secret. */
    public boolean hasUnknownVariables() {
        return hasUnreadSource
                || container.getEnv().stream()
                        .map(EnvVar::getName)
                        .anyMatch(name -> name.startsWith("ETCD_") && !variables.containsKey(name));
    }

    /** Returns true if the data directory may be set by a variable that was not read. */
    public boolean hasUnknownDataDir() {
        return hasUnreadSource
                || container.getEnv().stream()
                        .anyMatch(
                                one -> one.getName().equals("ETCD_DATA_DIR") && !variables.containsKey(one.getName()));
    }

    /** Follows the kubelet's order: {@code envFrom} first, then each variable, which may refer to earlier ones. */
    private void resolveVariables() {
        for (EnvFromSource source : container.getEnvFrom()) {
            String prefix = requireNonNullElse(source.getPrefix(), "");
            Optional<Map<String, String>> data = Optional.ofNullable(source.getConfigMapRef())
                    .flatMap(reference -> configMaps.apply(reference.getName()));
            data.orElseGet(Map::of).forEach((key, value) -> variables.put(prefix + key, value));
            hasUnreadSource |= data.isEmpty();
        }
        for (EnvVar variable : container.getEnv()) {
            String name = variable.getName();
            resolve(variable).ifPresentOrElse(value -> variables.put(name, value), () -> variables.remove(name));
        }
    }

    private Optional<String> resolve(EnvVar variable) {
        EnvVarSource source = variable.getValueFrom();
        if (source == null) {
            return Optional.of(expand(requireNonNullElse(variable.getValue(), "")));
        }
        if (source.getFieldRef() != null) {
            return switch (String.valueOf(source.getFieldRef().getFieldPath())) {
                case "metadata.name" -> Optional.ofNullable(pod.getMetadata().getName());
                case "metadata.namespace" ->
                    Optional.ofNullable(pod.getMetadata().getNamespace());
                case "status.podIP" -> Optional.ofNullable(pod.getStatus()).map(PodStatus::getPodIP);
                default -> metadataEntry(String.valueOf(source.getFieldRef().getFieldPath()));
            };
        }
        return Optional.ofNullable(source.getConfigMapKeyRef())
                .flatMap(ref -> configMaps.apply(ref.getName()).map(data -> data.get(ref.getKey())));
    }

    /** Variables that repeat each other grow exponentially, and any tenant can write them. Beyond the limit they count as unknown. */
    private String expand(String text) {
        String expanded = expandedLength > MAX_EXPANDED_LENGTH ? text : EtcdFlags.expand(text, variables);
        expandedLength += expanded.length();
        return expanded;
    }

    private Optional<String> metadataEntry(String fieldPath) {
        Matcher entry = METADATA_ENTRY.matcher(fieldPath);
        if (!entry.matches()) {
            return Optional.empty();
        }
        return Optional.ofNullable(
                        entry.group(1).equals("labels")
                                ? pod.getMetadata().getLabels()
                                : pod.getMetadata().getAnnotations())
                .map(all -> all.get(entry.group(2)));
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

    /** Derives the client endpoint of an etcd pod. Default schemes and ports apply only if its settings name none. */
    static final class PodEndpoint {
        private static final int DEFAULT_PORT = 2379;
        private static final Pattern URL =
                Pattern.compile("(https?)://(\\[[0-9A-Fa-f:.]+]|[^:/,\\s\\[\\]]*)(?::([0-9]{1,5}))?");
        private static final Pattern NAME = Pattern.compile("[A-Za-z0-9]([A-Za-z0-9.-]*[A-Za-z0-9])?");
        private static final Pattern ADDRESS = Pattern.compile("[0-9.]+");
        private static final List<String> PORT_NAMES = List.of("client", "etcd-client", "client-port");

        private PodEndpoint() {}

        /** A client URL from a flag. The host may contain a shell variable. */
        private record ClientUrl(Scheme scheme, String host, int port) {
            boolean isLoopback() {
                return host.startsWith("127.") || host.equals("localhost") || host.equals("[::1]");
            }

            /** Returns true if the host is a DNS name that a certificate can contain. */
            boolean isNamed() {
                return NAME.matcher(host).matches() && !ADDRESS.matcher(host).matches() && !isLoopback();
            }
        }

        /**
         * Returns the endpoint at the pod's own address, since an advertised name can lead anywhere. Empty while the pod has no address.
         *
         * @param tls whether to use TLS if the pod's settings do not say
         */
        static Optional<Endpoint> of(EtcdContainer etcd, boolean tls) {
            List<ClientUrl> listening = urls(etcd, "listen-client-urls");
            List<ClientUrl> reachable =
                    listening.stream().filter(one -> !one.isLoopback()).toList();
            // The advertised port may be that of a load balancer.
            Optional<ClientUrl> url = advertised(etcd)
                    .filter(named ->
                            reachable.isEmpty() || reachable.stream().anyMatch(one -> one.port() == named.port()))
                    .or(() -> reachable.stream().findFirst())
                    .or(() -> listening.stream().findFirst());
            boolean hasCertificate = etcd.setting("cert-file").isPresent();
            Scheme scheme = url.map(ClientUrl::scheme).orElse(hasCertificate || tls ? Scheme.HTTPS : Scheme.HTTP);
            int port = url.map(ClientUrl::port).orElseGet(() -> declaredPort(etcd));
            return address(etcd).map(host -> new Endpoint(scheme, host, port));
        }

        /** Returns the advertised host name of each TLS member. Certificates contain that name, and rarely the pod's IP. */
        static Map<Endpoint, String> serverNames(List<EtcdContainer> members, boolean tls) {
            var names = new HashMap<Endpoint, String>();
            for (EtcdContainer etcd : members) {
                advertised(etcd)
                        .filter(url -> url.scheme() == Scheme.HTTPS && url.isNamed())
                        .ifPresent(url -> of(etcd, tls).ifPresent(endpoint -> names.put(endpoint, url.host())));
            }
            return names;
        }

        private static Optional<ClientUrl> advertised(EtcdContainer etcd) {
            return urls(etcd, "advertise-client-urls").stream().findFirst();
        }

        /** Returns the pod's IP. A terminated pod keeps it in its status, although another pod may have it by now. */
        private static Optional<String> address(EtcdContainer etcd) {
            return Optional.ofNullable(etcd.pod().getStatus())
                    .filter(status -> !"Failed".equals(status.getPhase()) && !"Succeeded".equals(status.getPhase()))
                    .flatMap(status -> Optional.ofNullable(status.getPodIP()))
                    .filter(address -> !address.isEmpty())
                    .map(address -> address.contains(":") ? "[" + address + "]" : address);
        }

        private static int declaredPort(EtcdContainer etcd) {
            List<ContainerPort> ports = etcd.container().getPorts();
            return ports.stream()
                    .filter(port -> PORT_NAMES.contains(String.valueOf(port.getName())))
                    .findFirst()
                    .or(() -> ports.size() == 1 ? Optional.of(ports.getFirst()) : Optional.empty())
                    .map(ContainerPort::getContainerPort)
                    .orElse(DEFAULT_PORT);
        }

        private static List<ClientUrl> urls(EtcdContainer etcd, String flag) {
            return etcd.setting(flag).stream().flatMap(PodEndpoint::parse).toList();
        }

        private static Stream<ClientUrl> parse(String setting) {
            return Stream.of(setting.split(",")).flatMap(url -> {
                Matcher parts = URL.matcher(url.strip());
                if (!parts.lookingAt()) {
                    return Stream.empty();
                }
                int port = parts.group(3) == null ? DEFAULT_PORT : Integer.parseInt(parts.group(3));
                return Stream.of(new ClientUrl(
                        parts.group(1).equals("https") ? Scheme.HTTPS : Scheme.HTTP, parts.group(2), port));
            });
        }
    }
}
