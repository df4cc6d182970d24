package dev.rekindle.engine.conformance;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rekindle.bbolt.BboltFile;
import dev.rekindle.testing.BboltCli;
import dev.rekindle.testing.ClusterPlan;
import dev.rekindle.testing.EtcdVersion;
import dev.rekindle.testing.Etcdutl;
import dev.rekindle.testing.PreparedSnapshot;
import java.io.IOException;
import java.lang.foreign.MemorySegment;
import java.lang.foreign.ValueLayout;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** Restores the first of three members with Rekindle and with etcdutl, and compares the files. */
final class RestoredFilesComparison {
    private static final String NEWER_PEER = "equal to etcdutl 3.5 ¹";

    private final PreparedSnapshot snapshot;
    private final Path work;
    private final EtcdVersion peer;

    /** @param work an empty directory */
    RestoredFilesComparison(PreparedSnapshot snapshot, Path work) {
        this.snapshot = snapshot;
        this.work = work;
        this.peer = snapshot.version().atLeast(EtcdVersion.V3_5) ? snapshot.version() : EtcdVersion.V3_5;
    }

    void compare(ConformanceResults findings) throws Exception {
        try (var cluster = ClusterPlan.loopback(3)) {
            var member = cluster.members().getFirst();
            new Restorer.Rekindle().restore(snapshot, work.resolve("ours"), cluster, member);
            new Restorer.Peer(peer).restore(snapshot, work.resolve("theirs"), cluster, member);
        }
        var verdict = peer == snapshot.version() ? "equal" : NEWER_PEER;
        if (!snapshot.expected().alarms().isEmpty()) {
            findings.compare(Aspect.DATABASE, verdict + " but for the alarm ³", this::assertSameBucketsButAlarms);
        } else {
            findings.compare(Aspect.DATABASE, verdict, this::assertSameDatabase);
        }
        findings.compare(
                Aspect.WAL, verdict, () -> assertThat(WalText.read(ours())).isEqualTo(WalText.read(theirs())));
        findings.compare(
                Aspect.SNAP, verdict, () -> assertThat(SnapText.read(ours())).isEqualTo(SnapText.read(theirs())));
        findings.compare(Aspect.STRUCTURE, "clean", () -> BboltCli.check(database(ours())));
    }

    /** The status hash covers every bucket: keys, members, leases, users, alarms, the log position. */
    private void assertSameDatabase() {
        var tool = Etcdutl.of(peer);
        var mine = tool.snapshotStatus(database(ours()));
        var others = tool.snapshotStatus(database(theirs()));
        assertThat(mine.hash()).as("status hash").isEqualTo(others.hash());
        assertThat(mine.revision()).isEqualTo(others.revision());
        assertThat(mine.totalKeys()).isEqualTo(others.totalKeys());
    }

    private void assertSameBucketsButAlarms() throws IOException {
        var mine = buckets(database(ours()));
        var others = buckets(database(theirs()));
        assertThat(mine.remove("alarm")).isEmpty();
        assertThat(others.remove("alarm")).isNotEmpty();
        assertThat(mine).isEqualTo(others);
    }

    /** Returns the rows of every bucket in hexadecimal. */
    private static Map<String, List<String>> buckets(Path database) throws IOException {
        var buckets = new TreeMap<String, List<String>>();
        try (var file = BboltFile.open(database)) {
            var root = file.root().cursor();
            while (root.next()) {
                var rows = new ArrayList<String>();
                var cursor = root.bucket().cursor();
                while (cursor.next()) {
                    rows.add(hex(cursor.key()) + "=" + hex(cursor.value()));
                }
                buckets.put(new String(root.key().toArray(ValueLayout.JAVA_BYTE), StandardCharsets.UTF_8), rows);
            }
        }
        return buckets;
    }

    private static String hex(MemorySegment bytes) {
        return HexFormat.of().formatHex(bytes.toArray(ValueLayout.JAVA_BYTE));
    }

    private Path ours() {
        return work.resolve("ours").resolve("member");
    }

    private Path theirs() {
        return work.resolve("theirs").resolve("member");
    }

    private static Path database(Path member) {
        return member.resolve("snap").resolve("db");
    }
}
