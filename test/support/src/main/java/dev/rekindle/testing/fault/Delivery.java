package dev.rekindle.testing.fault;

import java.time.Duration;

/** How much of a response reaches the client, and how. */
public sealed interface Delivery {

    /** The whole response, after which the connection is closed. */
    record Whole() implements Delivery {}

    /** No response. */
    record Silent(ConnectionEnd ending) implements Delivery {}

    /** The headers, which announce the whole body, and only this many body bytes. */
    record Cut(long bodyBytes, ConnectionEnd ending) implements Delivery {}

    /** The whole response in chunks, with a pause before each. */
    record Trickle(int bytes, Duration pause) implements Delivery {}
}
