package dev.rekindle.controller.restore.source;

import dev.rekindle.snapshot.AuthUser;

/** The result of looking up an etcd user in a snapshot. */
public sealed interface SnapshotUser {

    /** The user exists. */
    record Known(AuthUser user) implements SnapshotUser {}

    /** The user does not exist. */
    record Missing() implements SnapshotUser {}

    /**
     * The lookup exceeded its time or memory limit.
     *
     * @param why a clause for the user
     */
    record Unread(String why) implements SnapshotUser {}
}
