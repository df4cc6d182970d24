package dev.rekindle.testing.fault;

/**
 * What a {@link TcpFaultProxy} does to connections, and when.
 *
 * @param direction whose bytes are counted
 * @param afterBytes how many of them still get through
 * @param action what happens before the next one
 * @param scope to which connections
 */
public record TcpFault(Direction direction, long afterBytes, Action action, Scope scope) {

    public enum Direction {
        /** Requests. */
        TO_SERVER,
        /** Responses. */
        TO_CLIENT
    }

    public enum Action {
        /** The connection ends on both sides, by FIN. */
        CLOSE,
        /** The connection ends on both sides, by RST. */
        RESET,
        /** This direction stops forwarding; the connection stays open. */
        FREEZE,
        /** The reader in this direction gets FIN; the other direction continues. */
        HALF_CLOSE
    }

    /** Which connections are affected. */
    public enum Scope {
        /** Bytes are counted across connections. Only the connection that exceeds the count fails. */
        ONCE,
        /** Bytes are counted across connections. After the count, every connection fails at its next byte. */
        FROM_THEN_ON,
        /** Each connection fails at its own count. */
        EACH_CONNECTION
    }

    /** Once, by FIN. */
    public static TcpFault close(Direction direction, long afterBytes) {
        return new TcpFault(direction, afterBytes, Action.CLOSE, Scope.ONCE);
    }

    /** Once, by RST. */
    public static TcpFault reset(Direction direction, long afterBytes) {
        return new TcpFault(direction, afterBytes, Action.RESET, Scope.ONCE);
    }

    /** Once; the connection stays. */
    public static TcpFault freeze(Direction direction, long afterBytes) {
        return new TcpFault(direction, afterBytes, Action.FREEZE, Scope.ONCE);
    }

    /** Once, in this direction alone. */
    public static TcpFault halfClose(Direction direction, long afterBytes) {
        return new TcpFault(direction, afterBytes, Action.HALF_CLOSE, Scope.ONCE);
    }

    public TcpFault withScope(Scope other) {
        return new TcpFault(direction, afterBytes, action, other);
    }
}
