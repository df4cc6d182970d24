package dev.rekindle.recovery.objects;

import com.google.protobuf.ByteString;

/** Sends requests to an API server as the person who asks. Thread-safe. */
@FunctionalInterface
public interface ApiTransport {
    /** Returns the answer, whatever its status. Throws an unchecked exception if there is none, or the login fails. */
    Answer send(String method, String path, String accept, String contentType, byte[] body);

    /** An HTTP response. */
    record Answer(int status, ByteString body) {}
}
