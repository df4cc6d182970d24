package dev.rekindle.kubectl.images;

import dev.rekindle.common.tls.Trust;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.ProxySelector;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.time.Duration;
import java.util.Arrays;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Function;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLException;

/** Sends requests to a registry and its token service. It follows no redirect, so credentials reach no other host. */
final class RegistryTransport implements AutoCloseable {
    private static final Duration CONNECT_TIMEOUT = Duration.ofSeconds(10);

    private final HttpClient client;
    private final boolean plainHttp;

    RegistryTransport(URI registry, Optional<Path> ca, Map<String, String> environment) throws ImageException {
        plainHttp = registry.getScheme().equals("http");
        var builder =
                HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).connectTimeout(CONNECT_TIMEOUT);
        if (ca.isPresent()) {
            builder.sslContext(trusting(ca.get()));
        }
        proxy(registry, environment).map(ProxySelector::of).ifPresent(builder::proxy);
        client = builder.build();
    }

    HttpResponse<String> send(HttpRequest request) throws ImageException, InterruptedException {
        String host = request.uri().getAuthority();
        if (!plainHttp && !request.uri().getScheme().equals("https")) {
            throw new ImageException(
                    "the registry refers to " + host + " without TLS", "correct the external URL in its configuration");
        }
        try {
            return client.send(request, BodyHandlers.ofString());
        } catch (SSLException e) {
            throw new ImageException(
                    "TLS with " + host + " failed (" + e.getMessage() + ")",
                    "name a private CA with --registry-ca FILE, or add --plain-http if the registry has no TLS",
                    e);
        } catch (IOException e) {
            throw new ImageException(
                    host + " does not answer (" + Objects.requireNonNullElse(e.getMessage(), "no connection") + ")",
                    "check --registry and the network, then run the command again",
                    e);
        }
    }

    /** Applies HTTPS_PROXY, HTTP_PROXY and NO_PROXY, which the JDK ignores. */
    static Optional<InetSocketAddress> proxy(URI registry, Map<String, String> environment) throws ImageException {
        Function<String, String> variable =
                name -> environment.getOrDefault(name.toUpperCase(Locale.ROOT), environment.getOrDefault(name, ""));
        String proxy = variable.apply(registry.getScheme() + "_proxy");
        String host = registry.getHost();
        boolean direct = host.equals("localhost")
                || host.startsWith("127.")
                || Arrays.stream(variable.apply("no_proxy").split(","))
                        .map(entry -> entry.strip().replaceFirst("^\\*?\\.", ""))
                        .anyMatch(entry -> entry.equals("*")
                                || entry.equals(registry.getAuthority())
                                || ("." + host).endsWith("." + entry));
        if (proxy.isEmpty() || direct) {
            return Optional.empty();
        }
        try {
            URI uri = URI.create(proxy.contains("://") ? proxy : "http://" + proxy);
            return Optional.of(
                    InetSocketAddress.createUnresolved(uri.getHost(), uri.getPort() < 0 ? 80 : uri.getPort()));
        } catch (IllegalArgumentException _) {
            throw new ImageException(
                    registry.getScheme().toUpperCase(Locale.ROOT) + "_PROXY is not a URL",
                    "set it to http://HOST:PORT");
        }
    }

    /** Keeps the JDK's CAs, because the token service may have a public certificate. */
    private static SSLContext trusting(Path ca) throws ImageException {
        try {
            return Trust.only(Files.readAllBytes(ca)).andPublicCas().context();
        } catch (IOException | GeneralSecurityException e) {
            throw new ImageException("no certificate could be read from " + ca, "give --registry-ca a PEM file", e);
        }
    }

    @Override
    public void close() {
        client.shutdownNow();
    }
}
