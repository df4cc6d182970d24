package dev.rekindle.objectstore.net;

import dev.rekindle.common.net.ProxyUrl;
import java.net.SocketException;
import java.net.UnknownHostException;
import java.util.Optional;
import org.apache.hc.client5.http.ConnectTimeoutException;

/** Explains failures that are the proxy's and not the store's. */
public final class ProxyFailure {
    /** The cause and the next step for status 407. */
    public static final String LOGIN_REFUSED =
            "the proxy refuses the request (status 407); check the user and password in the proxy's URL";

    private ProxyFailure() {}

    /** Returns the cause and the next step if no connection was made. With a proxy, the store's host is never tried. */
    public static Optional<String> explain(ProxyUrl proxy, Throwable failure) {
        return isNoConnection(failure)
                ? Optional.of("the connection to the proxy " + proxy + " failed; check its host and port")
                : Optional.empty();
    }

    /** Includes resets, which is how some firewalls block a connection. */
    public static boolean isNoConnection(Throwable failure) {
        for (Throwable cause = failure; cause != null; cause = cause.getCause()) {
            if (cause instanceof UnknownHostException
                    || cause instanceof SocketException
                    || cause instanceof ConnectTimeoutException) {
                return true;
            }
        }
        return false;
    }
}
