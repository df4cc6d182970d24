package dev.rekindle.repository.log;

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
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Function;

/**
 * The layout of a change log, matched with the backups beside it. It reads few headers and no changes, so it needs no private key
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
    private final LogLayout layout;
    private final List<CatalogueEntry> backups;
    private final ReadableRuns readable;
    /** The parts hold as long as the runs do. */
    private List<SegmentRun> matchedRuns = List.of();

    private List<RestorableRun> knownParts = List.of();

    /** Of the entries, only verified backups in the log's directory count. A salvaged snapshot is never a base. */
    public LogIndex(LogLayout layout, Collection<CatalogueEntry> entries) {
        this(layout, entries, new ReadableRuns(layout));
    }

    private LogIndex(LogLayout layout, Collection<CatalogueEntry> entries, ReadableRuns readable) {
        this.log = layout.log();
        this.layout = layout;
        this.backups = entries.stream()
                .filter(entry -> entry.verified()
                        && entry.salvage().isEmpty()
                        && entry.directory().equals(log.directory().value()))
                .sorted(CatalogueEntry.NEWEST_FIRST.reversed())
                .toList();
        this.readable = readable;
    }

    /** Lists the recent part of a log, and reads the backups beside it. */
    public static LogIndex read(ChangeLog log) throws IOException {
        return of(
                log,
                new CatalogueReader(log.store(), log.verifier())
                        .read(log.directory())
                        .entries());
    }

    /** Lists the recent part of a log. */
    public static LogIndex of(ChangeLog log, Collection<CatalogueEntry> entries) throws IOException {
        return new LogIndex(LogLayout.outline(log).listPresumed(LogLayout.RECENT_FOLDERS), entries);
    }

    /** Returns what each timeline shows of its etcd, from its two ends alone. */
    public static List<Observation> outline(ChangeLog log) throws IOException {
        var ends = new LogIndex(LogLayout.outline(log), List.of());
        List<Observation> timelines = List.copyOf(ends.timelines().values());
        ends.requireKnownFormat();
        return timelines;
    }

    /** Matches the layout, as it is by now, with these backups. The headers that this index has used are not read again. */
    public LogIndex with(Collection<CatalogueEntry> entries) {
        return new LogIndex(layout, entries, readable.renewed());
    }

    /** Lists up to this many of the folders that are only presumed, newest first. */
    public LogIndex listPresumed(int folders) throws IOException {
        layout.listPresumed(folders);
        readable.followLayout();
        return this;
    }

    /** Lists what is only presumed of a span. Returns whether there was any, so that earlier results may be wrong. */
    public boolean listPresumed(SegmentSpan span) throws IOException {
        boolean listed = layout.listPresumed(span);
        if (listed) {
            readable.followLayout();
        }
        return listed;
    }

    /** Leaves out a segment whose damage only a reader of its changes could find. */
    public void exclude(SegmentId segment, LogException damage) {
        readable.exclude(segment, damage);
    }

    /** Returns the log. */
    public ChangeLog log() {
        return log;
    }

    /** Returns which segments there are. */
    public LogLayout layout() {
        return layout;
    }

    /** Returns the verified backups, oldest first. */
    public List<CatalogueEntry> backups() {
        return backups;
    }

    /** Fails if a newer release wrote one of the segments that were read. */
    void requireKnownFormat() throws LogException {
        readable.requireKnownFormat();
    }

    /** Returns the unbroken parts of the log, oldest first, with or without a backup. */
    public List<SegmentRun> runs() throws IOException {
        return readable.runs();
    }

    /** Returns what can be restored. */
    public RestoreWindow window() throws IOException {
        return aroundDamage(() -> {
            List<RestorableRun> parts = restorable();
            return new RestoreWindow(
                    parts.stream().map(RestorableRun::range).toList(),
                    gaps(parts),
                    SegmentSpan.count(layout.spans()),
                    layout.bytes(),
                    uncheckedBefore(parts));
        });
    }

    /** Returns the time of the first base whose changes were all listed, or else one after the last range. */
    private Optional<Instant> uncheckedBefore(List<RestorableRun> parts) throws IOException {
        List<SegmentId> presumed = layout.presumed();
        if (presumed.isEmpty() || parts.isEmpty()) {
            return Optional.empty();
        }
        SegmentId listed = presumed.getLast().folder(1);
        for (RestorableRun part : parts) {
            if (part.run().first().id().compareTo(listed) >= 0) {
                return Optional.of(part.range().from());
            }
            if (part.run().segments().contains(listed)) {
                SegmentHeader first = readable.header(listed);
                for (CatalogueEntry base : part.bases()) {
                    if (revision(base) >= first.afterRevision() && base.time().isAfter(first.start())) {
                        return Optional.of(Collections.max(
                                List.of(range(part.run(), base).from(), RestoreWindow.roundUp(first.start()))));
                    }
                }
            }
        }
        return Optional.of(parts.getLast().range().to().plusSeconds(1));
    }

    /** Returns what each timeline shows of its etcd, by name and oldest first. */
    public Map<String, Observation> timelines() throws IOException {
        var firsts = new HashMap<String, SegmentHeader>();
        var timelines = new TreeMap<String, Observation>();
        for (SegmentRun run : runs()) {
            String name = run.first().id().timeline();
            timelines.put(name, observe(firsts.computeIfAbsent(name, _ -> run.first()), run.last()));
        }
        return timelines;
    }

    private Observation observe(SegmentHeader first, SegmentHeader last) {
        String directory = log.directory().value();
        return new Observation(
                "timeline " + first.id().timeline() + (directory.isEmpty() ? "" : " of " + directory),
                directory,
                "",
                first.clusterId(),
                first.start(),
                last.end(),
                first.afterRevision(),
                last.lastRevision());
    }

    /** Returns the gap after the last restorable change, if more was recorded. */
    public Optional<Gap> lostEnd() throws IOException {
        return hasLostEnd(restorable()) ? Optional.of(window().gaps().getLast()) : Optional.empty();
    }

    private boolean hasLostEnd(List<RestorableRun> parts) {
        return layout.last()
                .filter(last ->
                        parts.isEmpty() || !parts.getLast().run().last().id().equals(last))
                .isPresent();
    }

    /** Returns the runs that have a backup, oldest first. */
    public List<RestorableRun> restorable() throws IOException {
        if (matchedRuns.equals(runs())) {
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
            matchedRuns = runs;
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
            Instant end = RestoreWindow.roundUp(time(layout.last().orElseThrow(), SegmentHeader::end));
            gaps.add(
                    parts.isEmpty()
                            ? new Gap(
                                    RestoreWindow.roundUp(
                                            time(layout.spans().getFirst().first(), SegmentHeader::start)),
                                    end,
                                    runs.isEmpty()
                                            ? cause(readable.damaged()
                                                    .firstEntry()
                                                    .getValue())
                                            : NO_BASE)
                            : gapAfter(parts.getLast(), end, runs));
        }
        return gaps;
    }

    private Instant time(SegmentId segment, Function<SegmentHeader, Instant> field) throws IOException {
        return readable.damaged().containsKey(segment)
                ? log.find(segment).map(each -> each.object().lastModified()).orElse(layout.modified())
                : field.apply(readable.header(segment));
    }

    private Gap gapAfter(RestorableRun part, Instant end, List<SegmentRun> runs) {
        SegmentId last = part.run().last().id();
        Optional<SegmentHeader> next = runs.stream()
                .map(SegmentRun::first)
                .filter(header -> header.id().compareTo(last) > 0)
                .findFirst();
        String cause = Optional.ofNullable(readable.damaged().higherEntry(last))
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
        return damage.reason() == LogException.Reason.LATER_FORMAT
                ? String.valueOf(damage.getMessage())
                : damage.damage().orElseThrow().explanation();
    }

    /** Repeats a search without the damaged segment that it met, so that damage costs only the times that depend on it. */
    public <T> T aroundDamage(Search<T> search) throws IOException {
        return readable.aroundDamage(search);
    }

    static Manifest manifest(CatalogueEntry backup) {
        return backup.state().readManifest().orElseThrow();
    }

    static long revision(CatalogueEntry backup) {
        return manifest(backup).snapshot().bootRevision();
    }
}
