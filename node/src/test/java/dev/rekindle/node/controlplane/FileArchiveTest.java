package dev.rekindle.node.controlplane;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.protobuf.ByteString;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.zip.GZIPOutputStream;
import org.apache.commons.compress.archivers.tar.TarArchiveEntry;
import org.apache.commons.compress.archivers.tar.TarConstants;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class FileArchiveTest {
    @TempDir
    Path directory;

    @Test
    void keepsModesLinksAndWhatTheyLeadTo() throws IOException {
        var node = new NodeRoot(directory.resolve("node"));
        DurableFiles.write(node.resolve("/etc/kubernetes/ssl/ca.key"), new byte[] {1}, 0600);
        DurableFiles.write(node.resolve("/srv/real.yaml"), new byte[] {2}, 0644);
        Files.createSymbolicLink(node.resolve("/etc/kubernetes/pki"), Path.of("ssl"));
        Files.createSymbolicLink(node.resolve("/etc/kubernetes/policy.yaml"), Path.of("/srv/real.yaml"));
        Files.createSymbolicLink(node.resolve("/etc/kubernetes/loop"), Path.of("loop"));
        List<String> paths = List.of("/etc/kubernetes", "/etc/kubernetes/pki/ca.key", "/missing");

        byte[] bytes =
                FileArchive.read(node, paths, _ -> false, FileArchive.Limit.ALL).toBytes();
        var other = new NodeRoot(directory.resolve("other"));
        FileArchive.parse(bytes).unpack(other);

        assertThat(other.resolve("/etc/kubernetes/pki/ca.key")).hasBinaryContent(new byte[] {1});
        assertThat(other.resolve("/etc/kubernetes/policy.yaml").toRealPath())
                .startsWith(other.directory())
                .hasBinaryContent(new byte[] {2});
        assertThat(Files.getPosixFilePermissions(other.resolve("/etc/kubernetes/ssl/ca.key")))
                .isEqualTo(PosixFilePermissions.fromString("rw-------"));
        Files.setLastModifiedTime(node.resolve("/etc/kubernetes/ssl/ca.key"), FileTime.fromMillis(1));
        assertThat(FileArchive.read(node, paths, _ -> false, FileArchive.Limit.ALL)
                        .toBytes())
                .isEqualTo(bytes);
    }

    @Test
    void keepsAKeyBehindItsDirectory() throws IOException {
        var node = new NodeRoot(directory.resolve("node"));
        for (String name : List.of("/srv/closed/pki/ca.key", "/srv/existing/sa.key")) {
            DurableFiles.write(node.resolve(name), new byte[] {1}, 0644);
        }
        setMode(node.resolve("/srv/closed"), 0700);
        setMode(node.resolve("/srv/existing"), 0750);
        var other = new NodeRoot(directory.resolve("other"));
        setMode(Files.createDirectories(other.resolve("/existing")), 0755);

        byte[] saved = FileArchive.read(
                        node, List.of("/srv/closed/pki/ca.key", "/srv/existing"), _ -> false, FileArchive.Limit.ALL)
                .toBytes();
        byte[] moved = FileArchive.parse(saved)
                .renamed(name -> Optional.of(name.substring("/srv".length())))
                .toBytes();
        FileArchive.parse(moved).unpack(other);

        assertThat(mode(other.resolve("/closed"))).isEqualTo("700");
        assertThat(mode(other.resolve("/existing"))).isEqualTo("750");
    }

    @Test
    void leavesDirectoriesAloneIfTheirModesWereNotSaved() throws IOException {
        var root = new NodeRoot(directory);
        setMode(Files.createDirectory(root.resolve("/tmp")), 01777);
        setMode(Files.createDirectory(root.resolve("/root")), 0700);

        FileArchive.parse(archive("/tmp/a", "/root/b")).unpack(root);

        assertThat(mode(root.resolve("/tmp"))).isEqualTo("1777");
        assertThat(mode(root.resolve("/root"))).isEqualTo("700");
    }

    @Test
    void leavesNoKeyAfterAFailedWrite() throws IOException {
        Files.createDirectories(directory.resolve("ca.key/in-the-way"));

        assertThatThrownBy(() -> FileArchive.parse(archive("/ca.key")).unpack(new NodeRoot(directory)))
                .isInstanceOf(IOException.class);

        assertThat(directory.toFile().list()).containsExactly("ca.key");
    }

    @Test
    void limitsHeadersAndDepth() throws IOException {
        String longest = ("/" + "a".repeat(62)).repeat(64);
        assertThat(FileArchive.parse(archive(longest)).entries()).containsOnlyKeys(longest);

        assertThatThrownBy(() -> FileArchive.parse(archive("/" + "a".repeat(16 << 10))))
                .hasMessageContaining("16 KiB");
        assertThatThrownBy(() -> FileArchive.parse(archive("/a".repeat(65)))).hasMessageContaining("64 levels");
    }

    @Test
    void refusesAChainOfHeaders() throws IOException {
        var header = new byte[TarConstants.DEFAULT_RCDSIZE];
        new TarArchiveEntry("pax", TarConstants.LF_PAX_EXTENDED_HEADER_LC).writeEntryHeader(header);
        var bytes = new ByteArrayOutputStream();
        try (var out = new GZIPOutputStream(bytes)) {
            for (int i = 0; i < 20_000; i++) {
                out.write(header);
            }
        }

        assertThatThrownBy(() -> FileArchive.parse(bytes.toByteArray())).isInstanceOf(IOException.class);
    }

    private static byte[] archive(String... names) throws IOException {
        var entries = new TreeMap<String, FileArchive.Entry>();
        for (String name : names) {
            entries.put(name, new FileArchive.Entry(ByteString.copyFromUtf8("x"), 0644, ""));
        }
        return new FileArchive(entries).toBytes();
    }

    private static void setMode(Path path, int mode) throws IOException {
        Files.setAttribute(path, "unix:mode", mode);
    }

    private static String mode(Path path) throws IOException {
        return Integer.toOctalString((int) Files.getAttribute(path, "unix:mode") & 07777);
    }

    @Test
    void refusesAFileBelowALink() throws IOException {
        byte[] bytes = new FileArchive(new TreeMap<>(Map.of(
                        "/a",
                        new FileArchive.Entry(ByteString.EMPTY, 0777, ".."),
                        "/a/b",
                        new FileArchive.Entry(ByteString.EMPTY, 0600, ""))))
                .toBytes();

        assertThatThrownBy(() -> FileArchive.parse(bytes)).hasMessageContaining("/a/b below a link");
    }

    @Test
    void namesTheFileThatExceedsTheLimit() throws IOException {
        var node = new NodeRoot(directory);
        DurableFiles.write(node.resolve("/etc/kubernetes/old.db"), new byte[17 << 20], 0600);

        assertThatThrownBy(() -> FileArchive.read(node, List.of("/etc/kubernetes"), _ -> false, FileArchive.Limit.ALL))
                .hasMessageContainingAll("16 MiB", "/etc/kubernetes/old.db");
    }

    @Test
    void hidesSecretsInToString() {
        assertThat(new FileArchive.Entry(ByteString.copyFromUtf8("hunter2"), 0600, "").toString())
                .contains("7 bytes")
                .doesNotContain("hunter2");
    }
}
