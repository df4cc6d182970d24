package dev.rekindle.testing.fault;

import dev.rekindle.testing.Bytes;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.UnaryOperator;

/**
 * A fault for one request. It defines independently whether the request reaches the backend, what the response is, and
 * how much of it the client receives. The client's connection is not reused.
 *
 * <pre>{@code
 * Fault.reply(HttpReply.s3Error(503, "SlowDown").header("Retry-After", "1"))
 * Fault.reply(HttpReply.s3Error(200, "InternalError")).afterForwarding()   // it was done, and the client is told that it was not
 * Fault.reset().afterForwarding()                                          // it was done, and the client is told nothing
 * Fault.real().withoutHeader("ETag")
 * Fault.real().cutAt(100, Ending.RESET)
 * }</pre>
 *
 * @param backend whether the request gets there
 * @param instead the answer in place of the real one
 * @param changes made to the answer, in turn
 * @param readsBody how many bytes of the request's body are read before anything else happens; a request that gets to the backend is read whole
 */
public record Fault(
        Backend backend, Optional<HttpReply> instead, List<Change> changes, Delivery delivery, long readsBody) {
    private static final Delivery WHOLE = new Delivery.Whole();

    public Fault {
        changes = List.copyOf(changes);
        if (backend == Backend.NOT_CALLED && instead.isEmpty() && !(delivery instanceof Delivery.Silent)) {
            throw new IllegalArgumentException("a backend that is not asked gives no answer to deliver");
        }
        if (backend == Backend.CALLED && readsBody < Long.MAX_VALUE) {
            throw new IllegalArgumentException("a request that is not read whole cannot be forwarded");
        }
    }

    /** Whether the backend executes the request. */
    public enum Backend {
        CALLED,
        NOT_CALLED
    }

    /** A named modification of a response. */
    public record Change(String name, UnaryOperator<HttpReply> effect) {
        @Override
        public String toString() {
            return name;
        }
    }

    /** Sends this response without calling the backend. */
    public static Fault reply(HttpReply answer) {
        return new Fault(Backend.NOT_CALLED, Optional.of(answer), List.of(), WHOLE, Long.MAX_VALUE);
    }

    /** Starts from the backend's response, to modify or truncate it. */
    public static Fault real() {
        return new Fault(Backend.CALLED, Optional.empty(), List.of(), WHOLE, Long.MAX_VALUE);
    }

    /** Sends RST without calling the backend. */
    public static Fault reset() {
        return silent(ConnectionEnd.RESET);
    }

    /** Sends FIN without calling the backend. */
    public static Fault close() {
        return silent(ConnectionEnd.CLOSE);
    }

    /** Hangs without calling the backend. */
    public static Fault stall() {
        return silent(ConnectionEnd.STALL);
    }

    /** Lets the backend execute the request before the fault. */
    public Fault afterForwarding() {
        return new Fault(Backend.CALLED, instead, changes, delivery, readsBody);
    }

    /** Injects the fault after this many bytes of the request body. 0 simulates a server that rejects the headers. */
    public Fault afterBodyBytes(long bytes) {
        return new Fault(backend, instead, changes, delivery, bytes);
    }

    /** Replaces a header, such as {@code ETag}, a checksum or {@code Retry-After}. */
    public Fault header(String name, String value) {
        return changed(name + ": " + value, reply -> reply.header(name, value));
    }

    public Fault withoutHeader(String name) {
        return changed("without " + name, reply -> reply.withoutHeader(name));
    }

    /** Sets the server's {@code Date}. */
    public Fault date(Instant moment) {
        return header("Date", HttpReply.date(moment));
    }

    /** Changes {@code Content-Length} by this many bytes and keeps the body. */
    public Fault lengthOffBy(long bytes) {
        return changed(
                "length off by " + bytes,
                reply -> reply.header(
                        "Content-Length",
                        String.valueOf(
                                Long.parseLong(reply.header("Content-Length").orElse("0")) + bytes)));
    }

    /** Replaces the status and keeps headers and body. */
    public Fault status(int status) {
        return changed("status " + status, reply -> new HttpReply(status, reply.headers(), reply.body()));
    }

    /** Inverts one byte of the body, if it exists. */
    public Fault damagedAt(int offset) {
        return changed("damaged at " + offset, reply -> {
            byte[] damaged = reply.body().toArray();
            if (offset < damaged.length) {
                damaged[offset] = (byte) ~damaged[offset];
            }
            return new HttpReply(reply.status(), reply.headers(), Bytes.of(damaged));
        });
    }

    /** Truncates the body. */
    public Fault cutAt(long bodyBytes, ConnectionEnd ending) {
        return new Fault(backend, instead, changes, new Delivery.Cut(bodyBytes, ending), readsBody);
    }

    /** Sends headers and body in chunks, with a pause before each. */
    public Fault trickle(int bytes, Duration pause) {
        return new Fault(backend, instead, changes, new Delivery.Trickle(bytes, pause), readsBody);
    }

    HttpReply changed(HttpReply reply) {
        HttpReply changed = reply;
        for (Change change : changes) {
            changed = change.effect().apply(changed);
        }
        return changed;
    }

    private Fault changed(String name, UnaryOperator<HttpReply> effect) {
        var more = new ArrayList<>(changes);
        more.add(new Change(name, effect));
        return new Fault(backend, instead, more, delivery, readsBody);
    }

    private static Fault silent(ConnectionEnd ending) {
        return new Fault(Backend.NOT_CALLED, Optional.empty(), List.of(), new Delivery.Silent(ending), Long.MAX_VALUE);
    }
}
