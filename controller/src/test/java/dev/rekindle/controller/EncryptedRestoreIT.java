package dev.rekindle.controller;

import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import dev.rekindle.api.backup.StoredObjectReport;
import dev.rekindle.api.restore.EtcdRestore;
import dev.rekindle.api.restore.EtcdRestoreStatus;
import dev.rekindle.api.restore.PreflightReport.Obstacle;
import dev.rekindle.api.restore.RestorePhase;
import dev.rekindle.controller.restore.steps.InstalledApi;
import dev.rekindle.repository.encoding.PrivateKeys;
import dev.rekindle.repository.manifest.ManifestSigner;
import dev.rekindle.repository.manifest.SigningKeys;
import dev.rekindle.testing.EtcdProcess;
import dev.rekindle.testing.EtcdVersion;
import dev.rekindle.testing.ExpectedKeyspace;
import dev.rekindle.testing.Slow;
import dev.rekindle.testing.kubernetes.ApiServer;
import dev.rekindle.testing.kubernetes.KubernetesApi;
import dev.rekindle.testing.kubernetes.TestNamespace;
import dev.rekindle.testing.store.ObjectStore;
import dev.rekindle.testing.store.S3Bucket;
import dev.rekindle.testing.store.S3Request;
import dev.rekindle.testing.store.StoreServer;
import io.fabric8.kubernetes.client.utils.Serialization;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Tests compressed, encrypted and signed backups end to end, with the real controller, init container, API server and
 * store.
 */
@ApiServer
@Slow
class EncryptedRestoreIT {
    private static final PrivateKeys OPERATOR = PrivateKeys.generate();
    private static final PrivateKeys ESCROW = PrivateKeys.generate();
    private static final SigningKeys SIGNING = SigningKeys.generate();
    private static final SigningKeys STRANGER = SigningKeys.generate();
    private static final String CANARY = "a-value-that-nobody-but-etcd-may-see";

    private static ApiFixture installed;
    private static RunningController controller;
    private static EtcdProcess etcd;

    @TempDir
    private Path work;

    private LogCapture log;
    private ApiFixture site;
    private RestoreTickets tickets;
    private S3Bucket bucket;

    @BeforeAll
    static void install(KubernetesApi api, TestNamespace namespace) {
        InstalledApi.complete(api, namespace);
        installed = ApiFixture.of(api, namespace);
        installed.secret("private-key", Map.of("privateKey", ESCROW.json()));
        installed.secret("signing-key", Map.of("privateKey", SIGNING.privatePem()));
        etcd = EtcdProcess.of(EtcdVersion.V3_6).start();
        for (int i = 0; i < 200; i++) {
            etcd.api().put("key-" + i, CANARY);
        }
        controller = RunningController.start(api, namespace.name(), RunningController.Options.DEFAULT);
    }

    @AfterAll
    static void uninstall() {
        controller.close();
        installed.close();
        etcd.close();
    }

    @BeforeEach
    void prepare(KubernetesApi api, TestNamespace namespace, @ObjectStore(StoreServer.MINIO) S3Bucket one) {
        log = LogCapture.begin();
        bucket = one;
        InstalledApi.complete(api, namespace);
        site = installed.beside(namespace);
        tickets = RestoreTickets.of(site, () -> "");
    }

    @AfterEach
    void end() {
        tickets.cancelAll();
        site.close();
        log.close();
    }

    @Test
    void encryptsForRecipientsAndSignsManifest() throws IOException {
        StoredObjectReport stored = tickets.backup(sealed(encryption("private-key"), signing(true)), etcd);

        byte[] object = get(stored.key());
        JsonNode manifest = Serialization.unmarshal(text(stored.manifestKey()), JsonNode.class);
        assertThat(stored.encrypted()).isTrue();
        assertThat(stored.key()).endsWith(".db.gz.enc");
        assertThat(new String(object, StandardCharsets.ISO_8859_1)).doesNotContain(CANARY);
        assertThat(manifest.at("/encoding/encryption/recipients").findValuesAsText("keyId"))
                .containsExactlyInAnyOrder(
                        OPERATOR.publicKey().id(), ESCROW.publicKey().id());
        assertThat(manifest.at("/snapshot/revision").asLong())
                .isEqualTo(etcd.api().revision());
        assertThat(text(signature(stored))).contains(SIGNING.id());
    }

    @Test
    void ticketRestoresFromEachKindOfSource() throws IOException {
        String destination = sealed(encryption("private-key"), signing(true));
        StoredObjectReport stored = tickets.backup(destination, etcd);
        ExpectedKeyspace expected = ExpectedKeyspace.observe(etcd);
        List<String> sources = List.of(
                "{backup: {name: nightly}}",
                "{object: {destination: {name: %s}, key: %s}}".formatted(destination, stored.key()),
                "{latest: {cluster: edge}}",
                "{latest: {cluster: edge, destination: {name: %s}}}".formatted(destination));

        for (int i = 0; i < sources.size(); i++) {
            tickets.restore("from-" + i, sources.get(i));

            Map<String, String> ticket = tickets.ticket("from-" + i);
            assertThat(ticket).containsEntry("encoding", "gzip, aes256-gcm-hkdf-1mb");
            RestoreTickets.boots(Files.createDirectory(work.resolve("from-" + i)), ticket, expected);
            assertThatNothingIsToldOf(ticket);
            tickets.cancel("from-" + i);
        }
    }

    @Test
    void refusesWithoutPrivateKey() {
        StoredObjectReport stored = tickets.backup(sealed(encryption("private-key"), signing(true)), etcd);
        site.secret("other-key", Map.of("privateKey", PrivateKeys.generate().json()));
        String without = sealed(encryption(""), signing(true));
        String another = sealed(encryption("other-key"), signing(true));

        Obstacle missing = obstacle("without", RestoreTickets.from(without, stored));
        Obstacle foreign = obstacle("another", RestoreTickets.from(another, stored));

        assertThat(List.of(missing, foreign)).allSatisfy(obstacle -> {
            assertThat(obstacle.reason()).isEqualTo("EncryptionKeyUnavailable");
            assertThat(obstacle.message())
                    .contains(OPERATOR.publicKey().id(), ESCROW.publicKey().id(), "encryption.privateKeySecret");
        });
        assertThat(missing.message()).contains("EtcdBackupDestination/" + without);
        assertThatNothingIsToldOf(Map.of());
    }

    @Test
    void refusesChangedManifestAndBadSignature() throws IOException {
        String destination = sealed(encryption("private-key"), signing(true));
        StoredObjectReport stored = tickets.backup(destination, etcd);
        String manifest = text(stored.manifestKey());
        byte[] signature = get(signature(stored));

        put(String.valueOf(stored.manifestKey()), manifest.replace("\"edge\"", "\"core\""));
        Obstacle changed = obstacle("changed", RestoreTickets.from(destination, stored));
        put(String.valueOf(stored.manifestKey()), manifest);
        delete(signature(stored));
        Obstacle unsigned = obstacle("unsigned", RestoreTickets.from(destination, stored));
        put(signature(stored), byStranger(manifest));
        Obstacle strange = obstacle("strange", RestoreTickets.from(destination, stored));

        assertThat(List.of(changed, unsigned, strange))
                .allSatisfy(obstacle -> assertThat(obstacle.reason()).isEqualTo("SignatureInvalid"));
        assertThat(unsigned.message()).contains("has no signature");
        put(signature(stored), new String(signature, StandardCharsets.UTF_8));
        tickets.restore("again", RestoreTickets.from(destination, stored));
        assertThat(tickets.ticket("again")).containsKey("data-key");
        tickets.cancel("again");
    }

    /** Even without signatures, encryption binds a backup to its cluster. */
    @Test
    void refusesUnsignedManifestWithChangedAssociatedData() throws IOException {
        String destination = sealed(encryption("private-key"));
        StoredObjectReport stored = tickets.backup(destination, etcd);
        JsonNode manifest = Serialization.unmarshal(text(stored.manifestKey()), JsonNode.class);
        String cluster = manifest.at("/source/clusterId").asText();

        put(String.valueOf(stored.manifestKey()), text(stored.manifestKey()).replace(cluster, "cafe"));

        assertThat(obstacle("other", RestoreTickets.from(destination, stored)).reason())
                .isEqualTo("DecryptionFailed");
    }

    private static String[] encryption(String secret) {
        return new String[] {
            "compression: Gzip",
            "encryption:",
            "  recipients: "
                    + Serialization.asJson(List.of(
                            OPERATOR.publicKey().json(), ESCROW.publicKey().json())),
            secret.isEmpty() ? "" : "  privateKeySecret: {name: " + secret + "}"
        };
    }

    private static String[] signing(boolean required) {
        return new String[] {
            "signing:",
            "  keySecret: {name: signing-key}",
            "  trustedKeys: " + Serialization.asJson(List.of(SIGNING.publicPem())),
            "  required: " + required
        };
    }

    private String sealed(String[]... lines) {
        return site.destination(
                bucket,
                bucket.server().access(),
                "{from: All}",
                Stream.of(lines).flatMap(Stream::of).toArray(String[]::new));
    }

    private Obstacle obstacle(String name, String source) {
        tickets.restore(name, source);
        EtcdRestoreStatus status = tickets.await(name, RestorePhase.REFUSED);
        return requireNonNull(status.preflight()).obstacles().getFirst();
    }

    /** What a person or a log collector can read holds no key, no password and no URL that opens the object. */
    private void assertThatNothingIsToldOf(Map<String, String> ticket) {
        String told = log.text()
                + Serialization.asYaml(site.client()
                        .resources(EtcdRestore.class)
                        .inNamespace(site.namespace())
                        .list())
                + Serialization.asYaml(site.get("nightly"))
                + Serialization.asYaml(site.client()
                        .v1()
                        .events()
                        .inNamespace(site.namespace())
                        .list());
        var secrets = new TreeMap<>(Map.of(
                "the signing key", SIGNING.privatePem().lines().toList().get(1),
                "the store's key", bucket.server().secretKey(),
                "the private key", value(ESCROW)));
        Optional.ofNullable(ticket.get("data-key")).ifPresent(key -> secrets.put("the data key", key));
        assertThat(told).contains("nightly").doesNotContain("X-Amz-Signature");
        secrets.forEach((name, secret) -> assertThat(told).as(name).doesNotContain(secret));
    }

    private static String value(PrivateKeys keys) {
        return Serialization.unmarshal(keys.json(), JsonNode.class)
                .findValue("value")
                .asText();
    }

    private static String byStranger(String manifest) throws IOException {
        Path pem = Files.writeString(Files.createTempFile("stranger", ".pem"), STRANGER.privatePem());
        try {
            return new String(
                    ManifestSigner.of(pem)
                            .sign(manifest.getBytes(StandardCharsets.UTF_8))
                            .write(),
                    StandardCharsets.UTF_8);
        } finally {
            Files.delete(pem);
        }
    }

    private static String signature(StoredObjectReport stored) {
        return stored.manifestKey() + ".sig";
    }

    private byte[] get(String key) {
        return bucket.server().requests().get(bucket.name(), "production/" + key);
    }

    private String text(@Nullable String key) {
        return new String(get(String.valueOf(key)), StandardCharsets.UTF_8);
    }

    private void put(String key, String text) {
        bucket.server().requests().put(bucket.name(), "production/" + key, text.getBytes(StandardCharsets.UTF_8));
    }

    private void delete(String key) {
        bucket.server().requests().sendOrFail(S3Request.of("DELETE", "/" + bucket.name() + "/production/" + key));
    }
}
