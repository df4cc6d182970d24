package dev.rekindle.repository.log;

import dev.rekindle.repository.BackupKeys;
import dev.rekindle.repository.catalogue.CatalogueEntry;
import dev.rekindle.repository.encoding.ObjectEncoding;
import dev.rekindle.repository.manifest.ManifestSigner;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.LongSummaryStatistics;
import java.util.Optional;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * Copies the segments that another log lacks, oldest first, and checks each. Programs use it through a mirror.
 *
 * @param signer replaces the signatures; without it they stay, and stay valid
 * @param isOwn tells which segments may be signed although no signature of theirs was verified
 * @param encoding encodes the changes again, which gives the copy a chain of its own
 * @param onlyEncrypted leaves out plain changes. A source may have begun or ceased to encrypt at any segment.
 */
public record LogCopy(
        ChangeLog source,
        ChangeLog target,
        Optional<ManifestSigner> signer,
        Predicate<SegmentFile> isOwn,
        Optional<ObjectEncoding> encoding,
        boolean onlyEncrypted) {

    /** A source can have a month of segments that cannot be copied. */
    public static final int MAX_PROBLEMS = 1000;

    /** Why the copy has a gap at a segment. */
    public record Problem(Kind kind, SegmentId segment, String message) {
        /** What is wrong with the segment. */
        public enum Kind {
            DAMAGED,
            MISSING,
            UNTRUSTED,
            NOT_ENCRYPTED
        }

        /** Returns the reason to leave the segment out of an index. */
        public LogException asDamage() {
            return LogException.damaged(segment, message);
        }
    }

    /**
     * What a call copied.
     *
     * @param last the source's newest segment that has been handled
     * @param problems those since the last listing; at most the last {@link #MAX_PROBLEMS}
     */
    public record Result(long segments, long bytes, Optional<SegmentId> last, List<Problem> problems) {
        public static final Result NONE = new Result(0, 0, Optional.empty(), List.of());
    }

    /** Copies the difference between two listings, except what the target's retention has deleted. */
    public Result all(LogIndex from, LogIndex held) throws IOException {
        List<SegmentSpan> offered = from.layout().spans();
        List<SegmentSpan> present = held.layout().spans();
        if (offered.isEmpty()) {
            return Result.NONE;
        }
        SegmentId first = offered.getFirst().first();
        SegmentId start = present.isEmpty() || present.getFirst().first().compareTo(first) <= 0
                ? first
                : from.aroundDamage(() -> firstNeeded(from, held));
        var cut = new TreeSet<>(held.layout().damaged().keySet());
        var lacking = new ArrayList<SegmentSpan>();
        for (SegmentId folder : from.layout().differences(held.layout(), encoding.isEmpty())) {
            if (folder.compareTo(start.folder()) < 0) {
                continue;
            }
            var copies = new HashMap<SegmentId, ListedSegment>();
            target.listFolder(folder).forEach(each -> copies.put(each.id(), each));
            for (ListedSegment segment : source.listFolder(folder)) {
                SegmentId id = segment.id();
                ListedSegment copy = copies.get(id);
                if (copy == null) {
                    // Encryption never gives the same bytes again, so the following copy would not continue a new one.
                    boolean fits = encoding.isEmpty() || !held.layout().contains(id.next());
                    if (fits && id.compareTo(start) >= 0 && from.layout().contains(id)) {
                        SegmentSpan.append(lacking, new SegmentSpan(id, 1));
                    }
                } else if (encoding.isEmpty()
                        && copy.object().size() < segment.object().size()
                        && !isWhole(copy)) {
                    cut.add(id);
                }
            }
        }
        var problems = new ArrayList<Problem>();
        cut.forEach(id -> problems.add(new Problem(
                Problem.Kind.DAMAGED,
                id,
                target.store().location() + BackupKeys.logOf(target.directory()) + id.path()
                        + " is incomplete; delete it, and copy again")));
        LogCheck.holes(SegmentSpan.join(
                        Stream.concat(present.stream(), lacking.stream()).toList()))
                .tailMap(start, false)
                .forEach((next, hole) -> problems.add(
                        new Problem(Problem.Kind.MISSING, new SegmentId(next.timeline(), next.sequence() - 1), hole)));
        var sizes = new LongSummaryStatistics();
        for (SegmentSpan span : lacking) {
            copy(span, source.read(span), sizes, problems);
        }
        return new Result(sizes.getCount(), sizes.getSum(), from.layout().last(), List.copyOf(problems));
    }

    /** Retention pins a base and keeps the segments after it. If those are gone, something else has lost them. */
    private static SegmentId firstNeeded(LogIndex from, LogIndex held) throws IOException {
        var stranded = new ArrayList<>(held.backups());
        if (stranded.stream().anyMatch(CatalogueEntry::logBase)) {
            stranded.removeIf(backup -> !backup.logBase());
        }
        held.restorable().forEach(part -> stranded.removeAll(part.bases()));
        var needed = new ArrayList<>(List.of(held.layout().spans().getFirst().first()));
        for (CatalogueEntry base : stranded) {
            for (SegmentRun run : from.runs()) {
                if (run.spans(LogIndex.manifest(base)) && !run.after(base).isEmpty()) {
                    needed.add(run.after(base).first());
                }
            }
        }
        return Collections.min(needed);
    }

    private boolean isWhole(ListedSegment copy) throws IOException {
        try {
            StoredSegment _ = target.header(copy);
            return true;
        } catch (LogException _) {
            return false;
        }
    }

    /** Copies what has been added to the timeline since a result, without a listing. A new timeline needs {@link #all}. */
    public Result after(Result before) throws IOException {
        var added = new ArrayList<ListedSegment>();
        SegmentId last = before.last().orElseThrow();
        for (var next = source.find(last.next()); next.isPresent(); next = source.find(last.next())) {
            added.add(next.get());
            last = last.next();
        }
        var problems = new ArrayList<>(before.problems());
        var sizes = new LongSummaryStatistics();
        copy(new SegmentSpan(before.last().get().next(), added.size()), source.read(added), sizes, problems);
        return new Result(sizes.getCount(), sizes.getSum(), Optional.of(last), List.copyOf(problems));
    }

    private void copy(SegmentSpan span, SegmentReader reader, LongSummaryStatistics sizes, List<Problem> problems)
            throws IOException {
        try (reader) {
            for (long position = 0; position < span.count(); position++) {
                SegmentId id = span.get(position);
                try {
                    SegmentFile file = reader.nextFile();
                    Optional<Problem> objection = objection(file);
                    objection.ifPresent(problems::add);
                    if (objection.isEmpty()) {
                        SegmentFile copy = encoding.isPresent()
                                ? encodedAnew(file, encoding.get())
                                : signer.map(file::signedBy).orElse(file);
                        target.append(copy);
                        sizes.accept(copy.bytes().size());
                    }
                } catch (LogException e) {
                    problems.add(new Problem(Problem.Kind.DAMAGED, id, String.valueOf(e.getMessage())));
                }
                problems.subList(0, Math.max(0, problems.size() - MAX_PROBLEMS)).clear();
            }
        }
    }

    private Optional<Problem> objection(SegmentFile file) {
        SegmentHeader header = file.stored().header();
        String gap =
                "segment " + header.id().path() + " is not copied, and the copy has a gap until the next full backup: ";
        // A verifier has rejected a wrong signature by now, but may accept a missing one.
        boolean verified = source.verifier().isPresent() && file.isSigned();
        if (signer.isPresent() && !verified && !isOwn.test(file)) {
            return Optional.of(new Problem(
                    Problem.Kind.UNTRUSTED,
                    header.id(),
                    gap + "nothing shows who wrote it, so it cannot be signed; sign in the first store too"));
        }
        return onlyEncrypted && !file.isEncrypted() && header.lastRevision() > header.afterRevision()
                ? Optional.of(new Problem(Problem.Kind.NOT_ENCRYPTED, header.id(), gap + "it is not encrypted"))
                : Optional.empty();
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
