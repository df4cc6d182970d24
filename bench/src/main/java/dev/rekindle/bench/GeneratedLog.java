package dev.rekindle.bench;

import com.google.protobuf.ByteString;
import dev.rekindle.repository.catalogue.CatalogueReader;
import dev.rekindle.repository.encoding.ObjectEncoding;
import dev.rekindle.repository.log.Change;
import dev.rekindle.repository.log.ChangeLog;
import dev.rekindle.repository.log.LoggedRevision;
import dev.rekindle.repository.log.SegmentFile;
import dev.rekindle.repository.log.SegmentHeader;
import dev.rekindle.repository.log.SegmentId;
import dev.rekindle.repository.log.StoredSegment;
import dev.rekindle.repository.log.TimeMark;
import dev.rekindle.repository.manifest.Manifest;
import dev.rekindle.snapshot.HashKv;
import io.etcd.jetcd.api.KeyValue;
import java.io.IOException;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.stream.LongStream;

/** Writes a plain log of one put per revision after a backup, in segments of the recorder's largest size. */
final class GeneratedLog {
    private static final int KEYS = 100_000;
    private static final int VALUE_BYTES = 500;
    private static final int CHANGES_PER_SEGMENT = 15_000;

    private final ChangeLog log;
    private final Manifest base;
    private final byte[] values = new byte[KEYS + VALUE_BYTES];
    private Optional<StoredSegment> last = Optional.empty();
    private long written;

    GeneratedLog(ChangeLog log) throws IOException {
        this.log = log;
        this.base = new CatalogueReader(log.store(), Optional.empty())
                .read(log.directory())
                .entries()
                .getFirst()
                .state()
                .readManifest()
                .orElseThrow();
        new Random(1).nextBytes(values);
    }

    /** Returns a change, counted from 0. */
    KeyValue change(long index) {
        return KeyValue.newBuilder()
                .setKey(ByteString.copyFromUtf8("/registry/bench/default/object-" + (index % KEYS)))
                .setCreateRevision(revision(index % KEYS))
                .setModRevision(revision(index))
                .setVersion(index / KEYS + 1)
                .setValue(ByteString.copyFrom(values, (int) (index % (KEYS - 1)), VALUE_BYTES))
                .build();
    }

    /** Extends the log to this number of changes. The last segment gets the checkpoints. */
    void extend(long total, List<HashKv> checkpoints) throws IOException {
        while (written < total) {
            long end = Math.min(total, written + CHANGES_PER_SEGMENT);
            Instant start = base.time().started();
            Instant now = Instant.now();
            TimeMark first = last.map(before -> before.header().marks().getLast())
                    .orElse(new TimeMark(start, start, revision(-1), 0, 0));
            SegmentFile file = SegmentFile.seal(
                    new SegmentHeader(
                            last.map(before -> before.header().id().next())
                                    .orElse(SegmentId.first(start, Optional.empty())),
                            last.map(StoredSegment::sha256),
                            Optional.empty(),
                            base.source().clusterId(),
                            1,
                            first.revision(),
                            revision(end - 1),
                            List.of(first, new TimeMark(now, now, revision(end - 1), end - written, 0)),
                            end == total ? checkpoints : List.of(),
                            List.of(),
                            List.of()),
                    LongStream.range(written, end)
                            .mapToObj(i -> new LoggedRevision(
                                    revision(i),
                                    List.of(new Change(false, change(i).toByteString()))))
                            .toList(),
                    ObjectEncoding.PLAIN,
                    Optional.empty());
            log.append(file);
            last = Optional.of(file.stored());
            written = end;
        }
    }

    long revision(long index) {
        return base.snapshot().bootRevision() + 1 + index;
    }
}
