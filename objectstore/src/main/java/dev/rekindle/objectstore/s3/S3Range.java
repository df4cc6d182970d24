package dev.rekindle.objectstore.s3;

import dev.rekindle.objectstore.ByteRange;
import dev.rekindle.objectstore.ObjectKey;
import dev.rekindle.objectstore.ObjectStoreException;
import dev.rekindle.objectstore.ObjectStoreException.Kind;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.ClosedChannelException;
import java.nio.channels.ReadableByteChannel;
import java.time.Duration;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import software.amazon.awssdk.awscore.exception.AwsServiceException;
import software.amazon.awssdk.core.ResponseInputStream;
import software.amazon.awssdk.core.exception.SdkException;
import software.amazon.awssdk.services.s3.model.GetObjectResponse;

/**
 * Reads a range of one version. After a lost connection it resumes at the same byte of the same version, so it never
 * ends early or mixes two objects.
 */
final class S3Range implements ReadableByteChannel {
    private static final int CHUNK = 64 << 10;

    /** The number of mismatching responses after which the read fails. */
    private static final int MAX_MISMATCHES = 3;

    private static final Duration PAUSE = Duration.ofMillis(100);

    private final S3Calls calls;
    private final S3Requests requests;
    private final ObjectKey key;
    private final S3Version version;
    private final byte[] chunk = new byte[CHUNK];
    private long position;
    private long end;
    private long total = -1;
    private int breaks;
    private @Nullable ResponseInputStream<GetObjectResponse> body;
    private boolean open = true;

    private S3Range(S3Calls calls, S3Requests requests, ObjectKey key, S3Version version, ByteRange range) {
        this.calls = calls;
        this.requests = requests;
        this.key = key;
        this.version = version;
        this.position = range.offset();
        this.end = range.length() > Long.MAX_VALUE - range.offset() ? Long.MAX_VALUE : range.offset() + range.length();
    }

    /** Sends the first request at once, to report errors early. */
    static S3Range open(
            S3Calls calls, S3Requests requests, HeadRequests look, ObjectKey key, S3Version version, ByteRange range)
            throws ObjectStoreException {
        var channel = new S3Range(calls, requests, key, version, range);
        try {
            channel.connect();
        } catch (AwsServiceException e) {
            channel.handleRejectedRead(look, e);
        } catch (SdkException e) {
            throw calls.errors().explain("read", calls.locationOf(key), e);
        }
        return channel;
    }

    @Override
    public int read(ByteBuffer target) throws IOException {
        if (!open) {
            throw new ClosedChannelException();
        }
        if (position == end) {
            return -1;
        }
        int wanted = (int) Math.min(Math.min(target.remaining(), chunk.length), end - position);
        if (wanted == 0) {
            return 0;
        }
        while (true) {
            if (Thread.currentThread().isInterrupted()) {
                throw new ObjectStoreException(Kind.INTERRUPTED, "interrupted while reading " + calls.locationOf(key));
            }
            int read = tryRead(wanted);
            if (read > 0) {
                target.put(chunk, 0, read);
                position += read;
                breaks = 0;
                return read;
            }
        }
    }

    @Override
    public boolean isOpen() {
        return open;
    }

    @Override
    public void close() {
        open = false;
        disconnect();
    }

    /** Returns the number of bytes read, or 0 after a reconnect. */
    private int tryRead(int wanted) throws ObjectStoreException {
        ResponseInputStream<GetObjectResponse> source = body;
        try {
            int read = source == null ? -1 : source.read(chunk, 0, wanted);
            if (read > 0) {
                return read;
            }
            reconnect(new ObjectStoreException(
                    Kind.UNAVAILABLE,
                    calls.locationOf(key) + " ended at byte " + position + ", " + (end - position) + " bytes early"));
        } catch (IOException e) {
            reconnect(e);
        } catch (SdkException e) {
            reconnect(new IOException(
                    "the SDK aborted the stream (" + e.getClass().getSimpleName() + ")"));
        }
        return 0;
    }

    private void reconnect(IOException cause) throws ObjectStoreException {
        disconnect();
        breaks++;
        if (breaks > requests.options().deadlines().attempts()) {
            throw new ObjectStoreException(
                    Kind.UNAVAILABLE,
                    "cannot read " + calls.locationOf(key) + ": the connection was lost " + breaks + " times at byte "
                            + position + " of " + total + "; check the network and try again",
                    cause);
        }
        try {
            Thread.sleep(PAUSE.multipliedBy(breaks - 1L));
            connect();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new ObjectStoreException(Kind.INTERRUPTED, "interrupted while reading " + calls.locationOf(key), e);
        } catch (AwsServiceException e) {
            throw refused(e);
        } catch (SdkException e) {
            throw calls.errors().explain("read", calls.locationOf(key), e);
        }
    }

    /**
     * Requests the remaining bytes. Retries on a mismatch, because truncated headers look like a different, complete
     * response.
     */
    private void connect() throws ObjectStoreException {
        for (int misfits = 1; ; misfits++) {
            try {
                request();
                return;
            } catch (TruncatedResponseException e) {
                if (misfits == MAX_MISMATCHES) {
                    throw e;
                }
            } catch (ObjectStoreException e) {
                if (misfits == MAX_MISMATCHES || e.kind() == Kind.INTERRUPTED) {
                    throw e;
                }
            }
        }
    }

    private void request() throws ObjectStoreException {
        boolean whole = position == 0 && end == Long.MAX_VALUE;
        var request = requests.get(key, version);
        if (!whole) {
            request.range("bytes=" + position + "-" + (end == Long.MAX_VALUE ? "" : end - 1));
        }
        ResponseInputStream<GetObjectResponse> answer = calls.send(client -> client.getObject(request.build()));
        body = answer;
        try {
            check(answer.response());
        } catch (ObjectStoreException | SdkException e) {
            disconnect();
            throw e;
        }
    }

    private void check(GetObjectResponse answer) throws ObjectStoreException {
        S3Version found = S3Version.of(answer.versionId(), answer.eTag());
        if (!found.etag().equals(version.etag())) {
            throw changed("found " + found.toVersion());
        }
        long length = answer.contentLength() == null ? -1 : answer.contentLength();
        ContentRange got = ContentRange.parse(answer.contentRange()).orElse(new ContentRange(0, length, length));
        // A store may ignore the range and send everything, which is valid only if everything was requested.
        if (got.first() != position || got.end() - got.first() != length || got.end() != Math.min(end, got.total())) {
            throw new ObjectStoreException(
                    Kind.UNSUPPORTED,
                    "cannot read " + calls.locationOf(key) + ": requested bytes " + position + " to "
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
    private void handleRejectedRead(HeadRequests look, AwsServiceException refusal) throws ObjectStoreException {
        // SeaweedFS 4.18 checks If-Match before it checks that there is an object.
        if (refusal.statusCode() == 412 && look.find(key).isEmpty()) {
            throw new ObjectStoreException(Kind.NOT_FOUND, "cannot read " + calls.locationOf(key) + ": no such object");
        }
        if (refusal.statusCode() != 416) {
            throw refused(refusal);
        }
        Optional<HeadResult> seen = look.find(key, version.versionId());
        if (seen.isEmpty() || seen.get().object().size() != position) {
            throw calls.errors().explain("read", calls.locationOf(key), refusal);
        }
        end = position;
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

    private void disconnect() {
        ResponseInputStream<GetObjectResponse> source = body;
        body = null;
        if (source != null) {
            source.abort();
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
