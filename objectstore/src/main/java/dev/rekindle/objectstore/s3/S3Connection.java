package dev.rekindle.objectstore.s3;

import dev.rekindle.common.net.ProxyUrl;
import dev.rekindle.objectstore.ObjectStoreException;
import dev.rekindle.objectstore.ReadTicket.PublicCas;
import dev.rekindle.objectstore.net.AddressPolicy;
import dev.rekindle.objectstore.net.EndpointUrl;
import dev.rekindle.objectstore.net.NameResolution;
import dev.rekindle.objectstore.net.ProxyVariable;
import dev.rekindle.objectstore.net.TrustedCas;
import io.soabase.recordbuilder.core.RecordBuilder;
import java.net.URI;
import java.nio.file.Path;
import java.util.Optional;
import java.util.regex.Pattern;

/**
 * Connection settings of an {@link S3Store}.
 *
 * @param region the signing region, e.g. {@code eu-west-1}; many S3-compatible stores accept any
 * @param endpoint {@code https://host[:port]} of an S3-compatible store; empty for Amazon S3
 * @param authority a PEM file of trusted CAs; empty for the JDK's
 * @param publicCas whether the JDK's CAs are trusted as well as {@code authority}
 * @param proxy {@code http://[user:password@]host:port}; empty to connect directly, regardless of the environment. The
 *     proxy resolves names, so the address policy then applies only to the proxy.
 * @param unusedProxy is named if the store cannot be reached without a proxy
 */
@RecordBuilder
public record S3Connection(
        String region,
        Optional<URI> endpoint,
        Addressing addressing,
        Optional<Path> authority,
        PublicCas publicCas,
        Optional<URI> proxy,
        Optional<ProxyVariable> unusedProxy,
        EndpointRules rules)
        implements S3ConnectionBuilder.With {

    /** Hosts that some resolvers read as an address: decimal, octal or hexadecimal numbers. */
    private static final Pattern NUMBERS = Pattern.compile("(?i)(0x[0-9a-f]*|[0-9]+)(\\.(0x[0-9a-f]*|[0-9]+))*\\.?");

    /** The unambiguous form: four decimal numbers without leading zeros. */
    private static final Pattern ADDRESS = Pattern.compile("(0|[1-9][0-9]{0,2})(\\.(0|[1-9][0-9]{0,2})){3}");

    /** The bucket addressing style. */
    public enum Addressing {
        /** As a part of the host name: {@code https://bucket.host/key}. */
        VIRTUAL_HOST,
        /** As the first path segment: {@code https://host/bucket/key}. Most S3-compatible stores need this. */
        PATH
    }

    /** Whether an endpoint may be reached without TLS. */
    public enum PlainHttp {
        REFUSED,
        ALLOWED
    }

    /** Whether machine credentials (IMDS, container, web identity) may sign requests to a custom endpoint. */
    public enum MachineCredentials {
        /** Never, because the endpoint is untrusted. */
        WITHHELD,
        /** Only over TLS. */
        SENT
    }

    /**
     * Restrictions on endpoints.
     *
     * @param addresses the allowed addresses, checked after every name resolution
     */
    public record EndpointRules(AddressPolicy addresses, PlainHttp plain, MachineCredentials machine) {

        /** For a user's own machine: allows private addresses and plain HTTP, but no machine credentials. */
        public static final EndpointRules PERSONAL =
                new EndpointRules(AddressPolicy.PERSONAL, PlainHttp.ALLOWED, MachineCredentials.WITHHELD);

        /** For a multi-tenant service: allows only public addresses over TLS, and no machine credentials. */
        public static final EndpointRules SERVICE =
                new EndpointRules(AddressPolicy.PUBLIC_ONLY, PlainHttp.REFUSED, MachineCredentials.WITHHELD);
    }

    public S3Connection {
        requireRegion(region);
        endpoint.ifPresent(url -> check(url, rules));
        proxy.ifPresent(ProxyUrl::of);
    }

    /** Creates settings in which {@code authority} replaces the JDK's CAs. */
    public S3Connection(
            String region,
            Optional<URI> endpoint,
            Addressing addressing,
            Optional<Path> authority,
            Optional<URI> proxy,
            EndpointRules rules) {
        this(region, endpoint, addressing, authority, PublicCas.REPLACED, proxy, Optional.empty(), rules);
    }

    Optional<ProxyUrl> proxyUrl() {
        return proxy.map(ProxyUrl::of);
    }

    Optional<TrustedCas> trustedCas() {
        return authority.map(file -> new TrustedCas(file, publicCas));
    }

    /** Returns the region, or throws {@link IllegalArgumentException} if its syntax is invalid. */
    public static String requireRegion(String region) {
        if (!region.matches("[A-Za-z0-9-]{1,63}")) {
            throw new IllegalArgumentException("a region must consist of letters, digits and '-', such as eu-west-1");
        }
        return region;
    }

    /** Returns a copy with an endpoint that the SDK can connect to. */
    S3Connection reachable(NameResolution names) throws ObjectStoreException {
        return endpoint.isEmpty() ? this : withEndpoint(Optional.of(EndpointUrl.reachable(endpoint.get(), names)));
    }

    /** Returns the settings for Amazon S3 in a region. */
    public static S3Connection aws(String region) {
        return new S3Connection(
                region,
                Optional.empty(),
                Addressing.VIRTUAL_HOST,
                Optional.empty(),
                Optional.empty(),
                EndpointRules.PERSONAL);
    }

    /** Returns the settings for an S3-compatible store, with path-style addressing. */
    public static S3Connection endpoint(URI endpoint, String region) {
        return aws(region).withEndpoint(Optional.of(endpoint)).withAddressing(Addressing.PATH);
    }

    public S3Connection withAuthority(Path pem) {
        return withAuthority(Optional.of(pem));
    }

    public S3Connection withProxy(URI other) {
        return withProxy(Optional.of(other));
    }

    /** Omits the proxy's user and password. */
    @Override
    public String toString() {
        return "S3Connection[" + region + ", " + endpoint.map(URI::toString).orElse("Amazon S3") + ", " + addressing
                + proxy.map(url -> ", by proxy " + url.getHost() + ":" + url.getPort())
                        .orElse("") + "]";
    }

    /** Accepts only a plain origin, because a path, query or user would be misleading. */
    private static void check(URI url, EndpointRules rules) {
        boolean tls = "https".equals(url.getScheme());
        if (!tls && !"http".equals(url.getScheme())) {
            throw new IllegalArgumentException("an endpoint must be https://host or https://host:port");
        }
        String path = url.getRawPath() == null ? "" : url.getRawPath();
        String host = EndpointUrl.host(url).orElse("");
        if (host.isEmpty()
                || url.getRawUserInfo() != null
                || url.getRawQuery() != null
                || url.getRawFragment() != null
                || !(path.isEmpty() || path.equals("/"))) {
            throw new IllegalArgumentException(
                    "an endpoint must be a host with an optional port, without user, path or query: https://host:port");
        }
        if (NUMBERS.matcher(host).matches() && !ADDRESS.matcher(host).matches()) {
            throw new IllegalArgumentException(
                    "endpoint " + url + " is an ambiguous address; write it as https://192.0.2.1 or as a name");
        }
        if (tls && EndpointUrl.isUnderscored(url)) {
            throw new IllegalArgumentException("endpoint " + url
                    + " has a name with '_', which TLS cannot verify; use its address or another name");
        }
        if (!tls && rules.plain() == PlainHttp.REFUSED) {
            throw new IllegalArgumentException("endpoint " + url + " does not use TLS; use https://");
        }
    }
}
