package dev.rekindle.objectstore.net;

import java.net.InetAddress;
import java.net.UnknownHostException;
import org.apache.hc.client5.http.DnsResolver;

/** Adapts a guarded {@link NameResolution} to Apache's HTTP client, which also calls it for literal addresses. */
public final class GuardedDnsResolver implements DnsResolver {
    private final NameResolution resolution;

    /** Resolves through {@code resolution}, guarded by {@code policy}. */
    public GuardedDnsResolver(NameResolution resolution, AddressPolicy policy) {
        this.resolution = resolution.guardedBy(policy);
    }

    @Override
    public InetAddress[] resolve(String host) throws UnknownHostException {
        return resolution.resolve(host);
    }

    @Override
    public String resolveCanonicalHostname(String host) throws UnknownHostException {
        return resolve(host)[0].getCanonicalHostName();
    }
}
