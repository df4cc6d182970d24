package dev.rekindle.localize.source;

import dev.rekindle.localize.failure.EnvironmentException;
import dev.rekindle.localize.failure.Reason;
import dev.rekindle.localize.failure.RestoreException;
import dev.rekindle.localize.source.BlockingGet.Response;
import java.net.HttpURLConnection;
import java.net.URI;
import java.security.cert.CertificateException;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Function;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import javax.net.ssl.SSLSocketFactory;

/**
 * One object at a URL. Sends single GETs, detects stalls, and separates transient from permanent failures. Thread-safe.
 */
final class HttpObject {
    private static final Duration UNLIMITED = Duration.ofDays(365);

    /** Stores answer an expired signature, session or token with one of these. */
    private static final Set<Integer> AUTH_FAILURE_STATUSES = Set.of(400, 401, 403);

    /** A proxy answers with one of these if it cannot reach the store. */
    private static final Set<Integer> GATEWAY_STATUSES = Set.of(502, 503, 504);

    /** {@code HttpsURLConnection} reports the status of a refused {@code CONNECT} only in its message. */
    private static final Pattern TUNNEL_REFUSED = Pattern.compile("Proxy returns \"HTTP/\\S+ (\\d{3})");

    private final HttpSource source;
    private final CurrentTicket ticket;
    private final SSLSocketFactory tls;
    private volatile boolean responded;

    HttpObject(HttpSource source) {
        RequestLogger.silence();
        this.source = source;
        this.ticket = new CurrentTicket(source);
        this.tls = new BufferedTlsSocketFactory(source.trustStore(), LoginTunnel.of(source));
    }

    String describe() {
        return source.describe();
    }

    /** Returns whether the store itself has responded to any request. */
    boolean hasResponded() {
        return responded;
    }

    /** Creates the error for a store that has never responded. */
    EnvironmentException unreachable(TransientDownloadException last) {
        String advice = source.proxy().isPresent()
                ? "check that the proxy can be reached from here, and that it can reach the store"
                : "check the address, DNS and firewalls, and whether this network needs a proxy";
        return new EnvironmentException(
                Reason.DOWNLOAD_FAILED,
                describe() + ": cannot be reached"
                        + source.proxy()
                                .map(proxy -> " through the proxy " + proxy)
                                .orElse("") + " ("
                        + last.getMessage() + "); " + advice);
    }

    /**
     * GETs bytes {@code first} to {@code last}, inclusive. Passes a response with exactly that range to the sink. If
     * the server sends the whole object instead, the result reports that and the body is not read.
     *
     * @param pinned metadata from an earlier response; this response must be for the same object
     */
    ObjectHead range(long first, long last, Optional<ObjectHead> pinned, ByteSink sink)
            throws TransientDownloadException, RestoreException, InterruptedException {
        return exchange(
                used -> headers(used, pinned, Optional.of("bytes=" + first + "-" + last)),
                new RangeResponseCheck(source.describe(), first, last, pinned),
                sink,
                source.limits().progressTimeout());
    }

    /** GETs the whole object into the sink. */
    ObjectHead whole(Optional<ObjectHead> pinned, ByteSink sink)
            throws TransientDownloadException, RestoreException, InterruptedException {
        return exchange(
                used -> headers(used, pinned, Optional.empty()),
                new FullResponseCheck(source.describe(), pinned),
                sink,
                UNLIMITED);
    }

    private static Map<String, String> headers(HttpSource used, Optional<ObjectHead> pinned, Optional<String> range) {
        Map<String, String> headers = new TreeMap<>(String.CASE_INSENSITIVE_ORDER);
        headers.putAll(used.headers());
        headers.put("Accept-Encoding", "identity");
        pinned.flatMap(ObjectHead::entityTag).ifPresent(tag -> headers.put("If-Match", tag));
        range.ifPresent(bytes -> headers.put("Range", bytes));
        return headers;
    }

    /** Sends a request. A rejection writes nothing to the sink, so the request can be repeated with the next ticket. */
    private ObjectHead exchange(
            Function<HttpSource, Map<String, String>> headers, ResponseCheck check, ByteSink sink, Duration timeout)
            throws TransientDownloadException, RestoreException, InterruptedException {
        while (true) {
            HttpSource used = ticket.get();
            Response response = send(used.url(), headers.apply(used), check, new BodyReceiver(sink), timeout);
            if (response.status() == HttpURLConnection.HTTP_PROXY_AUTH) {
                throw refusedByProxy(response.status());
            }
            if (source.proxy().isEmpty() || !GATEWAY_STATUSES.contains(response.status())) {
                responded = true;
            }
            if (!AUTH_FAILURE_STATUSES.contains(response.status())) {
                ticket.markAccepted();
            } else if (ticket.replace(used)) {
                continue;
            } else {
                requireUnexpired(used, response);
            }
            return check.validate(response.status(), response.headers(), response.errorCode());
        }
    }

    private Response send(
            URI url, Map<String, String> headers, ResponseCheck check, BodyReceiver receiver, Duration timeout)
            throws TransientDownloadException, RestoreException, InterruptedException {
        var future = new FutureTask<>(() -> new BlockingGet(url, headers, source.proxy(), tls).send(check, receiver));
        // An interrupt closes the socket that a virtual thread waits for. A platform thread would keep waiting.
        Thread.ofVirtual().name("restore-http").start(future);
        try {
            return await(future, receiver, timeout);
        } catch (ExecutionException e) {
            throw failure(url, e.getCause() == null ? e : e.getCause());
        } finally {
            future.cancel(true);
            receiver.abandon();
            if (receiver.hasReceived()) {
                responded = true;
            }
        }
    }

    private EnvironmentException refusedByProxy(int status) {
        String advice = status == HttpURLConnection.HTTP_PROXY_AUTH
                ? "check the user and password in the proxy's URL; only Basic authentication is supported"
                : "allow the store's host and port in the proxy";
        return new EnvironmentException(
                Reason.DOWNLOAD_FAILED,
                describe() + ": the proxy"
                        + source.proxy().map(proxy -> " " + proxy).orElse("") + " refuses the request (HTTP status "
                        + status + "); " + advice);
    }

    private void requireUnexpired(HttpSource used, Response response) throws EnvironmentException {
        int status = response.status();
        Optional<SignedUrlExpiry> expiry = SignedUrlExpiry.of(used.url());
        if (expiry.isPresent() && expiry.get().expiredBefore(response.headers())) {
            throw new EnvironmentException(
                    Reason.SOURCE_EXPIRED,
                    source.describe() + ": this presigned URL expired at "
                            + expiry.get().expiresAt() + " (HTTP status " + status + "); request a new URL",
                    "a URL that is still valid",
                    "one that expired at " + expiry.get().expiresAt());
        }
    }

    private Response await(Future<Response> future, BodyReceiver receiver, Duration timeout)
            throws ExecutionException, TransientDownloadException, InterruptedException {
        long stall = source.limits().stall().toNanos();
        long start = System.nanoTime();
        while (true) {
            try {
                return future.get(Math.max(1, stall / 8), TimeUnit.NANOSECONDS);
            } catch (TimeoutException _) {
                if (receiver.idleNanos() > stall) {
                    throw new TransientDownloadException(
                            "no data received for " + source.limits().stall().toSeconds() + " s");
                }
                if (System.nanoTime() - start > timeout.toNanos()) {
                    throw new TransientDownloadException("too slow: not done after " + timeout.toSeconds() + " s");
                }
            }
        }
    }

    private TransientDownloadException failure(URI url, Throwable cause)
            throws EnvironmentException, TransientDownloadException {
        for (Throwable deeper = cause; deeper != null; deeper = deeper.getCause()) {
            if (deeper instanceof TransientDownloadException transientFailure) {
                return transientFailure;
            }
            if (deeper instanceof CertificateException) {
                throw new EnvironmentException(
                        Reason.DOWNLOAD_FAILED,
                        source.describe() + ": the server's certificate is not trusted: " + deeper.getMessage()
                                + "; configure the right CA, or correct the host name");
            }
        }
        String message = cause.getMessage() == null ? "" : ": " + cause.getMessage();
        Matcher tunnel = TUNNEL_REFUSED.matcher(message);
        if (tunnel.find()) {
            int status = Integer.parseInt(tunnel.group(1));
            if (status == HttpURLConnection.HTTP_PROXY_AUTH || status == HttpURLConnection.HTTP_FORBIDDEN) {
                throw refusedByProxy(status);
            }
            return new TransientDownloadException("the proxy returns HTTP status " + status);
        }
        if (url.getRawQuery() != null && message.contains("?")) {
            // Some messages of HttpURLConnection quote the URL or a proxy's answer.
            message = message.substring(0, message.indexOf('?'));
        }
        return new TransientDownloadException(cause.getClass().getSimpleName() + message);
    }
}
