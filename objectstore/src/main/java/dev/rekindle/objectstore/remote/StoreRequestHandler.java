package dev.rekindle.objectstore.remote;

import com.sun.net.httpserver.HttpExchange;
import dev.rekindle.objectstore.ByteRange;
import dev.rekindle.objectstore.Metadata;
import dev.rekindle.objectstore.ObjectKey;
import dev.rekindle.objectstore.ObjectPrefix;
import dev.rekindle.objectstore.ObjectStore;
import dev.rekindle.objectstore.ObjectStoreException;
import dev.rekindle.objectstore.ObjectStoreException.Kind;
import dev.rekindle.objectstore.ObjectVersion;
import dev.rekindle.objectstore.PageToken;
import dev.rekindle.objectstore.StoredObject;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.ByteBuffer;
import java.nio.channels.Channels;
import java.time.Duration;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Semaphore;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Serves authenticated requests from a store. */
record StoreRequestHandler(ObjectStore store, PendingUploads uploads, Semaphore pieces, Map<String, Long> announced) {
    /** Limits the directories whose last announced size is remembered. */
    private static final int MAX_DIRECTORIES = 4096;

    /** The maximum number of upload chunks in memory. */
    private static final int MAX_BUFFERED_CHUNKS = 8;

    StoreRequestHandler(ObjectStore store, PendingUploads uploads) {
        this(store, uploads, new Semaphore(MAX_BUFFERED_CHUNKS), new ConcurrentHashMap<>());
    }

    private static final int OK = 200;
    private static final int PARTIAL = 206;
    private static final int NOT_ALLOWED = 405;

    void answer(HttpExchange exchange, String path, Query query) throws IOException {
        switch (exchange.getRequestMethod() + " " + path) {
            case "GET /object" -> read(exchange, query);
            case "DELETE /object" -> {
                store.delete(key(query), version(query));
                sendJson(exchange, new JsonMessages.Done());
            }
            case "GET /head" ->
                sendJson(
                        exchange,
                        new JsonMessages.Head(store.head(key(query))
                                .map(JsonMessages.Stored::of)
                                .orElse(null)));
            case "GET /list" -> {
                Optional<PageToken> token = query.optional("token").map(PageToken::new);
                sendJson(
                        exchange,
                        JsonMessages.Page.of(
                                token.isPresent()
                                        ? store.list(prefix(query), token.get())
                                        : store.list(prefix(query))));
            }
            case "POST /uploads" -> {
                var metadata = new Metadata(query.required("type"), query.withPrefixRemoved("meta-"));
                long expected = query.number("expected");
                ObjectKey key = key(query);
                if (announced.size() >= MAX_DIRECTORIES) {
                    announced.clear();
                }
                announced.put(key.value().substring(0, key.value().lastIndexOf('/') + 1), expected);
                sendJson(
                        exchange,
                        new JsonMessages.UploadStarted(uploads.start(() -> store.create(key, metadata, expected))));
            }
            case "PUT /uploads" -> {
                write(exchange, query);
                sendJson(exchange, new JsonMessages.Done());
            }
            case "DELETE /uploads" -> {
                uploads.abort(query.required("id"));
                sendJson(exchange, new JsonMessages.Done());
            }
            case "POST /complete" ->
                sendJson(
                        exchange,
                        JsonMessages.Stored.of(uploads.complete(
                                query.required("id"), query.number("size"), query.required("crc32c"))));
            case "GET /room" -> {
                OptionalLong free = store.freeBytes(prefix(query));
                sendJson(
                        exchange,
                        new RemoteStore.Room(
                                free.isPresent() ? free.getAsLong() : null,
                                announced.getOrDefault(prefix(query).value(), 0L)));
            }
            case "POST /probe" ->
                sendJson(
                        exchange,
                        new JsonMessages.Probe(store.probe(prefix(query)).findings()));
            case "POST /sweep" ->
                sendJson(
                        exchange,
                        new JsonMessages.Swept(
                                store.sweep(prefix(query), Duration.ofSeconds(query.number("seconds")))));
            default -> exchange.sendResponseHeaders(NOT_ALLOWED, -1);
        }
    }

    /**
     * Buffers the whole chunk before writing, so that a failed request can be retried. A semaphore limits memory use.
     */
    private void write(HttpExchange exchange, Query query) throws IOException {
        int length = length(exchange);
        pieces.acquireUninterruptibly();
        try (InputStream body = exchange.getRequestBody()) {
            byte[] bytes = new byte[length];
            int came = body.readNBytes(bytes, 0, length);
            if (came != length || body.read() >= 0) {
                throw new ObjectStoreException(
                        Kind.UNAVAILABLE, "a chunk of " + length + " bytes does not match its Content-Length");
            }
            uploads.write(query.required("id"), query.number("offset"), ByteBuffer.wrap(bytes));
        } finally {
            pieces.release();
        }
    }

    private static int length(HttpExchange exchange) {
        String text = Optional.ofNullable(exchange.getRequestHeaders().getFirst("Content-Length"))
                .orElse("");
        if (!text.matches("[0-9]{1,7}") || Integer.parseInt(text) > StoreServer.PIECE) {
            throw new IllegalArgumentException(
                    "an upload chunk needs a Content-Length of at most " + StoreServer.PIECE + " bytes");
        }
        return Integer.parseInt(text);
    }

    private void read(HttpExchange exchange, Query query) throws IOException {
        ObjectKey key = key(query);
        ObjectVersion version = version(query);
        StoredObject object =
                store.head(key).orElseThrow(() -> new ObjectStoreException(Kind.NOT_FOUND, "no object at " + key));
        if (!object.version().equals(version)) {
            throw new ObjectStoreException(Kind.CHANGED, "the version of " + key + " is not the requested one");
        }
        Optional<RequestedRange> range = RequestedRange.of(
                Optional.ofNullable(exchange.getRequestHeaders().getFirst("Range")), object.size());
        long first = range.map(RequestedRange::first).orElse(0L);
        long length = range.map(RequestedRange::length).orElse(object.size());
        exchange.getResponseHeaders().set("ETag", "\"" + version.value() + "\"");
        exchange.getResponseHeaders().set("Accept-Ranges", "bytes");
        exchange.getResponseHeaders().set("Content-Type", "application/octet-stream");
        exchange.getResponseHeaders()
                .set(
                        "Last-Modified",
                        DateTimeFormatter.RFC_1123_DATE_TIME.format(
                                object.lastModified().atOffset(ZoneOffset.UTC)));
        range.ifPresent(part -> exchange.getResponseHeaders().set("Content-Range", part.contentRange(object.size())));
        int status = range.isPresent() ? PARTIAL : OK;
        if (length == 0) {
            exchange.sendResponseHeaders(status, -1);
            return;
        }
        try (InputStream bytes = Channels.newInputStream(store.read(key, version, new ByteRange(first, length)))) {
            exchange.sendResponseHeaders(status, length);
            try (OutputStream body = exchange.getResponseBody()) {
                bytes.transferTo(body);
            }
        }
    }

    private static void sendJson(HttpExchange exchange, Object answer) throws IOException {
        byte[] bytes = JsonMessages.write(answer);
        exchange.getResponseHeaders().set("Content-Type", "application/json");
        exchange.sendResponseHeaders(OK, bytes.length);
        try (OutputStream body = exchange.getResponseBody()) {
            body.write(bytes);
        }
    }

    private static ObjectKey key(Query query) {
        return new ObjectKey(query.required("key"));
    }

    private static ObjectVersion version(Query query) {
        return new ObjectVersion(query.required("version"));
    }

    private static ObjectPrefix prefix(Query query) {
        String value = query.required("prefix");
        return value.isEmpty() ? ObjectPrefix.ROOT : new ObjectPrefix(value);
    }

    /** One range of bytes, both ends included (RFC 9110, 14). */
    record RequestedRange(long first, long last) {
        private static final Pattern SYNTAX = Pattern.compile("bytes=([0-9]{1,18})-([0-9]{0,18})");

        /**
         * Parses a Range header. Returns empty if it is missing or not understood, as the RFC requires. Fails with {@code
         * INVALID_RANGE} if it starts past the end.
         */
        static Optional<RequestedRange> of(Optional<String> header, long size) throws ObjectStoreException {
            Matcher matcher = SYNTAX.matcher(header.orElse(""));
            if (!matcher.matches()) {
                return Optional.empty();
            }
            long first = Long.parseLong(matcher.group(1));
            long last = matcher.group(2).isEmpty() ? Long.MAX_VALUE : Long.parseLong(matcher.group(2));
            if (last < first) {
                return Optional.empty();
            }
            if (first >= size) {
                throw new ObjectStoreException(
                        Kind.INVALID_RANGE, "the object has " + size + " bytes, offset " + first + " is past the end");
            }
            return Optional.of(new RequestedRange(first, Math.min(last, size - 1)));
        }

        long length() {
            return last - first + 1;
        }

        String contentRange(long size) {
            return "bytes " + first + "-" + last + "/" + size;
        }
    }
}
