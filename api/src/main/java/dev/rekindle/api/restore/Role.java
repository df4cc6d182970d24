package dev.rekindle.api.restore;

import com.fasterxml.jackson.annotation.JsonProperty;

/** A pod's role in a restore, which depends on how its owner scales the cluster. */
public enum Role {
    /** Restores a single-member cluster. Used for the member that an operator starts first. */
    @JsonProperty("Seed")
    SEED,
    /** Restores with the full initial cluster. Used for every pod of a static cluster. */
    @JsonProperty("Member")
    MEMBER,
    /** Moves old data aside and starts empty: the other members of an operator's cluster. */
    @JsonProperty("Joiner")
    JOINER
}
