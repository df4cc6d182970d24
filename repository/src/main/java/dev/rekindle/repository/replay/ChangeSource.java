package dev.rekindle.repository.replay;

import dev.rekindle.repository.log.LoggedRevision;
import dev.rekindle.repository.log.SegmentHeader;
import dev.rekindle.snapshot.HashKv;
import java.io.IOException;
import java.time.Instant;
import java.util.List;

/** The changes after a base, which can be read more than once. */
public interface ChangeSource {
    /**
     * The content of one stored file. The first batches may repeat revisions of the base.
     *
     * @param end when the last revision was recorded
     */
    record Batch(
            List<LoggedRevision> revisions,
            List<SegmentHeader.LeaseTime> leases,
            List<HashKv> checkpoints,
            Instant end) {}

    /** Receives batches in order. */
    interface Visitor {
        /** Returns whether to continue. */
        boolean visit(Batch batch) throws IOException;
    }

    void read(Visitor visitor) throws IOException;
}
