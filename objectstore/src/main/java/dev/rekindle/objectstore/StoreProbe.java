package dev.rekindle.objectstore;

import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.UUID;

/**
 * The capabilities and settings of a store, as found by a probe.
 *
 * @param location the store's URL, without secrets
 * @param findings one for each {@link Check} that applies to this kind of store, in order
 * @param clockSkew how far the store's clock is ahead of the local one; empty if unknown
 */
public record StoreProbe(String location, List<Finding> findings, Optional<Duration> clockSkew) {

    /** The name prefix of temporary probe objects. */
    public static final String NAME = "rekindle-probe-";

    /** Returns a unique key for a temporary probe object. */
    public static ObjectKey key(ObjectPrefix prefix) {
        return prefix.key(NAME + UUID.randomUUID());
    }

    /** Returns whether a key belongs to a probe object. */
    public static boolean isOfAProbe(ObjectKey key) {
        return key.name().startsWith(NAME);
    }

    /** The checks of a probe. */
    public enum Check {
        /** An object can be written. */
        PUT,
        /** Its size and version can be read. */
        HEAD,
        /** A range of it can be read. */
        READ,
        /** A read of another version is rejected. */
        PINNED_READ,
        /** It can be found in a listing. */
        LIST,
        /** The store atomically rejects a write to an existing key. */
        CREATE_ONLY,
        /** The store also rejects a multipart upload to an existing key. */
        CREATE_ONLY_PARTS,
        /** The store keeps a whole-object checksum and rejects data that does not match it. */
        CHECKSUM,
        /** Exactly one version can be deleted. */
        DELETE,
        /** The store's clock matches the local one. */
        CLOCK,
        /** Older versions of a key are kept. */
        VERSIONING,
        /** Objects can be locked against deletion. */
        OBJECT_LOCK,
        /** Lifecycle rules that delete objects or unfinished uploads. */
        LIFECYCLE,
        /** Whether the store is publicly accessible. */
        PUBLIC_ACCESS
    }

    /** The result of a check. */
    public enum Verdict {
        /** Suitable for backups. */
        GOOD,
        /** Backups work, but the user should review the finding. */
        WARNING,
        /** Backups cannot work, or would not be safe. */
        BAD,
        /** The store does not report this, or the credentials lack the permission. */
        UNKNOWN
    }

    /**
     * The result of one check.
     *
     * @param detail a message for users, with the next step if the result is not good
     */
    public record Finding(Check check, Verdict verdict, String detail) {}

    public StoreProbe {
        findings = List.copyOf(findings);
    }

    /** Returns whether no finding prevents backups. */
    public boolean permitsBackups() {
        return findings.stream().noneMatch(finding -> finding.verdict() == Verdict.BAD);
    }
}
