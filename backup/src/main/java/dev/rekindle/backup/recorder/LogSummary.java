package dev.rekindle.backup.recorder;

import dev.rekindle.backup.recorder.RecorderState.Part;
import dev.rekindle.repository.log.LogIndex;
import dev.rekindle.repository.log.RestorableRun;
import dev.rekindle.repository.log.RestoreWindow;
import dev.rekindle.repository.log.RestoreWindow.Range;
import dev.rekindle.repository.log.SegmentHeader;
import dev.rekindle.repository.log.SegmentId;
import dev.rekindle.repository.log.TimeMark;
import java.io.IOException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** What the store holds, known from the last listing and the segments stored since. Thread-safe. */
final class LogSummary {
    /** Bounds the memory while the store can be written but not listed. */
    private static final int MAX_UNLISTED = 1000;

    private record Added(SegmentHeader header, long size) {}

    private final MinuteCounts activity = new MinuteCounts();
    /** The segments that no listing has confirmed yet. */
    private final List<Added> unlisted = new ArrayList<>();
    /** The last segment of the newest range. */
    private Optional<SegmentId> restorableEnd = Optional.empty();

    private RestoreWindow window = RestoreWindow.EMPTY;
    private Optional<SegmentHeader> last = Optional.empty();
    private Optional<Instant> safeUntil = Optional.empty();
    private long checkpoint;

    /** Returns the sizes of the segments that the next listing must show. */
    synchronized Map<SegmentId, Long> unlistedSizes() {
        return unlisted.stream()
                .collect(Collectors.toMap(added -> added.header().id(), Added::size, (_, b) -> b));
    }

    /** Takes over a listing, which began after these segments were stored. Returns the ranges that the store has lost a part of. */
    List<Range> listed(LogIndex index, Set<SegmentId> expected, Instant since) throws IOException {
        RestoreWindow listed = index.window();
        List<RestorableRun> parts = index.restorable();
        synchronized (this) {
            RestoreWindow before = window;
            window = listed;
            restorableEnd = parts.reversed().stream()
                    .findFirst()
                    .map(part -> part.run().last().id());
            unlisted.removeIf(added -> expected.contains(added.header().id()));
            unlisted.stream()
                    .filter(added -> !index.layout().contains(added.header().id()))
                    .forEach(this::add);
            return before.ranges().stream()
                    .filter(range -> range.to().isAfter(since)
                            && window.ranges().stream().noneMatch(now -> covers(now, range, since)))
                    .toList();
        }
    }

    private static boolean covers(Range now, Range before, Instant since) {
        return now.timeline().equals(before.timeline())
                && (now.firstRevision() <= before.firstRevision() || !now.from().isAfter(since))
                && now.lastRevision() >= before.lastRevision();
    }

    synchronized void stored(SegmentHeader header, long size) {
        var added = new Added(header.withLeases(List.of()), size);
        // A listing may have been faster.
        if (restorableEnd.filter(end -> end.compareTo(header.id()) == 0).isEmpty()) {
            add(added);
        }
        unlisted.add(added);
        unlisted.subList(0, Math.max(0, unlisted.size() - MAX_UNLISTED)).clear();
        continueFrom(header);
        count(header);
    }

    private void add(Added added) {
        window = window.withStored(added.size());
        if (restorableEnd.map(SegmentId::next).equals(Optional.of(added.header().id()))) {
            window = window.extendedBy(added.header());
            restorableEnd = Optional.of(added.header().id());
        }
    }

    synchronized void continueFrom(SegmentHeader header) {
        if (!timeline().equals(header.id().timeline())) {
            checkpoint = 0;
            safeUntil = Optional.empty();
        }
        last = Optional.of(header);
        marked(timeline(), header.marks().getLast());
    }

    synchronized void marked(String timeline, TimeMark mark) {
        if (timeline().equals(timeline) && mark.revision() <= last.orElseThrow().lastRevision()) {
            safeUntil = Optional.of(safeUntil.filter(mark.sent()::isBefore).orElse(mark.sent()));
        }
    }

    /** Counts the changes and checkpoints of a segment. */
    synchronized void count(SegmentHeader header) {
        activity.add(header.marks());
        if (timeline().equals(header.id().timeline())) {
            header.checkpoints().forEach(hash -> checkpoint = Math.max(checkpoint, hash.revision()));
        }
    }

    synchronized Optional<SegmentHeader> last() {
        return last;
    }

    /** Returns the timeline of the last segment, or an empty string. */
    synchronized String timeline() {
        return last.map(header -> header.id().timeline()).orElse("");
    }

    synchronized boolean hasBase() {
        return window.last()
                .filter(range -> range.timeline().equals(timeline())
                        && range.lastRevision() >= last.orElseThrow().lastRevision()
                        && !range.to().isBefore(last.orElseThrow().end()))
                .isPresent();
    }

    synchronized LogStatus status(RecorderState state) {
        boolean based = hasBase() && timeline().equals(state.timeline);
        boolean recording = state.watching
                && based
                && !state.fenced
                && Stream.of(Part.THREAD, Part.STORE, Part.WATCH).noneMatch(state::isFailing);
        String waiting = state.fenced
                ? "another recorder writes to this log"
                : state.watching
                        ? "waiting for a full backup, without which changes cannot be restored"
                        : "not connected to etcd";
        return new LogStatus(
                recording,
                state.problem().or(() -> recording ? Optional.empty() : Optional.of(waiting)),
                safeUntil,
                window,
                checkpoint > 0 ? OptionalLong.of(checkpoint) : OptionalLong.empty(),
                activity.within(window));
    }
}
