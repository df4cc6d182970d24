package dev.rekindle.localize;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

import dev.rekindle.common.json.JsonArray;
import dev.rekindle.common.json.JsonObject;
import dev.rekindle.common.json.JsonReader;
import dev.rekindle.localize.failure.UsageException;
import dev.rekindle.snapshot.Sizes;
import dev.rekindle.testing.Command;
import dev.rekindle.testing.CommandResult;
import dev.rekindle.testing.PrivateMount;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;

/**
 * Tests that {@code --role=Trial --data-dir=DIR} reports a volume's free space and the data kept by earlier restores.
 */
@ExtendWith(SmallSnapshot.Resolver.class)
class VolumeTrialIT {
    private static final long VOLUME = 64L << 20;
    private static final int OLD = 5_000_000;

    @TempDir
    private Path directory;

    private Path ticket;
    private Path dataDir;
    private PrivateMount volume;

    @BeforeEach
    void mount(SmallSnapshot snapshot) throws IOException {
        ticket = Files.createDirectory(directory.resolve("ticket"));
        Files.writeString(ticket.resolve("url"), String.valueOf(snapshot.file().toUri()));
        Files.writeString(ticket.resolve("existing-data"), "Archive");
        Path root = Files.createDirectory(directory.resolve("volume"));
        dataDir = root.resolve("data");
        volume = PrivateMount.tmpfs(root, VOLUME);
        Path old = Files.createDirectories(volume.view().resolve("data/member/snap"));
        Files.write(old.resolve("db"), new byte[OLD]);
    }

    @AfterEach
    void unmount() {
        volume.close();
    }

    @Test
    void reportsFreeSpaceAndKeptDataWithoutChanges() throws Exception {
        // Sorted by name, the second restore would come first.
        restore("t9").orFail();
        restore("t1").orFail();
        Map<String, String> before = DirectoryTrees.of(volume.view());

        JsonObject end = end(run("--role=Trial", "--data-dir=" + dataDir).orFail());

        assertThat(end.integer("freeBytes")).isEqualTo(free());
        List<JsonObject> kept = ((JsonArray) end.get("kept").orElseThrow())
                .items().stream().map(JsonObject.class::cast).toList();
        assertThat(kept).hasSize(2);
        assertThat(kept.getFirst().text("name")).isEqualTo("archive-t9");
        assertThat(kept.getFirst().integer("bytes")).isEqualTo(OLD);
        assertThat(kept.getLast().text("name")).isEqualTo("archive-t1");
        assertThat(DirectoryTrees.of(volume.view())).isEqualTo(before);
    }

    /** The controller knows the directory of a set's first pod, which may have the pod's name. */
    @Test
    void inspectsVolumeIfDirectoryIsMissing() throws Exception {
        JsonObject end = end(run("--role=Trial", "--data-dir=" + dataDir.resolveSibling("other/data")));

        assertThat(end.integer("freeBytes")).isEqualTo(free());
    }

    @Test
    void noSpaceErrorListsKeptData() throws Exception {
        restore("t1").orFail();
        volume.leaveFree(1 << 20);
        Map<String, String> before = DirectoryTrees.of(volume.view());

        JsonObject end = end(restore("t2"));

        assertThat(end.text("reason")).isEqualTo("NoSpace");
        assertThat(end.text("message")).contains(dataDir + "/.rekindle/archive-t1 (" + Sizes.of(OLD) + ")");
        assertThat(DirectoryTrees.of(volume.view())).isEqualTo(before);
    }

    @Test
    void restoreRefusesMemberWithMountedWal() throws Exception {
        volume.close();
        Path wal = Files.createDirectories(dataDir.resolve("member/wal"));
        volume = PrivateMount.tmpfs(wal, VOLUME);

        JsonObject end = end(restore("t1"));

        assertThat(end.text("reason")).isEqualTo("TargetNotEmpty");
        assertThat(end.text("message")).contains(wal + ": is a mount point", "--wal-dir");
        assertThat(dataDir.resolve(".rekindle")).doesNotExist();
    }

    /** The other roles read the data directory from etcd's command. */
    @Test
    void otherRolesRefuseTheOption() {
        assertThatExceptionOfType(UsageException.class)
                .isThrownBy(() -> LocalizeOptions.parse(
                        List.of("--token=t2", "--role=Member", "--data-dir=" + dataDir), Map.of()))
                .withMessageContaining("unknown option: \"data-dir\"");
    }

    private long free() throws IOException {
        return Files.getFileStore(volume.view()).getUsableSpace();
    }

    private CommandResult restore(String token) {
        return run(
                "--token=" + token, "--role=Member", "--ticket-dir=" + ticket, "--", "etcd", "--data-dir=" + dataDir);
    }

    private CommandResult run(String... options) {
        return volume.inside(Command.java()
                        .with(List.of(
                                "-cp",
                                classPath(),
                                "--enable-native-access=ALL-UNNAMED",
                                RestoreLocalize.class.getName()))
                        .with(List.of(options)))
                .run();
    }

    /** Returns absolute paths, because a process that enters the mount starts at its root. */
    private static String classPath() {
        return Stream.of(System.getProperty("java.class.path").split(File.pathSeparator))
                .map(entry -> String.valueOf(Path.of(entry).toAbsolutePath()))
                .collect(Collectors.joining(File.pathSeparator));
    }

    private static JsonObject end(CommandResult run) throws Exception {
        return (JsonObject) JsonReader.read(run.out().lines().toList().getLast());
    }
}
