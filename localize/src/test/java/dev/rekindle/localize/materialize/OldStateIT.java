package dev.rekindle.localize.materialize;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.rekindle.bbolt.BboltFile;
import dev.rekindle.bbolt.Bucket;
import dev.rekindle.bbolt.Cursor;
import dev.rekindle.bbolt.SnapshotCorruptException;
import dev.rekindle.bbolt.internal.LeafEntry;
import dev.rekindle.localize.identity.ClusterIdentity;
import dev.rekindle.localize.identity.InitialCluster;
import dev.rekindle.localize.identity.PeerUrl;
import dev.rekindle.localize.proto.ProtoMessage;
import dev.rekindle.testing.BboltCli;
import dev.rekindle.testing.Core;
import java.lang.foreign.MemorySegment;
import java.lang.foreign.ValueLayout;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests that a restore clears the source cluster's alarms and downgrade, and reports that. */
@Core
class OldStateIT {
    private static final String NO_DOWNGRADE = "{\"target-version\":\"\",\"enabled\":false}";

    @TempDir
    private Path directory;

    private Path file;

    @BeforeEach
    void nameTheFile() {
        file = directory.resolve("db");
    }

    @Test
    void cancelsADowngradeAndNamesBothVersions() throws Exception {
        withDowngrade("{\"target-version\":\"3.5.0\",\"enabled\":true}").write(file);

        DatabaseEdit edit = edit();

        assertThat(text("cluster", "downgrade")).isEqualTo(NO_DOWNGRADE);
        assertThat(text("cluster", "clusterVersion")).isEqualTo("3.6.0");
        assertThat(edit.notes())
                .containsExactly("the snapshot was taken while etcd was being downgraded from 3.6 to 3.5;"
                        + " the restored etcd starts without that downgrade");
        BboltCli.check(file);
    }

    @ParameterizedTest
    @ValueSource(strings = {"", NO_DOWNGRADE, "{\"target-version\":\"3.5.0\",\"enabled\":false}", "{}"})
    void keepsValueIfNoDowngradeIsRunning(String value) throws Exception {
        (value.isEmpty() ? SyntheticDatabase.etcd(4096, 3) : withDowngrade(value)).write(file);
        byte[] before = bucket("cluster");

        DatabaseEdit edit = edit();

        assertThat(bucket("cluster")).isEqualTo(before);
        assertThat(edit.notes()).isEmpty();
        // Members, members_removed and meta are inline: nothing but the root and the metas is written.
        assertThat(edit.writes()).hasSize(3);
    }

    @ParameterizedTest
    @ValueSource(strings = {"3.5.0", "[]", "{\"enabled\":true}", "{\"target-version\":\"soon\",\"enabled\":true}"})
    void rejectsDowngradeThatEtcdCouldNotReadEither(String value) throws Exception {
        withDowngrade(value).write(file);

        assertThatThrownBy(this::edit)
                .isInstanceOf(SnapshotCorruptException.class)
                .hasMessageContaining("value of downgrade");
    }

    @Test
    void clearsAlarmsAndNamesThem() throws Exception {
        List<LeafEntry> alarms = new ArrayList<>();
        alarms.add(alarm(new ProtoMessage().varint(1, 7).varint(2, 1)));
        alarms.add(alarm(new ProtoMessage().varint(1, 8).varint(2, 1)));
        alarms.add(alarm(new ProtoMessage().varint(2, 2)));
        SyntheticDatabase.etcd(4096, 3).bucket("alarm", alarms).write(file);

        DatabaseEdit edit = edit();

        try (BboltFile database = BboltFile.open(file)) {
            Bucket left = database.root().bucket("alarm".getBytes(UTF_8)).orElseThrow();
            assertThat(left.cursor().first()).isFalse();
        }
        assertThat(edit.notes())
                .containsExactly("cleared the alarms that were active when the snapshot was taken: CORRUPT, NOSPACE");
        BboltCli.check(file);
    }

    private static SyntheticDatabase withDowngrade(String value) {
        return SyntheticDatabase.etcd(4096, 3)
                .bucket(
                        "cluster",
                        List.of(
                                SyntheticDatabase.row("clusterVersion", "3.6.0".getBytes(UTF_8)),
                                SyntheticDatabase.row("downgrade", value.getBytes(UTF_8))));
    }

    private static LeafEntry alarm(ProtoMessage member) {
        return LeafEntry.value(MemorySegment.ofArray(member.toBytes()), new byte[0]);
    }

    private DatabaseEdit edit() throws Exception {
        String url = "http://localhost:2380";
        ClusterIdentity cluster =
                InitialCluster.parse("m1=" + url).identify("m1", PeerUrl.parseAll(List.of(url)), "token");
        return EditedFile.apply(file, cluster, Optional.empty());
    }

    private byte[] bucket(String name) throws Exception {
        try (BboltFile database = BboltFile.open(file)) {
            Cursor cursor = database.root().cursor();
            assertThat(cursor.seek(name.getBytes(UTF_8))).isTrue();
            return cursor.value().toArray(ValueLayout.JAVA_BYTE);
        }
    }

    private String text(String bucket, String key) throws Exception {
        try (BboltFile database = BboltFile.open(file)) {
            return SyntheticDatabase.text(database.root()
                    .bucket(bucket.getBytes(UTF_8))
                    .orElseThrow()
                    .get(key.getBytes(UTF_8))
                    .orElseThrow());
        }
    }
}
