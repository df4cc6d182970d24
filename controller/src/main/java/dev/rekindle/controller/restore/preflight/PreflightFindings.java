package dev.rekindle.controller.restore.preflight;

import dev.rekindle.api.Reason;
import dev.rekindle.api.restore.InjectionWay;
import dev.rekindle.api.restore.KeyDifference;
import dev.rekindle.api.restore.PodRole;
import dev.rekindle.api.restore.PreflightReport;
import dev.rekindle.api.restore.PreflightReport.Obstacle;
import dev.rekindle.controller.status.ProblemException;
import dev.rekindle.controller.status.StatusText;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Optional;

/** Collects the obstacles, warnings and init container options of one preflight, in order and without duplicates. Not thread-safe. */
final class PreflightFindings {
    /** The limit of the lists in {@link PreflightReport}. */
    private static final int MAX_ENTRIES = 64;

    private static final int MAX_WARNING_LENGTH = 1024;

    private final List<Blocker> found = new ArrayList<>();
    private final List<String> warnings = new ArrayList<>();
    private final List<String> options = new ArrayList<>();

    record Blocker(Reason reason, Obstacle obstacle) {}

    static Blocker at(String where, Reason reason, String message) {
        return new Blocker(reason, new Obstacle(reason.toString(), where, StatusText.truncate(message), null, null));
    }

    static Blocker at(String where, Reason reason, String message, String expected, String found) {
        return new Blocker(
                reason,
                new Obstacle(
                        reason.toString(),
                        where,
                        StatusText.truncate(message),
                        StatusText.truncate(expected),
                        StatusText.truncate(found)));
    }

    void add(String where, Reason reason, String message) {
        add(at(where, reason, message));
    }

    void add(String where, Reason reason, String message, String expected, String actual) {
        add(at(where, reason, message, expected, actual));
    }

    void add(String where, ProblemException problem) {
        add(at(where, problem.reason(), problem.userMessage()));
    }

    /** Skips duplicates, because several checks can fail for one cause, such as a missing permission. */
    void add(Blocker one) {
        if (found.size() < MAX_ENTRIES && found.stream().noneMatch(known -> isSame(known, one))) {
            found.add(one);
        }
    }

    private static boolean isSame(Blocker one, Blocker other) {
        return one.reason() == other.reason()
                && one.obstacle().message().equals(other.obstacle().message());
    }

    void addAll(Collection<Blocker> several) {
        several.forEach(this::add);
    }

    void warn(String message) {
        String fitted = StatusText.truncate(message);
        String shortened = fitted.length() <= MAX_WARNING_LENGTH ? fitted : fitted.substring(0, MAX_WARNING_LENGTH);
        if (warnings.size() < MAX_ENTRIES && !warnings.contains(shortened)) {
            warnings.add(shortened);
        }
    }

    void addOptions(List<String> more) {
        options.addAll(more);
    }

    boolean isEmpty() {
        return found.isEmpty();
    }

    /** Returns true if an obstacle does not clear without the user. */
    boolean needsUserAction() {
        return found.stream().anyMatch(one -> !isTemporary(one.reason()));
    }

    /** Returns true if waiting can help. Pods retry when they lack space, but a volume does not grow by itself. */
    private static boolean isTemporary(Reason reason) {
        return switch (reason.meaning()) {
            case PROGRESS -> true;
            case RETRIED -> reason != Reason.NO_SPACE;
            case SUCCESS, FAILURE -> false;
        };
    }

    /** Returns true if a Secret or one of its keys is missing. */
    boolean hasMissingSecret() {
        return found.stream().anyMatch(one -> one.reason() == Reason.SECRET_NOT_FOUND);
    }

    Optional<Reason> firstReason() {
        return found.stream().map(Blocker::reason).findFirst();
    }

    String joinedMessages() {
        return StatusText.grouped(
                found.stream().map(one -> one.obstacle().message()).toList());
    }

    PreflightReport report(Instant now, List<PodRole> roles, InjectionWay way, Optional<KeyDifference> keys) {
        return new PreflightReport(
                now.truncatedTo(ChronoUnit.SECONDS),
                found.isEmpty(),
                found.stream().map(Blocker::obstacle).toList(),
                List.copyOf(warnings),
                roles,
                way,
                keys.orElse(null),
                options);
    }
}
