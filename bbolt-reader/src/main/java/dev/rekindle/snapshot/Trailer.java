package dev.rekindle.snapshot;

/** The state of the SHA-256 that etcd appends to the pages of a snapshot. */
public enum Trailer {
    /** Present and matches the pages. */
    VERIFIED,
    /** Present but does not match; accepted because of {@link TrailerPolicy#IGNORED}. */
    DIFFERS,
    /** Missing, as in a bare copy of a database. */
    ABSENT
}
