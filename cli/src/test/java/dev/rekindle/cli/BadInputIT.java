package dev.rekindle.cli;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import dev.rekindle.testing.CommandResult;
import dev.rekindle.testing.EtcdProcess;
import dev.rekindle.testing.EtcdVersion;
import dev.rekindle.testing.LoopbackPort;
import dev.rekindle.testing.SnapshotShape;
import dev.rekindle.testing.TestCertificates;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.TestInstance.Lifecycle;
import org.junit.jupiter.api.io.TempDir;

/** Checks the exit code and error message for bad files, arguments, targets and etcd connections. */
@TestInstance(Lifecycle.PER_CLASS)
class BadInputIT {
    private static final String PASSWORD = "correct horse";
    private static final String NO_PROGRESS = BadInputCases.NO_PROGRESS;

    private Path directory;

    private KnownSnapshots known;
    private final BadInputCases cases = new BadInputCases();

    @BeforeAll
    void attemptEverything(@TempDir Path temporary) throws IOException {
        directory = temporary;
        known = KnownSnapshots.create(EtcdVersion.V3_6, directory);
        files();
        requests();
        targets();
        servers();
    }

    @AfterAll
    void stop() {
        known.close();
    }

    @Test
    void exitsWithExpectedCode() {
        cases.assertExitCodes();
    }

    @Test
    void printsOnlyErrorAndNextStep() {
        cases.assertErrorFormatWithout(PASSWORD, "wrong horse");
        cases.results()
                .forEach((input, ending) -> assertThat(ending.out()).as(input).isEmpty());
    }

    @Test
    void reportsCause() {
        cases.assertEachReportsCause();
    }

    @Test
    void printsSameErrorAsJson() {
        CommandLineRun run = CommandLineRun.of("snapshot", "status", "-o", "json", directory.resolve("text.db"));

        JsonNode error = run.json().path("error");
        assertThat(run.exit()).isEqualTo(20);
        assertThat(error.path("exitCode").asInt()).isEqualTo(20);
        assertThat(error.path("reason").asText()).isEqualTo("SnapshotCorrupt");
        assertThat(run.err())
                .contains(error.path("message").asText())
                .contains(error.path("next").asText());
    }

    private void files() throws IOException {
        byte[] valid = Files.readAllBytes(known.backup());
        attempt(
                "a missing file",
                10,
                "missing.db: .*no such file",
                "snapshot",
                "verify",
                directory.resolve("missing.db"));
        Path link = Files.createSymbolicLink(directory.resolve("link.db"), directory.resolve("missing.db"));
        attempt("a broken link", 10, "symbolic link", "snapshot", "verify", link);
        attempt(
                "a directory",
                20,
                "is a directory",
                "snapshot",
                "verify",
                Files.createDirectory(directory.resolve("a-directory")));
        Path unreadable = KnownSnapshots.copy(known.backup(), directory.resolve("unreadable.db"));
        Files.setPosixFilePermissions(unreadable, PosixFilePermissions.fromString("---------"));
        process(
                "an unreadable file",
                10,
                "unreadable.db: .*permi",
                RealProcess.withoutPrivileges("snapshot", "verify", unreadable, NO_PROGRESS)
                        .run());
        attempt("an empty file", 20, "found: +0 bytes", "snapshot", "verify", file("empty.db", new byte[0]));
        attempt(
                "a text file",
                20,
                "found: +text",
                "snapshot",
                "verify",
                Files.writeString(directory.resolve("text.db"), "text\n".repeat(5000)));
        byte[] half = java.util.Arrays.copyOf(valid, valid.length / 2);
        attempt("a truncated snapshot", 20, "file size", "snapshot", "verify", file("truncated.db", half));
        byte[] flipped = valid.clone();
        flipped[positionOf("three", valid)] ^= 1;
        attempt(
                "a snapshot with one bit changed",
                20,
                "flipped.db: .*SHA-256",
                "snapshot",
                "verify",
                file("flipped.db", flipped));
        attempt(
                "a copy of a live database",
                20,
                "--allow-missing-hash",
                "snapshot",
                "verify",
                file("bare.db", java.util.Arrays.copyOf(valid, valid.length - 32)));
        attempt(
                "a different snapshot than expected",
                20,
                "not the expected snapshot",
                "snapshot",
                "verify",
                known.backup(),
                "--sha256",
                "0".repeat(64));
    }

    private void requests() {
        attempt(
                "an unknown flag",
                40,
                "did you mean --data-dir",
                "snapshot",
                "restore",
                known.backup(),
                "--data-dri",
                "d");
        attempt("an unknown command", 40, "did you mean restore", "snapshot", "retsore", known.backup());
        attempt("no file", 40, "missing required parameter", "snapshot", "verify");
        attempt(
                "a store URL instead of a file",
                40,
                "rekindle restore --from",
                "snapshot",
                "restore",
                "s3://backups/prod/nightly-20261126T020000Z.db",
                "--data-dir",
                "d");
        attempt(
                "one of two paired flags",
                40,
                "--mark-compacted",
                "snapshot",
                "restore",
                known.backup(),
                "--bump-revision",
                5);
        attempt(
                "a peer URL without a port",
                40,
                "peer URL.*port",
                "snapshot",
                "restore",
                known.backup(),
                "--data-dir",
                directory.resolve("d"),
                "--initial-cluster",
                "m=http://a",
                "--name",
                "m",
                "--initial-advertise-peer-urls",
                "http://a");
        attempt("a future revision", 40, "revision 100.* 9", "snapshot", "ls", known.backup(), "--rev", 100);
    }

    private void targets() throws IOException {
        Path occupied = directory.resolve("occupied");
        CommandLineRun.of("snapshot", "restore", known.backup(), "--data-dir", occupied)
                .orFail();
        attempt(
                "a data directory with a member",
                30,
                "--existing-data archive",
                "snapshot",
                "restore",
                known.backup(),
                "--data-dir",
                occupied);
        Path newer = Files.copy(SnapshotShape.ONE_KEY.of(EtcdVersion.V3_7).file(), directory.resolve("of-etcd-3.7.db"));
        attempt(
                "a snapshot newer than the target's etcd",
                30,
                "found: +3.7",
                "snapshot",
                "restore",
                newer,
                "--data-dir",
                directory.resolve("old"),
                "--target-version",
                "3.6");
        Path link = Files.createSymbolicLink(directory.resolve("link"), directory.resolve("not-mounted"));
        attempt(
                "a broken link as data directory",
                10,
                "symbolic link",
                "snapshot",
                "restore",
                known.backup(),
                "--data-dir",
                link);
        Path fixed = directory.resolve("read-only");
        process(
                "a read-only volume",
                10,
                "Read-only file system",
                RealProcess.withFailing(
                                "?mkdir,mkdirat",
                                "EROFS",
                                fixed,
                                "snapshot",
                                "restore",
                                known.backup(),
                                "--data-dir",
                                fixed,
                                NO_PROGRESS)
                        .run());
        Path full = directory.resolve("full");
        process(
                "a full volume",
                10,
                "No space left",
                RealProcess.withFailing(
                                "write,pwrite64",
                                "ENOSPC",
                                full.resolve(".rekindle/staging-one/member/snap/db"),
                                "snapshot",
                                "restore",
                                known.backup(),
                                "--data-dir",
                                full,
                                "--restore-id",
                                "one",
                                NO_PROGRESS)
                        .run());
        attempt(
                "saving to an existing file",
                30,
                "later.db.*exists",
                "snapshot",
                "save",
                "--endpoints",
                known.server().clientUrl(),
                known.later());
    }

    private void servers() throws IOException {
        Path target = directory.resolve("new.db");
        try (LoopbackPort nobody = LoopbackPort.reserve()) {
            attempt(
                    "an etcd that is down",
                    10,
                    "connection refused",
                    "snapshot",
                    "save",
                    "--endpoints",
                    "http://" + nobody,
                    target);
        }
        TestCertificates certificates = TestCertificates.create(Files.createDirectory(directory.resolve("tls")));
        // With TLS 1.3 the client is already sending when it is rejected, and may see a broken connection instead.
        try (EtcdProcess secure = EtcdProcess.of(EtcdVersion.V3_6)
                .tls(certificates)
                .flags("--tls-max-version=TLS1.2")
                .start()) {
            attempt(
                    "an untrusted etcd certificate",
                    10,
                    "--cacert",
                    "snapshot",
                    "save",
                    "--endpoints",
                    secure.clientUrl(),
                    "--cacert",
                    certificates.untrustedCa(),
                    target);
            attempt(
                    "a missing client certificate",
                    10,
                    "client certificate",
                    "snapshot",
                    "save",
                    "--endpoints",
                    secure.clientUrl(),
                    "--cacert",
                    certificates.ca(),
                    target);
        }
        try (Learner learner = Learner.start()) {
            attempt("only a learner", 10, "learner", "snapshot", "save", "--endpoints", learner.clientUrl(), target);
        }
        try (EtcdProcess guarded = EtcdProcess.of(EtcdVersion.V3_6).start()) {
            guarded.api().put("k", "v");
            guarded.api().auth().enable(PASSWORD);
            attempt(
                    "a wrong password",
                    10,
                    "user.* or password",
                    "snapshot",
                    "save",
                    "--endpoints",
                    guarded.clientUrl(),
                    "--user",
                    "root:wrong horse",
                    target);
            attempt(
                    "no password",
                    10,
                    "authentication",
                    "snapshot",
                    "save",
                    "--endpoints",
                    guarded.clientUrl(),
                    target);
        }
        assertThat(target).doesNotExist();
    }

    private void attempt(String input, int exit, String cause, Object... arguments) {
        cases.attempt(input, exit, cause, arguments);
    }

    private void process(String input, int exit, String cause, CommandResult result) {
        cases.process(input, exit, cause, result);
    }

    /** Finds a value's offset. Damage there has the same effect regardless of the page layout. */
    private static int positionOf(String value, byte[] file) {
        return new String(file, StandardCharsets.ISO_8859_1).indexOf(value);
    }

    private Path file(String name, byte[] content) throws IOException {
        return Files.write(directory.resolve(name), content);
    }
}
