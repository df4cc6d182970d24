package dev.rekindle.repository.simulation;

import static dev.rekindle.repository.simulation.Violation.require;

import dev.rekindle.repository.simulation.Answer.Refused;
import dev.rekindle.repository.simulation.Answer.Restored;
import dev.rekindle.repository.simulation.Evidence.Point;
import dev.rekindle.repository.simulation.Model.Life;
import dev.rekindle.repository.simulation.Model.Origin;
import dev.rekindle.repository.simulation.Model.State;
import dev.rekindle.repository.simulation.Question.Kind;
import dev.rekindle.repository.simulation.Question.Program;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/** Judges answers by the truth, and throws a {@link Violation}. */
public final class Oracle {
    /** Why an answer is right. */
    public enum Outcome {
        EXACT,
        EARLIER_AND_NAMED,
        UNWANTED_AND_NAMED,
        REFUSED_NOT_STORED,
        REFUSED_IN_DOUBT,
        /** The state is of an emptied, undone or second etcd, and nothing in the store shows that. */
        EXEMPT_UNOBSERVED,
        /** The keys are those of the named revision, but stored times are out of order. */
        EXEMPT_CLOCK
    }

    private final Model model;
    private final Evidence store;
    private final boolean outOfOrder;

    public Oracle(Model model, List<Item> items) {
        this.model = model;
        this.store = new Evidence(items);
        this.outOfOrder = store.isOutOfOrder();
    }

    public Outcome judge(Question question, Program program, Answer answer) {
        return switch (answer) {
            case Restored restored -> judgeState(question, program, restored);
            case Refused refused -> judgeRefusal(question, program, refused);
        };
    }

    /** Checks that the keys are those of the source and revision that the output names. */
    public State requireTrueKeys(Restored answer) {
        State named = sourceOf(answer)
                .findFirst()
                .map(point -> model.statesOf(point.life()).get(answer.revision()))
                .orElseThrow(() -> new Violation("the source is trusted and has the revision", answer));
        require(named.keys().equals(answer.keys()), "the keys are those of the named state", named, answer);
        return named;
    }

    /** Returns whether a base of another life has a log's cluster ID and revision, and no time points to a better one. */
    boolean hasLookalikeBase(Restored answer, String base) {
        Optional<Life> logged = sourceOf(answer).findFirst().map(Point::life);
        return logged.isPresent()
                && store.items.stream()
                        .filter(item -> item.name().equals(base) && !item.life().equals(logged.get()))
                        .anyMatch(item ->
                                item.life().clusterId().equals(logged.get().clusterId()))
                && (outOfOrder
                        || covering(new Question(Kind.REVISION, answer.revision()))
                                .map(range -> range.from().item())
                                .noneMatch(own -> own.name().equals(answer.source())
                                        && own.directory().equals(answer.directory())));
    }

    private Stream<Point> sourceOf(Restored answer) {
        return store.seen.stream()
                .filter(each -> each.item().name().equals(answer.source())
                        && each.item().directory().equals(answer.directory()));
    }

    private Outcome judgeState(Question question, Program program, Restored answer) {
        State state = requireTrueKeys(answer);
        if (question.kind() == Kind.REVISION) {
            require(answer.revision() == question.value(), "the revision is the one asked for");
        } else {
            require(answer.clock() <= question.value(), "the named time is not after the one asked for");
        }
        // Only their times tell whether an acceptance overrules an undo.
        boolean overruled = outOfOrder
                && store.items.stream()
                        .anyMatch(item ->
                                item.type() == Item.Type.ACCEPTED && item.life().equals(state.life()));
        if (store.isKnownUndone(state.life()) && !overruled) {
            require(
                    question.isPoint() && !isOperator(program) && answer.mentions("undone"),
                    "an undone state is not taken");
        }
        if (outOfOrder) {
            // A record overrules whatever is dated before it.
            require(
                    question.isPoint()
                            || store.others(state.life()).findAny().isPresent()
                            || !answer.warnings().isEmpty()
                            || store.intendedSince(store.seen.getLast()).isPresent()
                            || eligible(question).allMatch(each -> each.revision() <= state.revision()),
                    "a wrong clock does not silently cost revisions");
            return Outcome.EXEMPT_CLOCK;
        }
        Point point = sourceOf(answer)
                .reduce((earlier, later) -> later.clock() <= answer.clock() ? later : earlier)
                .orElseThrow();
        if (question.isPoint()) {
            require(
                    covering(question).noneMatch(range -> contradicts(range, question, state)),
                    "a point that two etcds recorded is refused");
        }
        Outcome outcome = question.kind() == Kind.REVISION ? Outcome.EXACT : judgeAge(question, answer, state, point);
        // A later backup of the same state may have been accepted.
        boolean accepted = store.seen.stream()
                .filter(each -> each.time() >= point.time()
                        && each.life().clusterId().equals(state.life().clusterId()))
                .filter(each -> each.revision() == state.revision()
                        && each.moment().state().keys().equals(state.keys()))
                .anyMatch(each -> !isUnwanted(each) && store.intendedSince(each).isPresent());
        return isUnwanted(point) && !accepted ? judgeUnwanted(question, program, answer, point) : outcome;
    }

    private boolean contradicts(Evidence.Range range, Question question, State state) {
        Life other = range.from().life();
        return question.kind() == Kind.TIME
                ? (other.origin() == Origin.SECOND) != (state.life().origin() == Origin.SECOND)
                : !Objects.requireNonNull(model.statesOf(other).get(state.revision()))
                        .keys()
                        .equals(state.keys());
    }

    private Outcome judgeAge(Question question, Restored answer, State state, Point point) {
        boolean exact = question.kind() == Kind.TIME
                && model.statesAt(question.value()).stream()
                        .anyMatch(each -> each.keys().equals(state.keys()));
        if (exact) {
            return Outcome.EXACT;
        }
        Optional<Point> newer = eligible(question)
                .filter(each -> each.life().origin() != Origin.SECOND && !model.isUndone(each.life()))
                .filter(each -> isNewer(each, state, point))
                .findFirst();
        require(newer.isEmpty(), "the state is the newest restorable", newer.map(Point::moment));
        if (question.kind() == Kind.TIME) {
            require(
                    sourceOf(answer)
                                    .anyMatch(each ->
                                            each.clock() <= question.value() && each.revision() >= state.revision())
                            || answer.mentions("revision " + state.revision()),
                    "the state has no later write");
            if (answer.mentions("revision " + state.revision())) {
                return Outcome.EARLIER_AND_NAMED;
            }
            // This life had the state before and after the time, and another one served in between or beside it.
            require(
                    sourceOf(answer)
                                    .anyMatch(each ->
                                            each.clock() >= question.value() && each.revision() == state.revision())
                            || model.statesAt(question.value()).isEmpty(),
                    "an earlier state is named as such");
            return Outcome.EXEMPT_UNOBSERVED;
        }
        requireSkippedNamed(question, answer, state, point);
        return Outcome.EXACT;
    }

    private static boolean isNewer(Point other, State state, Point point) {
        return other.life().equals(state.life())
                ? other.revision() > state.revision()
                : other.time() > point.time() && !other.moment().state().keys().equals(state.keys());
    }

    private void requireSkippedNamed(Question question, Restored answer, State state, Point point) {
        long lastShown = eligible(question)
                .filter(each -> each.moment().state().equals(state))
                .mapToLong(Point::clock)
                .reduce(answer.clock(), Math::max);
        for (Item item : store.items) {
            if (item.isBackup()
                    && item.first().clock() < question.value()
                    && item.first().clock() > lastShown
                    && isNewer(new Point(item, item.first()), state, point)) {
                require(
                        answer.mentions(item) || answer.mentions("more that are newer"),
                        "a skipped backup is named",
                        item.name());
            }
        }
        if (store.seen.stream()
                .anyMatch(each -> each.item().isSegment()
                        && each.life().equals(state.life())
                        && each.revision() > state.revision())) {
            require(
                    question.kind() == Kind.END ? !answer.warnings().isEmpty() : answer.namesNewerChanges(),
                    "newer changes in the log are named");
        }
    }

    private boolean isUnwanted(Point point) {
        Origin origin = point.life().origin();
        return model.isUndone(point.life())
                || origin == Origin.SECOND
                || (origin == Origin.EMPTIED && store.intendedSince(point).isEmpty());
    }

    private Outcome judgeUnwanted(Question question, Program program, Restored answer, Point point) {
        if (model.isUndone(point.life())) {
            return store.isKnownUndone(point.life()) ? Outcome.UNWANTED_AND_NAMED : Outcome.EXEMPT_UNOBSERVED;
        }
        Optional<Point> before = store.visiblePredecessor(point.life());
        if (before.isEmpty() || store.continuesRestore(point)) {
            return Outcome.EXEMPT_UNOBSERVED;
        }
        require(
                store.others(point.life()).anyMatch(each -> answer.mentions(each.item())),
                "an emptied or second etcd is not taken silently");
        require(
                answer.revision() >= before.get().revision() || (question.isPoint() && !isOperator(program)),
                "an emptied or second etcd with a lower revision is refused");
        return Outcome.UNWANTED_AND_NAMED;
    }

    private Outcome judgeRefusal(Question question, Program program, Refused answer) {
        require(
                answer.candidates() > 0 || store.restorable.stream().allMatch(each -> store.isKnownUndone(each.life())),
                "a refusal offers what can be restored");
        Optional<Point> due = due(question, program);
        if (due.isEmpty()) {
            return Outcome.REFUSED_NOT_STORED;
        }
        if (outOfOrder) {
            return Outcome.EXEMPT_CLOCK;
        }
        Point point = due.get();
        require(
                point.life().origin() == Origin.SECOND
                        || isContested(question, point)
                        || !store.isBeyondDoubt(point, question),
                "a state beyond doubt is not refused",
                point.moment());
        return Outcome.REFUSED_IN_DOUBT;
    }

    /** Returns the point that answers a question, if the store has it. */
    private Optional<Point> due(Question question, Program program) {
        boolean fallsBack = program == Program.RECOVER;
        Stream<Point> points = switch (question.kind()) {
            case BEFORE -> eligible(question);
            case TIME -> fallsBack || covering(question).findAny().isPresent() ? eligible(question) : Stream.empty();
            case END -> fallsBack || isEndRestorable() ? eligible(question) : Stream.empty();
            case REVISION ->
                Stream.concat(
                        covering(question).map(Evidence.Range::from),
                        store.restorable.stream().filter(each -> each.revision() == question.value()));
        };
        Comparator<Point> order = Comparator.comparingLong(Point::time);
        return points.filter(each -> !store.isKnownUndone(each.life()))
                .max(question.kind() == Kind.REVISION ? order.reversed() : order);
    }

    /** Returns whether another life has the revision or time too, or was seen after the point. */
    private boolean isContested(Question question, Point point) {
        // Nothing shows that two timelines of a directory are of one life.
        if (question.kind() == Kind.REVISION && store.hasSeveralTimelinesAt(question.value())) {
            return true;
        }
        Set<Life> below = new HashSet<>();
        for (Point each : store.seen) {
            long value = question.kind() == Kind.REVISION ? each.revision() : each.clock();
            if (value <= question.value() && !each.life().equals(point.life())) {
                below.add(each.life());
            }
            if (question.isPoint() && value >= question.value() && below.contains(each.life())) {
                return true;
            }
        }
        return question.kind() != Kind.REVISION
                && store.others(point.life())
                        .filter(each -> question.kind() != Kind.BEFORE
                                || (each.item().isBackup() && each.item().hidesDamage()))
                        .anyMatch(each -> each.time() >= point.time() && each.clock() <= question.value());
    }

    private boolean isEndRestorable() {
        var ends = new HashMap<String, Item>();
        store.items.stream()
                .filter(Item::isSegment)
                .sorted(Comparator.comparing(Item::name).thenComparingLong(Item::sequence))
                .forEach(segment -> ends.put(segment.directory(), segment));
        return !ends.isEmpty()
                && store.ranges.stream()
                        .map(range -> range.to().item())
                        .toList()
                        .containsAll(ends.values());
    }

    private Stream<Evidence.Range> covering(Question question) {
        return store.ranges.stream().filter(range -> range.covers(question));
    }

    private Stream<Point> eligible(Question question) {
        return store.restorable.stream()
                .filter(each -> !store.isKnownUndone(each.life()))
                .filter(each -> question.kind() == Kind.BEFORE
                        ? each.item().isBackup() && each.clock() + 1 < question.value()
                        : each.clock() <= question.value());
    }

    private static boolean isOperator(Program program) {
        return program == Program.OPERATOR || program == Program.OPERATOR_OWN;
    }

    /** Checks what retention or a copy has left of one directory. Their plans read no snapshot, so they cannot allow for hidden damage. */
    public void requireLastGoodBackup(List<Item> left, String property) {
        if (outOfOrder || store.items.stream().anyMatch(item -> item.isBackup() && item.hidesDamage())) {
            return;
        }
        var backups = new Evidence(store.items.stream()
                .filter(item -> item.isValid() && !item.isSegment())
                .toList());
        for (Point backup : backups.restorable.reversed()) {
            if (store.isKnownUndone(backup.life())) {
                continue;
            }
            if (!isUnwanted(backup)) {
                require(left.contains(backup.item()), property, backup.item().name());
                break;
            }
            if (model.isUndone(backup.life())
                    || backups.visiblePredecessor(backup.life()).isEmpty()) {
                break;
            }
        }
    }

    /** Returns the points of the logs that have to survive retention with this window. */
    List<Point> recordedSince(long clock) {
        boolean knowable = !outOfOrder && store.items.stream().noneMatch(Item::hidesDamage);
        return store.restorable.stream()
                .filter(each -> knowable && each.item().isSegment() && each.clock() >= clock)
                .toList();
    }
}
