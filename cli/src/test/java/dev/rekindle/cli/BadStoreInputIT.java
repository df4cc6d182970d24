package dev.rekindle.cli;

import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;

import dev.rekindle.objectstore.ObjectPrefix;
import dev.rekindle.objectstore.ObjectStore;
import dev.rekindle.objectstore.ReadTicket;
import dev.rekindle.objectstore.StoredObject;
import dev.rekindle.objectstore.url.StoreUrl;
import dev.rekindle.testing.Await;
import dev.rekindle.testing.EtcdProcess;
import dev.rekindle.testing.EtcdVersion;
import dev.rekindle.testing.LoopbackPort;
import dev.rekindle.testing.TestCertificates;
import dev.rekindle.testing.fault.Fault;
import dev.rekindle.testing.fault.FaultServer;
import dev.rekindle.testing.fault.HttpReply;
import dev.rekindle.testing.fault.RequestMatch;
import dev.rekindle.testing.fault.S3Call;
import dev.rekindle.testing.gcs.FakeGcs;
import dev.rekindle.testing.gcs.GcsCall;
import dev.rekindle.testing.gcs.GcsFault;
import dev.rekindle.testing.store.BucketOption;
import dev.rekindle.testing.store.FakeGcsServer;
import dev.rekindle.testing.store.Minio;
import dev.rekindle.testing.store.RunningS3Server;
import dev.rekindle.testing.store.S3Access;
import dev.rekindle.testing.store.S3Request;
import dev.rekindle.testing.store.S3Server;
import dev.rekindle.testing.store.SessionKeys;
import dev.rekindle.testing.store.VersityGw;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.TestInstance.Lifecycle;
import org.junit.jupiter.api.io.TempDir;

/**
 * Checks the exit code and error message for store problems. Uses real servers, except for the cases marked as
 * simulated.
 */
@TestInstance(Lifecycle.PER_CLASS)
class BadStoreInputIT {
    private static final String BUCKET = "mistakes";
    private static final String OLDER = "older-20260101T000000Z.db";
    private static final String NEWER = "newer-20260102T000000Z.db";
    private static final String WRONG_SECRET = "wrong-secret-canary";

    private final BadInputCases cases = new BadInputCases();
    private final EtcdProcess etcd = EtcdProcess.of(EtcdVersion.V3_6).start();
    private final S3Server minio = Minio.shared();

    private Path directory = Path.of("");

    /** URL of a directory with one backup, named {@code etcd-….db}. */
    private String vault = "";

    private String backupUrl = "";
    private String signature = "";
    private int keyFiles;

    @BeforeAll
    void attemptEverything(@TempDir Path temporary) throws IOException {
        directory = temporary;
        etcd.api().put("greeting", "hello");
        minio.createBucket(BUCKET);
        vault = Files.createDirectory(directory.resolve("vault")).toUri().toString();
        backupUrl = backUp("etcd", vault);
        locations();
        permissions();
        credentials();
        connections();
        objects();
        tickets();
        keys();
        signatures();
        stores();
        volumes();
    }

    @AfterAll
    void stop() {
        etcd.close();
    }

    @Test
    void exitsWithExpectedCode() {
        cases.assertExitCodes();
    }

    @Test
    void printsErrorAndNextStepWithoutSecrets() {
        cases.assertErrorFormatWithout(minio.secretKey(), WRONG_SECRET, signature);
    }

    @Test
    void reportsCause() {
        cases.assertEachReportsCause();
    }

    @Test
    void tablesShowWhatFailed() {
        assertThat(stdout("a locked object"))
                .containsPattern("refused +" + NEWER)
                .contains("removed 0 of ");
        assertThat(stdout("no conditional writes, S3, simulated"))
                .containsPattern("create-only +bad")
                .containsPattern("checksum +bad");
        assertThat(stdout("no conditional writes, Google, simulated"))
                .containsPattern("create-only +bad")
                .containsPattern("pinned-read +bad");
    }

    @Test
    void suggestsCorrectRegion() {
        assertThat(result("a wrong region").err()).containsPattern("next: .*us-east-1");
    }

    /** versitygw words its errors differently from MinIO, but users see the same message. */
    @Tag("soak")
    @Test
    void reportsSameErrorsForVersityGw() {
        S3Server versity = VersityGw.shared();
        versity.createBucket(BUCKET);
        // Creates an account through versitygw's admin API. An account that owns nothing has no permissions.
        versity.requests().sendOrFail(S3Request.of("PATCH", "/create-user").body("""
                <Account><Access>reader</Access><Secret>reader-secret</Secret><Role>user</Role></Account>"""));
        var there = new BadInputCases();

        withoutPermissions(there, versity.access().as("reader", "reader-secret"));
        inTheWrongRegion(there, versity.access());

        there.assertExitCodes();
        there.assertEachReportsCause();
        there.assertErrorFormatWithout(versity.secretKey(), "reader-secret");
        there.results()
                .forEach((input, ending) ->
                        assertThat(firstLine(ending)).as(input).isEqualTo(firstLine(result(input))));
        // Unlike MinIO, versitygw does not report the correct region.
        assertThat(requireNonNull(there.results().get("a wrong region")).err())
                .endsWith("next:     set the region that the bucket is in\n");
    }

    private BadInputCases.Result result(String input) {
        return requireNonNull(cases.results().get(input));
    }

    private String stdout(String input) {
        return result(input).out();
    }

    /** Returns the first line of stderr without the parts that differ between runs. */
    private static String firstLine(BadInputCases.Result ending) {
        return ending.err()
                .lines()
                .findFirst()
                .orElseThrow()
                .replaceAll("[0-9]{8}T[0-9]{6}Z", "<time>")
                .replaceAll("request [0-9A-Za-z+/=-]+", "request <id>");
    }

    private void withoutPermissions(BadInputCases results, S3Access nobody, String... parameters) {
        String location = s3(nobody, BUCKET + "/prod/", parameters);
        results.attempt("no permission to list, S3", 10, "AccessDenied", "list", location);
        results.attempt("no permission to write, S3", 10, "AccessDenied", backupTo(location));
    }

    private void inTheWrongRegion(BadInputCases results, S3Access access) {
        results.attempt("a wrong region", 10, "region eu-west-9", "list", s3(access, BUCKET + "/", "region=eu-west-9"));
    }

    private void locations() {
        attempt(
                "no such bucket, S3",
                10,
                "no-such-bucket does not exist",
                "list",
                s3(minio.access(), "no-such-bucket/prod/"));
        attempt(
                "no such bucket, Google",
                10,
                "no-such-bucket.* 404",
                "list",
                gs(FakeGcsServer.shared().endpoint(), "no-such-bucket/prod/"));
        attempt(
                "no such bucket, on backup",
                10,
                "no-such-bucket does not exist",
                backupTo(s3(minio.access(), "no-such-bucket/prod/")));
        attempt(
                "no such directory",
                10,
                "not-mounted does not exist",
                backupTo(directory.resolve("not-mounted").toUri() + "/"));
    }

    private void permissions() throws IOException {
        SessionKeys nobody = Minio.keysWithoutPermissions(minio);
        withoutPermissions(
                cases,
                minio.access().as(nobody.accessKey(), nobody.secretKey()),
                "session-token-file=" + file(nobody.token()));
        try (FakeGcs google = FakeGcs.start(FakeGcs.Access.SIGNED_IN).withBucket(BUCKET)) {
            attempt("not signed in, Google", 10, "gs://.* 401", "list", gs(google.endpoint(), BUCKET + "/prod/"));
        }
        try (FakeGcs google = FakeGcs.start(FakeGcs.Access.ANYBODY).withBucket(BUCKET)) {
            google.fault(
                    GcsCall.LIST,
                    1,
                    Integer.MAX_VALUE,
                    GcsFault.Responds.error(403, "forbidden", "no storage.objects.list access"));
            attempt(
                    "no permission, Google, simulated",
                    10,
                    "403.*storage.objects.list",
                    "list",
                    gs(google.endpoint(), BUCKET + "/prod/"));
        }
        Path closed = Files.createDirectory(directory.resolve("closed"));
        Files.setPosixFilePermissions(closed, PosixFilePermissions.fromString("r-xr-xr-x"));
        cases.process(
                "a read-only directory",
                10,
                "permission denied",
                RealProcess.withoutPrivileges(quietly(backupTo(closed.toUri().toString())))
                        .run());
    }

    private void credentials() throws IOException {
        S3Access owner = minio.access();
        attempt(
                "an unknown access key",
                10,
                "InvalidAccessKeyId",
                "list",
                s3(owner.as("nobody", WRONG_SECRET), BUCKET + "/"));
        attempt(
                "a wrong secret key",
                10,
                "SignatureDoesNotMatch",
                "list",
                s3(owner.as(owner.accessKey(), WRONG_SECRET), BUCKET + "/"));
        attempt(
                "a missing credentials file",
                10,
                "missing.id.*no such file",
                "list",
                "s3://" + BUCKET + "/?endpoint=" + owner.endpoint() + "&access-key-file="
                        + directory.resolve("missing.id") + "&secret-key-file=" + directory.resolve("missing.key"));
        try (RunningS3Server regional = Minio.startIn("us-east-1")) {
            regional.createBucket(BUCKET);
            inTheWrongRegion(cases, regional.access());
        }
        answering(
                HttpReply.s3Error(400, "ExpiredToken"),
                url -> attempt("an expired session token, simulated", 10, "token.*ExpiredToken", "list", url));
        String later = HttpReply.date(Instant.now().plus(Duration.ofHours(2)));
        answering(
                HttpReply.s3Error(403, "RequestTimeTooSkewed").header("Date", later),
                url -> attempt("a clock two hours behind, simulated", 10, "clock.*behind", "list", url));
    }

    private void connections() throws IOException {
        TestCertificates certificates = TestCertificates.create(Files.createDirectory(directory.resolve("tls")));
        try (RunningS3Server secure = Minio.startWithTls(certificates)) {
            secure.createBucket(BUCKET);
            attempt(
                    "an untrusted certificate",
                    10,
                    "certificate.*trusted",
                    "list",
                    s3(secure.access(), BUCKET + "/", "ca=" + certificates.untrustedCa()));
        }
        URI tls = URI.create("https://" + minio.endpoint().getAuthority());
        attempt(
                "TLS to a store without it",
                10,
                "not .*TLS",
                "list",
                s3(minio.access().at(tls), BUCKET + "/"));
        Path missing = directory.resolve("missing-ca.crt");
        attempt(
                "a missing CA file, S3",
                10,
                "missing-ca.crt.*no such file",
                "list",
                s3(minio.access().at(tls), BUCKET + "/", "ca=" + missing));
        attempt(
                "a missing CA file, Google",
                10,
                "missing-ca.crt.*no such file",
                "list",
                gs(FakeGcsServer.shared().endpoint(), BUCKET + "/", "ca=" + missing));
        Path text = Files.writeString(directory.resolve("text.crt"), "no certificate");
        attempt(
                "a CA file without a certificate",
                10,
                "text.crt.*PEM certificate",
                "list",
                s3(minio.access().at(tls), BUCKET + "/", "ca=" + text));
        try (LoopbackPort nobody = LoopbackPort.reserve()) {
            URI down = URI.create("http://" + nobody);
            attempt(
                    "a store that is down",
                    10,
                    "firewall",
                    "list",
                    s3(minio.access().at(down), BUCKET + "/"));
        }
    }

    private void objects() throws IOException {
        String missing = s3(minio.access(), BUCKET + "/prod/etcd-20260101T000000Z.db");
        attempt("a missing object", 10, "db does not exist", restore(missing));
        byte[] snapshot = Files.readAllBytes(Path.of(URI.create(backupUrl)));
        byte[] manifest = Files.readAllBytes(Path.of(URI.create(backupUrl.replaceFirst("\\.db$", ".manifest.json"))));
        put("bare/" + OLDER, snapshot);
        attempt("a missing manifest", 20, "has no manifest", restore(s3(minio.access(), BUCKET + "/bare/" + OLDER)));
        attempt(
                "no verified backup in a directory",
                10,
                "no verified backup",
                "restore",
                "--latest",
                s3(minio.access(), BUCKET + "/bare/"),
                "--data-dir",
                directory.resolve("m1.etcd"));
        put("swapped/" + OLDER, snapshot);
        put("swapped/" + OLDER.replace(".db", ".manifest.json"), manifest);
        attempt(
                "a manifest of another object",
                20,
                "object.key",
                restore(s3(minio.access(), BUCKET + "/swapped/" + OLDER)));
        put("text/" + OLDER, snapshot);
        put("text/" + OLDER.replace(".db", ".manifest.json"), "no manifest\n".getBytes(StandardCharsets.UTF_8));
        attempt("a malformed manifest", 20, "not .*JSON", restore(s3(minio.access(), BUCKET + "/text/" + OLDER)));
        String changed = s3(minio.access(), BUCKET + "/changed/");
        CommandLineRun.of("copy", backupUrl, changed).orFail();
        String name = backupUrl.substring(backupUrl.lastIndexOf('/') + 1);
        snapshot[snapshot.length / 2] ^= 1;
        put("changed/" + name, snapshot);
        attempt(
                "an object that was changed in its store",
                20,
                "SHA-256",
                restore(s3(minio.access(), BUCKET + "/changed/" + name)));
        attempt(
                "a name that is taken",
                30,
                "exists",
                "copy",
                backupUrl,
                s3(minio.access(), BUCKET + "/changed/" + name));
    }

    private void tickets() throws IOException {
        // Without versioning a ticket needs a header as well as its URL, and this command accepts only a URL.
        minio.createBucket(BUCKET + "-versions", BucketOption.VERSIONING);
        String location = s3(minio.access(), BUCKET + "-versions/tickets/");
        CommandLineRun.of("copy", backupUrl, location).orFail();
        ReadTicket ticket;
        try (ObjectStore store = StoreUrl.parse(location).openDirectory(Map.of())) {
            StoredObject object = store.list(ObjectPrefix.ROOT).objects().stream()
                    .filter(each -> each.key().value().endsWith(".db"))
                    .findFirst()
                    .orElseThrow();
            ticket = store.ticket(object.key(), object.version(), Duration.ofSeconds(1));
        }
        signature = ticket.url().getRawQuery().replaceAll(".*X-Amz-Signature=([0-9a-f]+).*", "$1");
        assertThat(signature).hasSize(64);
        Await.until(
                "the ticket to expire",
                Duration.ofMinutes(1),
                () -> Instant.now().isAfter(ticket.expires().orElseThrow().plusSeconds(1)));
        attempt(
                "an expired presigned URL",
                10,
                "presigned URL.*403",
                snapshotRestore(ticket.url().toString()));
        attempt(
                "an unsigned URL",
                10,
                "403.*AccessDenied",
                snapshotRestore(ticket.url().toString().replaceFirst("\\?.*", "")));
    }

    private void keys() throws IOException {
        for (String name : List.of("operator", "escrow", "other")) {
            CommandLineRun.of("key", "generate", "--private", key(name), "--public", pub(name))
                    .orFail();
        }
        String sealed =
                Files.createDirectory(directory.resolve("sealed")).toUri().toString();
        String object = backUp("etcd", sealed, "--recipient", pub("operator"), "--recipient", pub("escrow"));
        attempt("an encrypted backup without a key", 40, "is encrypted", restore(object));
        attempt(
                "an encrypted backup with the wrong key",
                40,
                "is encrypted.*but the given keys",
                restore(object, "--decrypt-key", key("other")));
        attempt(
                "a malformed key file",
                40,
                "text.key.*private key",
                restore(object, "--decrypt-key", file("text.key", "no key")));
        attempt(
                "a missing decryption key file",
                40,
                "missing.key.*no such",
                restore(object, "--decrypt-key", key("missing")));
        attempt("one recipient only", 40, "at least 2 recipients", backupTo(sealed, "--recipient", pub("operator")));
    }

    private void signatures() throws IOException {
        for (String name : List.of("signer", "stranger")) {
            CommandLineRun.of("key", "generate", "--signing", "--private", key(name), "--public", pub(name))
                    .orFail();
        }
        String location =
                Files.createDirectory(directory.resolve("signed")).toUri().toString();
        String object = backUp("etcd", location, "--sign-key", key("signer"));
        attempt("a signature by another key", 20, "signed .*trusted", restore(object, "--verify-key", pub("stranger")));
        attempt("a missing signature", 20, "sign.*required", restore(backupUrl, "--verify-key", pub("signer")));
        Path manifest = Path.of(URI.create(object.replaceFirst("\\.db$", ".manifest.json")));
        Files.writeString(manifest, Files.readString(manifest).replace("\"revision\": 2", "\"revision\": 3"));
        attempt("a manifest altered after signing", 20, "after key", restore(object, "--verify-key", pub("signer")));
        attempt("a copy of a signed backup", 40, "--drop-signature", "copy", object, vault);
    }

    private void stores() throws IOException {
        minio.createBucket(BUCKET + "-locked", BucketOption.OBJECT_LOCK);
        String locked = s3(minio.access(), BUCKET + "-locked/", "lock=governance", "lock-for=30d");
        for (String name : List.of(OLDER, NEWER)) {
            CommandLineRun.of("copy", backupUrl, locked.replaceFirst("/\\?", "/" + name + "?"))
                    .orFail();
        }
        attempt("a locked object", 10, "is locked", "prune", locked, "--keep-last", 1, "--min-age", "1ms");
        try (FaultServer faults = FaultServer.inFrontOf(minio.endpoint())) {
            faults.script(S3Call.PUT_OBJECT.match(), Fault.real().status(200));
            attempt(
                    "no conditional writes, S3, simulated",
                    30,
                    "not .* for backups",
                    "probe",
                    s3(minio.access().at(faults.url()), BUCKET + "/probe/", "create-only=native", "checksums=strict"));
        }
        try (FakeGcs google = FakeGcs.start(FakeGcs.Access.ANYBODY).withBucket(BUCKET)) {
            google.ignorePreconditions(BUCKET);
            attempt(
                    "no conditional writes, Google, simulated",
                    30,
                    "not .* for backups",
                    "probe",
                    gs(google.endpoint(), BUCKET + "/"));
        }
    }

    private void volumes() throws IOException {
        Path full = Files.createDirectory(directory.resolve("full"));
        cases.process(
                "a full volume, on backup",
                10,
                "No space left",
                RealProcess.onSmallVolume(full, quietly(backupTo(full.toUri().toString())))
                        .run());
        cases.process(
                "a full volume, on restore",
                10,
                "needs [0-9.]+ MB",
                RealProcess.onSmallVolume(
                                full, quietly("restore", "--from", backupUrl, "--data-dir", full.resolve("m1")))
                        .run());
        answering(
                HttpReply.s3Error(507, "XMinioStorageFull"),
                S3Call.PUT_OBJECT.match(),
                url -> attempt("a full store, simulated", 10, "XMinioStorageFull", backupTo(url)));
    }

    /** An action on a store URL. */
    private interface Use {
        void of(String url) throws IOException;
    }

    private void answering(HttpReply reply, Use use) throws IOException {
        answering(reply, RequestMatch.any(), use);
    }

    /** Runs the action against a MinIO proxy that sends a fixed reply to matching requests. */
    private void answering(HttpReply reply, RequestMatch match, Use use) throws IOException {
        try (FaultServer faults = FaultServer.inFrontOf(minio.endpoint())) {
            faults.script(match, Fault.reply(reply));
            use.of(s3(minio.access().at(faults.url()), BUCKET + "/prod/"));
            assertThat(faults.injectedFaults()).isPositive();
        }
    }

    private void attempt(String input, int exit, String cause, Object... arguments) {
        cases.attempt(input, exit, cause, arguments);
    }

    private Object[] backupTo(String location, Object... more) {
        return joined(List.of("backup", "--endpoints", etcd.clientUrl(), "--to", location), more);
    }

    private Object[] restore(String object, Object... more) {
        return joined(List.of("restore", "--from", object, "--data-dir", directory.resolve("m1.etcd")), more);
    }

    private Object[] snapshotRestore(String url) {
        return new Object[] {"snapshot", "restore", url, "--data-dir", directory.resolve("m1.etcd")};
    }

    private static Object[] quietly(Object... arguments) {
        return joined(List.of(arguments), BadInputCases.NO_PROGRESS);
    }

    private static Object[] joined(List<Object> first, Object... more) {
        var all = new ArrayList<>(first);
        all.addAll(List.of(more));
        return all.toArray();
    }

    /** Backs up and returns the object's URL. */
    private String backUp(String name, String location, Object... more) {
        return CommandLineRun.of(joined(List.of(backupTo(location, "--name", name, "-o", "json")), more))
                .orFail()
                .json()
                .path("object")
                .asText();
    }

    private void put(String key, byte[] content) {
        minio.requests().put(BUCKET, key, content);
    }

    private String s3(S3Access access, String location, String... parameters) {
        String files = "&access-key-file=" + file(access.accessKey()) + "&secret-key-file=" + file(access.secretKey());
        String more = parameters.length == 0 ? "" : "&" + String.join("&", parameters);
        return "s3://" + location + "?endpoint=" + access.endpoint() + more + files;
    }

    private static String gs(URI endpoint, String location, String... parameters) {
        String more = parameters.length == 0 ? "" : "&" + String.join("&", parameters);
        return "gs://" + location + "?endpoint=" + endpoint + "&anonymous=true" + more;
    }

    private Path key(String name) {
        return directory.resolve(name + ".key");
    }

    private Path pub(String name) {
        return directory.resolve(name + ".pub");
    }

    private Path file(String secret) {
        return file("s3-" + keyFiles++, secret);
    }

    private Path file(String name, String content) {
        try {
            return Files.writeString(directory.resolve(name), content);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
