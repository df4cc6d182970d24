package dev.rekindle.localize.restore;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

import dev.rekindle.bbolt.SnapshotCorruptException;
import dev.rekindle.localize.DelegatingDisk;
import dev.rekindle.localize.DirectoryTrees;
import dev.rekindle.localize.SmallSnapshot;
import dev.rekindle.localize.datadir.CrashHook;
import dev.rekindle.localize.datadir.CrashPoint;
import dev.rekindle.localize.disk.DiskEntry;
import dev.rekindle.localize.disk.PosixDisk;
import dev.rekindle.localize.failure.EnvironmentException;
import dev.rekindle.localize.failure.Reason;
import dev.rekindle.localize.failure.RestoreException;
import dev.rekindle.localize.failure.SnapshotRefusedException;
import dev.rekindle.localize.failure.TargetRefusedException;
import dev.rekindle.localize.failure.UsageException;
import dev.rekindle.localize.request.Acceptance;
import dev.rekindle.localize.request.Content;
import dev.rekindle.localize.request.ExistingData;
import dev.rekindle.localize.request.Expectations;
import dev.rekindle.localize.request.MemberPlan;
import dev.rekindle.localize.request.Ownership;
import dev.rekindle.localize.request.Progress;
import dev.rekindle.localize.request.RestoreRequest;
import dev.rekindle.localize.request.Target;
import dev.rekindle.localize.source.FileSource;
import dev.rekindle.snapshot.EtcdMinor;
import dev.rekindle.snapshot.TrailerPolicy;
import dev.rekindle.testing.Core;
import dev.rekindle.testing.EtcdProcess;
import dev.rekindle.testing.EtcdVersion;
import dev.rekindle.testing.KvHash;
import dev.rekindle.testing.PreparedSnapshot;
import dev.rekindle.testing.SnapshotFacts;
import dev.rekindle.testing.SnapshotShape;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Black-box tests of a restore's effect on its target. */
@ExtendWith(SmallSnapshot.Resolver.class)
@Core
class RestoreIT {
    @TempDir
    private Path directory;

    private final PosixDisk disk = new PosixDisk();
    private Path dataDir = Path.of("");
    private SmallSnapshot snapshot = SmallSnapshot.NONE;

    @BeforeEach
    void prepare(SmallSnapshot taken) {
        snapshot = taken;
        dataDir = directory.resolve("a/b/data");
    }

    @Test
    void createsMemberWithEtcdModesAndNoLeftovers() throws Exception {
        RestoreResult result = run(request("t1"));

        assertThat(result).isInstanceOfSatisfying(RestoreResult.Restored.class, restored -> {
            assertThat(restored.report().bootRevision()).isEqualTo(snapshot.revision());
            assertThat(restored.archived()).isEmpty();
            assertThat(restored.timings())
                    .containsKeys(Progress.Step.STREAM, Progress.Step.SYNC, Progress.Step.PUBLISH);
        });
        assertThat(DirectoryTrees.of(dataDir))
                .containsOnlyKeys(
                        "",
                        "member",
                        "member/rekindle-receipt.json",
                        "member/snap",
                        "member/snap/0000000000000001-0000000000000001.snap",
                        "member/snap/db",
                        "member/wal",
                        "member/wal/0000000000000000-0000000000000000.wal");
        assertThat(mode("member")).isEqualTo(0700);
        assertThat(mode("member/wal")).isEqualTo(0700);
        assertThat(mode("member/snap/db")).isEqualTo(0600);
    }

    @Test
    void readsNothingWhenItIsDone() throws Exception {
        run(request("t1"));
        Map<String, String> before = DirectoryTrees.of(dataDir);
        RestoreRequest again =
                request("t1", content(directory.resolve("missing.db"), Acceptance.USUAL), ExistingData.REFUSE);

        assertThat(run(again)).isEqualTo(new RestoreResult.AlreadyDone(Optional.empty(), Optional.empty()));

        assertThat(DirectoryTrees.of(dataDir)).isEqualTo(before);
    }

    @Test
    void deletesCreatedDirectoriesIfSnapshotIsRejected() throws Exception {
        Files.createDirectory(directory.resolve("a"));
        RestoreRequest damaged = request("t1", content(flipped(), Acceptance.USUAL), ExistingData.REFUSE);

        assertThatExceptionOfType(SnapshotCorruptException.class).isThrownBy(() -> run(damaged));

        assertThat(directory.resolve("a")).isEmptyDirectory();
    }

    @Test
    void keepsExistingEmptyDirectory() throws Exception {
        Files.createDirectories(dataDir);
        RestoreRequest damaged = request("t1", content(flipped(), Acceptance.USUAL), ExistingData.REFUSE);

        assertThatExceptionOfType(SnapshotCorruptException.class).isThrownBy(() -> run(damaged));

        assertThat(dataDir).isEmptyDirectory();
    }

    @Test
    void reportsDanglingDataDirectoryLink() throws Exception {
        Files.createDirectories(directory.resolve("a/b"));
        Files.createSymbolicLink(dataDir, directory.resolve("not-mounted"));

        assertThatExceptionOfType(EnvironmentException.class)
                .isThrownBy(() -> run(request("t1")))
                .withMessageContaining("data: is a symbolic link to something that does not exist");
    }

    @Test
    void reportsDataDirectoryThatIsAFile() throws Exception {
        Files.createDirectories(dataDir.getParent());
        Files.writeString(dataDir, "notes");

        assertThatExceptionOfType(UsageException.class)
                .isThrownBy(() -> run(request("t1")))
                .withMessageContaining("data: is a file and cannot be the data directory");
        assertThat(dataDir).hasContent("notes");
    }

    @Test
    void leavesForeignDataAlone() throws Exception {
        oldMember();
        Map<String, String> before = DirectoryTrees.of(dataDir);

        assertThatExceptionOfType(TargetRefusedException.class)
                .isThrownBy(() -> run(request("t1")))
                .satisfies(e -> assertThat(e.reason()).isEqualTo(Reason.TARGET_NOT_EMPTY))
                .withMessageContaining("existing-data to Archive");

        assertThat(DirectoryTrees.of(dataDir)).isEqualTo(before);
    }

    @Test
    void leavesTheMemberOfAnotherRestoreAlone() throws Exception {
        run(request("t1"));

        assertThatExceptionOfType(TargetRefusedException.class)
                .isThrownBy(() -> run(request("t2")))
                .withMessageContaining("the member that restore t1 created");
    }

    @Test
    void archivesOldDataOnlyAfterVerification() throws Exception {
        oldMember();
        Map<String, String> old = DirectoryTrees.of(dataDir.resolve("member"));
        RestoreRequest damaged = request("t1", content(flipped(), Acceptance.USUAL), ExistingData.ARCHIVE);

        assertThatExceptionOfType(SnapshotCorruptException.class).isThrownBy(() -> run(damaged));
        assertThat(DirectoryTrees.of(dataDir.resolve("member"))).isEqualTo(old);
        assertThat(dataDir.resolve(".rekindle")).doesNotExist();

        RestoreResult result = run(request("t2", CrashScenario.content(snapshot), ExistingData.ARCHIVE));

        Path archive = dataDir.resolve(".rekindle/archive-t2");
        assertThat(result)
                .isInstanceOfSatisfying(
                        RestoreResult.Restored.class,
                        restored -> assertThat(restored.archived()).contains(archive));
        assertThat(DirectoryTrees.of(archive.resolve("member"))).isEqualTo(old);
    }

    @Test
    void treatsNeverWrittenMemberAsEmptyAndArchivesIt() throws Exception {
        DirectoryTrees.copy(snapshot.neverWritten(), dataDir);

        RestoreResult result = run(request("t1"));

        assertThat(result).isInstanceOf(RestoreResult.Restored.class);
        assertThat(dataDir.resolve(".rekindle/archive-t1/member/snap/db")).exists();
    }

    @Test
    void ignoresUnrelatedFiles() throws Exception {
        Files.createDirectories(dataDir.resolve("lost+found"));
        Files.writeString(dataDir.resolve("notes.txt"), "mine");

        run(request("t1"));

        assertThat(dataDir.resolve("member/snap/db")).exists();
        assertThat(dataDir.resolve("notes.txt")).hasContent("mine");
    }

    @Test
    void doesNotFollowMemberSymlink() throws Exception {
        Files.createDirectories(dataDir);
        Files.createSymbolicLink(dataDir.resolve("member"), directory);

        assertThatExceptionOfType(TargetRefusedException.class)
                .isThrownBy(() -> run(request("t1", CrashScenario.content(snapshot), ExistingData.ARCHIVE)))
                .withMessageContaining("not a directory");
    }

    @Test
    void leavesTheDataOfARunningEtcdAlone() throws Exception {
        try (EtcdProcess etcd =
                EtcdProcess.of(SmallSnapshot.VERSION).dataDir(dataDir).start()) {
            etcd.api().put("served", "yes");

            assertThatExceptionOfType(TargetRefusedException.class)
                    .isThrownBy(() -> run(request("t1", CrashScenario.content(snapshot), ExistingData.ARCHIVE)))
                    .satisfies(e -> assertThat(e.reason()).isEqualTo(Reason.TARGET_IN_USE));

            assertThat(etcd.api().get("served")).isPresent();
        }
    }

    @Test
    void leavesTheDataOfAnEtcdAloneThatStartsDuringTheRestore() throws Exception {
        var started = new ArrayList<EtcdProcess>();
        CrashHook startEtcd = point -> {
            if (point == CrashPoint.CREATE_DATABASE) {
                started.add(
                        EtcdProcess.of(SmallSnapshot.VERSION).dataDir(dataDir).start());
            }
        };
        var options = new Restore.Options(startEtcd, PipelineSizes.DEFAULT, Duration.ZERO, RestoredData.Use.SERVED);
        try {
            assertThatExceptionOfType(TargetRefusedException.class)
                    .isThrownBy(() -> new Restore(request("t1"), disk, Progress.SILENT, options).run())
                    .satisfies(e -> assertThat(e.reason()).isEqualTo(Reason.TARGET_IN_USE));
            assertThat(dataDir.resolve(".rekindle")).doesNotExist();
        } finally {
            started.forEach(EtcdProcess::close);
        }
    }

    @Test
    void deletesTheStagingDirectoryOfAnOlderRun() throws Exception {
        Files.createDirectories(dataDir.resolve(".rekindle/staging-old/member/snap"));
        Files.writeString(dataDir.resolve(".rekindle/staging-old/member/snap/db"), "half");

        run(request("t1"));

        assertThat(dataDir.resolve(".rekindle")).doesNotExist();
    }

    @ParameterizedTest
    @EnumSource(
            value = Reason.class,
            names = {"SIZE_MISMATCH", "DIGEST_MISMATCH", "REVISION_MISMATCH", "HASH_KV_MISMATCH", "FOREIGN_CLUSTER"})
    void rejectsSnapshotThatIsNotTheExpectedOne(Reason reason) throws Exception {
        Expectations right = expectations();
        Expectations wrong = new Expectations(
                reason == Reason.SIZE_MISMATCH ? OptionalLong.of(4096) : right.size(),
                reason == Reason.DIGEST_MISMATCH ? Optional.of("0".repeat(64)) : right.sha256(),
                reason == Reason.REVISION_MISMATCH ? OptionalLong.of(snapshot.revision() - 1) : right.revision(),
                reason == Reason.HASH_KV_MISMATCH ? OptionalLong.of(42) : right.hashKv(),
                right.compactRevision(),
                reason == Reason.FOREIGN_CLUSTER ? OptionalLong.of(42) : right.clusterId());
        RestoreRequest request = request("t1", content(snapshot.file(), accepting(wrong)), ExistingData.REFUSE);

        assertThatExceptionOfType(SnapshotRefusedException.class)
                .isThrownBy(() -> run(request))
                .satisfies(e -> {
                    assertThat(e.reason()).isEqualTo(reason);
                    assertThat(e.expected()).isNotEmpty().isNotEqualTo(e.found());
                });
        assertThat(directory.resolve("a")).doesNotExist();
    }

    @Test
    void acceptsTheExpectedSnapshot() throws Exception {
        run(request("t1", content(snapshot.file(), accepting(expectations())), ExistingData.REFUSE));

        assertThat(dataDir.resolve("member/rekindle-receipt.json")).content().contains("\"hashKv\"");
    }

    @Test
    void comparesAHashThatWasTakenAtALaterCompaction() throws Exception {
        KvHash later = snapshot.later();
        assertThat(later.compactRevision())
                .isGreaterThan(snapshot.facts().hash().compactRevision());

        assertThatExceptionOfType(SnapshotRefusedException.class)
                .isThrownBy(() -> restoreExpecting(later.hash() ^ 1, later))
                .satisfies(e -> assertThat(e.reason()).isEqualTo(Reason.HASH_KV_MISMATCH))
                .satisfies(refusal -> assertThat(refusal.expected() + refusal.found())
                        .contains("compacted at " + later.compactRevision()));
        restoreExpecting(later.hash(), later);

        assertThat(dataDir.resolve("member/snap/db")).exists();
    }

    private void restoreExpecting(long hash, KvHash taken) throws RestoreException, IOException, InterruptedException {
        Expectations expected = new Expectations(
                OptionalLong.empty(),
                Optional.empty(),
                OptionalLong.of(taken.revision()),
                OptionalLong.of(hash),
                OptionalLong.of(taken.compactRevision()),
                OptionalLong.empty());
        run(request("t1", content(snapshot.file(), accepting(expected)), ExistingData.REFUSE));
    }

    @ParameterizedTest
    @ValueSource(strings = {"3.4", "2.3"})
    void rejectsSnapshotThatIsNewerThanTheTarget(String version) {
        PreparedSnapshot of36 = SnapshotShape.ONE_KEY.of(EtcdVersion.V3_6);
        Acceptance acceptance = new Acceptance(
                Expectations.NONE, TrailerPolicy.REQUIRED, Acceptance.EmptyKeyspace.REFUSED, EtcdMinor.parse(version));

        assertThatExceptionOfType(TargetRefusedException.class)
                .isThrownBy(() -> run(request("t1", content(of36.file(), acceptance), ExistingData.REFUSE)))
                .satisfies(e -> assertThat(e.reason()).isEqualTo(Reason.VERSION_TOO_NEW));
    }

    @Test
    void rejectsStoreWithoutKeysUnlessItIsAllowed() throws Exception {
        Path bare = snapshot.neverWritten().resolve("member/snap/db");
        Acceptance refused = new Acceptance(
                Expectations.NONE, TrailerPolicy.OPTIONAL, Acceptance.EmptyKeyspace.REFUSED, Optional.empty());
        Acceptance allowed = new Acceptance(
                Expectations.NONE, TrailerPolicy.OPTIONAL, Acceptance.EmptyKeyspace.ALLOWED, Optional.empty());

        assertThatExceptionOfType(SnapshotRefusedException.class)
                .isThrownBy(() -> run(request("t1", content(bare, refused), ExistingData.REFUSE)))
                .satisfies(e -> assertThat(e.reason()).isEqualTo(Reason.EMPTY_KEYSPACE));

        assertThat(run(request("t1", content(bare, allowed), ExistingData.REFUSE)))
                .isInstanceOf(RestoreResult.Restored.class);
    }

    @Test
    void reportsTooSmallVolumeBeforeReading() {
        DelegatingDisk small = new DelegatingDisk(disk) {
            @Override
            public long usableSpace(Path path) {
                return 1000;
            }
        };

        assertThatExceptionOfType(EnvironmentException.class)
                .isThrownBy(() -> Restore.run(request("t1"), small, Progress.SILENT))
                .satisfies(e -> assertThat(e.reason()).isEqualTo(Reason.NO_SPACE))
                .withMessageContaining("1.0 kB are free");
        assertThat(dataDir.resolve(".rekindle")).doesNotExist();
    }

    @Test
    void rejectsInvalidIdentityBeforeAnyChange() {
        Content content = new Content.FromSnapshot(
                new FileSource(snapshot.file()),
                new MemberPlan("m1", "m2=http://127.0.0.1:2380", "http://127.0.0.1:2380", "token"),
                Acceptance.USUAL,
                OptionalLong.empty());

        assertThatExceptionOfType(UsageException.class)
                .isThrownBy(() -> run(request("t1", content, ExistingData.REFUSE)));
        assertThat(directory.resolve("a")).doesNotExist();
    }

    @Test
    void reportsMissingSnapshotFile() {
        RestoreRequest request =
                request("t1", content(directory.resolve("nothing.db"), Acceptance.USUAL), ExistingData.REFUSE);

        assertThatExceptionOfType(EnvironmentException.class)
                .isThrownBy(() -> run(request))
                .satisfies(e -> assertThat(e.reason()).isEqualTo(Reason.SOURCE_NOT_FOUND))
                .withMessageContaining("nothing.db");
    }

    @Test
    void emptiesJoinerOnlyOnce() throws Exception {
        oldMember();
        Map<String, String> old = DirectoryTrees.of(dataDir.resolve("member"));
        RestoreRequest joiner = request("t1", new Content.Nothing(), ExistingData.ARCHIVE);

        assertThat(run(joiner))
                .isEqualTo(new RestoreResult.StartsEmpty(Optional.of(dataDir.resolve(".rekindle/archive-t1"))));

        assertThat(dataDir.resolve("member")).doesNotExist();
        assertThat(DirectoryTrees.of(dataDir.resolve(".rekindle/archive-t1/member")))
                .isEqualTo(old);
        oldMember();
        assertThat(run(joiner))
                .isEqualTo(new RestoreResult.AlreadyDone(
                        Optional.of(dataDir.resolve(".rekindle/archive-t1")), Optional.empty()));
        assertThat(dataDir.resolve("member")).exists();
    }

    @Test
    void keepsJoinerDataUnlessArchivingIsAllowed() throws Exception {
        oldMember();

        assertThatExceptionOfType(TargetRefusedException.class)
                .isThrownBy(() -> run(request("t1", new Content.Nothing(), ExistingData.REFUSE)));
        assertThat(dataDir.resolve("member/snap/db")).hasContent("old");
    }

    @Test
    void grantsGroupAccessOnGroupOwnedVolume() throws Exception {
        Files.createDirectories(dataDir);
        disk.setMode(dataDir, 02775);

        run(request("t1"));

        assertThat(mode("member")).isEqualTo(02770);
        assertThat(mode("member/snap")).isEqualTo(02770);
        assertThat(mode("member/snap/db")).isEqualTo(0660);
    }

    @Test
    void setsOwnerToCurrentUser() throws Exception {
        Files.createDirectories(dataDir);
        DiskEntry own = entry("");

        run(requestFor(own.uid(), own.gid()));

        assertOwner(own.uid(), own.gid());
    }

    /** Only root may do that. For all others the restore fails, and publishes nothing. */
    @Test
    void setsAnotherOwnerOrFails() throws Exception {
        Files.createDirectories(dataDir);
        boolean root = entry("").uid() == 0;

        if (root) {
            run(requestFor(12345, 54321));

            assertOwner(12345, 54321);
        } else {
            assertThatExceptionOfType(IOException.class)
                    .isThrownBy(() -> run(requestFor(12345, 54321)))
                    .withMessageContaining("not permitted");
            assertThat(dataDir.resolve("member")).doesNotExist();
        }
    }

    /** Only root can give files away. Other users keep what they create. */
    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void givesNewDirectoriesToTheOwnerOfTheDataDirectorysParent(boolean joiner) throws Exception {
        Path home = Files.createDirectory(directory.resolve("a"));
        int user = giveAwayIfRoot(home);
        Path wal = directory.resolve("fast/wal");
        var target = new Target(dataDir, Optional.of(wal), ExistingData.REFUSE, new Ownership.Inherited());

        run(new RestoreRequest("t1", target, joiner ? new Content.Nothing() : CrashScenario.content(snapshot)));

        for (Path path :
                List.of(home.resolve("b"), dataDir, wal, joiner ? dataDir : dataDir.resolve("member/snap/db"))) {
            assertThat(disk.stat(path).orElseThrow().uid()).as("%s", path).isEqualTo(user);
        }
        assertThat(mode("")).isEqualTo(0700);
        assertThat(mode("..")).isEqualTo(0755);
    }

    @Test
    void inheritsOwnerThroughLinkedDataDirectory() throws Exception {
        Path real = Files.createDirectory(directory.resolve("real"));
        int user = giveAwayIfRoot(real);
        dataDir = Files.createSymbolicLink(directory.resolve("link"), real);

        run(request("t1"));

        assertThat(entry("member/snap/db").uid()).isEqualTo(user);
    }

    private int giveAwayIfRoot(Path path) throws IOException {
        if (disk.stat(path).orElseThrow().uid() == 0) {
            disk.setOwner(path, 12345, 54321);
        }
        return disk.stat(path).orElseThrow().uid();
    }

    private RestoreRequest requestFor(int uid, int gid) {
        Target target = new Target(dataDir, Optional.empty(), ExistingData.REFUSE, new Ownership.Given(uid, gid));
        return new RestoreRequest("t1", target, CrashScenario.content(snapshot));
    }

    private void assertOwner(int uid, int gid) throws IOException {
        for (String path :
                new String[] {"", "member", "member/wal", "member/snap/db", "member/rekindle-receipt.json"}) {
            assertThat(entry(path).uid()).as(path).isEqualTo(uid);
            assertThat(entry(path).gid()).as(path).isEqualTo(gid);
        }
    }

    private RestoreResult run(RestoreRequest request) throws RestoreException, IOException, InterruptedException {
        return Restore.run(request, disk, Progress.SILENT);
    }

    private RestoreRequest request(String token) {
        return request(token, CrashScenario.content(snapshot), ExistingData.REFUSE);
    }

    private RestoreRequest request(String token, Content content, ExistingData existing) {
        return new RestoreRequest(
                token, new Target(dataDir, Optional.empty(), existing, new Ownership.Inherited()), content);
    }

    private static Content content(Path file, Acceptance acceptance) {
        return new Content.FromSnapshot(
                new FileSource(file),
                new MemberPlan("m1", "m1=http://127.0.0.1:12380", "http://127.0.0.1:12380", "token"),
                acceptance,
                OptionalLong.empty());
    }

    private static Acceptance accepting(Expectations expectations) {
        return new Acceptance(expectations, TrailerPolicy.REQUIRED, Acceptance.EmptyKeyspace.REFUSED, Optional.empty());
    }

    /** Returns the values from the snapshot file and its source etcd. */
    private Expectations expectations() {
        SnapshotFacts facts = snapshot.facts();
        return new Expectations(
                OptionalLong.of(facts.size()),
                Optional.of(facts.sha256()),
                OptionalLong.of(facts.revision()),
                OptionalLong.of(facts.hash().hash()),
                OptionalLong.of(facts.hash().compactRevision()),
                OptionalLong.of(facts.clusterId()));
    }

    private Path flipped() throws IOException {
        Path file = Files.copy(snapshot.file(), directory.resolve("flipped.db"));
        try (FileChannel channel = FileChannel.open(file, StandardOpenOption.READ, StandardOpenOption.WRITE)) {
            ByteBuffer one = ByteBuffer.allocate(1);
            channel.read(one, 20_000);
            channel.write(ByteBuffer.wrap(new byte[] {(byte) (one.get(0) ^ 1)}), 20_000);
        }
        return file;
    }

    private void oldMember() throws IOException {
        Files.createDirectories(dataDir.resolve("member/snap"));
        Files.createDirectories(dataDir.resolve("member/wal"));
        Files.writeString(dataDir.resolve("member/snap/db"), "old");
        Files.writeString(dataDir.resolve("member/wal/0000000000000000-0000000000000000.wal"), "old");
    }

    private DiskEntry entry(String path) throws IOException {
        return disk.stat(dataDir.resolve(path)).orElseThrow();
    }

    private int mode(String path) throws IOException {
        return entry(path).mode();
    }
}
