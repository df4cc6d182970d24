package dev.rekindle.localize.restore;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

import dev.rekindle.localize.DirectoryTrees;
import dev.rekindle.localize.SmallSnapshot;
import dev.rekindle.localize.disk.PosixDisk;
import dev.rekindle.localize.failure.Reason;
import dev.rekindle.localize.failure.TargetRefusedException;
import dev.rekindle.localize.failure.UsageException;
import dev.rekindle.localize.request.ExistingData;
import dev.rekindle.localize.request.Ownership;
import dev.rekindle.localize.request.Progress;
import dev.rekindle.localize.request.RestoreRequest;
import dev.rekindle.localize.request.Target;
import dev.rekindle.testing.Core;
import dev.rekindle.testing.EtcdProcess;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;

/** Black-box tests of a rollback's effect on its target. */
@ExtendWith(SmallSnapshot.Resolver.class)
@Core
class RollbackIT {
    @TempDir
    private Path directory;

    private final PosixDisk disk = new PosixDisk();
    private Path dataDir = Path.of("");
    private SmallSnapshot snapshot = SmallSnapshot.NONE;

    @BeforeEach
    void prepare(SmallSnapshot taken) {
        snapshot = taken;
        dataDir = directory.resolve("data");
    }

    @Test
    void putsTheOldMemberBackAndKeepsTheRestoredOneAside() throws Exception {
        oldMember("old");
        Map<String, String> old = DirectoryTrees.of(dataDir.resolve("member"));
        restore("t1");
        Map<String, String> restored = DirectoryTrees.of(dataDir.resolve("member"));

        RollbackResult result = rollBack("t1");

        assertThat(result).isEqualTo(new RollbackResult.MovedBack(dataDir.resolve(".rekindle/rolled-back-t1")));
        assertThat(DirectoryTrees.of(dataDir.resolve("member"))).isEqualTo(old);
        assertThat(DirectoryTrees.of(dataDir.resolve(".rekindle/rolled-back-t1/member")))
                .isEqualTo(restored);
        assertThat(CrashScenario.names(dataDir.resolve(".rekindle"))).containsExactly("rolled-back-t1");
    }

    @Test
    void putsTheOldFilesOfASeparateWalDirectoryBack() throws Exception {
        oldMember("old");
        Path wal = Files.createDirectory(directory.resolve("wal"));
        Path old = Files.writeString(wal.resolve("old.wal"), "old");
        var target = new Target(dataDir, Optional.of(wal), ExistingData.ARCHIVE, new Ownership.Inherited());
        Restore.run(new RestoreRequest("t1", target, CrashScenario.content(snapshot)), disk, Progress.SILENT);
        assertThat(old).doesNotExist();

        assertThat(Rollback.run("t1", target, disk, Progress.SILENT)).isInstanceOf(RollbackResult.MovedBack.class);

        assertThat(old).hasContent("old");
        assertThat(CrashScenario.names(wal)).containsExactlyInAnyOrder(".rekindle", "old.wal");
    }

    @Test
    void hasNothingToDoTheSecondTime() throws Exception {
        oldMember("old");
        restore("t1");
        rollBack("t1");
        Map<String, String> before = DirectoryTrees.of(dataDir);

        assertThat(rollBack("t1"))
                .isEqualTo(new RollbackResult.Unchanged(Optional.of(dataDir.resolve(".rekindle/rolled-back-t1"))));

        assertThat(DirectoryTrees.of(dataDir)).isEqualTo(before);
    }

    @Test
    void leavesAVolumeAloneThatTheRestoreNeverChanged() throws Exception {
        oldMember("old");
        Map<String, String> before = DirectoryTrees.of(dataDir);

        assertThat(rollBack("t1")).isEqualTo(new RollbackResult.Unchanged(Optional.empty()));

        assertThat(DirectoryTrees.of(dataDir)).isEqualTo(before);
    }

    @Test
    void leavesEmptyVolumeUnchanged() throws Exception {
        assertThat(rollBack("t1")).isEqualTo(new RollbackResult.Unchanged(Optional.empty()));

        assertThat(dataDir).doesNotExist();
    }

    @Test
    void rollsBackOnlyItsOwnRestore() throws Exception {
        oldMember("old");
        restore("t1");
        Map<String, String> first = DirectoryTrees.of(dataDir.resolve("member"));
        restore("t2");

        rollBack("t2");

        assertThat(DirectoryTrees.of(dataDir.resolve("member"))).isEqualTo(first);
        assertThat(dataDir.resolve(".rekindle/archive-t1/member/snap/db")).hasContent("old");
    }

    @Test
    void rejectsMemberThatIsNeitherTheRestoredNorTheOldOne() throws Exception {
        oldMember("old");
        restore("t1");
        Files.move(dataDir.resolve("member"), directory.resolve("elsewhere"));
        oldMember("somebody else's");
        Map<String, String> before = DirectoryTrees.of(dataDir);

        assertRefused("t1", "was not created by restore t1");

        assertThat(DirectoryTrees.of(dataDir)).isEqualTo(before);
    }

    @Test
    void rejectsRollbackWithoutOldData() throws Exception {
        restore("t1");
        Map<String, String> before = DirectoryTrees.of(dataDir);

        assertRefused("t1", "had no member before restore t1");

        assertThat(DirectoryTrees.of(dataDir)).isEqualTo(before);
    }

    @Test
    void refusesWhileAnEtcdRunsThere() throws Exception {
        oldMember("old");
        restore("t1");
        try (EtcdProcess _ =
                EtcdProcess.of(SmallSnapshot.VERSION).dataDir(dataDir).start()) {
            assertThatExceptionOfType(TargetRefusedException.class)
                    .isThrownBy(() -> rollBack("t1"))
                    .satisfies(e -> assertThat(e.reason()).isEqualTo(Reason.TARGET_IN_USE));
        }
        assertThat(dataDir.resolve(".rekindle/archive-t1/member/snap/db")).hasContent("old");
    }

    @Test
    void movesOldMemberBackIfMemberIsMissing() throws Exception {
        oldMember("old");
        restore("t1");
        Files.move(dataDir.resolve("member"), directory.resolve("elsewhere"));

        rollBack("t1");

        assertThat(dataDir.resolve("member/snap/db")).hasContent("old");
    }

    @Test
    void rolledBackRestoreDoesNotRunAgain() throws Exception {
        oldMember("old");
        restore("t1");
        rollBack("t1");

        assertThatExceptionOfType(TargetRefusedException.class)
                .isThrownBy(() -> restore("t1"))
                .withMessageContaining("was rolled back");

        assertThat(dataDir.resolve("member/snap/db")).hasContent("old");
    }

    @Test
    void rejectsTokenWithPathTraversal() {
        assertThatExceptionOfType(UsageException.class).isThrownBy(() -> rollBack("../../x"));
    }

    private void assertRefused(String token, String message) {
        assertThatExceptionOfType(TargetRefusedException.class)
                .isThrownBy(() -> rollBack(token))
                .satisfies(e -> assertThat(e.reason()).isEqualTo(Reason.TARGET_NOT_EMPTY))
                .withMessageContaining(message);
    }

    private RollbackResult rollBack(String token) throws Exception {
        return Rollback.run(token, target(), disk, Progress.SILENT);
    }

    private void restore(String token) throws Exception {
        Restore.run(new RestoreRequest(token, target(), CrashScenario.content(snapshot)), disk, Progress.SILENT);
    }

    private Target target() {
        return new Target(dataDir, Optional.empty(), ExistingData.ARCHIVE, new Ownership.Inherited());
    }

    private void oldMember(String content) throws IOException {
        Files.createDirectories(dataDir.resolve("member/snap"));
        Files.writeString(dataDir.resolve("member/snap/db"), content);
    }
}
