package dev.rekindle.cli.salvage;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import dev.rekindle.testing.Await;
import dev.rekindle.testing.EtcdProcess;
import dev.rekindle.testing.EtcdVersion;
import dev.rekindle.testing.MemberPlan;
import dev.rekindle.testing.Seed;
import dev.rekindle.testing.Slow;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.MethodSource;

/** The ways in which a replay of the WAL gives wrong keys and no error. */
@Slow
class SalvageTrapsIT {
    @TempDir
    private Path scratch;

    @ParameterizedTest
    @EnumSource
    void appliesTheEntriesOfOneVoterAboveTheStoredCommitIndex(EtcdVersion version) throws IOException {
        Scene scene = Scene.of(version);
        Path data = scene.copyWithoutDatabase(scratch);
        WalFile wal = WalFile.of(data);
        WalFile.Frame last = wal.entryWith(Scene.LATE);
        // etcd syncs an entry before it answers, and the commit index only with the next one.
        wal.loseFrom(last.end());
        assertThat(wal.commitIndex()).isLessThan(last.index());

        SalvageRun.of(scratch, data, "--from", scene.store())
                .assertIs("exact", "backup")
                .assertHas(scene.truth());
    }

    @ParameterizedTest
    @EnumSource
    void stopsAtAHoleAndNamesTheKeysBehindIt(EtcdVersion version) throws IOException {
        Scene scene = Scene.of(version);
        Path data = scene.copyWithoutDatabase(scratch);
        WalFile wal = WalFile.of(data);
        wal.zero(wal.entryWith("/0/burst4"));

        SalvageRun result =
                SalvageRun.of(scratch, data, "--from", scene.store()).assertTrueTo(scene.history());

        assertThat(result.isComplete()).as("%s", result).isFalse();
        assertThat(result.exactRevision()).isEqualTo(scene.revisionOf("/0/burst4") - 1);
        assertThat(result.json().at("/stopped/entries").asLong()).isPositive();
        assertThat(result.json().at("/stopped/keys")).map(JsonNode::asText).contains(Scene.LATE);
    }

    /** The next record's checksum cannot be checked after a hole, and that record may be damaged too. */
    @ParameterizedTest
    @EnumSource
    void distrustsTheFirstRecordAfterAHole(EtcdVersion version) throws IOException {
        try (EtcdProcess etcd = DataDirs.etcd(version).start()) {
            var clients = new Clients(etcd);
            clients.putMany("/before/", 5);
            Path backup = clients.snapshot(scratch.resolve("backup.db"));
            clients.put("/first", "first");
            clients.putMany("/after/", 5);
            History history = clients.history();
            Path data = DataDirs.withoutDatabase(etcd.dataDir(), scratch.resolve("data"));
            WalFile wal = WalFile.of(data);
            wal.zero(wal.entryWith("/before/4").start(), wal.entryWith("/first").start());
            DataDirs.replace(wal.path(), Clients.SECRET + "first", Clients.SECRET + "worst");

            SalvageRun result = SalvageRun.of(scratch, data, "--from", backup).assertTrueTo(history);

            assertThat(result.run().exit()).as("%s", result).isEqualTo(30);
        }
    }

    /** etcd 3.4 does not move its consistent index for a request that changes no key. */
    @ParameterizedTest
    @MethodSource("refusals")
    void doesNotApplyARequestThatWasRefusedJustBeforeTheBackup(EtcdVersion version, String cause) throws IOException {
        try (EtcdProcess etcd = DataDirs.etcd(version).start()) {
            var clients = new Clients(etcd);
            clients.putMany("/before/", 3);
            Map<String, Object> put = Clients.putOf("/c/refused", "");
            if (cause.equals("alarm")) {
                clients.alarm("ACTIVATE", "NOSPACE");
                etcd.api().delete("/before/0");
                assertThat(clients.send(0, Clients.ROOT, "/kv/put", put).ok()).isFalse();
                clients.alarm("DEACTIVATE", "NOSPACE");
            } else if (cause.equals("lease")) {
                put.put("lease", 7);
                assertThat(clients.send(0, Clients.ROOT, "/kv/put", put).ok()).isFalse();
                clients.root("/lease/grant", Map.of("ID", 7, "TTL", 7200));
            } else {
                clients.enableLogin();
                assertThat(clients.send(0, "alice", "/kv/put", put).ok()).isFalse();
                clients.root("/auth/disable", Map.of());
                clients.setLogin(false);
            }
            Path backup = clients.snapshot(scratch.resolve("backup.db"));
            clients.putMany("/after/", 3);
            Contents truth = Contents.of(clients.snapshot(scratch.resolve("truth.db")));
            Path data = DataDirs.withoutDatabase(etcd.dataDir(), scratch.resolve("data"));

            assertThat(WalFile.of(data).contains("/c/refused")).isTrue();
            SalvageRun.of(scratch, data, "--from", backup)
                    .assertHas(truth)
                    .run()
                    .orFail();
            // Without the start of the log, only the backup is left.
            Path cut = DataDirs.copy(data, scratch.resolve("cut"));
            WalFile.of(cut).zero(WalFile.of(cut).entryWith("/before/0"));
            SalvageRun alone = SalvageRun.of(scratch, cut, "--from", backup).assertTrueTo(clients.history());
            assertThat(alone.base()).as("%s", alone).isEqualTo("backup");
            SalvageRun.of(scratch, data).assertIs("exact", "empty").assertHas(truth);
        }
    }

    static Stream<Arguments> refusals() {
        return Stream.of(EtcdVersion.values())
                .flatMap(version ->
                        Stream.of("alarm", "lease", "permission").map(cause -> Arguments.of(version, cause)));
    }

    @ParameterizedTest
    @EnumSource
    void doubtsAWriteWithAReadAtACompactedRevision(EtcdVersion version) throws IOException {
        try (EtcdProcess etcd = DataDirs.etcd(version).start()) {
            var clients = new Clients(etcd);
            clients.putMany("/before/", 5);
            long before = clients.history().revision();
            etcd.api().compact(before);
            var put = Map.of("request_put", Clients.putOf("/disputed", ""));
            var read = Map.of("request_range", Map.of("key", Clients.bytes("/before/0"), "revision", 2));
            assertThat(clients.send(0, Clients.ROOT, "/kv/txn", Map.of("success", List.of(put, read)))
                            .message())
                    .contains("compacted");
            clients.putMany("/after/", 2);
            Contents truth = Contents.of(clients.snapshot(scratch.resolve("truth.db")));

            SalvageRun result =
                    SalvageRun.of(scratch, DataDirs.withoutDatabase(etcd.dataDir(), scratch.resolve("data")));

            // From 3.7 on, all members refuse it, also in a replay.
            boolean disputed = !version.atLeast(EtcdVersion.V3_7);
            result.assertIs(disputed ? "unconfirmed" : "exact", "empty").assertHas(truth);
            assertThat(result.exactRevision()).isEqualTo(disputed ? before : truth.revision());
        }
    }

    @ParameterizedTest
    @EnumSource
    void doubtsAWriteThatWasDeniedOnlyForARead(EtcdVersion version) throws IOException {
        try (EtcdProcess etcd = DataDirs.etcd(version).start()) {
            var clients = new Clients(etcd);
            clients.enableLogin();
            long before = clients.put("/before", "");
            var put = Map.of("request_put", Clients.putOf("/a/disputed", ""));
            var read = Map.of("request_range", Map.of("key", Clients.bytes("/c/0")));
            assertThat(clients.send(0, "alice", "/kv/txn", Map.of("success", List.of(put, read)))
                            .message())
                    .contains("permission denied");
            clients.putMany("/after/", 2);
            Contents truth = Contents.of(clients.snapshot(scratch.resolve("truth.db")));
            etcd.kill();
            Files.delete(etcd.database());

            SalvageRun result = SalvageRun.of(scratch, etcd.dataDir()).assertHas(truth);

            clients.connect(List.of(etcd.restart()));
            boolean replayDiffers = clients.keys().containsKey("/a/disputed");
            assertThat(replayDiffers).isEqualTo(!version.atLeast(EtcdVersion.V3_7));
            assertThat(result.exactRevision()).as("%s", result).isEqualTo(replayDiffers ? before : truth.revision());
        }
    }

    /** etcd searches a tree of permissions, and for such a range the answer depends on which others there are. */
    @ParameterizedTest
    @EnumSource
    void doubtsAUsersRangeThatEndsBeforeItBegins(EtcdVersion version) throws IOException {
        try (EtcdProcess etcd = DataDirs.etcd(version).start()) {
            var clients = new Clients(etcd);
            clients.enableLogin();
            long before = clients.put("/before", "");
            var backwards = Map.of("key", Clients.bytes("/b/2"), "range_end", Clients.bytes("/b/1"));
            var writes = List.of(
                    Map.of("request_put", Clients.putOf("/a/disputed", "")), Map.of("request_delete_range", backwards));
            var answers = new HashSet<Boolean>();
            for (int key = 10; key < 20; key++) {
                answers.add(clients.send(0, "bob", "/kv/txn", Map.of("success", writes))
                        .ok());
                var permission = Map.of("permType", "WRITE", "key", Clients.bytes("/b/" + key));
                clients.root("/auth/role/grant", Map.of("name", "bob", "perm", permission));
            }
            assertThat(answers).containsOnly(true, false);

            SalvageRun result =
                    SalvageRun.of(scratch, DataDirs.withoutDatabase(etcd.dataDir(), scratch.resolve("data")));

            assertThat(result.assertIs("unconfirmed", "empty").exactRevision()).isEqualTo(before);
        }
    }

    @ParameterizedTest
    @EnumSource
    void expiresOnlyTheLeasesThatEtcdExpired(EtcdVersion version) throws IOException {
        Scene scene = Scene.of(version);
        long put = scene.history().rows().stream()
                .filter(row -> row.lease() == 77)
                .findFirst()
                .map(History.Row::revision)
                .orElseThrow();
        Path data = scene.copyWithoutDatabase(scratch);

        Contents before = SalvageRun.of(scratch, data, "--at-revision", put).contents();
        Contents after = SalvageRun.of(scratch, data).contents();

        assertThat(before.leases()).containsKey(77L);
        assertThat(before.keys()).containsKey("/0/expires");
        assertThat(after.leases()).doesNotContainKey(77L);
        assertThat(after.keys()).doesNotContainKey("/0/expires");
    }

    /** etcd 3.4.13 does not load such a lease at a restart, and then refuses the put. */
    @ParameterizedTest
    @EnumSource
    void doubtsANegativeLeaseOnlyIfEtcdMayHaveForgottenIt(EtcdVersion version) throws IOException {
        try (EtcdProcess etcd = DataDirs.etcd(version).start()) {
            var clients = new Clients(etcd);
            clients.root("/lease/grant", Map.of("ID", -5, "TTL", 7200));
            clients.put("/before", "");
            etcd.restart();
            Clients.Answer put =
                    clients.decide(Clients.ROOT, "/kv/put", Map.of("key", Clients.bytes("/a"), "lease", -5));
            assertThat(put.ok()).isEqualTo(version != EtcdVersion.V3_4);
            clients.put("/after", "");

            SalvageRun.of(scratch, DataDirs.withoutDatabase(etcd.dataDir(), scratch.resolve("data")))
                    .assertTrueTo(clients.history())
                    .assertIs(version.atLeast(EtcdVersion.V3_6) ? "exact" : "unconfirmed", "empty");
        }
    }

    @Test
    void storesNoPasswordOfTheWalInClearText() throws IOException {
        Scene scene = Scene.of(EtcdVersion.V3_4);
        Path data = scene.copyWithoutDatabase(scratch);

        String file = Files.readString(SalvageRun.of(scratch, data).file(), ISO_8859_1);

        for (String password : scene.passwords().values()) {
            assertThat(WalFile.of(data).contains(password)).isTrue();
            assertThat(file.contains(password)).isFalse();
        }
    }

    /** In etcd 3.5.0 to 3.5.2 the index can be ahead of the data, or behind it. */
    @ParameterizedTest
    @EnumSource
    void survivesAWrongConsistentIndex(EtcdVersion version) throws IOException, NoSuchAlgorithmException {
        try (EtcdProcess etcd = DataDirs.etcd(version).start()) {
            var clients = new Clients(etcd);
            clients.putMany("/first/", 5);
            // Equal requests make it hard to tell from the rows where the backup was taken.
            IntStream.range(0, 6).forEach(_ -> clients.put("/same", "same"));
            byte[] backup = Files.readAllBytes(clients.snapshot(scratch.resolve("backup.db")));
            IntStream.range(0, 2).forEach(_ -> clients.put("/same", "same"));
            clients.putMany("/after/", 5);
            History history = clients.history();
            Path data = DataDirs.withoutDatabase(etcd.dataDir(), scratch.resolve("data"));

            for (int shift : List.of(-8, -2, -1, 1, 2, 4)) {
                Path shifted = Files.write(scratch.resolve("shifted" + shift), withShiftedIndex(backup, shift));
                SalvageRun result =
                        SalvageRun.of(scratch, data, "--from", shifted).assertTrueTo(history);
                assertThat(result.exactRevision()).as("%s", result).isEqualTo(history.revision());
            }
        }
    }

    private static byte[] withShiftedIndex(byte[] snapshot, int shift) throws NoSuchAlgorithmException {
        String name = "consistent_index";
        String text = new String(snapshot, ISO_8859_1);
        ByteBuffer bytes = ByteBuffer.wrap(snapshot.clone());
        for (int at = text.indexOf(name); at >= 0; at = text.indexOf(name, at + 1)) {
            bytes.putLong(at + name.length(), bytes.getLong(at + name.length()) + shift);
        }
        int body = snapshot.length - 32;
        return bytes.put(body, MessageDigest.getInstance("SHA-256").digest(Arrays.copyOf(bytes.array(), body)))
                .array();
    }

    @Test
    void stopsAtARequestThatItDoesNotKnow() throws IOException {
        Scene scene = Scene.of(EtcdVersion.V3_6);
        String put = Proto.field(1, "/0/new") + Proto.field(2, Clients.SECRET);
        String asRoot = Proto.field(100, Proto.field(1, 1) + Proto.field(2, "root") + Proto.field(3, 1_000_000));
        String unknown = Proto.field(99, "from a later etcd");
        String inTransaction = Proto.field(6, Proto.field(2, Proto.field(2, put)) + Proto.field(2, unknown));

        for (String request : List.of(unknown, inTransaction)) {
            Path data = scene.copyWithoutDatabase(scratch);
            WalFile.of(data).append(asRoot + request);
            WalFile.of(data).append(asRoot + Proto.field(4, put));

            SalvageRun result = SalvageRun.of(scratch, data).assertTrueTo(scene.history());

            assertThat(result.isComplete()).as("%s", result).isFalse();
            assertThat(result.exactRevision()).isEqualTo(scene.truth().revision());
        }
    }

    /** Someone keeps a WAL in etcd. After a hole, a reader that searches for records finds those in the value. */
    @ParameterizedTest
    @EnumSource
    void takesNoRecordsFromAValue(EtcdVersion version) throws IOException {
        try (EtcdProcess etcd = DataDirs.etcd(version).start()) {
            var clients = new Clients(etcd);
            clients.putMany("/before/", 5);
            // Valid records with the indexes and the term that come next.
            WalFile other = WalFile.of(DataDirs.copy(etcd.dataDir(), scratch.resolve("other")));
            int start = other.entryWith("/before/3").start();
            int end = start;
            for (int i = 0; i < 8; i++) {
                end = other.append(Proto.field(4, Proto.field(1, "/forged/" + i)))
                        .end();
            }
            String records = new String(other.read(), start, end - start, ISO_8859_1);
            // One of the eight copies is aligned as records are.
            clients.put("/wal", "x".repeat(600) + (records + "x").repeat(8));
            clients.putMany("/after/", 3);
            History history = clients.history();
            Contents truth = Contents.of(clients.snapshot(scratch.resolve("truth.db")));
            Path data = DataDirs.withoutDatabase(etcd.dataDir(), scratch.resolve("data"));
            SalvageRun.of(scratch, data).assertIs("exact", "empty").assertHas(truth);

            WalFile wal = WalFile.of(data);
            int hole = wal.entryWith("/forged/").start();
            wal.zero(hole, hole + 512);
            SalvageRun result = SalvageRun.of(scratch, data).assertTrueTo(history);

            assertThat(result.contents().keys().keySet()).as("%s", result).noneMatch(key -> key.startsWith("/forged"));
            assertThat(result.isComplete()).as("%s", result).isFalse();
        }
    }

    @Test
    void followsUpgradesInsideTheLog() throws IOException {
        Path data = scratch.resolve("data");
        var backups = new ArrayList<Path>();
        var clients = new Clients();
        var load = new RandomLoad(clients, Seed.of(3));
        try (MemberPlan plan = MemberPlan.loopback("m1")) {
            for (EtcdVersion version : EtcdVersion.values()) {
                try (EtcdProcess etcd =
                        DataDirs.etcd(version).plan(plan).dataDir(data).start()) {
                    clients.connect(List.of(etcd));
                    Await.until(
                            "the cluster version",
                            Duration.ofMinutes(1),
                            () -> etcd.log()
                                    .matches("(?s).*enabled capabilities for version[^\n]*" + version.minor() + ".*"));
                    if (!clients.hasLogin()) {
                        clients.enableLogin();
                    }
                    load.run(120);
                    clients.put("/0/backup", "before");
                    backups.add(clients.snapshot(scratch.resolve(version.minor() + ".db")));
                    clients.put("/0/backup", "after");
                    clients.snapshot(scratch.resolve("truth.db"));
                    clients.history();
                    etcd.stop();
                }
            }
        }
        Contents truth = Contents.of(scratch.resolve("truth.db"));
        Path damaged = DataDirs.withoutDatabase(data, scratch.resolve("damaged"));

        SalvageRun.of(scratch, damaged).assertIs("exact", "empty").assertHas(truth);
        for (Path backup : backups) {
            SalvageRun.of(scratch, damaged, "--from", backup)
                    .assertIs("exact", "backup")
                    .assertHas(truth);
        }
    }
}
