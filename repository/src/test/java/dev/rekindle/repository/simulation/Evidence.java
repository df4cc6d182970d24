package dev.rekindle.repository.simulation;

import dev.rekindle.repository.simulation.Item.Condition;
import dev.rekindle.repository.simulation.Model.Life;
import dev.rekindle.repository.simulation.Model.Moment;
import dev.rekindle.repository.simulation.Model.Origin;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** What the items of a store can restore, and what they reveal. The product is held to no more than this. */
final class Evidence {
    /** A moment that an item shows. */
    record Point(Item item, Moment moment) {
        Life life() {
            return item.life();
        }

        long revision() {
            return moment.state().revision();
        }

        long time() {
            return moment.time();
        }

        long clock() {
            return moment.clock();
        }
    }

    /** Valid segments without a hole, from a valid backup that was taken while they were recorded. */
    record Range(Point from, Point to) {
        boolean covers(Question question) {
            long value = question.value();
            return question.kind() == Question.Kind.TIME
                    ? from.clock() <= value && value <= to.clock()
                    : from.revision() <= value && value <= to.revision();
        }
    }

    final List<Item> items;
    final List<Range> ranges = new ArrayList<>();

    /** In true order. */
    final List<Point> restorable = new ArrayList<>();

    /** What trusted manifests and headers show, in true order. */
    final List<Point> seen = new ArrayList<>();

    private final List<Item> records;

    Evidence(List<Item> items) {
        this.items = items;
        this.records =
                items.stream().filter(item -> item.isRecord() && item.isValid()).toList();
        var timelines = new TreeMap<String, List<Item>>();
        for (Item item : items) {
            if (!item.isRecord() && item.condition() != Condition.UNTRUSTED) {
                seen.addAll(points(item));
            }
            if (item.isValid() && item.isBackup()) {
                restorable.addAll(points(item));
            } else if (item.isValid() && item.isSegment()) {
                timelines
                        .computeIfAbsent(item.directory() + item.name(), _ -> new ArrayList<>())
                        .add(item);
            }
        }
        for (List<Item> timeline : timelines.values()) {
            timeline.sort(Comparator.comparingLong(Item::sequence));
            var run = new ArrayList<Point>();
            for (Item segment : timeline) {
                if (!run.isEmpty() && run.getLast().item().sequence() + 1 != segment.sequence()) {
                    addRun(run);
                    run.clear();
                }
                run.addAll(points(segment));
            }
            addRun(run);
        }
        seen.sort(Comparator.comparingLong(Point::time));
        restorable.sort(Comparator.comparingLong(Point::time));
    }

    private static List<Point> points(Item item) {
        return item.moments().stream().map(moment -> new Point(item, moment)).toList();
    }

    private void addRun(List<Point> run) {
        Point first = run.getFirst();
        Point last = run.getLast();
        long base = restorable.stream()
                .filter(each -> each.item().isBackup() && each.life().equals(first.life()))
                .filter(each -> each.item().directory().equals(first.item().directory()))
                .filter(each -> precedes(first, each) && precedes(each, last))
                .mapToLong(Point::revision)
                .min()
                .orElse(Long.MAX_VALUE);
        List<Point> reached =
                run.stream().filter(each -> each.revision() >= base).toList();
        if (!reached.isEmpty()) {
            restorable.addAll(reached);
            ranges.add(new Range(reached.getFirst(), last));
        }
    }

    private static boolean precedes(Point one, Point other) {
        return one.time() < other.time() && one.clock() < other.clock();
    }

    /** Returns whether a step of the clock has put stored times out of order. Nothing else orders two lives. */
    boolean isOutOfOrder() {
        List<Moment> all = Stream.concat(
                        seen.stream().map(Point::moment), records.stream().map(Item::first))
                .distinct()
                .sorted(Comparator.comparingLong(Moment::time))
                .toList();
        for (int i = 1; i < all.size(); i++) {
            // A backup takes a second.
            if (all.get(i).clock() - all.get(i - 1).clock()
                    < Math.min(2, all.get(i).time() - all.get(i - 1).time())) {
                return true;
            }
        }
        return false;
    }

    boolean hasSeveralTimelinesAt(long revision) {
        var timelines = new HashMap<String, String>();
        return items.stream()
                .filter(item -> item.isSegment()
                        && item.first().state().revision() <= revision
                        && revision <= item.end().revision())
                .anyMatch(item -> !timelines
                        .computeIfAbsent(item.directory(), _ -> item.name())
                        .equals(item.name()));
    }

    boolean isKnownUndone(Life life) {
        return records.stream()
                .anyMatch(each -> each.type() == Item.Type.UNDONE && each.life().equals(life));
    }

    /** Returns when a record last declared a point's life intended, up to that point. */
    OptionalLong intendedSince(Point point) {
        return records.stream()
                .filter(each -> each.type() != Item.Type.UNDONE && each.life().equals(point.life()))
                .mapToLong(each -> each.first().time())
                .filter(time -> time <= point.time())
                .max();
    }

    /** Returns what is seen of other lives, unless they are known to be undone. */
    Stream<Point> others(Life life) {
        return seen.stream().filter(each -> !each.life().equals(life) && !isKnownUndone(each.life()));
    }

    /**
     * Returns the last point before a life, if it shows that the life is a new one. An etcd that keeps its cluster ID and overtakes
     * the old revision unobserved looks like the old one.
     */
    Optional<Point> visiblePredecessor(Life life) {
        Point first = seen.stream()
                .filter(each -> each.life().equals(life))
                .findFirst()
                .orElseThrow();
        return others(life)
                .filter(each -> each.time() < first.time())
                .max(Comparator.comparingLong(Point::time))
                .filter(last -> !last.life().clusterId().equals(life.clusterId()) || last.revision() > first.revision())
                .filter(last -> !inheritsRecord(first));
    }

    /** An undo that leaves no record, keeps the cluster ID and loses no revision looks as if the restored etcd went on. */
    boolean continuesRestore(Point point) {
        return records.stream()
                .filter(each -> each.type() != Item.Type.UNDONE
                        && each.life().number() > point.life().number()
                        && each.first().time() < point.time())
                .anyMatch(each -> each.life().clusterId().equals(point.life().clusterId())
                        && each.end().revision() <= point.revision());
    }

    /** A record names a cluster ID and a revision. If nothing else is left of its life, it fits a later one with both. */
    private boolean inheritsRecord(Point first) {
        return records.stream()
                .filter(each ->
                        !each.life().equals(first.life()) && each.first().time() < first.time())
                .filter(each -> each.life().clusterId().equals(first.life().clusterId()))
                .filter(each -> each.end().revision() <= first.revision())
                .anyMatch(each -> seen.stream()
                        .noneMatch(own -> own.life().equals(each.life())
                                && own.time() >= each.first().time()));
    }

    /** Returns whether no other life competes with a point: all earlier ones are explained by a record, or were overtaken. */
    boolean isBeyondDoubt(Point point, Question question) {
        long since = intendedSince(point).orElse(Long.MIN_VALUE);
        List<Point> own =
                seen.stream().filter(each -> each.life().equals(point.life())).toList();
        Point first = own.getFirst();
        long until = question.isPoint() ? own.getLast().time() : point.time();
        boolean newCluster = others(point.life())
                .noneMatch(each -> each.life().clusterId().equals(point.life().clusterId()));
        Set<String> begun = seen.stream()
                .filter(each -> each.time() <= until)
                .map(each -> each.item().name())
                .collect(Collectors.toSet());
        return others(point.life())
                .filter(each -> each.time() >= since)
                .filter(each ->
                        begun.contains(each.item().name()) || each.life().origin() == Origin.SECOND)
                .allMatch(each -> newCluster && each.time() < first.time() && each.revision() <= first.revision());
    }
}
