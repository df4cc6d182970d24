package dev.rekindle.objectstore.s3;

import dev.rekindle.objectstore.ByteRange;
import dev.rekindle.objectstore.ObjectKey;
import dev.rekindle.objectstore.ObjectStoreException;
import dev.rekindle.objectstore.ObjectStoreException.Kind;
import dev.rekindle.objectstore.net.ResumingRange;
import java.io.IOException;
import java.time.Duration;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import software.amazon.awssdk.awscore.exception.AwsServiceException;
import software.amazon.awssdk.core.ResponseInputStream;
import software.amazon.awssdk.core.exception.SdkException;
import software.amazon.awssdk.services.s3.model.GetObjectResponse;

/** A range of one version in S3. Every response must have that version's ETag and size, so two objects never mix. */
final class S3Range extends ResumingRange {
    /** The number of mismatching responses after which the read fails. */
    private static final int MAX_MISMATCHES = 3;

    private static final Duration PAUSE = Duration.ofMillis(100);

    private final S3Calls calls;
    private final S3Requests requests;
    private final ObjectKey key;
    private final S3Version version;

    private long end;
    private long total = -1;
    private int breaks;

    private S3Range(S3Calls calls, S3Requests requests, ObjectKey key, S3Version version, ByteRange range) {
        super(calls.locationOf(key), range.offset());
        this.calls = calls;
        this.requests = requests;
        this.key = key;
        this.version = version;

        this.end = range.length() > Long.MAX_VALUE - range.offset() ? Long.MAX_VALUE : range.offset() + range.length();
    }

    /** Sends the first request at once, to report errors early. */
    static S3Range open(
            S3Calls calls, S3Requests requests, HeadRequests heads, ObjectKey key, S3Version version, ByteRange range)
            throws ObjectStoreException {
        var channel = new S3Range(calls, requests, key, version, range);
        try {
            channel.begin(channel.connect());
        } catch (AwsServiceException e) {
            channel.handleRejectedRead(heads, e);
        } catch (SdkException e) {
            throw calls.errors().explain("read", calls.locationOf(key), e);
        }
        return channel;
    }

    @Override
    protected long end() {
        return end;
    }

    @Override
    protected void received(byte[] bytes, int count) {
        breaks = 0;
    }

    @Override
    protected void failed(IOException cause) throws ObjectStoreException {
        breaks++;
        if (breaks > requests.options().deadlines().attempts()) {
            throw new ObjectStoreException(
                    Kind.UNAVAILABLE,
                    "cannot read " + calls.locationOf(key) + ": the connection was lost " + breaks + " times at byte "
                            + position() + " of " + total + "; check the network and try again",
                    cause);
        }
        try {
            Thread.sleep(PAUSE.multipliedBy(breaks - 1L));
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new ObjectStoreException(Kind.INTERRUPTED, "interrupted while reading " + calls.locationOf(key), e);
        }
    }

    @Override
    protected Body request() throws ObjectStoreException {
        try {
            return connect();
        } catch (AwsServiceException e) {
            throw refused(e);
        } catch (SdkException e) {
            throw calls.errors().explain("read", calls.locationOf(key), e);
        }
    }

    /**
     * Requests the remaining bytes. Retries on a mismatch, because truncated headers heads like a different, complete
     * response.
     */
    private Body connect() throws ObjectStoreException {
        for (int mismatches = 1; ; mismatches++) {
            try {
                return send();
            } catch (TruncatedResponseException e) {
                if (mismatches == MAX_MISMATCHES) {
                    throw e;
                }
            } catch (ObjectStoreException e) {
                if (mismatches == MAX_MISMATCHES || e.kind() == Kind.INTERRUPTED) {
                    throw e;
                }
            }
        }
    }

    private Body send() throws ObjectStoreException {
        boolean whole = position() == 0 && end == Long.MAX_VALUE;
        var request = requests.get(key, version);
        if (!whole) {
            request.range("bytes=" + position() + "-" + (end == Long.MAX_VALUE ? "" : end - 1));
        }
        ResponseInputStream<GetObjectResponse> response = calls.send(client -> client.getObject(request.build()));
        try {
            check(response.response());
        } catch (ObjectStoreException | SdkException e) {
            response.abort();
            throw e;
        }
        return new Download(response);
    }

    private void check(GetObjectResponse response) throws ObjectStoreException {
        S3Version found = S3Version.of(response.versionId(), response.eTag());
        if (!found.etag().equals(version.etag())) {
            throw changed("found " + found.toVersion());
        }
        long length = response.contentLength() == null ? -1 : response.contentLength();
        ContentRange got = ContentRange.parse(response.contentRange()).orElse(new ContentRange(0, length, length));
        // A store may ignore the range and send everything, which is valid only if everything was requested.
        if (got.first() != position() || got.end() - got.first() != length || got.end() != Math.min(end, got.total())) {
            throw new ObjectStoreException(
                    Kind.UNSUPPORTED,
                    "cannot read " + calls.locationOf(key) + ": requested bytes " + position() + " to "
                            + (end == Long.MAX_VALUE ? "the end" : end) + ", got " + got.first() + " to " + got.end()
                            + " of "
                            + got.total() + "; the store does not honour range requests");
        }
        if (total >= 0 && got.total() != total) {
            throw changed("it has " + got.total() + " bytes now, it had " + total);
        }
        total = got.total();
        end = got.end();
    }

    /** Handles a rejected read. S3 rejects a range that starts exactly at the end, which is a valid empty read here. */
    private void handleRejectedRead(HeadRequests heads, AwsServiceException refusal) throws ObjectStoreException {
        // SeaweedFS 4.18 checks If-Match before it checks that there is an object.
        if (refusal.statusCode() == 412 && heads.find(key).isEmpty()) {
            throw new ObjectStoreException(Kind.NOT_FOUND, "cannot read " + calls.locationOf(key) + ": no such object");
        }
        if (refusal.statusCode() != 416) {
            throw refused(refusal);
        }
        Optional<HeadResult> seen = heads.find(key, version.versionId());
        if (seen.isEmpty() || seen.get().object().size() != position()) {
            throw calls.errors().explain("read", calls.locationOf(key), refusal);
        }
        end = position();
    }

    private ObjectStoreException refused(AwsServiceException e) {
        if (e.statusCode() == 412) {
            return changed("found another version");
        }
        // MinIO and AWS report an unknown version ID as an invalid argument.
        if (version.versionId().isPresent() && e.statusCode() == 400) {
            ObjectStoreException explained = calls.errors().explain("read", calls.locationOf(key), e);
            return explained.kind() == Kind.UNSUPPORTED
                    ? new ObjectStoreException(Kind.NOT_FOUND, explained.getMessage() + "; no such version")
                    : explained;
        }
        return calls.errors().explain("read", calls.locationOf(key), e);
    }

    private ObjectStoreException changed(String found) {
        return new ObjectStoreException(
                Kind.CHANGED,
                calls.locationOf(key) + " changed: expected version " + version.toVersion() + ", " + found
                        + "; another client wrote this object");
    }

    private record Download(ResponseInputStream<GetObjectResponse> bytes) implements Body {
        @Override
        public int read(byte[] buffer, int max) throws IOException {
            try {
                return bytes.read(buffer, 0, max);
            } catch (SdkException e) {
                throw new IOException(
                        "the SDK aborted the stream (" + e.getClass().getSimpleName() + ")");
            }
        }

        @Override
        public void abort() {
            bytes.abort();
        }
    }

    /**
     * A Content-Range header: {@code bytes 0-99/1234} (RFC 9110 §14.4).
     *
     * @param first the start offset, inclusive
     * @param end the end offset, exclusive
     * @param total the object's size
     */
    record ContentRange(long first, long end, long total) {
        private static final Pattern FORM = Pattern.compile("bytes ([0-9]{1,18})-([0-9]{1,18})/([0-9]{1,18})");

        static Optional<ContentRange> parse(@Nullable String text) {
            Matcher matcher = FORM.matcher(text == null ? "" : text);
            return matcher.matches()
                    ? Optional.of(new ContentRange(
                            Long.parseLong(matcher.group(1)),
                            Long.parseLong(matcher.group(2)) + 1,
                            Long.parseLong(matcher.group(3))))
                    : Optional.empty();
        }
    }
}
