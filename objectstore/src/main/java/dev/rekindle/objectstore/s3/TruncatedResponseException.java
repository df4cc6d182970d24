package dev.rekindle.objectstore.s3;

import java.time.DateTimeException;
import org.jspecify.annotations.Nullable;
import software.amazon.awssdk.core.exception.SdkClientException;

/**
 * A successful response lacks a required field. The connection was probably lost within the headers, which an HTTP
 * client cannot distinguish from their end, so the request can be retried.
 */
final class TruncatedResponseException extends SdkClientException {
    private static final long serialVersionUID = 1L;

    /** {@code what} is the missing field. */
    TruncatedResponseException(String what) {
        super(SdkClientException.builder().message("the store's response has no " + what));
    }

    /** Returns whether a truncated response caused the error. The SDK reports one as an unparsable date or number. */
    static boolean isCauseOf(SdkClientException e) {
        return e instanceof TruncatedResponseException
                || e.getCause() instanceof DateTimeException
                || e.getCause() instanceof NumberFormatException;
    }

    static String require(String what, @Nullable String value) {
        if (value == null || value.isEmpty()) {
            throw new TruncatedResponseException(what);
        }
        return value;
    }

    /** Returns the ETag unchanged. Throws if it is missing or lacks its closing quote. */
    static String requireEtag(@Nullable String value) {
        String etag = require("ETag", value);
        if (etag.startsWith("\"") && (etag.length() < 3 || !etag.endsWith("\""))) {
            throw new TruncatedResponseException("complete ETag");
        }
        return etag;
    }
}
