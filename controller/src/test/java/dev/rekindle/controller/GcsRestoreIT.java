package dev.rekindle.controller;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rekindle.api.backup.EtcdBackup;
import dev.rekindle.api.backup.StoredObjectReport;
import dev.rekindle.api.destination.EtcdBackupDestination;
import dev.rekindle.api.restore.EtcdRestore;
import dev.rekindle.api.restore.RestorePhase;
import dev.rekindle.controller.restore.steps.InstalledApi;
import dev.rekindle.testing.EtcdProcess;
import dev.rekindle.testing.EtcdVersion;
import dev.rekindle.testing.ExpectedKeyspace;
import dev.rekindle.testing.Slow;
import dev.rekindle.testing.TestCa;
import dev.rekindle.testing.TestCa.Validity;
import dev.rekindle.testing.gcs.FakeGcs;
import dev.rekindle.testing.gcs.FakeGcs.Access;
import dev.rekindle.testing.kubernetes.ApiServer;
import dev.rekindle.testing.kubernetes.KubernetesApi;
import dev.rekindle.testing.kubernetes.TestNamespace;
import io.fabric8.kubernetes.api.model.ConfigMapBuilder;
import io.fabric8.kubernetes.client.dsl.base.PatchContext;
import io.fabric8.kubernetes.client.dsl.base.PatchType;
import io.fabric8.kubernetes.client.utils.Serialization;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Base64;
import java.util.Map;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Backs up to Google Cloud Storage and restores from a ticket, which has a signed URL and the CA but no account key.
 */
@ApiServer
@Slow
class GcsRestoreIT {
    private static final String BUCKET = "acme-etcd-backups";

    private static FakeGcs gcs;
    private static String key;
    private static ApiFixture installed;
    private static RunningController controller;
    private static EtcdProcess etcd;

    @TempDir
    private Path work;

    private LogCapture log;
    private ApiFixture site;
    private RestoreTickets tickets;

    @BeforeAll
    static void install(KubernetesApi api, TestNamespace namespace, @TempDir Path certificates) throws IOException {
        InstalledApi.complete(api, namespace);
        installed = ApiFixture.of(api, namespace);
        TestCa authority = TestCa.create("ca");
        Path trusted = authority.write(certificates);
        gcs = FakeGcs.startTls(authority.issue(certificates, "server", Validity.now()), Access.SIGNED_IN);
        gcs.writeKey(certificates.resolve("key.json"), "backup@acme.iam.gserviceaccount.com");
        key = Files.readString(certificates.resolve("key.json"));
        installed.secret("gcs-key", Map.of("serviceAccountJSON", key));
        installed
                .client()
                .resource(new ConfigMapBuilder()
                        .withNewMetadata()
                        .withName("gcs-ca")
                        .withNamespace(installed.namespace())
                        .endMetadata()
                        .addToData("ca.crt", Files.readString(trusted))
                        .build())
                .create();
        etcd = EtcdProcess.of(EtcdVersion.V3_6).start();
        for (int i = 0; i < 200; i++) {
            etcd.api().put("key-" + i, "value");
        }
        controller = RunningController.start(api, namespace.name(), RunningController.Options.DEFAULT);
    }

    @AfterAll
    static void uninstall() {
        controller.close();
        installed.close();
        etcd.close();
        gcs.close();
    }

    @BeforeEach
    void prepare(KubernetesApi api, TestNamespace namespace) {
        log = LogCapture.begin();
        InstalledApi.complete(api, namespace);
        site = installed.beside(namespace);
        tickets = RestoreTickets.of(site, () -> "");
        gcs.withBucket(BUCKET);
    }

    @AfterEach
    void end() {
        tickets.cancelAll();
        site.close();
        log.close();
    }

    @Test
    void aPodRestoresByASignedUrlAlone() throws IOException {
        String destination = destination();
        StoredObjectReport stored = tickets.backup(destination, etcd);
        ExpectedKeyspace expected = ExpectedKeyspace.observe(etcd);

        tickets.restore("back", "{backup: {name: nightly}}");

        Map<String, String> ticket = tickets.ticket("back");
        RestoreTickets.boots(Files.createDirectory(work.resolve("member")), ticket, expected);
        assertThat(ticket.get("url")).startsWith(gcs.endpoint() + "/" + BUCKET + "/production/" + stored.key());
        assertThat(String.join("\n", ticket.values())).doesNotContain("PRIVATE KEY-----\nMII", "Bearer");
        assertThat(log.text()
                        + Serialization.asYaml(site.client()
                                .resources(EtcdRestore.class)
                                .inNamespace(site.namespace())
                                .list()))
                .contains("nightly")
                .doesNotContain(
                        "X-Goog-Signature",
                        "X-Goog-Credential",
                        key.lines().skip(1).findFirst().orElse(key));
    }

    @Test
    void restoreWarnsThatItsTicketHoldsTheCustomerKey() {
        String customerKey = Base64.getEncoder()
                .encodeToString("a canary that has just 32 bytes.".getBytes(StandardCharsets.US_ASCII));
        site.secret("customer-key", Map.of("key", customerKey));
        String destination = destination();
        site.client()
                .resources(EtcdBackupDestination.class)
                .withName(destination)
                .patch(
                        PatchContext.of(PatchType.JSON_MERGE),
                        "{\"spec\": {\"gcs\": {\"customerKeySecret\": {\"name\": \"customer-key\"}}}}");
        tickets.backup(destination, etcd);

        tickets.restore("back", "{backup: {name: nightly}}");

        assertThat(tickets.ticket("back")).containsValue(customerKey);
        assertThat(Serialization.asJson(site.client()
                        .resources(EtcdRestore.class)
                        .inNamespace(site.namespace())
                        .withName("back")
                        .get()))
                .contains("holds the customer key")
                .doesNotContain(customerKey);
    }

    @Test
    void aBackupThatIsNotThereAnyMoreIsRefused() {
        String destination = destination();
        StoredObjectReport stored = tickets.backup(destination, etcd);
        gcs.withBucket(BUCKET);

        tickets.restore("back", RestoreTickets.from(destination, stored));

        assertThat(tickets.await("back", RestorePhase.REFUSED).message()).contains("there is no such object");
    }

    @Test
    void deletesObjectWithResource() {
        String destination = destination();
        site.backup("nightly", destination, etcd.clientUrl(), "deletionPolicy: Delete");
        site.awaitEnd("nightly");
        assertThat(gcs.names(BUCKET))
                .filteredOn(name -> name.contains("/edge/"))
                .hasSize(2);

        site.client()
                .resources(EtcdBackup.class)
                .inNamespace(site.namespace())
                .withName("nightly")
                .delete();

        site.awaitGone("nightly", Duration.ofMinutes(3));
        assertThat(gcs.names(BUCKET))
                .filteredOn(name -> name.contains("/edge/"))
                .isEmpty();
    }

    private String destination() {
        return site.gcs("""
                bucket: %s
                prefix: production/
                endpoint: %s
                privateNetworks: Allowed
                certificateAuthority: {configMap: {name: gcs-ca, key: ca.crt}}
                credentials: {from: Secret, secret: {name: gcs-key}}
                """.formatted(BUCKET, gcs.endpoint()));
    }
}
