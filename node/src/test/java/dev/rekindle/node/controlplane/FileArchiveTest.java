package dev.rekindle.node.controlplane;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.protobuf.ByteString;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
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

        byte[] bytes = FileArchive.read(node, paths, _ -> false).toBytes();
        var other = new NodeRoot(directory.resolve("other"));
        FileArchive.parse(bytes).unpack(other);

        assertThat(other.resolve("/etc/kubernetes/pki/ca.key")).hasBinaryContent(new byte[] {1});
        assertThat(other.resolve("/etc/kubernetes/policy.yaml").toRealPath())
                .startsWith(other.directory())
                .hasBinaryContent(new byte[] {2});
        assertThat(Files.getPosixFilePermissions(other.resolve("/etc/kubernetes/ssl/ca.key")))
                .isEqualTo(PosixFilePermissions.fromString("rw-------"));
        Files.setLastModifiedTime(node.resolve("/etc/kubernetes/ssl/ca.key"), FileTime.fromMillis(1));
        assertThat(FileArchive.read(node, paths, _ -> false).toBytes()).isEqualTo(bytes);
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

        assertThatThrownBy(() -> FileArchive.read(node, List.of("/etc/kubernetes"), _ -> false))
                .hasMessageContainingAll("16 MiB", "/etc/kubernetes/old.db");
    }

    @Test
    void hidesSecretsInToString() {
        assertThat(new FileArchive.Entry(ByteString.copyFromUtf8("hunter2"), 0600, "").toString())
                .contains("7 bytes")
                .doesNotContain("hunter2");
    }
}
