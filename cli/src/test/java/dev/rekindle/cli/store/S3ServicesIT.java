package dev.rekindle.cli.store;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import dev.rekindle.cli.CommandLineRun;
import dev.rekindle.testing.EtcdProcess;
import dev.rekindle.testing.EtcdVersion;
import dev.rekindle.testing.Slow;
import dev.rekindle.testing.fault.ConnectionEnd;
import dev.rekindle.testing.fault.Fault;
import dev.rekindle.testing.fault.FaultServer;
import dev.rekindle.testing.fault.HttpReply;
import dev.rekindle.testing.fault.RequestMatch;
import dev.rekindle.testing.fault.S3Call;
import dev.rekindle.testing.store.Minio;
import dev.rekindle.testing.store.S3Profile;
import dev.rekindle.testing.store.S3Server;
import dev.rekindle.testing.store.SeaweedFs;
import dev.rekindle.testing.store.SessionKeys;
import dev.rekindle.testing.store.VersityGw;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.UUID;
import java.util.stream.Collectors;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Backups and restores over each S3 service, with no option but the endpoint. Each test makes one row of the table in {@code docs/how-to/stores.md}, and
 * writes it there with {@code -Drekindle.docs=write}.
 */
@Slow
class S3ServicesIT {
    private static final Path PAGE = Path.of("..", "docs", "how-to", "stores.md");
    private static final int MEGABYTES = 20;

    private static EtcdProcess small;
    private static EtcdProcess large;

    @TempDir
    private Path work;

    private final String bucket = "services-" + UUID.randomUUID();
    private final Map<String, String> parameters = new TreeMap<>();

    @BeforeAll
    static void fill() {
        small = EtcdProcess.of(EtcdVersion.V3_6).start();
        small.api().put("name", "rekindle");
        large = EtcdProcess.of(EtcdVersion.V3_6).start();
        for (int i = 0; i < MEGABYTES; i++) {
            large.api().put("key-" + i, Character.toString('a' + i).repeat(1_000_000));
        }
    }

    @AfterAll
    static void stop() {
        small.close();
        large.close();
    }

    @ParameterizedTest
    @EnumSource
    void worksWithProfile(S3Profile profile) throws IOException {
        try (FaultServer service = profile.start()) {
            check(profile.link() + ", scripted", Minio.shared(), service);
        }
    }

    @Tag("soak")
    @ParameterizedTest
    @ValueSource(strings = {"MinIO", "versitygw", "SeaweedFS"})
    void worksWithRealServer(String name) throws IOException {
        S3Server server = switch (name) {
            case "MinIO" -> Minio.shared();
            case "versitygw" -> VersityGw.shared();
            default -> SeaweedFs.shared();
        };
        try (FaultServer service = FaultServer.inFrontOf(server.endpoint())) {
            check(name, server, service);
        }
    }

    private void check(String name, S3Server server, FaultServer service) throws IOException {
        server.createBucket(bucket);
        parameters.put("endpoint", service.url().toString());
        key("access-key", server.accessKey());
        key("secret-key", "a-wrong-one");
        CommandLineRun refused = backUp(small, "wrong-key");
        assertThat(refused.exit()).isEqualTo(10);
        assertThat(refused.err()).contains("the secret key does not match");
        assertThat(server.requests().keys(bucket)).isEmpty();

        key("secret-key", server.secretKey());
        backUp(small, "small").orFail();
        restore(small, "small");
        backUp(large, "large").orFail();
        restore(large, "large");
        interrupted(service);
        expiring(server, service);
        if (!name.equals("SeaweedFS") || SeaweedFs.isDocumentedVersion()) {
            assertStrictOptions(name);
        }
    }

    private void assertStrictOptions(String name) throws IOException {
        assertRow(
                "| " + name + " |",
                " restored | restored | restored | refused | restored | %s | %s |"
                        .formatted(
                                accepts("checksums", "strict") ? "yes" : "no: read back",
                                accepts("create-only", "native") ? "yes" : "no: checked before"));
    }

    private void interrupted(FaultServer service) {
        service.script(S3Call.UPLOAD_PART.match().nth(2), Fault.reset().afterBodyBytes(100_000));
        backUp(large, "interrupted").orFail();
        service.script(download().nth(2), Fault.real().cutAt(100_000, ConnectionEnd.RESET));
        restore(large, "interrupted");
        assertThat(service.injectedFaults()).isEqualTo(2);
        service.clearScript();
    }

    /** Tests expiring credentials. Only MinIO issues sessions here; ShortLivedKeysIT waits for a real expiry. */
    private void expiring(S3Server server, FaultServer service) throws IOException {
        if (server.equals(Minio.shared())) {
            SessionKeys session = Minio.shortLivedKeys(server);
            key("access-key", session.accessKey());
            key("secret-key", session.secretKey());
            key("session-token", session.token());
        }
        backUp(large, "expiring").orFail();

        service.script(download().nth(2), Fault.reply(HttpReply.s3Error(400, "ExpiredToken")));
        restore(large, "expiring");
        List<String> ranges = service.requests().stream()
                .filter(download().path(".*/expiring/.*")::matchesPattern)
                .map(request -> request.header("Range").orElseThrow())
                .toList();
        assertThat(ranges)
                .as("only the refused range is asked for again")
                .hasSize(Set.copyOf(ranges).size() + 1);
    }

    private boolean accepts(String option, String value) {
        CommandLineRun probe = CommandLineRun.of("probe", url("probe") + "&" + option + "=" + value);
        assertThat(probe.exit()).as("%s", probe).isIn(0, 30);
        return probe.exit() == 0;
    }

    private static RequestMatch download() {
        return S3Call.GET_OBJECT.match().query("X-Amz-Signature");
    }

    private CommandLineRun backUp(EtcdProcess etcd, String directory) {
        return CommandLineRun.of("backup", "--endpoints", etcd.clientUrl(), "--to", url(directory));
    }

    private void restore(EtcdProcess etcd, String directory) {
        Path data = work.resolve(directory);
        CommandLineRun.of("restore", "--latest", url(directory), "--data-dir", data)
                .orFail();
        JsonNode restored = CommandLineRun.inJson("snapshot", "hashkv", data.resolve("member/snap/db"))
                .orFail()
                .json();
        assertThat(restored.path("hash").asLong())
                .isEqualTo(etcd.api().maintenance().hashKv(0).hash());
    }

    private void key(String name, String value) throws IOException {
        parameters.put(
                name + "-file", Files.writeString(work.resolve(name), value).toString());
    }

    private String url(String directory) {
        return "s3://" + bucket + "/" + directory + "/?"
                + parameters.entrySet().stream().map(Object::toString).collect(Collectors.joining("&"));
    }

    private static synchronized void assertRow(String name, String cells) throws IOException {
        if (System.getProperty("rekindle.docs", "").equals("write")) {
            Files.write(
                    PAGE,
                    Files.readAllLines(PAGE).stream()
                            .map(line -> line.startsWith(name) ? name + cells : line)
                            .toList());
        }
        assertThat(Files.readAllLines(PAGE))
                .filteredOn(line -> line.startsWith(name))
                .containsExactly(name + cells);
    }
}
