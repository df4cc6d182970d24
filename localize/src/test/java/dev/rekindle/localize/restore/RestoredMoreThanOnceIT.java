package dev.rekindle.localize.restore;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rekindle.localize.DirectoryTrees;
import dev.rekindle.localize.SmallSnapshot;
import dev.rekindle.localize.disk.PosixDisk;
import dev.rekindle.localize.request.ExistingData;
import dev.rekindle.localize.request.Ownership;
import dev.rekindle.localize.request.Progress;
import dev.rekindle.localize.request.RestoreRequest;
import dev.rekindle.localize.request.Target;
import dev.rekindle.testing.Core;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Restores and rolls back a member repeatedly. Each rollback must find its own restore's archive among the others. */
@ExtendWith(SmallSnapshot.Resolver.class)
@Core
class RestoredMoreThanOnceIT {
    @TempDir
    private Path directory;

    private final PosixDisk disk = new PosixDisk();
    private final Deque<Map<String, String>> before = new ArrayDeque<>();

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void rollsBackOneRestoreAtATime(boolean hasWalDirectory, SmallSnapshot snapshot) throws Exception {
        Optional<Path> wal = hasWalDirectory ? Optional.of(directory.resolve("wal")) : Optional.empty();
        var target = new Target(directory.resolve("data"), wal, ExistingData.ARCHIVE, new Ownership.Inherited());
        Files.createDirectories(directory.resolve("data/member/snap"));
        Files.writeString(directory.resolve("data/member/snap/db"), "old");
        if (hasWalDirectory) {
            Files.createDirectories(directory.resolve("wal"));
            Files.writeString(directory.resolve("wal/old.wal"), "old");
        }

        restore("first", target, snapshot);
        restore("second", target, snapshot);
        restore("third", target, snapshot);
        rollBack("third", target);
        restore("fourth", target, snapshot);
        rollBack("fourth", target);
        rollBack("second", target);
        rollBack("first", target);

        assertThat(directory.resolve("data/member/snap/db")).hasContent("old");
        assertThat(CrashScenario.names(directory.resolve("data/.rekindle")))
                .containsExactlyInAnyOrder(
                        "rolled-back-first", "rolled-back-second", "rolled-back-third", "rolled-back-fourth");
    }

    private void restore(String token, Target target, SmallSnapshot snapshot) throws Exception {
        before.push(served(target));
        Restore.run(new RestoreRequest(token, target, CrashScenario.content(snapshot)), disk, Progress.SILENT);
        assertThat(served(target)).isNotEqualTo(before.peek());
    }

    private void rollBack(String token, Target target) throws Exception {
        Rollback.run(token, target, disk, Progress.SILENT);
        assertThat(served(target)).as("after the rollback of " + token).isEqualTo(before.pop());
    }

    /** Returns the files that etcd would start from. */
    private static Map<String, String> served(Target target) throws Exception {
        Map<String, String> files = DirectoryTrees.of(target.dataDir().resolve("member"));
        if (target.walDir().isPresent()) {
            DirectoryTrees.of(target.walDir().get()).forEach((name, content) -> {
                if (!name.startsWith(".rekindle")) {
                    files.put("wal: " + name, content);
                }
            });
        }
        return files;
    }
}
