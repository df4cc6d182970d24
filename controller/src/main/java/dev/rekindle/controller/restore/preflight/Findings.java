package dev.rekindle.controller.restore.preflight;

import dev.rekindle.api.Reason;
import dev.rekindle.api.restore.InjectionWay;
import dev.rekindle.api.restore.KeyDifference;
import dev.rekindle.api.restore.PodRole;
import dev.rekindle.api.restore.PreflightReport;
import dev.rekindle.api.restore.PreflightReport.Obstacle;
import dev.rekindle.controller.status.ProblemException;
import dev.rekindle.controller.status.Sentences;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;

/** Collects the obstacles and warnings of one preflight, in order and without duplicates. Not thread-safe. */
final class Findings {
    /** The limit of the lists in {@link PreflightReport}. */
    private static final int MOST = 64;

    private static final int LONGEST_WARNING = 1024;

    private final List<Found> found = new ArrayList<>();
    private final List<String> warnings = new ArrayList<>();

    record Found(Reason reason, Obstacle obstacle) {}

    static Found at(String where, Reason reason, String message) {
        return new Found(reason, new Obstacle(reason.toString(), where, Sentences.fitted(message), null, null));
    }

    static Found at(String where, Reason reason, String message, String expected, String found) {
        return new Found(
                reason,
                new Obstacle(
                        reason.toString(),
                        where,
                        Sentences.fitted(message),
                        Sentences.fitted(expected),
                        Sentences.fitted(found)));
    }

    void add(String where, Reason reason, String message) {
        add(at(where, reason, message));
    }

    void add(String where, Reason reason, String message, String expected, String actual) {
        add(at(where, reason, message, expected, actual));
    }

    void add(String where, ProblemException problem) {
        add(at(where, problem.reason(), problem.sentence()));
    }

    /** Skips duplicates, because several checks can fail for one cause, such as a missing permission. */
    void add(Found one) {
        if (found.size() < MOST && found.stream().noneMatch(known -> isSame(known, one))) {
            found.add(one);
        }
    }

    private static boolean isSame(Found one, Found other) {
        return one.reason() == other.reason()
                && one.obstacle().message().equals(other.obstacle().message());
    }

    void addAll(Collection<Found> several) {
        several.forEach(this::add);
    }

    void warn(String message) {
        String fitted = Sentences.fitted(message);
        String shortened = fitted.length() <= LONGEST_WARNING ? fitted : fitted.substring(0, LONGEST_WARNING);
        if (warnings.size() < MOST && !warnings.contains(shortened)) {
            warnings.add(shortened);
        }
    }

    boolean isEmpty() {
        return found.isEmpty();
    }

    /** Returns true if an obstacle does not clear without the user. */
    boolean needPerson() {
        return found.stream().anyMatch(one -> !passes(one.reason()));
    }

    /** Returns true if waiting can help. Pods retry when they lack space, but a volume does not grow by itself. */
    private static boolean passes(Reason reason) {
        return switch (reason.meaning()) {
            case PROGRESS -> true;
            case RETRIED -> reason != Reason.NO_SPACE;
            case SUCCESS, FAILURE -> false;
        };
    }

    /** Returns true if a Secret or one of its keys is missing. */
    boolean lackSecret() {
        return found.stream().anyMatch(one -> one.reason() == Reason.SECRET_NOT_FOUND);
    }

    Optional<Reason> first() {
        return found.stream().map(Found::reason).findFirst();
    }

    String sentences() {
        return found.stream().map(one -> one.obstacle().message()).collect(Collectors.joining("; "));
    }

    PreflightReport report(Instant now, List<PodRole> roles, InjectionWay way, Optional<KeyDifference> keys) {
        return new PreflightReport(
                now.truncatedTo(ChronoUnit.SECONDS),
                found.isEmpty(),
                found.stream().map(Found::obstacle).toList(),
                List.copyOf(warnings),
                roles,
                way,
                keys.orElse(null));
    }
}
