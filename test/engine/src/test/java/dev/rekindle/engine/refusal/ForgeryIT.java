package dev.rekindle.engine.refusal;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowable;

import dev.rekindle.engine.InProcessRestore;
import dev.rekindle.localize.failure.Failure;
import dev.rekindle.localize.failure.Reason;
import dev.rekindle.localize.request.Expectations;
import dev.rekindle.testing.BboltCli;
import dev.rekindle.testing.ClusterPlan;
import dev.rekindle.testing.EtcdProcess;
import dev.rekindle.testing.EtcdVersion;
import dev.rekindle.testing.Seed;
import dev.rekindle.testing.Slow;
import dev.rekindle.testing.SnapshotFacts;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Arrays;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.SplittableRandom;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests snapshots that have a valid checksum but differ from the backup. */
@Slow
class ForgeryIT {
    private static final long SEED = Seed.of(20_261_121);
    private static final int KEYS = 100;
    private static final OptionalLong UNKNOWN = OptionalLong.empty();

    @TempDir
    private Path work;

    private Path genuine;
    private Path older;
    private Path foreign;
    private SnapshotFacts recorded;

    @BeforeEach
    void takeSnapshots() {
        genuine = work.resolve("genuine.db");
        older = work.resolve("older.db");
        foreign = work.resolve("foreign.db");
        try (var etcd = EtcdProcess.of(EtcdVersion.V3_6).start()) {
            fill(etcd);
            etcd.etcdctl().snapshotSave(older);
            etcd.api().put("later", "value");
            etcd.etcdctl().snapshotSave(genuine);
            recorded = SnapshotFacts.of(genuine, etcd);
        }
        try (var etcd = EtcdProcess.of(EtcdVersion.V3_6).start()) {
            fill(etcd);
            etcd.api().put("later", "value");
            etcd.etcdctl().snapshotSave(foreign);
        }
    }

    @Test
    void acceptsGenuineSnapshot() throws Exception {
        restore(genuine, everything());

        assertThat(work.resolve("data/member/snap/db")).exists();
    }

    /** Either the digest or HashKV alone detects the change. */
    @Test
    void rejectsAnyChangedValue() throws IOException {
        var snapshot = Files.readAllBytes(genuine);
        for (int i = 0; i < KEYS; i++) {
            var forged = Forgery.replacing(snapshot, value(i), value(i).replace("value", "evil!"));

            assertThat(refusal(forged, digest())).isEqualTo(Reason.DIGEST_MISMATCH);
            assertThat(refusal(forged, hashKv())).isEqualTo(Reason.HASH_KV_MISMATCH);
        }
    }

    @Test
    void rejectsOlderSnapshotOfSameCluster() throws IOException {
        var swapped = Files.readAllBytes(older);

        assertThat(refusal(swapped, everything()))
                .isIn(Reason.DIGEST_MISMATCH, Reason.SIZE_MISMATCH, Reason.REVISION_MISMATCH);
        assertThat(refusal(swapped, digest())).isEqualTo(Reason.DIGEST_MISMATCH);
        assertThat(refusal(swapped, revision())).isEqualTo(Reason.REVISION_MISMATCH);
    }

    @Test
    void rejectsSnapshotOfAnotherCluster() throws IOException {
        var swapped = Files.readAllBytes(foreign);

        assertThat(refusal(swapped, digest())).isEqualTo(Reason.DIGEST_MISMATCH);
        assertThat(refusal(swapped, cluster())).isEqualTo(Reason.FOREIGN_CLUSTER);
    }

    @Test
    void rejectsRandomForgeriesByDigest() throws IOException {
        var snapshot = Files.readAllBytes(genuine);
        var random = new SplittableRandom(SEED);
        for (int i = 0; i < 200; i++) {
            var forged = Forgery.random(snapshot, random);
            if (!Arrays.equals(forged, snapshot)) {
                assertThat(refusal(forged, digest()))
                        .as("forgery %d, seed %d", i, SEED)
                        .isIn(Reason.DIGEST_MISMATCH, Reason.SNAPSHOT_CORRUPT);
            }
        }
    }

    @Test
    void scansForgeriesInBoundedTimeAndMemory() throws IOException {
        assertHarmless(2_000);
    }

    @Tag("soak")
    @Test
    void scansTenThousandForgeriesInBoundedTimeAndMemory() throws IOException {
        assertHarmless(10_000);
    }

    /** Asserts that bbolt accepts the structure of every forgery that the scanner accepts. */
    private void assertHarmless(int forgeries) throws IOException {
        Path accepted = Files.createDirectory(work.resolve("accepted"));

        Duration slowest = ForgedScans.run(genuine, accepted, SEED, forgeries);

        assertThat(slowest).as("slowest of %d scans", forgeries).isLessThan(Duration.ofSeconds(1));
        try (Stream<Path> files = Files.list(accepted)) {
            assertThat(files)
                    .as("forgeries that a structural check cannot know, such as a changed value")
                    .isNotEmpty()
                    .allSatisfy(BboltCli::check);
        }
    }

    /** Asserts that the restore fails and leaves nothing behind, and returns the reason. */
    private Reason refusal(byte[] forged, Expectations expectations) throws IOException {
        var file = Forgery.write(forged, work.resolve("forged.db"));
        var thrown = catchThrowable(() -> restore(file, expectations));

        assertThat(thrown).as("what ends the restore of a forgery").isNotNull();
        assertThat(work.resolve("data")).doesNotExist();
        return Failure.of(thrown).reason();
    }

    private void restore(Path snapshot, Expectations expectations) throws Exception {
        try (var plan = ClusterPlan.loopback(1)) {
            InProcessRestore.member(
                    snapshot, work.resolve("data"), plan, plan.members().getFirst(), expectations);
        }
    }

    private static void fill(EtcdProcess etcd) {
        for (int i = 0; i < KEYS; i++) {
            etcd.api().put("key-" + i, value(i));
        }
    }

    private static String value(int i) {
        return "the value of key %03d".formatted(i);
    }

    private Expectations digest() {
        return new Expectations(UNKNOWN, Optional.of(recorded.sha256()), UNKNOWN, UNKNOWN, UNKNOWN, UNKNOWN);
    }

    private Expectations revision() {
        return new Expectations(
                UNKNOWN, Optional.empty(), OptionalLong.of(recorded.revision()), UNKNOWN, UNKNOWN, UNKNOWN);
    }

    private Expectations hashKv() {
        var hash = recorded.hash();
        return new Expectations(
                UNKNOWN,
                Optional.empty(),
                OptionalLong.of(hash.revision()),
                OptionalLong.of(hash.hash()),
                OptionalLong.of(hash.compactRevision()),
                UNKNOWN);
    }

    private Expectations cluster() {
        return new Expectations(UNKNOWN, Optional.empty(), UNKNOWN, UNKNOWN, UNKNOWN, clusterId());
    }

    private Expectations everything() {
        var hash = recorded.hash();
        return new Expectations(
                OptionalLong.of(recorded.size()),
                Optional.of(recorded.sha256()),
                OptionalLong.of(hash.revision()),
                OptionalLong.of(hash.hash()),
                OptionalLong.of(hash.compactRevision()),
                clusterId());
    }

    private OptionalLong clusterId() {
        return OptionalLong.of(recorded.clusterId());
    }
}
