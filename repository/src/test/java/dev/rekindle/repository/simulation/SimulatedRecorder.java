package dev.rekindle.repository.simulation;

import static dev.rekindle.repository.simulation.SimulatedStore.instant;

import com.google.protobuf.ByteString;
import dev.rekindle.repository.encoding.ObjectEncoding;
import dev.rekindle.repository.log.Change;
import dev.rekindle.repository.log.LoggedRevision;
import dev.rekindle.repository.log.SegmentFile;
import dev.rekindle.repository.log.SegmentHeader;
import dev.rekindle.repository.log.SegmentId;
import dev.rekindle.repository.log.StoredSegment;
import dev.rekindle.repository.log.TimeMark;
import dev.rekindle.repository.simulation.Item.Condition;
import dev.rekindle.repository.simulation.Model.Moment;
import dev.rekindle.repository.simulation.Model.State;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;

/** Writes the segments that a recorder would, and ends a timeline for the same reasons. */
final class SimulatedRecorder {
    private static final long MAX_CLOCK_STEP = 60;

    final String directory;
    final boolean ofSecond;
    private final Model model;
    private final SimulatedStore store;

    /** Every segment that a recorder has written to the directory. */
    private final NavigableMap<SegmentId, StoredSegment> sealed;

    private final List<Moment> marks = new ArrayList<>();
    private Optional<Item> last;

    SimulatedRecorder(
            Model model,
            SimulatedStore store,
            String directory,
            boolean ofSecond,
            NavigableMap<SegmentId, StoredSegment> sealed) {
        this.model = model;
        this.store = store;
        this.directory = directory;
        this.ofSecond = ofSecond;
        this.sealed = sealed;
        this.last = store.items(directory).stream()
                .filter(Item::isSegment)
                .max(Comparator.comparing(SimulatedRecorder::idOf))
                .filter(item -> item.condition() != Condition.UNTRUSTED && !model.isCompacted(item.end()))
                .filter(item -> idOf(item).equals(sealed.lastKey()));
        last.ifPresent(item -> marks.add(item.last()));
    }

    private static SegmentId idOf(Item segment) {
        return new SegmentId(segment.name(), segment.sequence());
    }

    /** Notes etcd's revision, unless the clock repeats itself. */
    void mark(long time) {
        Moment now = model.moment(time, ofSecond);
        if (!marks.isEmpty()
                && (!marks.getLast().state().life().equals(now.state().life())
                        || now.clock() + MAX_CLOCK_STEP < marks.getLast().clock())) {
            last = Optional.empty();
            marks.clear();
        }
        if (marks.isEmpty() || now.clock() > marks.getLast().clock()) {
            if (marks.size() > 1
                    && marks.get(marks.size() - 2).state().revision()
                            == now.state().revision()) {
                marks.removeLast();
            }
            marks.add(now);
        }
    }

    boolean startsTimeline() {
        return last.isEmpty();
    }

    void seal() throws IOException {
        State end = model.current(ofSecond);
        State start = last.map(Item::end).orElse(marks.getFirst().state());
        var revisions = new ArrayList<LoggedRevision>();
        State before = start;
        for (State state :
                model.statesOf(end.life()).tailMap(start.revision(), false).values()) {
            String row = Rows.between(before.keys(), state.keys());
            revisions.add(new LoggedRevision(
                    state.revision(), List.of(new Change(row.endsWith("="), ByteString.copyFromUtf8(row)))));
            before = state;
        }
        SegmentId id = last.map(item -> idOf(item).next())
                .orElseGet(() -> SegmentId.first(
                        instant(marks.getFirst().clock()),
                        Optional.ofNullable(sealed.lastEntry()).map(Map.Entry::getKey)));
        var header = new SegmentHeader(
                id,
                last.map(item -> sealed.get(idOf(item))).map(StoredSegment::sha256),
                Optional.empty(),
                end.life().clusterId(),
                1,
                start.revision(),
                end.revision(),
                marks.stream()
                        .map(mark -> new TimeMark(
                                instant(mark.clock()),
                                instant(mark.clock()),
                                mark.state().revision(),
                                0,
                                0))
                        .toList(),
                List.of(),
                List.of(),
                List.of());
        SegmentFile file = SegmentFile.seal(header, revisions, ObjectEncoding.PLAIN, store.signing.signer());
        var item = new Item(
                Item.Type.SEGMENT, directory, id.timeline(), id.sequence(), List.copyOf(marks), end, Condition.VALID);
        store.append(file, item);
        sealed.put(id, file.stored());
        last = Optional.of(item);
        marks.subList(0, marks.size() - 1).clear();
    }
}
