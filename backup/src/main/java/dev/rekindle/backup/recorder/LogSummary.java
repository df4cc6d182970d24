package dev.rekindle.backup.recorder;

import dev.rekindle.backup.recorder.RecorderState.Part;
import dev.rekindle.repository.log.ChangeLog;
import dev.rekindle.repository.log.LogIndex;
import dev.rekindle.repository.log.RestoreWindow;
import dev.rekindle.repository.log.SegmentHeader;
import dev.rekindle.repository.log.TimeMark;
import java.io.IOException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.stream.Stream;

/** What the store holds, known from the last listing and the segments stored since. Thread-safe. */
final class LogSummary {
    private record Added(SegmentHeader header, long size) {}

    private final MinuteCounts activity = new MinuteCounts();
    private final List<Added> whileListing = new ArrayList<>();
    private boolean listing;
    private RestoreWindow window = RestoreWindow.EMPTY;
    private Optional<SegmentHeader> last = Optional.empty();
    private Optional<Instant> safeUntil = Optional.empty();
    private long checkpoint;

    /** Lists the log without holding up uploads. Only one thread may call it at a time. */
    LogIndex list(ChangeLog log) throws IOException {
        setListing(true);
        try {
            LogIndex index = LogIndex.read(log);
            RestoreWindow listed = index.window();
            synchronized (this) {
                window = listed;
                for (Added added : whileListing) {
                    if (index.segments().isEmpty()
                            || added.header()
                                            .id()
                                            .compareTo(
                                                    index.segments().getLast().id())
                                    > 0) {
                        window = window.with(added.header(), added.size());
                    }
                }
            }
            return index;
        } finally {
            setListing(false);
        }
    }

    private synchronized void setListing(boolean active) {
        listing = active;
        whileListing.clear();
    }

    synchronized void stored(SegmentHeader header, long size) {
        window = window.with(header, size);
        if (listing) {
            whileListing.add(new Added(header, size));
        }
        continueFrom(header);
        count(header);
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
        String waiting = state.watching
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
