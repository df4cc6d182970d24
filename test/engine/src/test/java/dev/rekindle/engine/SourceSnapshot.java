package dev.rekindle.engine;

import dev.rekindle.testing.EtcdApiException;
import dev.rekindle.testing.EtcdProcess;
import dev.rekindle.testing.EtcdVersion;
import dev.rekindle.testing.ExpectedKeyspace;
import dev.rekindle.testing.PreparedSnapshot;
import java.nio.file.Path;

/** A snapshot and the keyspace that every restore of it must reproduce. */
public record SourceSnapshot(EtcdVersion version, Path snapshot, ExpectedKeyspace expected) {
    /** Takes a snapshot of an etcd that has no other writers. */
    public static SourceSnapshot capture(EtcdProcess etcd, Path file) {
        var expected = ExpectedKeyspace.observe(etcd);
        etcd.etcdctl().snapshotSave(file);
        return new SourceSnapshot(etcd.version(), file, expected);
    }

    public static SourceSnapshot of(PreparedSnapshot prepared) {
        return new SourceSnapshot(prepared.version(), prepared.file(), prepared.expected());
    }

    /** Asserts that etcd has exactly this keyspace. Call it before any write or compaction. */
    public void assertHeldBy(EtcdProcess etcd) {
        expected.assertSameHashes(etcd);
        expected.assertSameKeys(etcd.api());
    }

    /** Returns whether etcd has exactly this keyspace. */
    public boolean isHeldBy(EtcdProcess etcd) {
        try {
            assertHeldBy(etcd);
            return true;
        } catch (AssertionError | EtcdApiException difference) {
            return false;
        }
    }
}
