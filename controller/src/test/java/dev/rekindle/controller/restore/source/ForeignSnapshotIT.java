package dev.rekindle.controller.restore.source;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

import dev.rekindle.api.Reason;
import dev.rekindle.bbolt.PositionalSource;
import dev.rekindle.controller.restore.source.ForeignSnapshotReader.ForeignSnapshot;
import dev.rekindle.controller.status.ProblemException;
import dev.rekindle.snapshot.SnapshotReport.Authentication;
import dev.rekindle.testing.Core;
import dev.rekindle.testing.EtcdVersion;
import dev.rekindle.testing.PreparedSnapshot;
import dev.rekindle.testing.SnapshotShape;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.util.Arrays;
import java.util.zip.GZIPOutputStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

class ForeignSnapshotIT {
    private static final EtcdVersion ANY = EtcdVersion.V3_6;

    @ParameterizedTest
    @EnumSource(EtcdVersion.class)
    void readsMetadataFromPages(EtcdVersion version) throws ProblemException, IOException {
        PreparedSnapshot auth = SnapshotShape.AUTH.of(version);
        ForeignSnapshot read = read(bytes(auth));

        assertThat(read.revision()).isEqualTo(auth.expected().revision());
        assertThat(read.authentication()).isEqualTo(Authentication.ENABLED);
        assertThat(read.storageVersion().isPresent()).isEqualTo(version.atLeast(EtcdVersion.V3_6));
        assertThat(read.clusterVersion()).hasValue(version.minor() + ".0");
        assertThat(read.compactRevision()).isPresent();
        assertThat(read.alarms()).isEmpty();
    }

    @Test
    void readsAlarmsAndDisabledAuthentication() throws ProblemException, IOException {
        ForeignSnapshot read = read(bytes(SnapshotShape.ALARM.of(ANY)));

        assertThat(read.alarms()).containsExactly("NOSPACE");
        assertThat(read.authentication()).isEqualTo(Authentication.DISABLED);
    }

    @Core
    @Test
    void identifiesFilesThatAreNotSnapshots() throws IOException {
        byte[] snapshot = bytes(SnapshotShape.ONE_KEY.of(ANY));
        var gzip = new ByteArrayOutputStream();
        try (OutputStream out = new GZIPOutputStream(gzip)) {
            out.write(snapshot);
        }

        assertRefused(gzip.toByteArray(), Reason.SNAPSHOT_CORRUPT, "it is packed with gzip");
        assertRefused(
                "<html>404 Not Found</html>\n".repeat(300).getBytes(StandardCharsets.UTF_8),
                Reason.SNAPSHOT_CORRUPT,
                "it is a text file");
        assertRefused(Arrays.copyOf(snapshot, snapshot.length / 2), Reason.SNAPSHOT_CORRUPT, "expected at least");
        assertRefused(
                Arrays.copyOf(snapshot, snapshot.length - 32), Reason.SNAPSHOT_CORRUPT, "copy of a member's db file");
        assertRefused(new byte[100_000], Reason.SNAPSHOT_CORRUPT, "this is not an etcd snapshot");
        assertRefused(bytes(SnapshotShape.BARE_DB.of(ANY)), Reason.SNAPSHOT_CORRUPT, "copy of a member's db file");
        // The trailing digest is verified only when all bytes are read.
        byte[] another = new String(snapshot, StandardCharsets.ISO_8859_1)
                .replace("meta", "mete")
                .getBytes(StandardCharsets.ISO_8859_1);
        assertRefused(another, Reason.SNAPSHOT_CORRUPT, "bbolt file, but not an etcd database: it has no bucket meta");
        assertRefused(bytes(SnapshotShape.EMPTY.of(ANY)), Reason.EMPTY_KEYSPACE, "no key was ever written");
    }

    private static void assertRefused(byte[] bytes, Reason reason, String message) {
        assertThatExceptionOfType(ProblemException.class)
                .isThrownBy(() -> read(bytes))
                .withMessageContaining(message)
                .satisfies(problem -> assertThat(problem.reason()).isEqualTo(reason));
    }

    private static ForeignSnapshot read(byte[] bytes) throws ProblemException, IOException {
        return ForeignSnapshot.read(new InMemory(bytes), false);
    }

    private static byte[] bytes(PreparedSnapshot snapshot) throws IOException {
        return Files.readAllBytes(snapshot.file());
    }

    private static final class InMemory implements PositionalSource {
        private final byte[] bytes;

        private InMemory(byte[] bytes) {
            this.bytes = bytes;
        }

        @Override
        public long size() {
            return bytes.length;
        }

        @Override
        public byte[] read(long position, int length) {
            return Arrays.copyOfRange(bytes, (int) position, (int) Math.min(bytes.length, position + length));
        }

        @Override
        public void close() {}
    }
}
