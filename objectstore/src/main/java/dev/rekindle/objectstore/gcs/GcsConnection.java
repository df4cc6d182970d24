package dev.rekindle.objectstore.gcs;

import dev.rekindle.common.net.ProxyUrl;
import dev.rekindle.objectstore.ReadTicket.PublicCas;
import dev.rekindle.objectstore.net.AddressPolicy;
import dev.rekindle.objectstore.net.EndpointUrl;
import dev.rekindle.objectstore.net.ProxyVariable;
import dev.rekindle.objectstore.net.TrustedCas;
import io.soabase.recordbuilder.core.RecordBuilder;
import java.net.URI;
import java.nio.file.Path;
import java.util.Optional;

/**
 * Connection settings of a {@link GcsStore}.
 *
 * @param endpoint the origin of the JSON API: public, private or an emulator
 * @param authorities a PEM file of CAs to trust in addition to the JDK's
 * @param proxy {@code http://[user:password@]host:port}. The proxy resolves names, so the address policy then applies only to the
 *     proxy.
 * @param unusedProxy is named if the store cannot be reached without a proxy
 * @param addresses the allowed addresses, checked after every name resolution
 */
@RecordBuilder
public record GcsConnection(
        URI endpoint,
        Optional<Path> authorities,
        Optional<URI> proxy,
        Optional<ProxyVariable> unusedProxy,
        AddressPolicy addresses,
        GcsDeadlines deadlines)
        implements GcsConnectionBuilder.With {

    /** Google's public endpoint with the JDK's CAs, no proxy, {@link AddressPolicy#PERSONAL} and default timeouts. */
    public static final GcsConnection GOOGLE = new GcsConnection(
            URI.create("https://storage.googleapis.com"),
            Optional.empty(),
            Optional.empty(),
            AddressPolicy.PERSONAL,
            GcsDeadlines.DEFAULTS);

    public GcsConnection {
        requireOrigin(endpoint);
        if (!"https".equals(endpoint.getScheme()) && !"http".equals(endpoint.getScheme())) {
            throw new IllegalArgumentException(
                    "endpoint " + endpoint + " must start with https:// (or http:// for emulators)");
        }
        proxy.ifPresent(ProxyUrl::of);
    }

    /** Creates settings that name no proxy variable. */
    public GcsConnection(
            URI endpoint,
            Optional<Path> authorities,
            Optional<URI> proxy,
            AddressPolicy addresses,
            GcsDeadlines deadlines) {
        this(endpoint, authorities, proxy, Optional.empty(), addresses, deadlines);
    }

    Optional<ProxyUrl> proxyUrl() {
        return proxy.map(ProxyUrl::of);
    }

    Optional<TrustedCas> trustedCas() {
        return authorities.map(file -> new TrustedCas(file, PublicCas.TRUSTED));
    }

    /** Returns a copy that also trusts the CAs of a PEM file. */
    public GcsConnection withAuthorities(Path pem) {
        return withAuthorities(Optional.of(pem));
    }

    /** Returns a copy that connects through a proxy. */
    public GcsConnection withProxy(URI address) {
        return withProxy(Optional.of(address));
    }

    /** Returns whether the endpoint is a Google host: public, restricted, private or Private Service Connect. */
    boolean isGoogle() {
        return "https".equals(endpoint.getScheme())
                && (host().equals("googleapis.com") || host().endsWith(".googleapis.com"));
    }

    /** Returns whether requests cross the network without TLS. */
    boolean isPlaintext() {
        String host = host();
        return "http".equals(endpoint.getScheme())
                && !host.equals("localhost")
                && !host.equals("127.0.0.1")
                && !host.equals("[::1]");
    }

    /** Omits the proxy's user and password. */
    @Override
    public String toString() {
        return "GcsConnection[" + endpoint
                + proxyUrl().map(url -> ", by proxy " + url).orElse("") + "]";
    }

    private String host() {
        return EndpointUrl.host(endpoint).orElse("");
    }

    private static void requireOrigin(URI uri) {
        boolean bare = EndpointUrl.host(uri).isPresent()
                && uri.getRawUserInfo() == null
                && uri.getRawQuery() == null
                && uri.getRawFragment() == null
                && (uri.getRawPath().isEmpty() || uri.getRawPath().equals("/"));
        if (!bare) {
            // Do not quote the URL: it may contain a password.
            throw new IllegalArgumentException("endpoint must be exactly scheme://host or scheme://host:port");
        }
    }
}
