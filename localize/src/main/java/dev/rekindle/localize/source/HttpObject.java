package dev.rekindle.localize.source;

import dev.rekindle.localize.failure.EnvironmentException;
import dev.rekindle.localize.failure.Reason;
import dev.rekindle.localize.failure.RestoreException;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodySubscriber;
import java.net.http.HttpResponse.ResponseInfo;
import java.security.cert.CertificateException;
import java.time.Duration;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Function;

/**
 * One object at a URL. Sends single GETs, detects stalls, and separates transient from permanent failures. Thread-safe.
 */
final class HttpObject implements AutoCloseable {
    private static final Duration CONNECT_TIMEOUT = Duration.ofSeconds(10);

    private static final Duration UNLIMITED = Duration.ofDays(365);
    private static final int ERROR_BYTES = 4 << 10;

    /** Stores answer an expired signature, session or token with one of these. */
    private static final Set<Integer> AUTH_FAILURE_STATUSES = Set.of(400, 401, 403);

    private final HttpSource source;
    private final CurrentTicket ticket;
    private final ExecutorService executor;
    private final HttpClient client;

    HttpObject(HttpSource source) {
        this.source = source;
        this.ticket = new CurrentTicket(source);
        this.executor = Executors.newCachedThreadPool(
                Thread.ofPlatform().name("restore-http-", 0).daemon().factory());
        // One connection per range: HTTP/2 would put all of them on one, with one congestion window.
        HttpClient.Builder builder = HttpClient.newBuilder()
                .version(HttpClient.Version.HTTP_1_1)
                .followRedirects(HttpClient.Redirect.NEVER)
                .connectTimeout(CONNECT_TIMEOUT)
                .executor(executor);
        source.trustStore().map(SourceTrustStore::context).ifPresent(builder::sslContext);
        this.client = builder.build();
    }

    String describe() {
        return source.describe();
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
                used -> request(used, pinned).header("Range", "bytes=" + first + "-" + last),
                new RangeResponseCheck(source.describe(), first, last, pinned),
                sink,
                source.limits().progressTimeout());
    }

    /** GETs the whole object into the sink. */
    ObjectHead whole(Optional<ObjectHead> pinned, ByteSink sink)
            throws TransientDownloadException, RestoreException, InterruptedException {
        return exchange(
                used -> request(used, pinned), new FullResponseCheck(source.describe(), pinned), sink, UNLIMITED);
    }

    private static HttpRequest.Builder request(HttpSource used, Optional<ObjectHead> pinned) {
        HttpRequest.Builder request = HttpRequest.newBuilder(used.url()).GET();
        used.headers().forEach(request::setHeader);
        request.setHeader("Accept-Encoding", "identity");
        pinned.flatMap(ObjectHead::entityTag).ifPresent(tag -> request.setHeader("If-Match", tag));
        return request;
    }

    /** Sends a request. A rejection writes nothing to the sink, so the request can be repeated with the next ticket. */
    private ObjectHead exchange(
            Function<HttpSource, HttpRequest.Builder> request, ResponseCheck check, ByteSink sink, Duration timeout)
            throws TransientDownloadException, RestoreException, InterruptedException {
        while (true) {
            HttpSource used = ticket.get();
            ErrorBody error = new ErrorBody(ERROR_BYTES);
            HttpResponse<Void> response =
                    send(request.apply(used).build(), check, new BodyReceiver(sink), error, timeout);
            if (!AUTH_FAILURE_STATUSES.contains(response.statusCode())) {
                ticket.markAccepted();
            } else if (ticket.replace(used)) {
                continue;
            } else {
                requireUnexpired(used, response);
            }
            return check.validate(response.statusCode(), response.headers(), error.code());
        }
    }

    private HttpResponse<Void> send(
            HttpRequest request, ResponseCheck check, BodyReceiver receiver, ErrorBody error, Duration timeout)
            throws TransientDownloadException, RestoreException, InterruptedException {
        CompletableFuture<HttpResponse<Void>> future =
                client.sendAsync(request, info -> body(check, info, receiver, error));
        try {
            return await(future, receiver, timeout);
        } catch (ExecutionException e) {
            throw failure(e.getCause() == null ? e : e.getCause());
        } finally {
            future.cancel(true);
            receiver.abandon();
        }
    }

    private void requireUnexpired(HttpSource used, HttpResponse<Void> response) throws EnvironmentException {
        int status = response.statusCode();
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

    private static BodySubscriber<Void> body(
            ResponseCheck check, ResponseInfo info, BodyReceiver receiver, ErrorBody error) {
        return switch (check.body(info.statusCode(), info.headers())) {
            case WANTED -> receiver;
            case UNWANTED -> new ErrorBody(0);
            case ERROR -> error;
        };
    }

    private HttpResponse<Void> await(
            CompletableFuture<HttpResponse<Void>> future, BodyReceiver receiver, Duration timeout)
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

    private TransientDownloadException failure(Throwable cause)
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
        // Safe to report: the client's messages mention hosts, ports and lengths, but never the request line.
        String message = cause.getMessage() == null ? "" : ": " + cause.getMessage();
        return new TransientDownloadException(cause.getClass().getSimpleName() + message);
    }

    @Override
    public void close() {
        client.shutdownNow();
        executor.shutdownNow();
    }
}
