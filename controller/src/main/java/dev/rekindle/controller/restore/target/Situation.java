package dev.rekindle.controller.restore.target;

/** Which parts of the target already exist. */
public enum Situation {
    /** Nothing that could hold data. */
    NEW,
    /** No member exists or is requested yet, but an earlier cluster of this name has left volumes. */
    VOLUMES_SURVIVE,
    /** The target has members, whether or not they are running. */
    IN_PLACE
}
