package dev.rekindle.repository.retention;

import java.util.List;

/** The retention decision for one catalogue entry. Reasons are shown to users. */
public sealed interface Decision {

    /** The policy keeps the entry. */
    record Keep(List<String> reasons) implements Decision {
        public Keep {
            reasons = List.copyOf(reasons);
            if (reasons.isEmpty()) {
                throw new IllegalArgumentException("a kept entry needs a reason");
            }
        }
    }

    /** This run deletes the entry. */
    record Delete(String reason) implements Decision {}

    /** The next run deletes the entry if it reaches the same result. */
    record Candidate(String reason) implements Decision {}

    /**
     * No rule keeps the entry, but a guard or its unclear state prevents deletion.
     *
     * @param isForAge whether only the minimum age prevents it
     */
    record Hold(String reason, boolean isForAge) implements Decision {
        /** Creates a hold that is not due to age. */
        public Hold(String reason) {
            this(reason, false);
        }
    }

    /** Joins the reasons into one message. */
    default String explanation() {
        return switch (this) {
            case Keep(List<String> reasons) -> String.join("; ", reasons);
            case Delete(String reason) -> reason;
            case Candidate(String reason) -> reason + "; the next run deletes it if nothing changes";
            case Hold hold -> hold.reason();
        };
    }
}
