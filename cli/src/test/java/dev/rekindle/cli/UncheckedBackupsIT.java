package dev.rekindle.cli;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rekindle.testing.CommandResult;
import dev.rekindle.testing.Core;
import dev.rekindle.testing.EtcdProcess;
import dev.rekindle.testing.EtcdVersion;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests that what could not be checked is not called damaged or missing, and is not skipped. */
@Core
class UncheckedBackupsIT {
    private static EtcdProcess etcd;

    @TempDir
    private Path directory;

    private Path store;
    private Path newest;
    private Path manifest;

    @BeforeAll
    static void start() {
        etcd = EtcdProcess.of(EtcdVersion.V3_6).start();
        etcd.api().put("key", "value");
    }

    @AfterAll
    static void stop() {
        etcd.close();
    }

    @BeforeEach
    void backUpTwice() throws IOException {
        store = Files.createDirectory(directory.resolve("store"));
        newest = store.resolve("b-20990101T000000Z.db");
        for (Path file : List.of(store.resolve("a-20200101T000000Z.db"), newest)) {
            CommandLineRun.of("snapshot", "save", "--endpoints", etcd.clientUrl(), file)
                    .orFail();
        }
        manifest = store.resolve(newest.getFileName() + ".manifest.json");
    }

    @Test
    void reportsDeniedBackupAsNotChecked() throws IOException {
        Files.setPosixFilePermissions(manifest, Set.of());
        Files.setPosixFilePermissions(store.resolve("a-20200101T000000Z.db"), Set.of());

        CommandResult verified =
                RealProcess.withoutPrivileges("verify", "--deep", store.toUri()).run();
        CommandResult restored = RealProcess.withoutPrivileges(
                        "restore", "--latest", store.toUri(), "--data-dir", directory.resolve("data"))
                .run();

        assertThat(verified.exit()).isEqualTo(10);
        assertThat(verified.out())
                .contains("permission denied", "2 could not be checked")
                .doesNotContain("NOT SOUND", "every byte read");
        assertThat(restored.exit()).isEqualTo(10);
        assertThat(restored.err()).contains("could not be checked", manifest + ": permission denied");
    }

    @Test
    void reportsClosedDirectory() throws IOException {
        Files.setPosixFilePermissions(store, Set.of());
        CommandResult run =
                RealProcess.withoutPrivileges("snapshot", "status", newest).run();
        Files.setPosixFilePermissions(store, PosixFilePermissions.fromString("rwx------"));

        assertThat(run.exit()).isEqualTo(10);
        assertThat(run.err()).contains("permission denied");
    }

    @Test
    void followsNamedLinkAndCountsItsBackupOnce() throws IOException {
        Path link = Files.createSymbolicLink(store.resolve("latest.db"), newest.getFileName());

        CommandLineRun restored = CommandLineRun.of(
                        "restore", "--from", link.toUri(), "--data-dir", directory.resolve("data"))
                .orFail();

        assertThat(restored.err()).contains(newest.toString());
        assertThat(CommandLineRun.of("list", store.toUri()).out()).contains("latest.db  (a symbolic link", "2 backups");
        CommandLineRun.of("restore", "--latest", store.toUri(), "--data-dir", directory.resolve("latest"))
                .orFail();
        assertThat(CommandLineRun.of("snapshot", "save", "--endpoints", etcd.clientUrl(), link)
                        .exit())
                .isEqualTo(30);
        Files.delete(newest);
        assertThat(CommandLineRun.of("verify", link.toUri()).err())
                .contains("is a symbolic link to something that does not exist");
    }

    @ParameterizedTest
    @CsvSource({"true, false", "false, true", "true, true"})
    void neverFallsBackPastLinkedBackup(boolean objectIsLink, boolean manifestIsLink) throws IOException {
        if (objectIsLink) {
            moveAndLink(newest);
        }
        if (manifestIsLink) {
            moveAndLink(manifest);
        }

        CommandLineRun restored =
                CommandLineRun.of("restore", "--latest", store.toUri(), "--data-dir", directory.resolve("data"));

        assertThat(restored.exit()).isEqualTo(10);
        assertThat(restored.err()).contains("is a symbolic link");
        assertThat(CommandLineRun.of("verify", store.toUri()).out()).doesNotContain("NOT SOUND");
    }

    @Test
    void keepsManifestOfLinkedObject() throws IOException {
        moveAndLink(store.resolve("a-20200101T000000Z.db"));

        CommandLineRun plan = CommandLineRun.of("prune", store.toUri(), "--keep-last", "1", "--dry-run")
                .orFail();

        assertThat(plan.out()).contains("is a symbolic link", "never deleted").doesNotContain("interrupted deletion");
    }

    @Test
    void namesManifestThatWasFoundNextToSnapshot() throws IOException {
        etcd.api().put("later", "write");
        Files.delete(newest);
        etcd.etcdctl().snapshotSave(newest);

        CommandLineRun run = CommandLineRun.of("snapshot", "restore", newest, "--data-dir", directory.resolve("data"));

        assertThat(run.exit()).isEqualTo(20);
        assertThat(run.err()).contains(manifest + ", which was found next to it", "move it away");
    }

    private void moveAndLink(Path file) throws IOException {
        Files.createSymbolicLink(file, Files.move(file, directory.resolve(file.getFileName())));
    }
}
