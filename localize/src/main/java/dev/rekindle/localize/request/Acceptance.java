package dev.rekindle.localize.request;

import dev.rekindle.snapshot.EtcdMinor;
import dev.rekindle.snapshot.TrailerPolicy;
import java.util.Optional;

/**
 * Requirements that a snapshot must meet before it is published.
 *
 * @param expectations values recorded when the backup was taken
 * @param trailer how to treat a file that lacks the 32-byte SHA-256 trailer
 * @param emptyKeyspace whether to accept a store to which no key was ever written
 * @param targetVersion the etcd version that will start from it, if known; a snapshot that is too new is rejected
 */
public record Acceptance(
        Expectations expectations,
        TrailerPolicy trailer,
        EmptyKeyspace emptyKeyspace,
        Optional<EtcdMinor> targetVersion) {

    /** Requires the trailer and at least one key, and expects no particular values. */
    public static final Acceptance USUAL =
            new Acceptance(Expectations.NONE, TrailerPolicy.REQUIRED, EmptyKeyspace.REFUSED, Optional.empty());

    /** How to treat a store to which no key was ever written. */
    public enum EmptyKeyspace {
        /** Reject it: a cluster restored without data looks healthy to everything except its users. */
        REFUSED,
        /** Accept it. */
        ALLOWED
    }
}
