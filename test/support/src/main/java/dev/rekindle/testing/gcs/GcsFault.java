package dev.rekindle.testing.gcs;

import java.util.Map;

/** A fault for one request. */
public sealed interface GcsFault {

    /** Sends this response without executing the request. */
    record Responds(int status, String body, Map<String, String> headers) implements GcsFault {
        /** Returns an error in Google's JSON format. */
        public static Responds error(int status, String reason, String message) {
            return new Responds(status, FakeResponse.errorJson(status, reason, message), Map.of());
        }
    }

    /** Drops the connection without executing the request. */
    record Disconnects() implements GcsFault {}

    /** Executes the request and drops the connection before the response. */
    record DropsResponse() implements GcsFault {}

    /** Keeps this many bytes of the request body, then drops the connection. */
    record TruncatesRequest(int bytes) implements GcsFault {}

    /** Sends this many bytes of the response body, then drops the connection. */
    record TruncatesResponse(int bytes) implements GcsFault {}

    /** Executes the request and reports a wrong checksum. */
    record ReportsWrongChecksum() implements GcsFault {}

    /** Sends corrupt bytes with the object's original checksum. */
    record FlipsABit() implements GcsFault {}
}
