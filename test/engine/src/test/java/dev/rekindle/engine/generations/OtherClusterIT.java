package dev.rekindle.engine.generations;

import dev.rekindle.testing.EtcdVersion;
import dev.rekindle.testing.Slow;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Restores a backup to a cluster with the next minor etcd version or a different size. */
@Slow
class OtherClusterIT {
    private static final List<Change> UPGRADES = List.of(
            new Change(EtcdVersion.V3_4, 1, EtcdVersion.V3_5, 1),
            new Change(EtcdVersion.V3_5, 1, EtcdVersion.V3_6, 1),
            new Change(EtcdVersion.V3_6, 1, EtcdVersion.V3_7, 1));

    /** The source and target clusters. */
    record Change(EtcdVersion version, int members, EtcdVersion nextVersion, int nextMembers) {
        @Override
        public String toString() {
            return "%s with %d to %s with %d".formatted(version, members, nextVersion, nextMembers);
        }
    }

    @ParameterizedTest
    @MethodSource("some")
    void restoresEveryKey(Change change, @TempDir Path work) throws Exception {
        restore(change, work);
    }

    @Tag("soak")
    @ParameterizedTest
    @MethodSource("others")
    void restoresEveryKeyOnTheOtherVersions(Change change, @TempDir Path work) throws Exception {
        restore(change, work);
    }

    static Stream<Change> some() {
        return Stream.concat(UPGRADES.stream(), sizes(EtcdVersion.V3_6).stream());
    }

    static Stream<Change> others() {
        return Stream.of(EtcdVersion.values())
                .filter(version -> version != EtcdVersion.V3_6)
                .flatMap(version -> sizes(version).stream());
    }

    private static List<Change> sizes(EtcdVersion version) {
        return List.of(
                new Change(version, 3, version, 1),
                new Change(version, 1, version, 3),
                new Change(version, 5, version, 3));
    }

    /** The restored cluster is written to, backed up and restored again. */
    private static void restore(Change change, Path work) throws Exception {
        try (RestoredEtcd etcd = RestoredEtcd.start(
                change.version(), change.members(), work, change.toString().hashCode(), new KeyTable())) {
            etcd.moveTo(change.nextVersion(), change.nextMembers());
            etcd.next(RestoreMethod.NEW_RAISED);
        }
    }
}
