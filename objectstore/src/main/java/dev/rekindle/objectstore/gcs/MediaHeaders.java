package dev.rekindle.objectstore.gcs;

import com.google.api.client.http.HttpHeaders;
import dev.rekindle.objectstore.Checksum;
import dev.rekindle.objectstore.ObjectStoreException.Kind;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Parses and validates the headers of a download. */
record MediaHeaders(int status, HttpHeaders headers) {
    private static final Pattern PART = Pattern.compile("bytes (\\d{1,18})-\\d{1,18}/(\\d{1,18})");
    private static final Pattern SUM = Pattern.compile("crc32c=([A-Za-z0-9+/]{6}==)");

    /** Returns the object's size in bytes. */
    long total() throws RefusedConnectionException {
        if (status == 206) {
            return Long.parseLong(part().group(2));
        }
        Long length = headers.getContentLength();
        if (length == null) {
            throw new RefusedConnectionException(Kind.UNSUPPORTED, "the store does not report the object's size");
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
    void requireBegin(long offset) throws RefusedConnectionException {
        long begin = status == 206 ? Long.parseLong(part().group(1)) : 0;
        if (begin != offset) {
            throw new RefusedConnectionException(
                    Kind.UNSUPPORTED, "range mismatch: the response starts at byte " + begin + ", expected " + offset);
        }
    }

    /** Fails unless the response has this generation. A proxy's error page has none. */
    void requireGeneration(long generation) throws RefusedConnectionException {
        String told = headers.getFirstHeaderStringValue("x-goog-generation");
        if (told == null) {
            throw new RefusedConnectionException(
                    Kind.UNSUPPORTED, "the response has no generation; check the endpoint and the proxy");
        }
        if (!told.equals(String.valueOf(generation))) {
            throw new RefusedConnectionException(
                    Kind.CHANGED, "the store sent generation " + told + ", expected " + generation);
        }
    }

    private Matcher part() throws RefusedConnectionException {
        String range = headers.getContentRange();
        Matcher matcher = PART.matcher(range == null ? "" : range);
        if (!matcher.matches()) {
            throw new RefusedConnectionException(Kind.UNSUPPORTED, "the response has no valid Content-Range");
        }
        return matcher;
    }
}
