package dev.rekindle.recovery.objects;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.common.jimfs.Configuration;
import com.google.common.jimfs.Jimfs;
import dev.rekindle.common.files.LocalFiles;
import dev.rekindle.common.files.SearchPath;
import dev.rekindle.common.keys.KeyFileWriter;
import dev.rekindle.objectstore.Metadata;
import dev.rekindle.objectstore.ObjectKey;
import dev.rekindle.objectstore.ObjectPrefix;
import dev.rekindle.objectstore.StoredObject;
import dev.rekindle.objectstore.Upload;
import dev.rekindle.objectstore.file.FileStore;
import dev.rekindle.objectstore.url.StoreUrl;
import dev.rekindle.source.BuildDirectory;
import dev.rekindle.source.Stores;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.FileSystem;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.AclFileAttributeView;
import java.time.Duration;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Runs the plugin's file operations on a file system with Windows' paths and attributes. */
class WindowsFilesTest {
    private final FileSystem windows = Jimfs.newFileSystem(Configuration.windows().toBuilder()
            .setAttributeViews("basic", "owner", "dos", "acl")
            .build());
    private final Path directory = windows.getPath("C:\\my backups");

    @BeforeEach
    void createDirectory() throws IOException {
        Files.createDirectory(directory);
    }

    @AfterEach
    void close() throws IOException {
        windows.close();
    }

    @Test
    void storeWritesListsAndReads() throws IOException {
        var key = new ObjectKey("node/a.db");
        try (FileStore store = FileStore.open(directory);
                Upload upload = store.create(key, Metadata.NONE, 3)) {
            upload.write(ByteBuffer.allocate(3));
            StoredObject written = upload.complete();

            assertThat(store.list(ObjectPrefix.ROOT).objects())
                    .extracting(StoredObject::key)
                    .containsExactly(key);
            assertThat(Path.of(store.ticket(key, written.version(), Duration.ofHours(1))
                            .url()))
                    .hasSize(3);
            assertPrivate(directory.resolve("node"), directory.resolve("node\\a.db"));
        }
    }

    @Test
    void keysAndScratchFilesArePrivate() throws IOException {
        Path key = directory.resolve("prod.recovery");
        KeyFileWriter.create(key, "key", LocalFiles.PRIVATE);

        assertPrivate(key, LocalFiles.createTempFile(directory, "sign-in", ".html"));
    }

    @Test
    void buildDirectoryIsPrivateAndLeavesNothing() throws IOException {
        try (var build = BuildDirectory.create(directory)) {
            Files.createFile(build.path().resolve("snapshot"));
            assertPrivate(build.path());
        }
        assertThat(directory).isEmptyDirectory();
    }

    @ParameterizedTest
    @CsvSource({
        "C:\\my backups\\a.db, file:///C:/my%20backups/a.db",
        "C:\\, file:///C:/",
        "\\\\server\\share\\etcd\\a.db, file:////server/share/etcd/a.db"
    })
    void pathBecomesUrlAndBack(String path, String url) {
        assertThat(Stores.urlOf(windows.getPath(path))).hasToString(url);
        assertThat(StoreUrl.parse(url).localPath(windows)).hasToString(path);
    }

    @ParameterizedTest
    @CsvSource({"aux, %61ux", "nul.example.org, %6Eul.example.org", "console, console", "system:node, system%3Anode"})
    void exportAvoidsNamesThatWindowsReserves(String name, String file) {
        assertThat(YamlExport.fileName(directory, name)).isEqualTo(file);
    }

    @Test
    void findsProgramByItsExtension() throws IOException {
        Files.createFile(directory.resolve("helper"));
        Path program = Files.createFile(directory.resolve("helper.cmd"));

        assertThat(SearchPath.find(
                        "helper", Map.of("Path", "C:\\a|b;;\"C:\\my backups\"", "PATHEXT", ".EXE;.CMD"), windows))
                .contains(program);
    }

    private static void assertPrivate(Path... paths) throws IOException {
        for (Path path : paths) {
            assertThat(Files.getFileAttributeView(path, AclFileAttributeView.class)
                            .getAcl())
                    .extracting(entry -> entry.type() + " " + entry.principal().getName())
                    .containsExactly("ALLOW " + System.getProperty("user.name"));
        }
    }
}
