package dev.rekindle.controller;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rekindle.api.backup.StoredObjectReport;
import dev.rekindle.controller.restore.steps.InstalledApi;
import dev.rekindle.localize.Ticket;
import dev.rekindle.localize.failure.RestoreException;
import dev.rekindle.localize.source.HttpLimits;
import dev.rekindle.localize.source.HttpSource;
import dev.rekindle.localize.source.SnapshotStream;
import dev.rekindle.testing.EtcdProcess;
import dev.rekindle.testing.EtcdVersion;
import dev.rekindle.testing.Slow;
import dev.rekindle.testing.kubernetes.ApiServer;
import dev.rekindle.testing.kubernetes.KubernetesApi;
import dev.rekindle.testing.kubernetes.TestNamespace;
import dev.rekindle.testing.store.Minio;
import dev.rekindle.testing.store.ObjectStore;
import dev.rekindle.testing.store.S3Bucket;
import dev.rekindle.testing.store.SessionKeys;
import dev.rekindle.testing.store.StoreServer;
import io.fabric8.kubernetes.api.model.Secret;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A restore from a destination whose credentials last 15 minutes. MinIO issues them and enforces their end. */
@ApiServer
@Slow
class ShortLivedKeysIT {
    private static final int RANGE = 1024;

    private S3Bucket bucket;
    private ApiFixture site;
    private RunningController controller;
    private RestoreTickets tickets;
    private String destination;
    private StoredObjectReport stored;

    @BeforeEach
    void beginARestore(KubernetesApi api, TestNamespace namespace, @ObjectStore(StoreServer.MINIO) S3Bucket bucket) {
        this.bucket = bucket;
        InstalledApi.complete(api, namespace);
        site = ApiFixture.of(api, namespace);
        destination = site.destination(bucket);
        rotateKeys();
        controller = RunningController.start(api, namespace.name(), RunningController.Options.DEFAULT);
        tickets = RestoreTickets.of(site, () -> "");
        try (EtcdProcess etcd = EtcdProcess.of(EtcdVersion.V3_6).start()) {
            etcd.api().put("name", "rekindle");
            stored = tickets.backup(destination, etcd);
        }
        tickets.restore("back", "{backup: {name: nightly}}");
    }

    @AfterEach
    void end() {
        tickets.cancelAll();
        controller.close();
        site.close();
    }

    @Test
    void theTicketIsNotTrustedBeyondItsCredentials() {
        tickets.ticket("back");
        Secret ticket = site.client()
                .secrets()
                .inNamespace(site.namespace())
                .withName("back-ticket")
                .require();

        assertThat(Instant.parse(
                        ticket.getMetadata().getAnnotations().getOrDefault("rekindle.dev/ticket-good-until", "")))
                .isBetween(Instant.now(), Instant.now().plus(Duration.ofMinutes(15)));
    }

    @Tag("soak")
    @Test
    void downloadOutlivesCredentials(@TempDir Path mounted) throws Exception {
        mount(mounted);
        HttpSource first = ((HttpSource) Ticket.read(mounted).source().orElseThrow())
                .withLimits(new HttpLimits(RANGE, 1, Duration.ofMinutes(1), Duration.ofMinutes(5)));
        ByteBuffer read = ByteBuffer.allocate(Math.toIntExact(stored.size()));

        try (SnapshotStream stream = first.open()) {
            // The reader stands still while somebody rotates the keys and a kubelet shows each new ticket.
            Instant latest = Instant.now().plus(Duration.ofMinutes(20));
            while (!isRefused(first)) {
                assertThat(Instant.now()).as("the first ticket expires").isBefore(latest);
                Thread.sleep(Duration.ofSeconds(30));
                rotateKeys();
                mount(mounted);
            }
            while (read.hasRemaining()) {
                assertThat(stream.read(read)).isPositive();
            }
        }

        assertThat(read.array())
                .hasSizeGreaterThan(10 * RANGE)
                .isEqualTo(bucket.server().requests().get(bucket.name(), "production/" + stored.key()));
    }

    private static boolean isRefused(HttpSource source) throws IOException, InterruptedException {
        try (SnapshotStream _ = source.open()) {
            return false;
        } catch (RestoreException e) {
            System.out.println(e.getMessage());
            return true;
        }
    }

    private void rotateKeys() {
        SessionKeys keys = Minio.shortLivedKeys(bucket.server());
        site.secret(
                destination,
                Map.of(
                        "accessKeyID",
                        keys.accessKey(),
                        "secretAccessKey",
                        keys.secretKey(),
                        "sessionToken",
                        keys.token()));
    }

    private void mount(Path directory) throws IOException {
        for (var file : tickets.ticket("back").entrySet()) {
            Files.writeString(directory.resolve(file.getKey()), file.getValue());
        }
    }
}
