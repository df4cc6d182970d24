package dev.rekindle.objectstore.gcs;

import com.google.api.client.http.HttpHeaders;
import com.google.api.client.http.HttpRequest;
import com.google.api.client.http.HttpResponse;
import dev.rekindle.objectstore.ByteRange;
import dev.rekindle.objectstore.Checksum;
import dev.rekindle.objectstore.ObjectKey;
import dev.rekindle.objectstore.ObjectStoreException;
import dev.rekindle.objectstore.ObjectStoreException.Kind;
import dev.rekindle.objectstore.gcs.Retries.Attempts;
import dev.rekindle.objectstore.net.ResumingRange;
import java.io.IOException;
import java.io.InputStream;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.zip.CRC32C;

/** A range of one generation. Verifies the store's checksum if the whole object is read. */
final class GcsRange extends ResumingRange {
    private final GcsClient client;
    private final ObjectKey key;
    private final long generation;
    private final Attempts attempts;

    private final CRC32C crc = new CRC32C();
    private final long begin;
    private final long end;
    private final Optional<Checksum> expected;

    private GcsRange(GcsClient client, ObjectKey key, long generation, Download first, ByteRange range) {
        super(client.location(key), range.offset());
        this.client = client;
        this.key = key;
        this.generation = generation;
        this.attempts = client.retries().start("read", client.location(key));
        this.begin = range.offset();

        this.end = range.offset() + Math.min(range.length(), first.total() - range.offset());
        this.expected = begin == 0 && end == first.total() ? first.checksum() : Optional.empty();
        begin(first);
    }

    /** An open response, with the object's size and checksum from its headers. */
    private record Download(HttpResponse response, InputStream bytes, long total, Optional<Checksum> checksum)
            implements Body {
        @Override
        public int read(byte[] buffer, int max) throws IOException {
            return bytes.read(buffer, 0, max);
        }

        /** Closing the stream would drain it. */
        @Override
        public void abort() {
            try {
                response.disconnect();
            } catch (IOException _) {
                // The connection is discarded anyway.
            }
        }

        /** Keeps the connection for the next request. */
        @Override
        public void release() {
            try {
                bytes.close();
            } catch (IOException _) {
                abort();
            }
        }
    }

    /** Opens a range of at least one byte. */
    static GcsRange open(GcsClient client, ObjectKey key, long generation, ByteRange range)
            throws ObjectStoreException {
        String place = client.location(key);
        Download first = client.retries()
                .run("read", place, () -> download(client, key, generation, range.offset(), range.length()));
        return new GcsRange(client, key, generation, first, range);
    }

    @Override
    protected long end() {
        return end;
    }

    @Override
    protected Body request() throws IOException {
        return download(client, key, generation, position(), end - position());
    }

    @Override
    protected void failed(IOException cause) throws ObjectStoreException {
        attempts.failed(GcsFailure.of(cause));
    }

    @Override
    protected void received(byte[] bytes, int count) {
        crc.update(bytes, 0, count);
        attempts.progressed();
    }

    @Override
    protected void verify() throws ObjectStoreException {
        Checksum found = Checksum.crc32c(crc.getValue());
        if (expected.isPresent() && !expected.get().equals(found)) {
            throw new ObjectStoreException(
                    Kind.UNAVAILABLE,
                    "cannot read " + client.location(key) + ": checksum mismatch: expected " + expected.get() + ", "
                            + found + " received (" + (end - begin) + " bytes); read it again");
        }
    }

    private static Download download(GcsClient client, ObjectKey key, long generation, long offset, long length)
            throws IOException {
        HttpRequest get = client.request("GET", client.objectUrl(key) + "?alt=media&generation=" + generation, null);
        get.setResponseReturnRawInputStream(true);
        boolean ranged = offset > 0 || length < Long.MAX_VALUE;
        if (ranged) {
            String last = length < Long.MAX_VALUE - offset ? String.valueOf(offset + length - 1) : "";
            get.getHeaders().setRange("bytes=" + offset + "-" + last);
        }
        HttpResponse response = get.execute();
        if (response.getStatusCode() != 200 && response.getStatusCode() != 206) {
            throw new GcsFailureException(GcsFailure.of(response));
        }
        try {
            MediaHeaders headers = new MediaHeaders(response.getStatusCode(), response.getHeaders());
            headers.requireBegin(offset);
            headers.requireGeneration(generation);
            return new Download(response, response.getContent(), headers.total(), headers.checksum());
        } catch (NonRetryableGcsException e) {
            response.disconnect();
            throw e;
        }
    }

    /** Parses and validates the headers of a download. */
    record MediaHeaders(int status, HttpHeaders headers) {
        private static final Pattern PART = Pattern.compile("bytes (\\d{1,18})-\\d{1,18}/(\\d{1,18})");
        private static final Pattern SUM = Pattern.compile("crc32c=([A-Za-z0-9+/]{6}==)");

        /** Returns the object's size in bytes. */
        long total() throws NonRetryableGcsException {
            if (status == 206) {
                return Long.parseLong(part().group(2));
            }
            Long length = headers.getContentLength();
            if (length == null) {
                throw new NonRetryableGcsException(Kind.UNSUPPORTED, "the store does not report the object's size");
            }
            return length;
        }

        /** Returns the whole-object checksum, if reported. */
        Optional<Checksum> checksum() {
            for (String value : headers.getHeaderStringValues("x-goog-hash")) {
                Matcher matcher = SUM.matcher(value);
                if (matcher.find()) {
                    return GcsObjects.checksum(matcher.group(1));
                }
            }
            return Optional.empty();
        }

        /** Fails if the body starts at another offset, for example because the store ignored the range. */
        void requireBegin(long offset) throws NonRetryableGcsException {
            long begin = status == 206 ? Long.parseLong(part().group(1)) : 0;
            if (begin != offset) {
                throw new NonRetryableGcsException(
                        Kind.UNSUPPORTED,
                        "range mismatch: the response starts at byte " + begin + ", expected " + offset);
            }
        }

        /** Fails unless the response has this generation. A proxy's error page has none. */
        void requireGeneration(long generation) throws NonRetryableGcsException {
            String reported = headers.getFirstHeaderStringValue("x-goog-generation");
            if (reported == null) {
                throw new NonRetryableGcsException(
                        Kind.UNSUPPORTED, "the response has no generation; check the endpoint and the proxy");
            }
            if (!reported.equals(String.valueOf(generation))) {
                throw new NonRetryableGcsException(
                        Kind.CHANGED, "the store sent generation " + reported + ", expected " + generation);
            }
        }

        private Matcher part() throws NonRetryableGcsException {
            String range = headers.getContentRange();
            Matcher matcher = PART.matcher(range == null ? "" : range);
            if (!matcher.matches()) {
                throw new NonRetryableGcsException(Kind.UNSUPPORTED, "the response has no valid Content-Range");
            }
            return matcher;
        }
    }
}
