package dev.rekindle.objectstore.gcs;

import com.google.api.client.http.ByteArrayContent;
import com.google.api.client.http.HttpRequest;
import com.google.api.client.http.HttpResponse;
import com.google.api.services.storage.model.StorageObject;
import dev.rekindle.objectstore.ObjectStoreException;
import dev.rekindle.objectstore.ObjectStoreException.Kind;
import dev.rekindle.objectstore.gcs.Retries.Attempts;
import dev.rekindle.objectstore.gcs.SessionCalls.Progress;
import java.io.IOException;
import java.net.URI;
import java.nio.ByteBuffer;
import java.util.Optional;

/**
 * A resumable upload: {@code POST} starts it, each {@code PUT} appends, and the last one sets the size and publishes
 * the object. After a failed request, the upload resumes at the offset that the store reports.
 *
 * <p>See "Resumable uploads" in the documentation of Cloud Storage.
 */
final class ResumableSession {
    /** All chunks but the last are multiples of this. */
    static final int CHUNK_ALIGNMENT = 256 * 1024;

    private static final byte[] NOTHING = new byte[0];

    private final GcsClient client;
    private final String place;
    private final SessionCalls calls;
    private long committed;
    private boolean outcomeUnknown;
    private Optional<StorageObject> premature = Optional.empty();

    private ResumableSession(GcsClient client, String place, SessionCalls calls) {
        this.client = client;
        this.place = place;
        this.calls = calls;
    }

    /** The kind of request that a response belongs to. */
    private enum Reply {
        TO_BYTES,
        TO_STATUS_QUERY
    }

    /** A slice of the caller's buffer and its offset in the object. */
    private record Chunk(ByteBuffer bytes, long begin) {
        long end() {
            return begin + bytes.remaining();
        }

        ByteArrayContent from(long offset) {
            int skipped = Math.toIntExact(offset - begin);
            int start = bytes.arrayOffset() + bytes.position() + skipped;
            return new ByteArrayContent(null, bytes.array(), start, bytes.remaining() - skipped);
        }
    }

    /** Starts a session. A lost response leaves only an empty, unused session. */
    static ResumableSession begin(GcsClient client, UploadRequest request) throws ObjectStoreException {
        String place = request.location();
        String url = client.retries().run("write", place, () -> {
            HttpRequest post = request.post();
            HttpResponse response = post.execute();
            if (response.getStatusCode() != 200) {
                throw new GcsFailureException(GcsFailure.of(response));
            }
            String location = response.getHeaders().getLocation();
            response.disconnect();
            if (location == null || !client.isSameOrigin(URI.create(location))) {
                throw new NonRetryableGcsException(
                        Kind.DENIED,
                        "the store directed the upload to another host, which would receive the credentials; check the endpoint");
            }
            return location;
        });
        return new ResumableSession(client, place, new SessionCalls(client, url));
    }

    /** Appends a non-final chunk. It must be array-backed and a multiple of {@link #CHUNK_ALIGNMENT}. */
    void append(ByteBuffer bytes) throws ObjectStoreException {
        Chunk chunk = new Chunk(bytes, committed);
        Attempts attempts = client.retries().start("write", place);
        boolean ask = false;
        while (committed < chunk.end()) {
            Progress progress;
            try {
                progress = ask
                        ? calls.put("bytes */*", emptyBody(), "")
                        : calls.put("bytes " + committed + "-" + (chunk.end() - 1) + "/*", chunk.from(committed), "");
            } catch (IOException e) {
                attempts.failed(GcsFailure.of(e));
                ask = true;
                continue;
            }
            switch (progress) {
                case Progress.Held(long now) ->
                    advance(now, chunk, ask ? Reply.TO_STATUS_QUERY : Reply.TO_BYTES, attempts);
                case Progress.Done(StorageObject object) -> {
                    premature = Optional.of(object);
                    throw protocolError("it ended the upload before the last byte was sent");
                }
            }
            ask = false;
        }
    }

    /**
     * Sends the final chunk with the whole-object checksum, which the store verifies before publishing.
     *
     * @param crc32c big-endian in base64
     */
    StorageObject finish(ByteBuffer bytes, String crc32c) throws ObjectStoreException {
        Chunk chunk = new Chunk(bytes, committed);
        Attempts attempts = client.retries().start("write", place);
        boolean ask = false;
        while (true) {
            Progress progress;
            try {
                progress = ask ? calls.put("bytes */" + chunk.end(), emptyBody(), "") : putLast(chunk, crc32c);
            } catch (IOException e) {
                GcsFailure problem = GcsFailure.of(e);
                outcomeUnknown |= problem.isAmbiguous();
                attempts.failed(problem);
                ask = true;
                continue;
            }
            switch (progress) {
                case Progress.Held(long now) ->
                    advance(now, chunk, ask ? Reply.TO_STATUS_QUERY : Reply.TO_BYTES, attempts);
                case Progress.Done(StorageObject object) -> {
                    return object;
                }
            }
            ask = false;
        }
    }

    private Progress putLast(Chunk chunk, String crc32c) throws IOException {
        return committed == chunk.end()
                ? calls.put("bytes */" + chunk.end(), emptyBody(), crc32c)
                : calls.put(
                        "bytes " + committed + "-" + (chunk.end() - 1) + "/" + chunk.end(),
                        chunk.from(committed),
                        crc32c);
    }

    /** Returns whether the object may exist although {@link #finish} failed, because a response was lost. */
    boolean isOutcomeUnknown() {
        return outcomeUnknown;
    }

    /** Returns an incomplete object that the store published too early. The caller must delete it. */
    Optional<StorageObject> premature() {
        return premature;
    }

    /** See {@link SessionCalls#cancel}. */
    boolean cancel() {
        return calls.cancel();
    }

    /** Accepts the store's offset, which must be between the previous offset and the end of the chunk. */
    private void advance(long now, Chunk chunk, Reply reply, Attempts attempts) throws ObjectStoreException {
        if (now < committed || now > chunk.end()) {
            throw protocolError(
                    "it holds " + now + " bytes, between " + committed + " and " + chunk.end() + " were expected");
        }
        if (now > committed) {
            attempts.progressed();
        } else if (reply == Reply.TO_BYTES) {
            attempts.failed(new GcsFailure(503, "", "no bytes were accepted", Optional.empty(), null));
        }
        committed = now;
    }

    private ObjectStoreException protocolError(String what) {
        return new ObjectStoreException(
                Kind.UNAVAILABLE,
                "cannot write " + place + ": the store lost track of the upload, " + what + "; try again");
    }

    private static ByteArrayContent emptyBody() {
        return new ByteArrayContent(null, NOTHING);
    }
}
