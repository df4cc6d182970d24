package dev.rekindle.controller.etcd;

import dev.rekindle.backup.etcd.Endpoint;
import dev.rekindle.backup.etcd.Endpoint.Scheme;
import io.fabric8.kubernetes.api.model.ContainerPort;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Derives the client endpoint of an etcd pod. Default schemes and ports apply only if its settings name none. */
final class PodEndpoint {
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
                .filter(named -> reachable.isEmpty() || reachable.stream().anyMatch(one -> one.port() == named.port()))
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
            return Stream.of(
                    new ClientUrl(parts.group(1).equals("https") ? Scheme.HTTPS : Scheme.HTTP, parts.group(2), port));
        });
    }
}
