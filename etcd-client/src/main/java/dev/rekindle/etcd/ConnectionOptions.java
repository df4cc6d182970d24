package dev.rekindle.etcd;

import dev.rekindle.objectstore.net.AddressPolicy;
import io.soabase.recordbuilder.core.RecordBuilder;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;

/**
 * Options for connecting to etcd.
 *
 * @param tls used for {@code https} endpoints
 * @param login empty if authentication is disabled or uses the client certificate
 * @param connectTimeout the TCP connect timeout
 * @param callTimeout applies to all calls except the snapshot stream and HashKV
 * @param flowControlWindow the HTTP/2 stream window in bytes
 */
@RecordBuilder
public record ConnectionOptions(
        TlsFiles tls,
        Optional<Login> login,
        Duration connectTimeout,
        Duration callTimeout,
        int flowControlWindow,
        Guard guard)
        implements ConnectionOptionsBuilder.With {

    /**
     * No login, the JDK's CAs and a 1 MiB window. Connecting gets 5 s, so that a lost node causes little delay. A call
     * gets 30 s, because the first one includes JVM warm-up.
     */
    public static final ConnectionOptions DEFAULTS = new ConnectionOptions(
            TlsFiles.SYSTEM, Optional.empty(), Duration.ofSeconds(5), Duration.ofSeconds(30), 1 << 20, Guard.NONE);

    public ConnectionOptions {
        if (!connectTimeout.isPositive() || !callTimeout.isPositive()) {
            throw new IllegalArgumentException("timeouts must be positive");
        }
        if (flowControlWindow < 64 << 10) {
            throw new IllegalArgumentException("the flow control window must be at least 64 KiB");
        }
    }

    /** Creates options without a guard. */
    public ConnectionOptions(
            TlsFiles tls, Optional<Login> login, Duration connectTimeout, Duration callTimeout, int flowControlWindow) {
        this(tls, login, connectTimeout, callTimeout, flowControlWindow, Guard.NONE);
    }

    /**
     * Limits for an untrusted etcd endpoint.
     *
     * @param addresses checked on each connect, after name resolution
     * @param serverNames the TLS server name for each endpoint that is an IP address
     * @param maxMessageBytes the maximum response size; etcd does not limit range responses
     */
    public record Guard(Optional<AddressPolicy> addresses, Map<Endpoint, String> serverNames, int maxMessageBytes) {
        /** For a trusted etcd. */
        public static final Guard NONE = new Guard(Optional.empty(), Map.of(), 64 << 20);

        public Guard {
            serverNames = Map.copyOf(serverNames);
        }
    }

    /** Returns a copy with this login. */
    public ConnectionOptions withLogin(Login user) {
        return withLogin(Optional.of(user));
    }

    /** Returns a copy with these timeouts. */
    public ConnectionOptions withTimeouts(Duration connect, Duration call) {
        return withConnectTimeout(connect).withCallTimeout(call);
    }
}
