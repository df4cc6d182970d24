package dev.rekindle.etcd;

/** An alarm that a member has raised. */
public record EtcdAlarm(long memberId, Type type) {

    /** The alarm type. */
    public enum Type {
        /** The database quota is used up. */
        NOSPACE,
        /** The member's data differs from the others'. */
        CORRUPT,
        /** A type that this release does not know. */
        UNKNOWN
    }
}
