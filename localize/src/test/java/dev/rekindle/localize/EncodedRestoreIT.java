package dev.rekindle.localize;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

import dev.rekindle.localize.decode.ReferenceEncoder;
import dev.rekindle.localize.disk.PosixDisk;
import dev.rekindle.localize.failure.Reason;
import dev.rekindle.localize.failure.SnapshotRefusedException;
import dev.rekindle.localize.request.Acceptance;
import dev.rekindle.localize.request.Content;
import dev.rekindle.localize.request.ExistingData;
import dev.rekindle.localize.request.MemberPlan;
import dev.rekindle.localize.request.Ownership;
import dev.rekindle.localize.request.Progress;
import dev.rekindle.localize.request.RestoreRequest;
import dev.rekindle.localize.request.Target;
import dev.rekindle.localize.restore.CrashScenario;
import dev.rekindle.localize.restore.Restore;
import dev.rekindle.testing.Core;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;

/** Tests restores from encoded objects described by a ticket, and the target's state if the object is invalid. */
@ExtendWith(SmallSnapshot.Resolver.class)
@Core
class EncodedRestoreIT {
    private static final String AES = "aes256-gcm-hkdf-1mb";

    @TempDir
    private Path directory;

    private byte[] plain = {};

    @BeforeEach
    void read(SmallSnapshot snapshot) throws IOException {
        plain = Files.readAllBytes(snapshot.file());
    }

    @Test
    void restoresTheSameMemberAsFromThePlainSnapshot(SmallSnapshot snapshot) throws Exception {
        Path expected = directory.resolve("expected");
        Restore.run(request(expected, CrashScenario.content(snapshot)), new PosixDisk(), Progress.SILENT);

        restore("gzip", ReferenceEncoder.gzip(plain, 10_000), ReferenceEncoder.KEY);
        assertThat(tree("gzip")).isEqualTo(tree("expected"));
        restore(AES, ReferenceEncoder.encrypt(plain), ReferenceEncoder.KEY);
        assertThat(tree(AES)).isEqualTo(tree("expected"));
        restore("gzip, " + AES, ReferenceEncoder.encrypt(ReferenceEncoder.gzip(plain, 10_000)), ReferenceEncoder.KEY);
        assertThat(tree("gzip, " + AES)).isEqualTo(tree("expected"));
    }

    @Test
    void publishesNothingIfDecodingFails() throws Exception {
        byte[] sealed = ReferenceEncoder.encrypt(plain);
        byte[] damaged = sealed.clone();
        damaged[sealed.length / 2] ^= 4;

        assertRefused(AES, sealed, "ab".repeat(32), Reason.DECRYPTION_FAILED);
        assertRefused(AES, damaged, ReferenceEncoder.KEY, Reason.DECRYPTION_FAILED);
        assertRefused(AES, Arrays.copyOf(sealed, sealed.length - 1), ReferenceEncoder.KEY, Reason.DECRYPTION_FAILED);
        assertRefused(AES, plain, ReferenceEncoder.KEY, Reason.DECRYPTION_FAILED);
        assertRefused("gzip", sealed, ReferenceEncoder.KEY, Reason.DECOMPRESSION_FAILED);
        assertRefused(
                "gzip",
                ReferenceEncoder.gzip(new byte[64 << 20], 64 << 20),
                ReferenceEncoder.KEY,
                Reason.SIZE_MISMATCH);
    }

    private void assertRefused(String encoding, byte[] object, String key, Reason reason) {
        assertThatExceptionOfType(SnapshotRefusedException.class)
                .isThrownBy(() -> restore(encoding, object, key))
                .satisfies(e -> assertThat(e.reason()).isEqualTo(reason))
                .satisfies(e -> assertThat(e.getMessage()).doesNotContain(key));
        assertThat(directory.resolve(encoding)).isEmptyDirectory();
    }

    private void restore(String encoding, byte[] object, String key) throws Exception {
        Path ticket = Files.createTempDirectory(directory, "ticket");
        Path file = Files.write(ticket.resolveSibling("object"), object);
        Files.writeString(ticket.resolve("url"), file.toUri().toString());
        Files.writeString(ticket.resolve("size"), String.valueOf(plain.length));
        Files.writeString(ticket.resolve("encoding"), encoding);
        if (encoding.contains(AES)) {
            Files.writeString(ticket.resolve("data-key"), key);
            Files.writeString(ticket.resolve("associated-data"), ReferenceEncoder.ASSOCIATED_DATA);
        }
        Ticket read = Ticket.read(ticket);
        Content.FromSnapshot content = new Content.FromSnapshot(
                read.source().orElseThrow(),
                new MemberPlan("m1", "m1=http://127.0.0.1:12380", "http://127.0.0.1:12380", "cluster-token"),
                new Acceptance(
                        read.expectations(), Acceptance.USUAL.trailer(), read.emptyKeyspace(), read.targetVersion()),
                read.bumpRevision());
        Path dataDir = Files.createDirectories(directory.resolve(encoding));
        Restore.run(request(dataDir, content), new PosixDisk(), Progress.SILENT);
    }

    private static RestoreRequest request(Path dataDir, Content content) {
        return new RestoreRequest(
                "t1", new Target(dataDir, Optional.empty(), ExistingData.REFUSE, new Ownership.Inherited()), content);
    }

    private Map<String, String> tree(String dataDir) throws IOException {
        return DirectoryTrees.of(directory.resolve(dataDir));
    }
}
