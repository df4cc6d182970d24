package dev.rekindle.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Passes files, directories and store URLs to the wrong command. The error must suggest the right one, and never a
 * deletion.
 */
class MisplacedArgumentsTest {
    @TempDir
    private Path directory = Path.of("");

    private Path backups = Path.of("");
    private Path file = Path.of("");

    @BeforeEach
    void createFiles() throws IOException {
        backups = Files.createDirectory(directory.resolve("backups"));
        file = Files.writeString(backups.resolve("a.db"), "a backup");
    }

    @Test
    void rejectsDirectoryAsSaveTarget() {
        assertFails(
                CommandLineRun.of("snapshot", "save", backups + "/"),
                30,
                backups + " is a directory",
                "rekindle backup --to " + backups.toUri());
    }

    @Test
    void suggestsUrlForVerifyingDirectory() {
        assertFails(CommandLineRun.of("snapshot", "verify", backups), 20, "rekindle verify " + backups.toUri());
    }

    @Test
    void rejectsStoreUrlAsFile() {
        assertFails(CommandLineRun.of("snapshot", "save", "s3://b/p/"), 40, "rekindle backup --to URL");
        assertFails(CommandLineRun.of("snapshot", "verify", "s3://b/a.db"), 40, "rekindle verify URL");
        assertFails(CommandLineRun.of("snapshot", "restore", "s3://b/a.db"), 40, "rekindle restore --from");
    }

    @Test
    void rejectsPathAsStoreUrl() {
        assertFails(CommandLineRun.of("probe", backups), 40, "use " + backups.toUri());
        assertFails(CommandLineRun.of("list", file), 40, "rekindle snapshot verify");
        assertFails(
                CommandLineRun.of("snapshot", "restore", backups), 20, "rekindle restore --latest " + backups.toUri());
    }

    @Test
    void suggestsMissingOption() {
        assertFails(CommandLineRun.of("restore", "s3://b/p/"), 40, "use --from URL, or --latest URL");
        assertFails(CommandLineRun.of("restore", backups), 40, "use --latest " + backups.toUri());
        assertFails(CommandLineRun.of("restore", file), 40, "rekindle snapshot restore for a file");
        assertFails(CommandLineRun.of("drill", file), 40, "use --from " + file);
    }

    @Test
    void rejectsBackupAsCandidatesFile() {
        assertFails(
                CommandLineRun.of("prune", backups.toUri(), "--keep-last", 1, "--candidates", file),
                10,
                "not a list of candidates",
                "pass another file");
    }

    @Test
    void rejectsManifestAsBackup() {
        assertFails(
                CommandLineRun.of("restore", "--from", backups.toUri() + "a.manifest.json"),
                10,
                "is a manifest, not a backup");
    }

    @Test
    void acceptsFileUrlAsPath() {
        assertThat(CommandLineRun.of("snapshot", "status", file.toUri()).err()).startsWith("error: " + file + ": ");
    }

    private static void assertFails(CommandLineRun run, int exit, String... fragments) {
        assertThat(run.exit()).as(run.toString()).isEqualTo(exit);
        assertThat(run.err()).contains(List.of(fragments)).doesNotContain("remove");
    }
}
