package dev.rekindle.repository.log;

import dev.rekindle.objectstore.ObjectStoreException;
import dev.rekindle.repository.catalogue.BackupState;
import dev.rekindle.repository.catalogue.CatalogueEntry;
import dev.rekindle.repository.catalogue.CatalogueReader;
import dev.rekindle.repository.log.RestoreWindow.Gap;
import dev.rekindle.repository.log.RestoreWindow.Range;
import dev.rekindle.repository.manifest.Manifest;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Function;

/**
 * A listing of a change log, matched with the backups beside it. It reads few headers and no changes, so it needs no private key
 * and notices only some damage: {@link LogCheck} reads everything. Not thread-safe.
 */
public final class LogIndex {

    /** The first backup follows the start of a recording. Only a longer wait is reported as a gap. */
    private static final Duration FIRST_BACKUP_DELAY = Duration.ofMinutes(2);

    private static final String NO_BASE = "no full backup precedes these changes";

    /**
     * A run with at least one backup.
     *
     * @param bases oldest first
     */
    record Restorable(SegmentRun run, List<CatalogueEntry> bases, Range range) {}

    private interface Search<T> {
        T run() throws IOException;
    }

    private final ChangeLog log;
    private final List<ListedSegment> listed;
    private final List<CatalogueEntry> backups;
    private final List<CatalogueEntry> suspects;
    private final Map<SegmentId, SegmentHeader> headers = new HashMap<>();
    private final NavigableMap<SegmentId, LogException> damaged = new TreeMap<>();

    private LogIndex(ChangeLog log, Collection<CatalogueEntry> entries) throws IOException {
        this.log = log;
        this.listed = log.list();
        this.suspects = entries.stream()
                .filter(entry -> entry.state() instanceof BackupState.Suspect
                        && entry.directory().equals(log.directory().value()))
                .toList();
        this.backups = entries.stream()
                .filter(entry -> entry.verified()
                        && entry.directory().equals(log.directory().value()))
                .sorted(CatalogueEntry.NEWEST_FIRST.reversed())
                .toList();
    }

    /** Lists the log and reads the backups beside it. */
    public static LogIndex read(ChangeLog log) throws IOException {
        return of(
                log,
                new CatalogueReader(log.store(), log.verifier())
                        .read(log.directory())
                        .entries());
    }

    /** Lists the log. Of the entries, only verified backups in its directory count. */
    public static LogIndex of(ChangeLog log, Collection<CatalogueEntry> entries) throws IOException {
        return new LogIndex(log, entries);
    }

    /** Returns the log. */
    public ChangeLog log() {
        return log;
    }

    /** Returns all segments, in order. */
    public List<ListedSegment> segments() {
        return listed;
    }

    /** Returns the verified backups, oldest first. */
    List<CatalogueEntry> backups() {
        return backups;
    }

    /** Returns the backups that are no base because they are damaged. */
    List<CatalogueEntry> suspects() {
        return suspects;
    }

    /** Returns the unbroken parts of the log, oldest first, with or without a backup. */
    public List<SegmentRun> runs() throws IOException {
        var runs = new ArrayList<SegmentRun>();
        for (List<ListedSegment> run : SegmentRun.split(
                listed.stream().filter(each -> !damaged.containsKey(each.id())).toList())) {
            int start = 0;
            int end = run.size();
            while (start < end && !isReadable(run.get(start))) {
                start++;
            }
            while (start < end && !isReadable(run.get(end - 1))) {
                end--;
            }
            if (start < end) {
                runs.add(new SegmentRun(run.subList(start, end), this::header));
            }
        }
        return runs;
    }

    /** Returns what can be restored. */
    public RestoreWindow window() throws IOException {
        return aroundDamage(() -> {
            List<Restorable> parts = restorable();
            return new RestoreWindow(
                    parts.stream().map(Restorable::range).toList(),
                    gaps(parts),
                    listed.size(),
                    listed.stream()
                            .mapToLong(segment -> segment.object().size())
                            .sum());
        });
    }

    /** Plans a restore. Fails with {@link LogException}, which names the nearest points that can be restored. */
    public ReplayPlan resolve(RestorePoint point) throws IOException {
        return aroundDamage(() -> new PointSearch(this).resolve(point));
    }

    List<Restorable> restorable() throws IOException {
        return aroundDamage(() -> {
            List<SegmentRun> runs = runs();
            var bases = new HashMap<SegmentRun, List<CatalogueEntry>>();
            for (CatalogueEntry backup : backups) {
                // A restored etcd can repeat cluster ID and revisions, so only the run at the backup's time counts.
                Manifest manifest = manifest(backup);
                Optional<String> timeline = runs.reversed().stream()
                        .filter(run ->
                                !run.first().start().isAfter(manifest.time().finished()))
                        .findFirst()
                        .or(() -> runs.stream().findFirst())
                        .map(run -> run.first().id().timeline());
                runs.stream()
                        .filter(run -> run.spans(manifest))
                        .filter(run -> run.distance(manifest).isZero()
                                || timeline.equals(Optional.of(run.first().id().timeline())))
                        .forEach(run -> bases.computeIfAbsent(run, _ -> new ArrayList<>())
                                .add(backup));
            }
            var parts = new ArrayList<Restorable>();
            for (SegmentRun run : runs) {
                List<CatalogueEntry> own = bases.get(run);
                if (own != null) {
                    own.sort(Comparator.comparingLong(LogIndex::revision));
                    parts.add(new Restorable(run, own, range(run, own.getFirst())));
                }
            }
            return parts;
        });
    }

    private static Range range(SegmentRun run, CatalogueEntry base) throws IOException {
        Instant from = run.firstMark(mark -> mark.revision() >= revision(base))
                .map(TimeMark::answered)
                .orElse(manifest(base).time().finished());
        Instant to = Collections.max(List.of(from, run.last().end()));
        return new Range(
                run.first().id().timeline(),
                RestoreWindow.roundUp(from),
                RestoreWindow.roundUp(to),
                revision(base),
                run.last().lastRevision());
    }

    private List<Gap> gaps(List<Restorable> parts) throws IOException {
        List<SegmentRun> runs = runs();
        var gaps = new ArrayList<Gap>();
        for (int i = 0; i < parts.size(); i++) {
            Restorable part = parts.get(i);
            if (i > 0) {
                gaps.add(gapAfter(parts.get(i - 1), part.range().from(), runs));
            } else if (!part.run().first().equals(runs.getFirst().first())
                    || part.range().from().isAfter(part.run().first().end().plus(FIRST_BACKUP_DELAY))) {
                gaps.add(new Gap(
                        RestoreWindow.roundUp(runs.getFirst().first().start()),
                        part.range().from(),
                        NO_BASE));
            }
        }
        if (!listed.isEmpty()
                && (parts.isEmpty()
                        || !parts.getLast()
                                .run()
                                .last()
                                .id()
                                .equals(listed.getLast().id()))) {
            Instant end = RestoreWindow.roundUp(time(listed.getLast(), SegmentHeader::end));
            gaps.add(
                    parts.isEmpty()
                            ? new Gap(
                                    RestoreWindow.roundUp(time(listed.getFirst(), SegmentHeader::start)),
                                    end,
                                    runs.isEmpty() ? cause(damaged.firstEntry().getValue()) : NO_BASE)
                            : gapAfter(parts.getLast(), end, runs));
        }
        return gaps;
    }

    private Instant time(ListedSegment segment, Function<SegmentHeader, Instant> field) throws IOException {
        return damaged.containsKey(segment.id()) ? segment.object().lastModified() : field.apply(header(segment));
    }

    private Gap gapAfter(Restorable part, Instant end, List<SegmentRun> runs) {
        SegmentId last = part.run().last().id();
        Optional<SegmentHeader> next = runs.stream()
                .map(SegmentRun::first)
                .filter(header -> header.id().compareTo(last) > 0)
                .findFirst();
        String cause = Optional.ofNullable(damaged.higherEntry(last))
                .filter(bad ->
                        next.isEmpty() || bad.getKey().compareTo(next.get().id()) < 0)
                .map(bad -> cause(bad.getValue()))
                .or(() -> next.filter(header -> header.id().sequence() > 1)
                        .map(header -> "segments before " + header.id().path() + " are missing"))
                .or(() -> next.flatMap(SegmentHeader::cause))
                .orElse("the recording started again");
        return new Gap(part.range().to(), Collections.max(List.of(part.range().to(), end)), cause);
    }

    private static String cause(LogException damage) {
        return String.valueOf(damage.getMessage()).split(";", 2)[0];
    }

    /** Repeats a search without the damaged segment that it met, so that damage costs only the times that depend on it. */
    private <T> T aroundDamage(Search<T> search) throws IOException {
        while (true) {
            int known = damaged.size();
            try {
                return search.run();
            } catch (LogException e) {
                if (damaged.size() == known) {
                    throw e;
                }
            }
        }
    }

    private boolean isReadable(ListedSegment segment) throws IOException {
        return aroundDamage(
                () -> !damaged.containsKey(segment.id()) && header(segment).id().equals(segment.id()));
    }

    private SegmentHeader header(ListedSegment segment) throws IOException {
        SegmentHeader header = headers.get(segment.id());
        if (header == null) {
            try {
                header = log.header(segment).header();
            } catch (ObjectStoreException e) {
                if (e.kind() != ObjectStoreException.Kind.NOT_FOUND) {
                    throw e;
                }
                throw remember(segment, LogException.damaged(segment.id(), "it has just been deleted"));
            } catch (LogException e) {
                throw e.reason() == LogException.Reason.DAMAGED ? remember(segment, e) : e;
            }
            headers.put(segment.id(), header);
        }
        return header;
    }

    private LogException remember(ListedSegment segment, LogException damage) {
        damaged.put(segment.id(), damage);
        return damage;
    }

    static Manifest manifest(CatalogueEntry backup) {
        return backup.state().readManifest().orElseThrow();
    }

    static long revision(CatalogueEntry backup) {
        return manifest(backup).snapshot().bootRevision();
    }
}
