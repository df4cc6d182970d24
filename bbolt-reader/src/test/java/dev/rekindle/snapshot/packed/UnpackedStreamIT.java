package dev.rekindle.snapshot.packed;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

import dev.rekindle.testing.Core;
import dev.rekindle.testing.EtcdVersion;
import dev.rekindle.testing.Lzw;
import dev.rekindle.testing.SnapshotShape;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.zip.DeflaterOutputStream;
import java.util.zip.GZIPOutputStream;
import java.util.zip.ZipEntry;
import java.util.zip.ZipOutputStream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.TestInstance.Lifecycle;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests snapshots packed by other tools, and packed files that contain something else. */
@TestInstance(Lifecycle.PER_CLASS)
class UnpackedStreamIT {
    private byte[] snapshot = {};

    @BeforeAll
    void read() throws IOException {
        snapshot =
                Files.readAllBytes(SnapshotShape.MANY_KEYS.of(EtcdVersion.V3_6).file());
    }

    @ParameterizedTest
    @ValueSource(strings = {"gzip", "gzip in members", "zlib", "lzw", "zip"})
    void unpacksSnapshot(String packing) throws IOException {
        assertThat(unpack(pack(packing, snapshot))).isEqualTo(snapshot);
    }

    /** etcd-backup-restore's own tools read one byte at a time on a slow network. */
    @Test
    void readsTricklingStream() throws IOException {
        byte[] packed = pack("gzip in members", snapshot);
        InputStream drops = new ByteArrayInputStream(packed) {
            @Override
            public synchronized int read(byte[] target, int offset, int length) {
                return super.read(target, offset, Math.min(length, 7));
            }
        };

        try (UnpackedStream stream = UnpackedStream.open(drops, FileKind.GZIP)) {
            assertThat(stream.readAllBytes()).isEqualTo(snapshot);
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"gzip", "zlib", "lzw", "zip"})
    void rejectsTruncatedFile(String packing) throws IOException {
        byte[] packed = pack(packing, snapshot);

        for (int length : new int[] {60, packed.length / 2, packed.length * 9 / 10}) {
            assertRefused(Arrays.copyOf(packed, length), "cannot be unpacked");
        }
    }

    @Test
    void rejectsSeveralFilesAndNone() throws IOException {
        assertRefused(zip(snapshot, "one", "two"), "several files");
        assertRefused(zip(snapshot), "empty or incomplete zip archive");
        assertThat(unpack(zip(snapshot, "backup/", "backup/one"))).isEqualTo(snapshot);
    }

    @Test
    void reportsContentThatIsNotASnapshot() throws IOException {
        var tar = new byte[2048];
        System.arraycopy("ustar".getBytes(StandardCharsets.US_ASCII), 0, tar, 257, 5);

        assertRefused(pack("gzip", tar), "a tar archive; unpack it first, with tar -xf");
        assertRefused(pack("zip", pack("gzip", snapshot)), "packed with gzip");
    }

    /** Half a gigabyte of zeroes packs into half a megabyte. */
    @Test
    void stopsAtDeclaredLength() throws IOException {
        var packed = new ByteArrayOutputStream();
        try (OutputStream gzip = new GZIPOutputStream(packed)) {
            gzip.write(snapshot);
            for (int i = 0; i < 100; i++) {
                gzip.write(new byte[1 << 20]);
            }
        }

        assertRefused(packed.toByteArray(), "more than its meta pages declare");
    }

    @Core
    @ParameterizedTest
    @CsvSource({
        "28b52ffd0458, ZSTD",
        "fd377a585a0000, XZ",
        "425a6839, BZIP2",
        "04224d18, LZ4",
        "53616c7465645f5f0102, OPENSSL",
        "6167652d656e6372797074696f6e2e6f72672f76310a, AGE",
        "3c68746d6c3e, TEXT",
        "7b0a202022666f726d6174223a, JSON",
        "789c0102, ZLIB"
    })
    void detectsKindFromFirstBytes(String hex, FileKind kind) {
        assertThat(FileKind.of(HexFormat.of().parseHex(hex))).contains(kind);
    }

    @Test
    void neverMisclassifiesSnapshot() throws IOException {
        for (SnapshotShape shape : SnapshotShape.values()) {
            byte[] bytes = Files.readAllBytes(shape.of(EtcdVersion.V3_6).file());
            assertThat(FileKind.of(Arrays.copyOf(bytes, FileKind.BYTES))).isEmpty();
            assertThat(UnpackedStream.canUnpack(Arrays.copyOf(bytes, FileKind.BYTES)))
                    .isFalse();
        }
        assertThat(FileKind.of(new byte[0])).isEmpty();
    }

    private static void assertRefused(byte[] packed, String message) {
        assertThatExceptionOfType(PackedFileException.class)
                .isThrownBy(() -> unpack(packed))
                .withMessageContaining(message);
    }

    private static byte[] unpack(byte[] packed) throws IOException {
        assertThat(UnpackedStream.canUnpack(Arrays.copyOf(packed, FileKind.BYTES)))
                .isTrue();
        try (UnpackedStream stream = UnpackedStream.open(new ByteArrayInputStream(packed))) {
            return stream.readAllBytes();
        }
    }

    private static byte[] pack(String packing, byte[] content) throws IOException {
        if (packing.equals("lzw")) {
            return Lzw.pack(content);
        }
        if (packing.equals("zip")) {
            return zip(content, "etcd-snapshot-node-1");
        }
        var packed = new ByteArrayOutputStream();
        int members = packing.equals("gzip in members") ? 3 : 1;
        for (int i = 0; i < members; i++) {
            int from = content.length / members * i;
            int to = i == members - 1 ? content.length : content.length / members * (i + 1);
            try (OutputStream out =
                    packing.equals("zlib") ? new DeflaterOutputStream(packed) : new GZIPOutputStream(packed)) {
                out.write(content, from, to - from);
            }
        }
        return packed.toByteArray();
    }

    private static byte[] zip(byte[] content, String... names) throws IOException {
        var packed = new ByteArrayOutputStream();
        try (var zip = new ZipOutputStream(packed)) {
            for (String name : names) {
                zip.putNextEntry(new ZipEntry(name));
                if (!name.endsWith("/")) {
                    zip.write(content);
                }
            }
        }
        return packed.toByteArray();
    }
}
