package dev.rekindle.objectstore.gcs;

import com.google.api.client.http.ByteArrayContent;
import com.google.api.client.http.HttpRequest;
import com.google.api.client.http.HttpResponse;
import com.google.api.services.storage.model.StorageObject;
import dev.rekindle.objectstore.ObjectStoreException.Kind;
import java.io.IOException;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** Sends requests to an upload session. Its URL grants write access, so no message contains it. */
final class SessionCalls {
    private static final int RESUME_INCOMPLETE = 308;
    /** Google's status for a cancelled session. */
    private static final int CANCELLED = 499;

    private static final Pattern HELD = Pattern.compile("bytes=0-(\\d{1,18})");

    private final GcsClient client;
    private final String url;

    SessionCalls(GcsClient client, String url) {
        this.client = client;
        this.url = url;
    }

    /** The state of the upload, as the store reports it. */
    sealed interface Progress {
        /** The store has this many bytes and expects more. */
        record Held(long bytes) implements Progress {}

        /** The object is published. */
        record Done(StorageObject object) implements Progress {}
    }

    /**
     * Sends bytes or queries the offset.
     *
     * @param range the {@code Content-Range}
     * @param crc32c the whole-object checksum in base64 for the final chunk, otherwise empty
     */
    Progress put(String range, ByteArrayContent content, String crc32c) throws IOException {
        HttpRequest request = client.request("PUT", url, content);
        request.getHeaders().setContentRange(range);
        if (!crc32c.isEmpty()) {
            request.getHeaders().set("x-goog-hash", "crc32c=" + crc32c);
        }
        HttpResponse response = request.execute();
        return switch (response.getStatusCode()) {
            case 200, 201 -> new Progress.Done(published(response));
            case RESUME_INCOMPLETE -> {
                String header = response.getHeaders().getRange();
                response.ignore();
                yield new Progress.Held(committedBytes(header));
            }
            case 404, 410 -> {
                response.disconnect();
                throw new NonRetryableGcsException(Kind.UNAVAILABLE, "the upload session no longer exists; try again");
            }
            default -> throw new GcsFailureException(GcsFailure.of(response));
        };
    }

    /**
     * Cancels the upload. Returns true if the store confirms, so that the object can no longer appear. Otherwise the
     * session stays invisible and expires after a week.
     */
    boolean cancel() {
        try {
            HttpResponse response = client.request("DELETE", url, null).execute();
            int status = response.getStatusCode();
            response.disconnect();
            return status == CANCELLED || status == 204;
        } catch (IOException _) {
            return false;
        }
    }

    /** Parses the object metadata. Any other body, such as a proxy's page, counts as a lost response. */
    private static StorageObject published(HttpResponse response) throws IOException {
        try {
            StorageObject object = response.parseAs(StorageObject.class);
            if (object == null) {
                throw new IOException("the response has no object metadata");
            }
            return object;
        } catch (IllegalArgumentException e) {
            throw new IOException("the response is not object metadata", e);
        } finally {
            response.disconnect();
        }
    }

    private static long committedBytes(@Nullable String range) throws IOException {
        if (range == null) {
            return 0;
        }
        Matcher matcher = HELD.matcher(range);
        if (!matcher.matches()) {
            throw new NonRetryableGcsException(
                    Kind.UNSUPPORTED, "the store does not report how many bytes it received");
        }
        return Long.parseLong(matcher.group(1)) + 1;
    }
}
