package dev.rekindle.controller.volume;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rekindle.objectstore.Metadata;
import dev.rekindle.objectstore.ObjectKey;
import dev.rekindle.objectstore.ObjectStoreException;
import dev.rekindle.objectstore.Upload;
import dev.rekindle.objectstore.file.FileStore;
import dev.rekindle.testing.PrivateMount;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.UUID;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class SharedVolumeIT {
    private static final int MIB = 1 << 20;

    @TempDir
    private Path directory;

    @Test
    void namespaceThatComesFirstLeavesRoomForTheNext() throws IOException {
        try (var mount = PrivateMount.tmpfs(directory, 45 * MIB);
                var volume = new SharedVolume(FileStore.open(directory), mount.view())) {
            assertThat(fill(volume, "large", 100)).isEqualTo(40);
            assertThat(fill(volume, "small", 4)).isEqualTo(4);
        }
    }

    @Test
    void lastQuarterIsForNamespacesBelowTheirShare() throws IOException {
        try (var mount = PrivateMount.tmpfs(directory, 45 * MIB);
                var volume = new SharedVolume(FileStore.open(directory), mount.view())) {
            fill(volume, "small", 1);

            assertThat(fill(volume, "large", 100)).isEqualTo(32);
            assertThat(fill(volume, "small", 11)).isEqualTo(11);
        }
    }

    /** Returns how many backups of 1 MiB the volume takes. */
    private static int fill(SharedVolume volume, String namespace, int backups) throws IOException {
        for (int i = 0; i < backups; i++) {
            try (Upload upload =
                    volume.create(new ObjectKey(namespace + "/etcd/" + UUID.randomUUID()), Metadata.NONE, 1)) {
                upload.write(ByteBuffer.allocate(MIB));
                // A FileStore resolves its path to outside of the private mount, so the test stores the file there.
                Path file = volume.root().resolve(upload.complete().key().value());
                Files.createDirectories(file.getParent());
                Files.write(file, new byte[MIB]);
            } catch (ObjectStoreException e) {
                assertThat(e.kind()).isEqualTo(ObjectStoreException.Kind.NO_SPACE);
                assertThat(e).hasMessageContaining("reserved for other namespaces");
                return i;
            }
        }
        return backups;
    }
}
