package dev.rekindle.controller.events;

import dev.rekindle.api.Condition;
import dev.rekindle.api.Reason;
import dev.rekindle.controller.status.Conditions;
import io.fabric8.kubernetes.api.model.HasMetadata;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * A change in the type or reason of the condition that is true.
 *
 * @param reason the text of a {@link Reason}
 * @param note the condition's message
 */
record Happening(Kind kind, String reason, String note) {
    /** Queueing is not worth an Event; the status shows it. */
    private static final Set<String> NO_NEWS = Set.of(Reason.PENDING.toString(), Reason.QUEUED.toString());

    /** The Event type. Anything that needs attention is a warning. */
    enum Kind {
        NORMAL,
        WARNING
    }

    static Optional<Happening> of(List<Condition> before, List<Condition> now) {
        Optional<Condition> was = Conditions.holding(before);
        return Conditions.holding(now)
                .filter(is -> !NO_NEWS.contains(is.reason()))
                .filter(is -> was.filter(one ->
                                one.type().equals(is.type()) && one.reason().equals(is.reason()))
                        .isEmpty())
                .map(is -> new Happening(kind(is), is.reason(), is.message()));
    }

    private static Kind kind(Condition condition) {
        boolean bad = condition.type().equals(Condition.STALLED)
                || Reason.of(condition.reason())
                        .filter(reason -> reason == Reason.RETRYING
                                || switch (reason.meaning()) {
                                    case RETRIED, FAILURE -> true;
                                    case PROGRESS, SUCCESS -> false;
                                })
                        .isPresent();
        return bad ? Kind.WARNING : Kind.NORMAL;
    }

    /** Identifies a change by UID and resource version, so that two controllers write a single Event. */
    static String identity(HasMetadata now) {
        return now.getMetadata().getUid() + "/" + now.getMetadata().getResourceVersion();
    }
}
