package dev.rekindle.repository.log;

import dev.rekindle.objectstore.ObjectStoreException;
import dev.rekindle.repository.catalogue.CatalogueEntry;
import dev.rekindle.repository.catalogue.CatalogueReader;
import dev.rekindle.repository.history.Observation;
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
import org.jspecify.annotations.Nullable;

/**
 * A listing of a change log, matched with the backups beside it. It reads few headers and no changes, so it needs no private key
 * and notices only some damage: {@link LogCheck} reads everything. Not thread-safe.
 */
public final class LogIndex {

    /** The first backup follows the start of a recording. Only a longer wait is reported as a gap. */
    private static final Duration FIRST_BACKUP_DELAY = Duration.ofMinutes(2);

    private static final String NO_BASE = "no full backup precedes these changes";

    /** Reads headers. */
    public interface Search<T> {
        T run() throws IOException;
    }

    private final ChangeLog log;
    private final List<ListedSegment> listed;
    private final List<CatalogueEntry> backups;
    private final Map<SegmentId, SegmentHeader> headers = new HashMap<>();
    private final NavigableMap<SegmentId, LogException> damaged = new TreeMap<>();

    /** Both are kept until more damage is found. */
    private @Nullable List<SegmentRun> knownRuns;

    private @Nullable List<RestorableRun> knownParts;

    private LogIndex(ChangeLog log, List<ListedSegment> listed, Collection<CatalogueEntry> entries) {
        this.log = log;
        this.listed = listed;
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
        return new LogIndex(log, log.list(), entries);
    }

    /** Matches the same listing with other backups. */
    public LogIndex with(Collection<CatalogueEntry> entries) {
        var other = new LogIndex(log, listed, entries);
        other.headers.putAll(headers);
        other.damaged.putAll(damaged);
        return other;
    }

    /** Leaves out a segment whose damage only a reader of its changes could find. */
    public void exclude(SegmentId segment, LogException damage) {
        damaged.put(segment, damage);
        knownRuns = null;
        knownParts = null;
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

    /** Returns the unbroken parts of the log, oldest first, with or without a backup. */
    public List<SegmentRun> runs() throws IOException {
        if (knownRuns != null) {
            return knownRuns;
        }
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
        knownRuns = List.copyOf(runs);
        return knownRuns;
    }

    /** Returns what can be restored. */
    public RestoreWindow window() throws IOException {
        return aroundDamage(() -> {
            List<RestorableRun> parts = restorable();
            return new RestoreWindow(
                    parts.stream().map(RestorableRun::range).toList(),
                    gaps(parts),
                    listed.size(),
                    listed.stream()
                            .mapToLong(segment -> segment.object().size())
                            .sum());
        });
    }

    /** Returns what each timeline shows of its etcd, by name and oldest first. */
    public Map<String, Observation> timelines() throws IOException {
        var firsts = new HashMap<String, SegmentHeader>();
        var timelines = new TreeMap<String, Observation>();
        for (SegmentRun run : runs()) {
            String name = run.first().id().timeline();
            timelines.put(name, LogOutline.observe(log, firsts.computeIfAbsent(name, _ -> run.first()), run.last()));
        }
        return timelines;
    }

    /** Returns the gap after the last restorable change, if more was recorded. */
    public Optional<Gap> lostEnd() throws IOException {
        return hasLostEnd(restorable()) ? Optional.of(window().gaps().getLast()) : Optional.empty();
    }

    private boolean hasLostEnd(List<RestorableRun> parts) {
        return !listed.isEmpty()
                && (parts.isEmpty()
                        || !parts.getLast()
                                .run()
                                .last()
                                .id()
                                .equals(listed.getLast().id()));
    }

    /** Returns the runs that have a backup, oldest first. */
    public List<RestorableRun> restorable() throws IOException {
        if (knownParts != null) {
            return knownParts;
        }
        knownParts = aroundDamage(() -> {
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
                        .filter(run -> run.spans(manifest) && !wentBackBetween(manifest, run))
                        .filter(run -> run.distance(manifest).isZero()
                                || timeline.equals(Optional.of(run.first().id().timeline())))
                        .forEach(run -> bases.computeIfAbsent(run, _ -> new ArrayList<>())
                                .add(backup));
            }
            var parts = new ArrayList<RestorableRun>();
            for (SegmentRun run : runs) {
                List<CatalogueEntry> own = bases.get(run);
                if (own != null) {
                    own.sort(Comparator.comparingLong(LogIndex::revision));
                    parts.add(new RestorableRun(run, own, range(run, own.getFirst())));
                }
            }
            return List.copyOf(parts);
        });
        return knownParts;
    }

    /** Returns whether etcd lost revisions between a backup and the start of a run. The backup then fits the run only by its number. */
    private boolean wentBackBetween(Manifest backup, SegmentRun run) {
        Instant start = run.first().start();
        long revision = run.first().marks().getFirst().revision();
        return backup.time().finished().isBefore(start)
                && backups.stream()
                        .map(LogIndex::manifest)
                        .anyMatch(later -> later.source()
                                        .clusterId()
                                        .equals(backup.source().clusterId())
                                && later.time().started().isAfter(backup.time().finished())
                                && later.time().finished().isBefore(start)
                                && later.snapshot().bootRevision() > revision);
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

    private List<Gap> gaps(List<RestorableRun> parts) throws IOException {
        List<SegmentRun> runs = runs();
        var gaps = new ArrayList<Gap>();
        for (int i = 0; i < parts.size(); i++) {
            RestorableRun part = parts.get(i);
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
        if (hasLostEnd(parts)) {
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

    private Gap gapAfter(RestorableRun part, Instant end, List<SegmentRun> runs) {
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
        return damage.damage().orElseThrow().explanation();
    }

    /** Repeats a search without the damaged segment that it met, so that damage costs only the times that depend on it. */
    public <T> T aroundDamage(Search<T> search) throws IOException {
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
        exclude(segment.id(), damage);
        return damage;
    }

    static Manifest manifest(CatalogueEntry backup) {
        return backup.state().readManifest().orElseThrow();
    }

    static long revision(CatalogueEntry backup) {
        return manifest(backup).snapshot().bootRevision();
    }
}
