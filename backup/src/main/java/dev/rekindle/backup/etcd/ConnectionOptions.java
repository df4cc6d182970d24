package dev.rekindle.backup.etcd;

import dev.rekindle.objectstore.net.AddressPolicy;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;

/**
 * How to reach etcd.
 *
 * @param tls used for {@code https} endpoints
 * @param login empty where etcd's authentication is off, or the client certificate's name is the user
 * @param connectTimeout until a TCP connection stands
 * @param callTimeout deadline of every call but the snapshot stream and HashKV, which have their own
 * @param flowControlWindow HTTP/2 window of a stream in bytes: what the server may send ahead of the reader
 * @param guard what protects a client that connects for others
 */
public record ConnectionOptions(
        TlsFiles tls,
        Optional<Login> login,
        Duration connectTimeout,
        Duration callTimeout,
        int flowControlWindow,
        Guard guard) {

    /**
     * No login, the JDK's trusted certificates, 5 s to connect, so that a lost node holds up nobody, 30 s for a call, a window of 1 MiB. The first call waits for
     * a program that has just begun as well: seconds, on a busy machine.
     */
    public static final ConnectionOptions DEFAULTS = new ConnectionOptions(
            TlsFiles.SYSTEM, Optional.empty(), Duration.ofSeconds(5), Duration.ofSeconds(30), 1 << 20, Guard.NONE);

    public ConnectionOptions {
        if (!connectTimeout.isPositive() || !callTimeout.isPositive()) {
            throw new IllegalArgumentException("timeouts must be positive");
        }
        if (flowControlWindow < 64 << 10) {
            throw new IllegalArgumentException("a flow control window has 64 KiB or more");
        }
    }

    /** Options without a guard. */
    public ConnectionOptions(
            TlsFiles tls, Optional<Login> login, Duration connectTimeout, Duration callTimeout, int flowControlWindow) {
        this(tls, login, connectTimeout, callTimeout, flowControlWindow, Guard.NONE);
    }

    /**
     * Limits for an etcd that somebody else names or runs.
     *
     * @param addresses checked at each connect, after name resolution
     * @param serverNames the name in the certificate of each endpoint that is dialled by its address
     * @param maxMessageBytes of one answer; etcd sets no limit on those of a range
     */
    public record Guard(Optional<AddressPolicy> addresses, Map<Endpoint, String> serverNames, int maxMessageBytes) {
        /** For a person's own etcd. */
        public static final Guard NONE = new Guard(Optional.empty(), Map.of(), 64 << 20);

        public Guard {
            serverNames = Map.copyOf(serverNames);
        }
    }

    /** The same with this guard. */
    public ConnectionOptions withGuard(Guard limits) {
        return new ConnectionOptions(tls, login, connectTimeout, callTimeout, flowControlWindow, limits);
    }

    /** The same with these files. */
    public ConnectionOptions withTls(TlsFiles files) {
        return new ConnectionOptions(files, login, connectTimeout, callTimeout, flowControlWindow, guard);
    }

    /** The same with this login. */
    public ConnectionOptions withLogin(Login user) {
        return new ConnectionOptions(tls, Optional.of(user), connectTimeout, callTimeout, flowControlWindow, guard);
    }

    /** The same with these timeouts. */
    public ConnectionOptions withTimeouts(Duration connect, Duration call) {
        return new ConnectionOptions(tls, login, connect, call, flowControlWindow, guard);
    }
}
