package dev.rekindle.testing;

/** An error response from etcd. */
public final class EtcdApiException extends RuntimeException {
    private static final long serialVersionUID = 1;

    /** The gRPC code for an unreachable or unready server. */
    static final int UNAVAILABLE = 14;

    private static final int DEADLINE_EXCEEDED = 4;
    private static final int RESOURCE_EXHAUSTED = 8;

    private final int code;

    EtcdApiException(String request, int code, String message) {
        super(request + ": " + message + " (gRPC code " + code + ")");
        this.code = code;
    }

    EtcdApiException(String request, Throwable cause) {
        super(request + ": " + cause, cause);
        this.code = UNAVAILABLE;
    }

    public int code() {
        return code;
    }

    /** Returns whether the response exceeded the 4 MiB that some gateways accept from their server. */
    boolean isTooLarge() {
        return code == RESOURCE_EXHAUSTED && String.valueOf(getMessage()).contains("larger than max");
    }

    /** Returns whether a retry may succeed. */
    boolean isTemporary() {
        return code == UNAVAILABLE || code == DEADLINE_EXCEEDED;
    }
}
