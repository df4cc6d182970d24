package dev.rekindle.repository.log;

import dev.rekindle.repository.encoding.ObjectEncoding;
import dev.rekindle.repository.manifest.ManifestSigner;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.NavigableSet;
import java.util.Optional;
import java.util.TreeSet;
import java.util.stream.Collectors;

/** Copies the segments that another log lacks, oldest first, and checks each. Not thread-safe. */
public final class LogCopy {

    private final ChangeLog source;
    private final ChangeLog target;
    private final Optional<ManifestSigner> signer;
    private final Optional<ObjectEncoding> encoding;
    private boolean onlyEncrypted;

    /**
     * What a call copied.
     *
     * @param last the source's newest segment that has been handled, for {@link #after}
     * @param problems the damaged segments, which are left out
     */
    public record Result(long segments, long bytes, Optional<SegmentId> last, List<String> problems) {}

    /**
     * Prepares a copy.
     *
     * @param signer replaces the signatures; without it they stay, and stay valid
     * @param encoding encodes the changes again, which gives the copy a chain of its own
     */
    public LogCopy(
            ChangeLog source, ChangeLog target, Optional<ManifestSigner> signer, Optional<ObjectEncoding> encoding) {
        this.source = source;
        this.target = target;
        this.signer = signer;
        this.encoding = encoding;
    }

    /** Leaves out and reports plain changes. A source may have begun or ceased to encrypt at any segment. */
    public void requireEncrypted() {
        onlyEncrypted = true;
    }

    /** Lists both logs and copies the difference, except what the target's retention has deleted. */
    public Result all() throws IOException {
        NavigableSet<SegmentId> present =
                target.list().stream().map(ListedSegment::id).collect(Collectors.toCollection(TreeSet::new));
        List<ListedSegment> listed = source.list();
        return copy(
                listed.stream()
                        .filter(each -> !present.contains(each.id())
                                && (present.isEmpty() || each.id().compareTo(present.first()) > 0))
                        .toList(),
                listed.reversed().stream().findFirst().map(ListedSegment::id));
    }

    /** Copies what follows a segment in its timeline, without a listing. A new timeline needs {@link #all}. */
    public Result after(SegmentId copied) throws IOException {
        var added = new ArrayList<ListedSegment>();
        for (var next = source.find(copied.next());
                next.isPresent();
                next = source.find(next.get().id().next())) {
            added.add(next.get());
        }
        return copy(
                added, Optional.of(added.isEmpty() ? copied : added.getLast().id()));
    }

    private Result copy(List<ListedSegment> segments, Optional<SegmentId> last) throws IOException {
        var problems = new ArrayList<String>();
        long bytes = 0;
        for (List<ListedSegment> run : SegmentRun.split(segments)) {
            try (SegmentReader reader = source.read(run)) {
                while (reader.hasNext()) {
                    try {
                        SegmentFile file = reader.nextFile();
                        SegmentFile copy = encoding.isPresent()
                                ? encodedAnew(file, encoding.get())
                                : signer.map(file::signedBy).orElse(file);
                        SegmentHeader header = copy.stored().header();
                        if (onlyEncrypted && !copy.isEncrypted() && header.lastRevision() > header.afterRevision()) {
                            problems.add(
                                    "segment " + header.id().path()
                                            + " is not encrypted, so it is not copied; the copy has a gap until the next full backup");
                            continue;
                        }
                        target.append(copy);
                        bytes += copy.bytes().size();
                    } catch (LogException e) {
                        problems.add(String.valueOf(e.getMessage()));
                    }
                }
            }
        }
        return new Result(segments.size() - problems.size(), bytes, last, List.copyOf(problems));
    }

    private SegmentFile encodedAnew(SegmentFile file, ObjectEncoding other) throws IOException {
        Segment segment = file.decode(source.keys());
        SegmentId id = segment.header().id();
        Optional<ListedSegment> before = target.find(new SegmentId(id.timeline(), id.sequence() - 1));
        Optional<String> previous =
                before.isPresent() ? Optional.of(target.header(before.get()).sha256()) : Optional.empty();
        // The fingerprints of plain changes would let a reader guess their values.
        return SegmentFile.seal(
                segment.header().withPrevious(previous).withLastChanges(List.of()), segment.revisions(), other, signer);
    }
}
