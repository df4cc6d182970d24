package dev.rekindle.testing.fault;

import java.util.List;
import java.util.Optional;

/** An HTTP header. */
public record HttpHeader(String name, String value) {

    /** Compares the name, ignoring case. */
    public boolean is(String other) {
        return name.equalsIgnoreCase(other);
    }

    /** Returns the value of the first one with this name. */
    static Optional<String> first(List<HttpHeader> headers, String name) {
        return headers.stream()
                .filter(header -> header.is(name))
                .map(HttpHeader::value)
                .findFirst();
    }
}
