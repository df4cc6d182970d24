package dev.rekindle.etcd;

import java.io.IOException;
import java.util.Optional;
import java.util.stream.Stream;

/** A failed etcd call. The message gives the endpoint, the cause and the next step. */
public final class EtcdException extends IOException {
    private static final long serialVersionUID = 1L;

    /** The category of a failure. The names are stable. */
    public enum Kind {
        /** The connection failed or was lost, or the name does not resolve. */
        UNREACHABLE,
        /** The call timed out. */
        TIMEOUT,
        /** The TLS setup or handshake failed. */
        TLS,
        /** The login is wrong or missing. */
        UNAUTHENTICATED,
        /** The user may not do this; a snapshot needs the role root. */
        DENIED,
        /** The member has no leader: the cluster has no quorum or the member is partitioned. */
        NO_LEADER,
        /** The endpoint is a learner, which does not serve this call. */
        LEARNER,
        /** The requested revision is compacted. */
        COMPACTED,
        /** The member has not reached the requested revision. */
        FUTURE_REVISION,
        /** The NOSPACE alarm is raised: the database quota is used up. */
        NO_SPACE,
        /** The server is overloaded. */
        BUSY,
        /** The CORRUPT alarm is raised. */
        CORRUPT,
        /** The requested item, such as a lease, does not exist. */
        NOT_FOUND,
        /** The snapshot stream made no progress. */
        STALLED,
        /** The snapshot stream ended before its announced size. */
        TRUNCATED,
        /** The calling thread was interrupted, or the stream was closed. */
        CANCELLED,
        /** The response is invalid: the server is not etcd, or its data is damaged. */
        UNEXPECTED
    }

    private final Kind kind;
    private final transient Endpoint endpoint;
    private final transient Optional<Endpoint> survivor;

    EtcdException(Kind kind, Endpoint endpoint, String message) {
        super("etcd " + endpoint + ": " + message);
        this.kind = kind;
        this.endpoint = endpoint;
        this.survivor = Optional.empty();
    }

    /** Creates the failure of a call to an endpoint. */
    public EtcdException(Kind kind, Endpoint endpoint, String message, Throwable cause) {
        super("etcd " + endpoint + ": " + message, cause);
        this.kind = kind;
        this.endpoint = endpoint;
        this.survivor = Optional.empty();
    }

    private EtcdException(EtcdException failure, String message, Endpoint survivor) {
        super(message, failure);
        this.kind = failure.kind;
        this.endpoint = failure.endpoint;
        this.survivor = Optional.of(survivor);
    }

    private EtcdException(EtcdException other, String remark) {
        super(other.getMessage() + "; " + remark, other.getCause());
        this.kind = other.kind;
        this.endpoint = other.endpoint;
        this.survivor = other.survivor;
    }

    /** Reports endpoints that belong to different clusters. */
    public static EtcdException foreignCluster(Endpoint endpoint, long found, long expected) {
        return new EtcdException(
                Kind.UNEXPECTED,
                endpoint,
                "belongs to cluster " + Long.toHexString(found) + ", but the previous endpoints to cluster "
                        + Long.toHexString(expected) + "; specify the endpoints of one cluster");
    }

    /**
     * Reports lost quorum when some members still respond.
     *
     * @param revisions describes each member's revision
     * @param survivor the member with the highest revision
     */
    public static EtcdException withoutQuorum(EtcdException failure, String revisions, Endpoint survivor) {
        return new EtcdException(
                failure,
                "the cluster has no quorum, so the latest revision cannot be confirmed: " + revisions,
                survivor);
    }

    /** Reports that a password login needs quorum. */
    public static EtcdException loginWithoutQuorum(EtcdException failure) {
        return new EtcdException(
                failure.kind,
                failure.endpoint,
                "password login needs a quorum; use the client certificate of the user root, or stop this member, copy"
                        + " member/snap/db out of its data directory, and restore from that copy",
                failure);
    }

    /** Returns the member whose data can still be saved, if the failure is lost quorum. */
    public Optional<Endpoint> survivor() {
        return survivor;
    }

    /** Returns a copy with a hint appended to the message. */
    EtcdException with(String remark) {
        return new EtcdException(this, remark);
    }

    /** Returns whether the request or its response was over a limit, so that a smaller one may succeed. */
    public boolean isTooLarge() {
        return Stream.of("too many operations", "request is too large", "larger than max", "exceeds maximum size")
                .anyMatch(String.valueOf(getMessage())::contains);
    }

    /** Returns the category of the failure. */
    public Kind kind() {
        return kind;
    }
}
