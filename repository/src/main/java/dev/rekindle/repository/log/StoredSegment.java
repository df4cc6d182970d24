package dev.rekindle.repository.log;

import java.util.Optional;

/**
 * The header of a stored segment.
 *
 * @param sha256 of the header's line, which contains the SHA-256 of the body and so stands for the whole segment
 */
public record StoredSegment(SegmentHeader header, String sha256) {

    /** Fails unless this segment continues the other one. */
    public void requireAfter(StoredSegment before) throws LogException {
        if (!header.id().equals(before.header.id().next())
                || !header.previous().equals(Optional.of(before.sha256))
                || header.afterRevision() != before.header.lastRevision()) {
            throw LogException.damaged(
                    header.id(), "it does not continue " + before.header.id().path());
        }
    }
}
