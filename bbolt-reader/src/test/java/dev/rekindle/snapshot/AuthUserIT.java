package dev.rekindle.snapshot;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

import dev.rekindle.bbolt.BboltFile;
import dev.rekindle.bbolt.PositionalSource;
import dev.rekindle.bbolt.SnapshotCorruptException;
import dev.rekindle.testing.Await;
import dev.rekindle.testing.EtcdProcess;
import dev.rekindle.testing.EtcdVersion;
import dev.rekindle.testing.Etcdctl;
import dev.rekindle.testing.Slow;
import dev.rekindle.testing.TxnOperation;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Arrays;
import java.util.Optional;
import java.util.stream.IntStream;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Looks up one user among many in real snapshots, with few page reads, and also from a stream. */
@Slow
class AuthUserIT {
    private static final int USERS = 400;
    private static final int KEYS = 20_000;

    @TempDir
    private Path directory;

    @ParameterizedTest
    @EnumSource(EtcdVersion.class)
    void findsAUserAmongMany(EtcdVersion version) throws IOException {
        byte[] snapshot = Files.readAllBytes(snapshot(version));

        var ranges = new Ranges(snapshot);
        try (BboltFile file = BboltFile.open(ranges)) {
            assertUsers(file);
        }
        assertThat(ranges.passed).isLessThan(snapshot.length / 8);
        assertThat(ranges.used).isGreaterThan(ranges.reads);
        assertThat(ranges.closed).isTrue();

        int kept = snapshot.length / 8;
        try (BboltFile file =
                BboltFile.open(StreamedPages.open(new ByteArrayInputStream(snapshot), snapshot.length, kept))) {
            assertUsers(file);
        }
        assertThatExceptionOfType(SnapshotCorruptException.class)
                .isThrownBy(() -> {
                    try (BboltFile file = BboltFile.open(
                            StreamedPages.open(new ByteArrayInputStream(snapshot), snapshot.length, 16_384))) {
                        AuthUser.find(file, "root");
                    }
                })
                .satisfies(e -> assertThat(e.kind()).isEqualTo(SnapshotCorruptException.Kind.LIMIT));
    }

    private static void assertUsers(BboltFile file) throws IOException {
        AuthUser root = AuthUser.find(file, "root").orElseThrow();
        assertThat(root.root()).isTrue();
        assertThat(root.passwordHash().orElseThrow()).startsWith("$2a$04$").hasSize(60);
        assertThat(root.toString()).contains("root").doesNotContain("$");
        assertThat(AuthUser.find(file, "user-399").orElseThrow())
                .satisfies(user -> assertThat(user.root()).isFalse())
                .satisfies(user -> assertThat(user.passwordHash()).isPresent());
        assertThat(AuthUser.find(file, "certified")).hasValue(new AuthUser("certified", Optional.empty(), true));
        assertThat(AuthUser.find(file, "nobody")).isEmpty();
        assertThat(AuthUser.find(file, "")).isEmpty();
    }

    private Path snapshot(EtcdVersion version) {
        Path file = directory.resolve("snapshot.db");
        try (EtcdProcess etcd = EtcdProcess.of(version)
                .dataDir(directory.resolve("data"))
                .flags("--bcrypt-cost=4")
                .start()) {
            for (int from = 0; from < KEYS; from += 100) {
                etcd.api()
                        .txn(IntStream.range(from, from + 100)
                                .mapToObj(i -> TxnOperation.put("key-" + i, "value-".repeat(20) + i))
                                .toList());
            }
            IntStream.range(0, USERS).forEach(i -> etcd.api().auth().addUser("user-" + i, "password-" + i));
            etcd.api().auth().addRole("reader");
            etcd.api().auth().grantRole("user-399", "reader");
            etcd.etcdctl().run("user", "add", "certified", "--no-password").orFail();
            etcd.api().auth().enable("secret");
            etcd.api().auth().grantRole("certified", "root");
            Etcdctl root = etcd.etcdctl().user("root", "secret");
            // On a busy machine, etcd 3.5 has been seen to reject root briefly.
            Await.until(
                    "root to be let in",
                    Duration.ofSeconds(30),
                    () -> root.run("user", "get", "certified").exit() == 0);
            root.snapshotSave(file);
        }
        return file;
    }

    private static final class Ranges implements PositionalSource {
        private final byte[] bytes;
        private long passed;
        private int reads;
        private int used;
        private boolean closed;

        private Ranges(byte[] bytes) {
            this.bytes = bytes;
        }

        @Override
        public long size() {
            return bytes.length;
        }

        @Override
        public byte[] read(long position, int length) {
            reads++;
            passed += length;
            return Arrays.copyOfRange(bytes, (int) position, (int) Math.min(bytes.length, position + length));
        }

        @Override
        public void used(long page) {
            used++;
        }

        @Override
        public void close() {
            closed = true;
        }
    }
}
