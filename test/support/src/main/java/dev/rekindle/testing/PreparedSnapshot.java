package dev.rekindle.testing;

import java.nio.file.Path;

/**
 * A snapshot from a real etcd, with its expected contents.
 *
 * @param file shared by all tests; never modify it
 * @param expected what etcd held when it was taken
 * @param status from the tool of the same version
 */
public record PreparedSnapshot(
        EtcdVersion version, SnapshotShape shape, Path file, ExpectedKeyspace expected, SnapshotStatus status) {
    /** Such as {@code etcd 3.6 MANY_KEYS}: reads well as the name of a parameterised test. */
    @Override
    public String toString() {
        return version + " " + shape;
    }
}
