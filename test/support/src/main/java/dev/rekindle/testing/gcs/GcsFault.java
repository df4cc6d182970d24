package dev.rekindle.testing.gcs;

import java.util.Map;

/** A fault for one request. */
public sealed interface GcsFault {

    /** Sends this response without executing the request. */
    record Answers(int status, String body, Map<String, String> headers) implements GcsFault {
        /** Returns an error in Google's JSON format. */
        public static Answers error(int status, String reason, String message) {
            return new Answers(status, GcsAnswer.errorJson(status, reason, message), Map.of());
        }
    }

    /** Drops the connection without executing the request. */
    record Breaks() implements GcsFault {}

    /** Executes the request and drops the connection before the response. */
    record LosesTheAnswer() implements GcsFault {}

    /** Keeps this many bytes of the request body, then drops the connection. */
    record CutsTheRequest(int bytes) implements GcsFault {}

    /** Sends this many bytes of the response body, then drops the connection. */
    record CutsTheAnswer(int bytes) implements GcsFault {}

    /** Executes the request and reports a wrong checksum. */
    record TellsAnotherChecksum() implements GcsFault {}

    /** Sends corrupt bytes with the object's original checksum. */
    record FlipsABit() implements GcsFault {}
}
