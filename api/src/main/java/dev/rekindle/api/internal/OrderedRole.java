package dev.rekindle.api.internal;

import com.fasterxml.jackson.annotation.JsonProperty;

/** A role in a RestoreInjection: one that users can also assign, or rollback, which only Rekindle assigns. */
public enum OrderedRole {
    /** Restores a single-member cluster. Used for the member that an operator starts first. */
    @JsonProperty("Seed")
    SEED,
    /** Restores with the full initial cluster. Used for every pod of a static cluster. */
    @JsonProperty("Member")
    MEMBER,
    /** Moves old data aside and starts empty: the other members of an operator's cluster. */
    @JsonProperty("Joiner")
    JOINER,
    /** Reverts the changes that the restore with this token made to the volume. */
    @JsonProperty("Rollback")
    ROLLBACK
}
