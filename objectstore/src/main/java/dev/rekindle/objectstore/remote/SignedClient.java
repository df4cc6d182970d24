package dev.rekindle.objectstore.remote;

import dev.rekindle.objectstore.ObjectStoreException;
import dev.rekindle.objectstore.ObjectStoreException.Kind;
import dev.rekindle.objectstore.net.PemTls;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublisher;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.time.ZonedDateTime;
import java.time.format.DateTimeFormatter;
import java.time.format.DateTimeParseException;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;

/** Sends signed requests and retries them until the deadline. All requests are safe to retry. Thread-safe. */
final class SignedClient implements AutoCloseable {
    private static final Duration CONNECT = Duration.ofSeconds(10);
    private static final Duration INITIAL_BACKOFF = Duration.ofMillis(100);
    private static final Duration MAX_BACKOFF = Duration.ofSeconds(2);
    private static final int TIMEOUTS = 1;
    private static final int OK = 200;
    private static final int PARTIAL = 206;
    private static final int FORBIDDEN = 403;
    private static final int UNAVAILABLE = 503;

    private final RemoteOptions options;
    private final RequestSignature signature;
    private final InstantSource clock;
    private final HttpClient client;

    SignedClient(RemoteOptions options, InstantSource clock) {
        this.options = options;
        this.signature = new RequestSignature(options.secret());
        this.clock = clock;
        this.client = HttpClient.newBuilder()
                .version(HttpClient.Version.HTTP_1_1)
                .followRedirects(HttpClient.Redirect.NEVER)
                .connectTimeout(CONNECT)
                .sslContext(PemTls.trusting(options.certificate()))
                .build();
    }

    /**
     * One request.
     *
     * @param what the action, which follows "cannot" in messages
     * @param timeouts how many timed-out attempts are retried even after the deadline
     */
    record Call(
            String what,
            String method,
            String path,
            Query query,
            BodyPublisher body,
            Optional<String> range,
            int timeouts) {
        Call(String what, String method, String path, Query query) {
            this(what, method, path, query, BodyPublishers.noBody(), Optional.empty(), TIMEOUTS);
        }
    }

    /** Returns a signed URL with the given lifetime. */
    String signed(String method, String path, Query query, Duration life) {
        return options.url() + signature.sign(method, path, query, clock.instant(), life);
    }

    <T> T sendForJson(Call call, Class<T> type) throws ObjectStoreException {
        HttpResponse<byte[]> response = send(call);
        try {
            return JsonMessages.read(response.body(), type);
        } catch (IOException e) {
            throw new ObjectStoreException(
                    Kind.UNAVAILABLE,
                    "cannot " + call.what() + ": " + options.location() + " returned an invalid response",
                    e);
        }
    }

    /** Returns a successful response, or throws the error that the server reports. */
    HttpResponse<byte[]> send(Call call) throws ObjectStoreException {
        long end = System.nanoTime() + options.deadline().toNanos();
        Duration pause = INITIAL_BACKOFF;
        int timeouts = 0;
        while (true) {
            ObjectStoreException failure;
            boolean late = false;
            try {
                HttpResponse<byte[]> response = sendOnce(call);
                if (response.statusCode() == OK || response.statusCode() == PARTIAL) {
                    return response;
                }
                failure = failure(call, response);
                if (response.statusCode() != UNAVAILABLE) {
                    throw failure;
                }
            } catch (ObjectStoreException e) {
                throw e;
            } catch (IOException e) {
                failure = unreachable(call, e);
                late = e instanceof ResponseTimeoutException && ++timeouts <= call.timeouts();
            }
            if (!late && System.nanoTime() + pause.toNanos() >= end) {
                throw failure;
            }
            sleep(call, pause);
            pause = pause.multipliedBy(2).compareTo(MAX_BACKOFF) < 0 ? pause.multipliedBy(2) : MAX_BACKOFF;
        }
    }

    /** Sends once and returns any response. The timeout covers the body; the client's own covers only the headers. */
    HttpResponse<byte[]> sendOnce(Call call) throws IOException, ObjectStoreException {
        HttpRequest.Builder request = HttpRequest.newBuilder(URI.create(signed(
                        call.method(),
                        call.path(),
                        call.query(),
                        options.answer().plus(options.deadline()))))
                .method(call.method(), call.body());
        call.range().ifPresent(range -> request.setHeader("Range", range));
        CompletableFuture<HttpResponse<byte[]>> future = client.sendAsync(request.build(), BodyHandlers.ofByteArray());
        try {
            return future.get(options.answer().toNanos(), TimeUnit.NANOSECONDS);
        } catch (TimeoutException e) {
            throw new ResponseTimeoutException(
                    "no response within " + options.answer().toSeconds() + " s", e);
        } catch (ExecutionException e) {
            throw e.getCause() instanceof IOException cause ? cause : new IOException(e.getCause());
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw interrupted(call);
        } finally {
            future.cancel(true);
        }
    }

    private static final class ResponseTimeoutException extends IOException {
        private static final long serialVersionUID = 1L;

        ResponseTimeoutException(String message, TimeoutException cause) {
            super(message, cause);
        }
    }

    private ObjectStoreException failure(Call call, HttpResponse<byte[]> response) {
        try {
            return JsonMessages.read(response.body(), JsonMessages.Failure.class)
                    .exception();
        } catch (IOException e) {
            String why = response.statusCode() == FORBIDDEN
                    ? "the server rejected the signature, or the clocks differ by more than a request's lifetime"
                            + clocks(response)
                    : "the server returned " + response.statusCode();
            return new ObjectStoreException(
                    response.statusCode() == FORBIDDEN ? Kind.DENIED : Kind.UNAVAILABLE,
                    "cannot " + call.what() + " in " + options.location() + ": " + why);
        }
    }

    private String clocks(HttpResponse<?> response) {
        return clock(response)
                .map(theirs -> "; the server's time is " + theirs + ", local time is " + clock.instant())
                .orElse("");
    }

    /** Returns the server's time, in whole seconds. */
    static Optional<Instant> clock(HttpResponse<?> response) {
        try {
            return response.headers()
                    .firstValue("Date")
                    .map(text -> ZonedDateTime.parse(text, DateTimeFormatter.RFC_1123_DATE_TIME)
                            .toInstant());
        } catch (DateTimeParseException e) {
            return Optional.empty();
        }
    }

    private ObjectStoreException unreachable(Call call, IOException e) {
        return new ObjectStoreException(
                Kind.UNAVAILABLE,
                "cannot " + call.what() + ": the server of " + options.location() + " does not respond at "
                        + options.url() + " (" + reason(e) + ")",
                e);
    }

    private static String reason(IOException e) {
        return e.getMessage() == null ? e.getClass().getSimpleName() : e.getMessage();
    }

    private void sleep(Call call, Duration pause) throws ObjectStoreException {
        try {
            Thread.sleep(pause);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw interrupted(call);
        }
    }

    private ObjectStoreException interrupted(Call call) {
        return new ObjectStoreException(
                Kind.INTERRUPTED, "interrupted while trying to " + call.what() + " in " + options.location());
    }

    @Override
    public void close() {
        client.shutdownNow();
    }
}
