package dev.rekindle.backup;

import dev.rekindle.backup.member.SnapshotHashes;
import dev.rekindle.snapshot.HashKv;
import dev.rekindle.snapshot.RevisionUnavailableException;
import dev.rekindle.snapshot.SnapshotFile;
import dev.rekindle.snapshot.SnapshotReport;
import java.io.IOException;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;

/** Provides the HashKV of a scanned snapshot from the scan report, or else from the staged file if there is one. */
final class ReportHashes implements SnapshotHashes {
    private static final long NEVER = -1;

    private final SnapshotReport report;
    private final Optional<Path> staged;
    private final Map<Long, Optional<HashKv>> known = new HashMap<>();

    ReportHashes(SnapshotReport report, Optional<Path> staged) {
        this.report = report;
        this.staged = staged;
        report.hashKv().ifPresent(hash -> known.put(hash.compactRevision(), Optional.of(hash)));
    }

    /** Returns the hash at the snapshot's own compact revision. */
    Optional<HashKv> own() throws IOException {
        return compactedAt(ownCompaction());
    }

    @Override
    public Optional<HashKv> compactedAt(long compactRevision) throws IOException {
        Optional<HashKv> hash = known.get(compactRevision);
        if (hash == null) {
            hash = compute(compactRevision);
            known.put(compactRevision, hash);
        }
        return hash;
    }

    @Override
    public boolean hasLiveKeys() {
        return report.liveKeys().orElse(0) > 0;
    }

    /** Returns empty for a compact revision before the snapshot's, because those rows no longer exist. */
    private Optional<HashKv> compute(long compactRevision) throws IOException {
        boolean possible = compactRevision >= ownCompaction() && compactRevision <= report.bootRevision();
        if (staged.isEmpty() || !possible) {
            return Optional.empty();
        }
        try (SnapshotFile file = SnapshotFile.open(staged.get())) {
            return Optional.of(file.hashKv(report.bootRevision(), compactRevision));
        } catch (RevisionUnavailableException e) {
            return Optional.empty();
        }
    }

    private long ownCompaction() {
        OptionalLong finished = report.compactRevision();
        OptionalLong scheduled = report.scheduledCompactRevision();
        return Math.max(finished.orElse(NEVER), scheduled.orElse(NEVER));
    }
}
