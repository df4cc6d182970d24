package dev.rekindle.localize.source;

import dev.rekindle.localize.failure.RestoreException;
import java.util.Optional;

/** Interprets the response to one request. */
sealed interface ResponseCheck permits RangeResponseCheck, FullResponseCheck {
    /** How to treat the response body. */
    enum Body {
        /** It is the requested data and is passed to the sink. */
        WANTED,
        /** It is other data, possibly gigabytes, and is not downloaded. */
        UNWANTED,
        /** It explains an error. */
        ERROR
    }

    /** Classifies the body from status and headers, before it arrives. */
    Body body(int status, ResponseHeaders headers);

    /** Validates the response after the body has been handled. */
    ObjectHead validate(int status, ResponseHeaders headers, Optional<String> errorCode)
            throws TransientDownloadException, RestoreException;
}
