package dev.rekindle.backup.member;

/** Whether members without a specified endpoint are queried for status and hash. */
public enum MemberDiscovery {
    /** Connects only to the specified endpoints. */
    NAMED_ONLY,
    /** The client URLs that members advertise are tried as well, with the same TLS files and login. */
    ADVERTISED
}
