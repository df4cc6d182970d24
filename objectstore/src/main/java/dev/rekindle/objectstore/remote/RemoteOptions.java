package dev.rekindle.objectstore.remote;

import java.net.URI;
import java.time.Duration;

/**
 * Options of a {@link RemoteStore}. {@code toString} shows no secrets.
 *
 * @param url the server, {@code https://host:port}
 * @param location the value of {@link RemoteStore#location()}
 * @param certificate the server's, in PEM; no other is trusted
 * @param secret signs requests
 * @param answer the timeout of one request
 * @param deadline how long to retry if the server is unreachable or busy
 */
public record RemoteOptions(
        URI url, String location, String certificate, SharedSecret secret, Duration answer, Duration deadline) {

    /** Allows a minute per request and 20 s of retries. A server can restart in that time, and callers also retry. */
    public RemoteOptions(URI url, String location, String certificate, SharedSecret secret) {
        this(url, location, certificate, secret, Duration.ofMinutes(1), Duration.ofSeconds(20));
    }
}
