package dev.rekindle.objectstore.net;

import java.net.InetAddress;
import java.net.UnknownHostException;

/** Resolves host names, like {@link InetAddress#getAllByName}. */
@FunctionalInterface
public interface NameResolution {

    /** The system resolver. */
    NameResolution SYSTEM = InetAddress::getAllByName;

    /** Returns all addresses of a host, at least one. */
    InetAddress[] resolve(String host) throws UnknownHostException;

    /**
     * Returns a resolver that rejects a host if any of its addresses is blocked. Clients connect to the returned
     * addresses, which prevents DNS rebinding.
     */
    default NameResolution guardedBy(AddressPolicy policy) {
        return host -> {
            InetAddress[] addresses = resolve(host);
            for (InetAddress address : addresses) {
                var refusal = policy.refusal(address);
                if (refusal.isPresent()) {
                    throw new ForbiddenAddressException(host + " resolves to " + address.getHostAddress() + ", "
                            + refusal.get() + ", which is not allowed");
                }
            }
            return addresses;
        };
    }
}
