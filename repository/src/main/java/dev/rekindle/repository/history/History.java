package dev.rekindle.repository.history;

import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.BiConsumer;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Tells restores, undos, lost data and other etcds apart (docs/explanation/selection.md). Pure and immutable. */
public final class History {
    /** Half of a restore's usual bump. Writes between two backups do not come near it. */
    private static final long MIN_BUMP = 500_000_000;

    private static final String BEFORE_REGRESSION =
            "the last backup before etcd restarted empty or was restored to an earlier state";

    /** An unbroken life of one etcd, in which a revision names one state. The observations are oldest first. */
    public record Line(List<Observation> observations, List<HistoryRecord> records, boolean undone) {}

    private final List<Observation> oldestFirst;
    private final List<Observation> notUndone;
    private final Map<String, HistoryRecord> undos = new HashMap<>();

    /** The first observation after each restore or acceptance. What came before it raises no doubt. */
    private final Map<HistoryRecord, Observation> intended = new LinkedHashMap<>();

    private final Map<String, Integer> lineByName = new HashMap<>();

    /** Ignores the records of clusters that were never observed. */
    public History(Collection<Observation> observations, Collection<HistoryRecord> records) {
        oldestFirst = observations.stream()
                .sorted(Comparator.comparing(Observation::from).thenComparing(Observation::name))
                .toList();
        records.stream().sorted(Comparator.comparing(HistoryRecord::time)).forEach(this::apply);
        notUndone = oldestFirst.stream().filter(one -> !isUndone(one)).toList();
        numberLines();
    }

    private void apply(HistoryRecord record) {
        if (record.kind() == HistoryRecord.Kind.UNDONE) {
            undos.put(record.clusterId(), record);
            return;
        }
        if (record.kind() == HistoryRecord.Kind.ACCEPTED) {
            undos.remove(record.clusterId());
        }
        oldestFirst.stream()
                .filter(one -> one.clusterId().equals(record.clusterId()))
                .map(one -> isAcceptedWithin(record, one) ? one.at(record.time(), record.revision()) : one)
                .filter(one -> record.uniqueClusterId() || !one.from().isBefore(record.time()))
                .findFirst()
                .filter(first -> first.firstRevision() >= record.revision())
                .ifPresent(first -> intended.put(record, first));
    }

    /** A timeline carries an acceptance on when the accepted backup is gone. */
    private static boolean isAcceptedWithin(HistoryRecord record, Observation one) {
        return record.kind() == HistoryRecord.Kind.ACCEPTED
                && one.from().isBefore(record.time())
                && one.to().isAfter(record.time())
                && one.firstRevision() <= record.revision()
                && record.revision() <= one.lastRevision();
    }

    private void numberLines() {
        Set<Observation> restored = firstAfter(HistoryRecord.Kind.RESTORED);
        var current = new HashMap<String, TreeMap<Instant, Observation>>();
        for (Observation one : oldestFirst) {
            var byEnd = current.computeIfAbsent(one.clusterId(), _ -> new TreeMap<>());
            var before = byEnd.lowerEntry(one.from());
            if (restored.contains(one) || (before != null && one.wentBackFrom(before.getValue()))) {
                byEnd.clear();
            }
            lineByName.put(
                    one.name(),
                    byEnd.isEmpty()
                            ? lineByName.size()
                            : lineOf(byEnd.firstEntry().getValue()));
            byEnd.put(one.to(), one);
        }
    }

    private Set<Observation> firstAfter(HistoryRecord.Kind kind) {
        return intended.entrySet().stream()
                .filter(each -> each.getKey().kind() == kind)
                .map(Map.Entry::getValue)
                .collect(Collectors.toSet());
    }

    private int lineOf(Observation one) {
        return Objects.requireNonNull(lineByName.get(one.name()), one.name());
    }

    /** Returns the lines, oldest first. */
    public List<Line> lines() {
        return oldestFirst.stream()
                .collect(Collectors.groupingBy(this::lineOf, TreeMap::new, Collectors.toList()))
                .values()
                .stream()
                .map(line -> new Line(line, recordsOf(line.getFirst()), isUndone(line.getFirst())))
                .toList();
    }

    private List<HistoryRecord> recordsOf(Observation line) {
        return Stream.concat(
                        intended.entrySet().stream()
                                .filter(each -> isSameLine(each.getValue(), line))
                                .map(Map.Entry::getKey),
                        Stream.ofNullable(undos.get(line.clusterId())))
                .toList();
    }

    public boolean isSameLine(Observation one, Observation other) {
        return lineOf(one) == lineOf(other);
    }

    /** Returns whether a state is from a restore that was undone. */
    public boolean isUndone(Observation one) {
        return undos.containsKey(one.clusterId());
    }

    /** Returns whether a cluster served after its undo, as when only a minority of its members was undone. */
    public boolean outlivesUndo(Observation one) {
        HistoryRecord undo = undos.get(one.clusterId());
        return undo != null && one.from().isAfter(undo.time().plus(Observation.CLOCK_TOLERANCE));
    }

    /** Returns the highest revision that clients may have seen. */
    public long highestRevision() {
        return oldestFirst.stream().mapToLong(Observation::lastRevision).max().orElse(0);
    }

    /**
     * Judges a state by what came before it, and returns the gravest doubt.
     *
     * @param oneEtcd whether all observations are known to be of one etcd
     */
    public Optional<Doubt> doubt(Observation state, boolean oneEtcd) {
        List<Observation> past = relevantTo(state)
                .filter(one -> !one.from().isAfter(state.from()))
                .toList();
        Observation first =
                past.stream().filter(state::isSameCluster).findFirst().orElse(state);
        return last(past, one -> !oneEtcd && !one.isSameCluster(state) && one.outlastsStartOf(first))
                .map(other -> new Doubt(Doubt.Kind.TWO_ETCDS, state, other))
                .or(() -> last(past, state::wentBackFrom).map(other -> new Doubt(Doubt.Kind.WENT_BACK, state, other)))
                .or(() -> breaks(past, first).stream().min(Comparator.comparing(Doubt::kind)));
    }

    /** Returns another etcd that was known at a moment of a timeline, and was seen while that timeline was recorded. */
    public Optional<Doubt> overlap(Observation timeline, Observation moment) {
        List<Observation> others =
                relevantTo(moment).filter(one -> !one.isSameCluster(moment)).toList();
        Set<String> known = others.stream()
                .filter(one -> !one.from().isAfter(moment.from()))
                .map(Observation::clusterId)
                .collect(Collectors.toSet());
        return last(
                        others,
                        one -> known.contains(one.clusterId())
                                && one.outlastsStartOf(timeline)
                                && timeline.outlastsStartOf(one))
                .map(other -> new Doubt(Doubt.Kind.TWO_ETCDS, moment, other));
    }

    private Stream<Observation> relevantTo(Observation state) {
        Optional<Observation> start = intended.values().stream()
                .filter(one -> one.isSameCluster(state) && !one.from().isAfter(state.from()))
                .max(Comparator.comparing(Observation::from));
        return notUndone.stream()
                .filter(one -> start.isEmpty() || one.equals(start.get()) || one.clearlyOutlastsStartOf(start.get()));
    }

    /** Returns where the cluster that began with {@code first} did not continue what came before, oldest first. */
    private static List<Doubt> breaks(List<Observation> past, Observation first) {
        var breaks = new ArrayList<Doubt>();
        var byEnd = new TreeMap<Instant, Observation>();
        for (Observation one : past) {
            var ended = byEnd.lowerEntry(one.from());
            var previous = ended == null ? byEnd.firstEntry() : ended;
            byEnd.put(one.to(), one);
            if (previous == null || !one.isSameCluster(first)) {
                continue;
            }
            Observation before = previous.getValue();
            if (one.wentBackFrom(before)) {
                boolean emptied = one.isFarBelow(before) && !first.from().isAfter(before.from());
                breaks.add(new Doubt(emptied ? Doubt.Kind.WENT_BACK : Doubt.Kind.CAUGHT_UP, one, before));
            } else if (!one.isSameCluster(before)) {
                breaks.add(new Doubt(Doubt.Kind.NEW_CLUSTER, one, before));
            } else if (one.firstRevision() - before.lastRevision() >= MIN_BUMP) {
                breaks.clear();
            }
        }
        return breaks;
    }

    private static Optional<Observation> last(Collection<Observation> some, Predicate<Observation> test) {
        return some.stream().filter(test).max(Comparator.comparing(Observation::to));
    }

    /** Returns the two clusters that alternated most recently, apart from those that known restores created. */
    public Optional<Doubt> alternation() {
        Set<String> restored = intended.keySet().stream()
                .filter(HistoryRecord::uniqueClusterId)
                .map(HistoryRecord::clusterId)
                .collect(Collectors.toSet());
        var newest = new HashMap<String, Observation>();
        String later = "";
        for (Observation one : sinceAcceptance().reversed()) {
            if (!restored.contains(one.clusterId())) {
                Observation seen = newest.putIfAbsent(one.clusterId(), one);
                if (seen != null && !one.clusterId().equals(later)) {
                    return Optional.of(new Doubt(Doubt.Kind.TWO_ETCDS, seen, newest.getOrDefault(later, one)));
                }
                later = one.clusterId();
            }
        }
        return Optional.empty();
    }

    private List<Observation> sinceAcceptance() {
        Instant start = last(firstAfter(HistoryRecord.Kind.ACCEPTED), one -> !isUndone(one))
                .map(Observation::from)
                .orElse(Instant.MIN);
        return notUndone.stream().filter(one -> !one.from().isBefore(start)).toList();
    }

    /** Names each backup that may be the last good one, or is the evidence for a doubt, with the reason to keep it. */
    public void forEachNeeded(BiConsumer<Observation, String> keep) {
        List<Observation> backups = sinceAcceptance();
        if (backups.isEmpty()) {
            return;
        }
        Observation newest = backups.getLast();
        if (isUndone(oldestFirst.getLast())) {
            keep.accept(newest, "the last backup before a restore that was undone");
        }
        keepBeforeRegressions(backups, keep);
        for (var last = Optional.of(newest); last.isPresent(); ) {
            last = keepAroundBreaks(last.get(), keep);
        }
        if (alternation().isPresent()) {
            for (int i = 1; i < backups.size(); i++) {
                if (!backups.get(i - 1).isSameCluster(backups.get(i))) {
                    keep.accept(backups.get(i - 1), beforeSwitch(backups.get(i - 1)));
                }
            }
            backups.stream()
                    .collect(Collectors.groupingBy(Observation::clusterId))
                    .values()
                    .forEach(own -> keepBeforeRegressions(own, keep));
        }
    }

    /** Returns the last backup of the cluster before, which may be in doubt too, unless a record or a bump shows a restore. */
    private Optional<Observation> keepAroundBreaks(Observation newest, BiConsumer<Observation, String> keep) {
        List<Observation> past = relevantTo(newest)
                .filter(one -> !one.from().isAfter(newest.from()))
                .toList();
        List<Doubt> breaks = breaks(
                past, past.stream().filter(newest::isSameCluster).findFirst().orElse(newest));
        for (Doubt doubt : breaks) {
            if (doubt.kind() == Doubt.Kind.NEW_CLUSTER) {
                keep.accept(doubt.other(), beforeSwitch(doubt.other()));
            } else {
                keep.accept(doubt.other(), BEFORE_REGRESSION);
                // One backup below the old revision has to stay, or the doubt would vanish with it.
                last(
                                past,
                                one -> isSameLine(one, doubt.subject())
                                        && one.wentBackFrom(doubt.other())
                                        && (!doubt.needsChoice() || one.isFarBelow(doubt.other())))
                        .ifPresent(evidence -> keep.accept(evidence, "shows that etcd's revision went back"));
            }
        }
        return breaks.stream()
                .findFirst()
                .filter(first -> first.subject().firstRevision() - first.other().lastRevision() < MIN_BUMP)
                .map(Doubt::other)
                .filter(before -> !before.isSameCluster(newest) && before.from().isBefore(newest.from()));
    }

    private static String beforeSwitch(Observation backup) {
        return "the last backup of cluster " + backup.clusterId() + " before a switch to another cluster";
    }

    /** The highest revision alone is not enough: restores bump revisions, so a long-deleted etcd may have a higher one. */
    private static void keepBeforeRegressions(List<Observation> backups, BiConsumer<Observation, String> keep) {
        Observation later = backups.getLast();
        for (Observation one : backups.reversed()) {
            if (later.wentBackFrom(one)) {
                keep.accept(one, BEFORE_REGRESSION);
                later = one;
            }
        }
    }
}
