package dev.rekindle.objectstore.net;

import java.net.UnknownHostException;

/** A host resolves to an address that the {@link AddressPolicy} blocks. HTTP clients treat it as an unknown host. */
public final class ForbiddenAddressException extends UnknownHostException {
    private static final long serialVersionUID = 1L;

    /** Creates an exception whose message gives the address and why it is blocked. */
    public ForbiddenAddressException(String message) {
        super(message);
    }
}
