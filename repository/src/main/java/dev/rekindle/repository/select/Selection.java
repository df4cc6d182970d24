package dev.rekindle.repository.select;

import dev.rekindle.objectstore.KeySyntax;
import dev.rekindle.objectstore.ObjectKey;
import dev.rekindle.repository.history.Doubt;
import dev.rekindle.repository.history.History;
import dev.rekindle.repository.history.Observation;
import dev.rekindle.repository.log.RestorePoint;
import dev.rekindle.repository.log.RestoreWindow;
import dev.rekindle.repository.select.RefusalException.Kind;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Decides which state to restore (docs/explanation/selection.md). It reads nothing, and every program uses it. */
public final class Selection {
    static final int MAX_NAMED = 8;

    private static final Comparator<Candidate> BY_TIME = Comparator.comparing(Candidate::time)
            .thenComparing(each -> each.source().name());

    /**
     * The selected state.
     *
     * @param warnings what was skipped or is in doubt; the user must see each
     * @param newerChanges describes a log that goes beyond a full backup
     */
    public record Result(Candidate candidate, List<String> warnings, Optional<String> newerChanges) {}

    private final Inventory inventory;
    private final History history;
    private final MissingPoint missing;
    private final Set<Rule> rules;
    private final List<String> warnings = new ArrayList<>();

    private Selection(Inventory inventory, Set<Rule> rules) {
        this.inventory = inventory;
        this.history = inventory.history();
        this.missing = new MissingPoint(inventory);
        this.rules = rules;
    }

    /** Selects a state, or refuses. */
    public static Result select(Inventory inventory, Selector selector, Set<Rule> rules) throws RefusalException {
        var selection = new Selection(inventory, rules);
        Candidate chosen = switch (selector) {
            case Selector.Named(ObjectKey key) ->
                selection.where(each -> each.selector().equals(selector)).stream()
                        .findFirst()
                        .orElseThrow(() -> new RefusalException(Kind.NOT_FOUND, key + " does not exist", List.of()));
            case Selector.Latest(Instant before) ->
                selection.latest(each -> each.isBackup() && each.source().to().isBefore(before), before);
            case Selector.At(RestorePoint.AtTime(Instant time)) -> selection.atTime(time);
            case Selector.At(RestorePoint.AtRevision point) -> selection.atRevision(point);
            case Selector.At(RestorePoint.AtEnd()) -> selection.atEnd();
        };
        return new Result(
                chosen,
                List.copyOf(selection.warnings),
                selector instanceof Selector.Latest ? selection.newerChanges(chosen) : Optional.empty());
    }

    private List<Candidate> where(Predicate<Candidate> test) {
        return inventory.candidates().stream()
                .filter(test)
                .sorted(BY_TIME.reversed())
                .toList();
    }

    /** Clocks tell the newest line. Within it revisions decide, which no clock can get wrong. */
    private Candidate newest(List<Candidate> newestFirst) {
        return newestFirst.stream()
                .takeWhile(each ->
                        history.isSameLine(each.source(), newestFirst.getFirst().source()))
                .max(Comparator.comparingLong(Candidate::revision)
                        .thenComparing(Candidate::covers)
                        .thenComparing(BY_TIME))
                .orElseThrow();
    }

    private boolean isUndone(Candidate candidate) {
        return history.isUndone(candidate.source());
    }

    private Candidate latest(Predicate<Candidate> eligible, Instant limit) throws RefusalException {
        List<Candidate> all = where(eligible);
        if (all.isEmpty()) {
            throw noBackup(limit);
        }
        List<Candidate> valid = all.stream().filter(each -> !isUndone(each)).toList();
        if (valid.isEmpty() || history.outlivesUndo(all.getFirst().state())) {
            throw undone(newest(all));
        }
        Candidate chosen = newest(valid);
        // A quiet etcd shows one state many times, and another etcd may have come in between.
        checkDoubt(doubt(valid.getFirst()), chosen, true);
        Stream<Inventory.Unusable> passed = all.stream()
                .filter(each ->
                        isUndone(each) || (each.isBackup() && chosen.isBackup() && each.revision() < chosen.revision()))
                .map(each -> new Inventory.Unusable(
                        each.source().name(),
                        each.time(),
                        isUndone(each) ? "it is from a restore that was undone" : "it has a lower revision",
                        false));
        warnSkipped(Stream.concat(inventory.unusable().stream(), passed), chosen, limit);
        return chosen;
    }

    private void warnSkipped(Stream<Inventory.Unusable> unusable, Candidate chosen, Instant limit) {
        // Without a trusted manifest, only the name tells a backup's time, and that has whole seconds.
        Instant second = chosen.time().truncatedTo(ChronoUnit.SECONDS);
        List<String> skipped = unusable.filter(each ->
                        !each.time().isBefore(chosen.time()) || each.time().equals(second))
                .filter(each -> each.time().isBefore(limit))
                .sorted(Comparator.comparing(Inventory.Unusable::time).reversed())
                .map(Inventory.Unusable::explanation)
                .distinct()
                .toList();
        skipped.stream().limit(MAX_NAMED).forEach(warnings::add);
        if (skipped.size() > MAX_NAMED) {
            warnings.add("skipped " + (skipped.size() - MAX_NAMED) + " more that are newer");
        }
    }

    private RefusalException noBackup(Instant limit) {
        Optional<Inventory.Unusable> unusable = inventory.unusable().stream()
                .filter(each -> each.time().isBefore(limit))
                .max(Comparator.comparing(Inventory.Unusable::suspect).thenComparing(Inventory.Unusable::time));
        return new RefusalException(
                unusable.filter(Inventory.Unusable::suspect).isPresent() ? Kind.ONLY_SUSPECTS : Kind.NO_BACKUP,
                inventory.location() + " contains no verified backup"
                        + (limit.equals(Instant.MAX) ? "" : " from before " + limit)
                        + unusable.map(one -> " (" + one.name() + ": " + one.reason() + ")")
                                .orElse(""),
                where(Candidate::isBackup).reversed().stream().limit(1).toList());
    }

    private Optional<String> newerChanges(Candidate chosen) {
        return inventory.logs().stream()
                .flatMap(log -> log.timelines().stream())
                .filter(timeline -> goesBeyond(timeline, chosen))
                .max(Comparator.comparing(Observation::to))
                .map(timeline -> "the change log has newer changes than this backup, up to revision "
                        + timeline.lastRevision() + " at " + RestoreWindow.roundUp(timeline.to())
                        + (history.isSameLine(timeline, chosen.source())
                                ? ""
                                : ", of an etcd that was restored, emptied or replaced since"));
    }

    private boolean goesBeyond(Observation timeline, Candidate chosen) {
        return history.isSameLine(timeline, chosen.source())
                ? timeline.lastRevision() > chosen.revision()
                : !history.isUndone(timeline) && timeline.to().isAfter(chosen.time());
    }

    private Candidate atEnd() throws RefusalException {
        if (where(Candidate::covers).isEmpty() && !rules.contains(Rule.FALL_BACK)) {
            throw new RefusalException(Kind.NOT_RECORDED, missing.noChanges(), around(Instant.MAX));
        }
        Candidate chosen = latest(_ -> true, Instant.MAX);
        for (Inventory.Log log : inventory.logs()) {
            boolean own = log.directory().equals(chosen.source().directory());
            Optional<RestoreWindow.Gap> lost = log.lostEnd()
                    .filter(gap -> gap.to().isAfter(chosen.time()) || (own && !chosen.isBackup()))
                    .filter(_ -> log.timelines().isEmpty()
                            || !history.isUndone(log.timelines().getLast()));
            if (lost.isPresent()) {
                String message = "the changes after " + lost.get().from() + (own ? "" : " in " + log.directory())
                        + " cannot be restored: " + lost.get().cause();
                if (own && !rules.contains(Rule.FALL_BACK)) {
                    throw new RefusalException(Kind.NOT_RECORDED, message, List.of(chosen));
                }
                warnings.add(message);
            }
        }
        if (chosen.isBackup()) {
            warnings.add((inventory.logs().isEmpty() ? missing.noChanges() : "no restorable change is newer")
                    + ", so the last full backup is used: " + chosen.describe());
        }
        return chosen;
    }

    private Candidate atTime(Instant time) throws RefusalException {
        List<Candidate> covering = where(Candidate::covers);
        if (covering.isEmpty()) {
            return beforeUnrecorded(time);
        }
        Candidate found = newest(covering);
        requireOneEtcdAt(time, covering, found);
        // A backup or another node's log may have seen more of a pause.
        Candidate chosen = found.moment().pause().isEmpty()
                ? found
                : newest(where(
                        each -> each.source().clusterId().equals(found.source().clusterId())
                                && each.revision() >= found.revision()
                                && each.revision() <= found.source().lastRevision()
                                && !each.state().to().isAfter(time)));
        found.moment()
                .pause()
                .map(pause -> chosen.equals(found) ? pause : earlier("the recording paused at " + time, chosen))
                .ifPresent(warnings::add);
        return checkPoint(chosen, doubt(chosen));
    }

    private void requireOneEtcdAt(Instant time, List<Candidate> covering, Candidate found) throws RefusalException {
        Optional<Doubt> overlap = history.overlap(found.source(), found.source().at(time, found.revision()));
        if (overlap.isPresent()) {
            throw refusal(overlap.get(), found);
        }
        requireOneHistory(
                covering,
                "contain " + time,
                each -> each.source().lastRevision() < found.source().firstRevision()
                        && each.source().directory().equals(found.source().directory()));
    }

    private Candidate beforeUnrecorded(Instant time) throws RefusalException {
        RefusalException refusal = missing.refuse(time, around(time));
        if (!rules.contains(Rule.FALL_BACK)) {
            throw refusal;
        }
        // etcd fixes a snapshot's content at its start. Users see whole seconds, and the time that they see selects its
        // backup.
        Candidate chosen = latest(
                each -> !(each.isBackup() ? each.time().truncatedTo(ChronoUnit.SECONDS) : each.time()).isAfter(time),
                time);
        warnings.add(earlier(String.valueOf(refusal.getMessage()), chosen));
        if (chosen.state().to().isAfter(time)) {
            warnings.add("that backup ran until " + chosen.source().to()
                    + ", so it may have writes from just after the time");
        }
        return chosen;
    }

    private static String earlier(String cause, Candidate chosen) {
        return cause + ", so the last " + (chosen.isBackup() ? "full backup" : "recorded state")
                + " up to that time is used: " + chosen.describe();
    }

    /** Returns the nearest states before and after a time. */
    private List<Candidate> around(Instant time) {
        List<Candidate> earlier = where(each -> !isUndone(each) && !each.time().isAfter(time));
        return Stream.concat(
                        earlier.isEmpty() ? Stream.empty() : Stream.of(newest(earlier)),
                        where(each -> !isUndone(each) && each.time().isAfter(time)).reversed().stream()
                                .limit(1))
                .toList();
    }

    private Candidate atRevision(RestorePoint.AtRevision point) throws RefusalException {
        List<Candidate> found = where(Candidate::covers);
        if (found.isEmpty() && point.timeline().isEmpty()) {
            found = where(each -> each.revision() == point.revision());
        }
        if (found.isEmpty()) {
            List<Candidate> logged = where(each -> !each.isBackup());
            throw new RefusalException(
                    Kind.NOT_RECORDED,
                    logged.isEmpty()
                            ? missing.noChanges()
                            : "revision " + point.revision()
                                    + point.timeline()
                                            .map(name -> " of timeline " + KeySyntax.quoted(name))
                                            .orElse("") + " cannot be restored: the log has "
                                    + MissingPoint.describeRanges(logged),
                    where(_ -> true).stream()
                            .min(Comparator.comparingLong(each -> Math.abs(each.revision() - point.revision())))
                            .stream()
                            .toList());
        }
        Candidate chosen = found.getFirst();
        // A restored etcd can repeat cluster ID and revisions, and only its recorder may have noticed.
        requireOneHistory(
                found,
                "have a revision " + point.revision(),
                each -> !each.isBackup()
                        && each.source().directory().equals(chosen.source().directory())
                        && !each.source().equals(chosen.source()));
        // A later backup of the same state may have been accepted.
        Candidate last = where(each ->
                        each.revision() == chosen.revision() && history.isSameLine(each.source(), chosen.source()))
                .getFirst();
        return point.timeline().isPresent()
                ? chosen
                : checkPoint(chosen, doubt(chosen).filter(_ -> doubt(last).isPresent()));
    }

    private void requireOneHistory(List<Candidate> found, String what, Predicate<Candidate> differs)
            throws RefusalException {
        if (found.stream()
                .anyMatch(differs.or(each ->
                        !history.isSameLine(each.source(), found.getFirst().source())))) {
            List<Candidate> named = found.stream().limit(MAX_NAMED).toList();
            throw new RefusalException(
                    Kind.SEVERAL_TIMELINES,
                    "several timelines " + what + ": "
                            + named.stream()
                                    .map(each -> each.source().name() + " (cluster "
                                            + each.source().clusterId() + ")")
                                    .collect(Collectors.joining(", ")),
                    named);
        }
    }

    /** The state is the one that was asked for, but its etcd may not be the one that the user has in mind. */
    private Candidate checkPoint(Candidate chosen, Optional<Doubt> doubt) throws RefusalException {
        boolean refuses = rules.contains(Rule.REFUSE_DOUBTFUL_POINT);
        if (!isUndone(chosen)) {
            checkDoubt(doubt, chosen, refuses);
        } else if (refuses) {
            throw undone(chosen);
        } else {
            warnings.add(describeUndone(chosen));
        }
        return chosen;
    }

    private RefusalException undone(Candidate chosen) {
        return new RefusalException(
                Kind.UNDONE,
                describeUndone(chosen),
                Stream.concat(around(chosen.time()).stream(), Stream.of(chosen)).toList());
    }

    private static String describeUndone(Candidate chosen) {
        return chosen.source().name() + " is from a restore that was undone or rolled back";
    }

    private Optional<Doubt> doubt(Candidate candidate) {
        return history.doubt(candidate.state(), rules.contains(Rule.ONE_ETCD));
    }

    private void checkDoubt(Optional<Doubt> doubt, Candidate chosen, boolean refuses) throws RefusalException {
        if (doubt.isPresent() && refuses && doubt.get().needsChoice()) {
            throw refusal(doubt.get(), chosen);
        }
        doubt.map(Doubt::explanation).ifPresent(warnings::add);
    }

    /** The state before a loss may itself follow a loss, so it offers each until one is beyond doubt. */
    private RefusalException refusal(Doubt doubt, Candidate refused) {
        var offered = new ArrayList<Candidate>();
        Optional<Doubt> next = Optional.of(doubt);
        while (next.isPresent() && offered.size() < MAX_NAMED) {
            Observation other = next.get().other();
            List<Candidate> line = where(each -> history.isSameLine(each.source(), other)
                    && !each.equals(refused)
                    && (each.covers() || !each.time().isAfter(refused.time())));
            if (line.isEmpty() || offered.contains(newest(line))) {
                break;
            }
            offered.add(newest(line));
            next = doubt(offered.getLast()).filter(earlier -> earlier.kind() == Doubt.Kind.WENT_BACK);
        }
        offered.add(refused);
        return new RefusalException(
                doubt.kind() == Doubt.Kind.TWO_ETCDS ? Kind.TWO_ETCDS : Kind.WENT_BACK, doubt.explanation(), offered);
    }
}
