package dev.rekindle.localize;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rekindle.testing.Core;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests the roles {@code CheckArchive} and {@code DeleteArchive}, and the sizes that the other roles report. */
@ExtendWith(SmallSnapshot.Resolver.class)
@Core
class ArchiveCommandIT {
    private static final int OLD = 5_000;
    private static final int OLD_WAL = 300;

    @TempDir
    private Path directory;

    private Path data;
    private Path wal;

    @BeforeEach
    void createOldMember(SmallSnapshot snapshot) throws IOException {
        Path ticket = Files.createDirectory(directory.resolve("ticket"));
        Files.writeString(ticket.resolve("url"), String.valueOf(snapshot.file().toUri()));
        Files.writeString(ticket.resolve("existing-data"), "Archive");
        data = directory.resolve("data");
        wal = Files.createDirectory(directory.resolve("wal"));
        Files.write(Files.createDirectories(data.resolve("member/snap")).resolve("db"), new byte[OLD]);
        Files.write(wal.resolve("0000000000000000-0000000000000000.wal"), new byte[OLD_WAL]);
    }

    @Test
    void restoreAndRollbackReportWhatTheySetAside() {
        assertThat(member("t1", "Member"))
                .contains(
                        "{\"path\":\"" + data + "/.rekindle/archive-t1\",\"bytes\":" + OLD + "}",
                        "{\"path\":\"" + wal + "/.rekindle/archive-t1\",\"bytes\":" + OLD_WAL + "}");
        assertThat(member("t1", "Rollback"))
                .contains(data + "/.rekindle/rolled-back-t1\",\"bytes\"", wal + "/.rekindle/rolled-back-t1\",\"bytes\"")
                .doesNotContain("archive-t1");
    }

    @ParameterizedTest
    @ValueSource(strings = {"Member", "Joiner"})
    void checkFindsArchiveAndChangesNothing(String role) throws IOException {
        assertThat(archive("CheckArchive", data, "archive-t1")).contains("Unchanged");
        member("t1", role);
        Map<String, String> before = DirectoryTrees.of(data);

        assertThat(archive("CheckArchive", data, "archive-t1")).contains("Archived");
        assertThat(archive("CheckArchive", wal, "archive-t1")).contains("Archived");

        assertThat(DirectoryTrees.of(data)).isEqualTo(before);
    }

    @Test
    void checkRefusesUntilLaterRestoreIsRolledBack() {
        member("t1", "Member");
        member("t2", "Member");
        assertThat(archive("CheckArchive", data, "archive-t1")).contains("\"exitCode\":30", "restore t2 created");

        member("t2", "Rollback");
        assertThat(archive("CheckArchive", data, "archive-t1")).contains("Archived");
    }

    @Test
    void deletesOnlyNamedDirectoryAndCanBeRepeated() throws IOException {
        member("t1", "Member");
        member("t2", "Member");
        Map<String, String> before = DirectoryTrees.of(data.resolve("member"));

        for (Path parent : List.of(data, wal, data)) {
            assertThat(archive("DeleteArchive", parent, "archive-t2")).contains("\"exitCode\":0");
            assertThat(parent.resolve(".rekindle").toFile().list()).containsExactly("archive-t1");
        }

        assertThat(DirectoryTrees.of(data.resolve("member"))).isEqualTo(before);
        assertThat(archive("CheckArchive", data, "archive-t2")).contains("\"exitCode\":30", "is missing");
        assertThat(member("t2", "Member")).contains("AlreadyDone");
    }

    @Test
    void completesInterruptedDeletion() throws IOException {
        member("t1", "Member");
        Path left = Files.move(data.resolve(".rekindle/archive-t1"), data.resolve(".rekindle/archive-t1.deleting"));

        assertThat(archive("DeleteArchive", data, "archive-t1")).contains("\"exitCode\":0");

        assertThat(left).doesNotExist();
    }

    @Test
    void keepsArchiveOfMemberThatHasNoOtherData() {
        member("t1", "Joiner");

        for (Path parent : List.of(data, wal)) {
            assertThat(archive("DeleteArchive", parent, "archive-t1")).contains("\"exitCode\":30", "only copy");
            assertThat(parent.resolve(".rekindle/archive-t1")).isNotEmptyDirectory();
        }
    }

    @Test
    void keepsArchiveWhileRestoreIsUnfinished() throws IOException {
        member("t1", "Member");
        Files.createDirectory(data.resolve(".rekindle/staging-t1"));

        assertThat(archive("DeleteArchive", data, "archive-t1")).contains("\"exitCode\":30", "interrupted");
    }

    @ParameterizedTest
    @ValueSource(strings = {"member", "../member", "archive-", "archive-t1/../../member", "staging-t1"})
    void rejectsOtherNames(String name) {
        assertThat(archive("DeleteArchive", data, name)).contains("\"exitCode\":40");
    }

    private String member(String token, String role) {
        String end = run(
                "--token=" + token,
                "--role=" + role,
                "--ticket-dir=" + directory.resolve("ticket"),
                "--",
                "etcd",
                "--data-dir=" + data,
                "--wal-dir=" + wal);
        assertThat(end).contains("\"exitCode\":0");
        return end;
    }

    private String archive(String role, Path parent, String name) {
        return run("--role=" + role, "--data-dir=" + parent, "--archive=" + name);
    }

    /** Returns the last line. */
    private String run(String... options) {
        var out = new ByteArrayOutputStream();
        Map<String, String> environment = Map.of("REKINDLE_TERMINATION_LOG", String.valueOf(directory.resolve("end")));
        int _ = new RestoreLocalize(List.of(options), environment, new PrintStream(out, true, StandardCharsets.UTF_8))
                .run();
        return out.toString(StandardCharsets.UTF_8).lines().toList().getLast();
    }
}
