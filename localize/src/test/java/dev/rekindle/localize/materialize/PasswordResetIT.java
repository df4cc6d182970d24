package dev.rekindle.localize.materialize;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.rekindle.bbolt.BboltFile;
import dev.rekindle.bbolt.Cursor;
import dev.rekindle.bbolt.internal.LeafEntry;
import dev.rekindle.localize.failure.UsageException;
import dev.rekindle.localize.identity.ClusterIdentity;
import dev.rekindle.localize.identity.InitialCluster;
import dev.rekindle.localize.identity.PeerUrl;
import dev.rekindle.localize.proto.ProtoMessage;
import dev.rekindle.localize.wal.ProtoField;
import dev.rekindle.testing.BboltCli;
import java.lang.foreign.ValueLayout;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.IntStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests that a password reset changes only one user, in buckets of every size. */
class PasswordResetIT {
    private static final String HASH = "$2a$10$" + "N9qo8uLOickgx2ZMRZoMyeIjZAgcfl7p92ldGxad68LJZdL17lhWy";
    private static final String OLD_HASH = "$2a$04$" + "x".repeat(53);

    @TempDir
    private Path directory;

    private Path file;

    @BeforeEach
    void nameTheFile() {
        file = directory.resolve("db");
    }

    @ParameterizedTest(name = "user {1} of {0}, {2} rows to a page")
    @CsvSource({
        "1, 0, 1000",
        "5, 2, 1000",
        "50, 0, 1000",
        "50, 49, 1000",
        "100, 0, 2",
        "100, 37, 2",
        "100, 99, 2",
        "70000, 12345, 1000",
    })
    void changesOneUserAndAuthRevision(int users, int which, int fanout) throws Exception {
        withUsers(users).fanout(fanout).write(file);
        String name = name(which);
        Map<String, String> before = rows("authUsers");

        DatabaseEdit edit = edit(new PasswordReset(name, HASH));

        Map<String, String> after = rows("authUsers");
        assertThat(ProtoField.only(HexFormat.of().parseHex(after.get(hex(name))), 2))
                .asString(UTF_8)
                .isEqualTo(HASH);
        before.remove(hex(name));
        after.remove(hex(name));
        assertThat(after).isEqualTo(before);
        assertThat(rows("auth"))
                .containsEntry(hex("authEnabled"), "01")
                .containsEntry(hex("authRevision"), revision(8));
        assertThat(edit.notes()).singleElement().asString().contains(name).doesNotContain("$2a");
        BboltCli.check(file);
    }

    @Test
    void keepsUnknownFieldsAndEnablesPasswordLogin() throws Exception {
        byte[] user = new ProtoMessage()
                .bytes(1, "root".getBytes(UTF_8))
                .bytes(3, "root".getBytes(UTF_8))
                .bytes(3, "other".getBytes(UTF_8))
                .message(4, new ProtoMessage().varint(1, 1).varint(9, 77))
                .bytes(300, new byte[200])
                .toBytes();
        withUsers(List.of(SyntheticDatabase.row("root", user))).write(file);

        edit(new PasswordReset("root", HASH));

        assertThat(rows("authUsers"))
                .containsExactly(Map.entry(
                        hex("root"),
                        HexFormat.of()
                                .formatHex(new ProtoMessage()
                                        .bytes(1, "root".getBytes(UTF_8))
                                        .bytes(2, HASH.getBytes(UTF_8))
                                        .bytes(3, "root".getBytes(UTF_8))
                                        .bytes(3, "other".getBytes(UTF_8))
                                        .message(4, new ProtoMessage().varint(9, 77))
                                        .bytes(300, new byte[200])
                                        .toBytes())));
    }

    @Test
    void isTheSameForEveryMember() throws Exception {
        withUsers(500).write(file);
        Path other = Files.copy(file, directory.resolve("other"));
        var password = Optional.of(new PasswordReset(name(3), HASH));

        EditedFile.apply(file, cluster(), Optional.empty(), password);
        EditedFile.apply(other, cluster().withLocalMember("m2"), Optional.empty(), password);

        assertThat(Files.mismatch(file, other)).isEqualTo(-1);
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 1, 500})
    void rejectsUnknownUser(int users) throws Exception {
        withUsers(users).write(file);

        assertThatThrownBy(() -> edit(new PasswordReset("nobody", HASH)))
                .isInstanceOf(UsageException.class)
                .hasMessageContaining("the snapshot has no user nobody")
                .hasMessageNotContaining("$2a");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "",
                "secret",
                "$2a$10$short",
                "$2a$99$N9qo8uLOickgx2ZMRZoMyeIjZAgcfl7p92ldGxad68LJZdL17lhWy",
                "$2a$10$N9qo8uLOickgx2ZMRZoMyeIjZAgcfl7p92ldGxad68LJZdL17lhWy\n",
                "$6$10$N9qo8uLOickgx2ZMRZoMyeIjZAgcfl7p92ldGxad68LJZdL17lhWy1",
            })
    void rejectsInvalidBcryptHashWithoutQuotingIt(String hash) {
        assertThatThrownBy(() -> new PasswordReset("root", hash))
                .hasMessage("login-hash: expected a bcrypt hash of 60 characters, such as $2a$10$…");
    }

    private static SyntheticDatabase withUsers(int count) {
        return withUsers(IntStream.range(0, count)
                .mapToObj(i -> SyntheticDatabase.row(name(i), user(name(i))))
                .toList());
    }

    private static SyntheticDatabase withUsers(List<LeafEntry> users) {
        return SyntheticDatabase.etcd(4096, 3)
                .bucket(
                        "auth",
                        List.of(
                                SyntheticDatabase.row("authEnabled", new byte[] {1}),
                                SyntheticDatabase.row("authRevision", revisionBytes(7))))
                .bucket("authUsers", users);
    }

    /** As etcd writes it: options that are all false are an empty message. */
    private static byte[] user(String name) {
        return new ProtoMessage()
                .bytes(1, name.getBytes(UTF_8))
                .bytes(2, OLD_HASH.getBytes(UTF_8))
                .bytes(3, "reader".getBytes(UTF_8))
                .message(4, new ProtoMessage())
                .toBytes();
    }

    private static String name(int i) {
        return "user-%05d".formatted(i);
    }

    private static byte[] revisionBytes(long revision) {
        return ByteBuffer.allocate(Long.BYTES).putLong(revision).array();
    }

    private static String revision(long revision) {
        return HexFormat.of().formatHex(revisionBytes(revision));
    }

    private DatabaseEdit edit(PasswordReset password) throws Exception {
        return EditedFile.apply(file, cluster(), Optional.empty(), Optional.of(password));
    }

    private static ClusterIdentity cluster() throws UsageException {
        return InitialCluster.parse("m1=http://one:2380,m2=http://two:2380")
                .identify("m1", PeerUrl.parseAll(List.of("http://one:2380")), "token");
    }

    /** Returns every row of a bucket, in hexadecimal. */
    private Map<String, String> rows(String bucket) throws Exception {
        Map<String, String> rows = new TreeMap<>();
        try (BboltFile database = BboltFile.open(file)) {
            Cursor cursor =
                    database.root().bucket(bucket.getBytes(UTF_8)).orElseThrow().cursor();
            while (cursor.next()) {
                rows.put(
                        HexFormat.of().formatHex(cursor.key().toArray(ValueLayout.JAVA_BYTE)),
                        HexFormat.of().formatHex(cursor.value().toArray(ValueLayout.JAVA_BYTE)));
            }
        }
        return rows;
    }

    private static String hex(String text) {
        return HexFormat.of().formatHex(text.getBytes(UTF_8));
    }
}
