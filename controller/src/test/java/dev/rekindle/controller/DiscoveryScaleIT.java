package dev.rekindle.controller;

import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;

import dev.rekindle.api.backup.EtcdBackup;
import dev.rekindle.api.backup.StoredObjectReport;
import dev.rekindle.api.destination.DiscoveryReport;
import dev.rekindle.api.destination.EtcdBackupDestination;
import dev.rekindle.repository.manifest.Manifest;
import dev.rekindle.repository.manifest.ManifestJson;
import dev.rekindle.testing.Await;
import dev.rekindle.testing.EtcdProcess;
import dev.rekindle.testing.EtcdVersion;
import dev.rekindle.testing.kubernetes.ApiServer;
import dev.rekindle.testing.kubernetes.KubernetesApi;
import dev.rekindle.testing.kubernetes.TestNamespace;
import dev.rekindle.testing.store.ObjectStore;
import dev.rekindle.testing.store.S3Bucket;
import dev.rekindle.testing.store.StoreServer;
import io.fabric8.kubernetes.client.dsl.base.PatchContext;
import io.fabric8.kubernetes.client.dsl.base.PatchType;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Optional;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Measures time and memory of discovery with 10,000 objects. */
@Tag("soak")
@ApiServer(audit = ApiServer.Audit.SERVICE_ACCOUNTS)
class DiscoveryScaleIT {
    private static final int BACKUPS = 5_000;
    private static final Duration PATIENCE = Duration.ofMinutes(5);

    /** Two cores need 13 s where they have nothing else to do, and 73 s under a load of 20. */
    private static final Duration LONGEST = Duration.ofMinutes(3);

    /** It was 30 to 40 MiB. */
    private static final long MOST_MEMORY = 128L << 20;

    @Test
    void discoversTenThousandObjects(
            KubernetesApi api, TestNamespace namespace, @ObjectStore(StoreServer.MINIO) S3Bucket bucket)
            throws Exception {
        try (var installation = Installation.of(api, namespace);
                EtcdProcess etcd = EtcdProcess.of(EtcdVersion.V3_6).start();
                ControllerProcess controller = ControllerProcess.start(
                        api, api.serviceAccount(Installation.SYSTEM, "rekindle-controller"), Installation.SYSTEM)) {
            etcd.api().put("name", "rekindle");
            String destination = installation.store(bucket);
            installation.backup("real", """
                    source: {endpoints: {name: edge, urls: ["%s"], discovery: NamedOnly}}
                    destination: {name: %s}
                    """.formatted(etcd.clientUrl(), destination));
            fill(bucket, installation, new Workflows(installation).awaitBackup("real"));

            long before = mostMemory(controller.pid());
            Duration first = run("first", installation, destination, 100);
            Duration second = run("second, where all are known", installation, destination, 99);
            long after = mostMemory(controller.pid());
            System.out.printf(
                    "memory of the controller: %d MiB at most before, %d MiB after%n", before >> 20, after >> 20);
            assertThat(first).isLessThan(LONGEST);
            assertThat(second).as("where nothing is new").isLessThan(first);
            assertThat(after - before).as("bytes of memory").isLessThan(MOST_MEMORY);

            assertThat(installation
                            .admin()
                            .resources(EtcdBackup.class)
                            .inNamespace(namespace.name())
                            .list()
                            .getItems())
                    .hasSize(100);
        }
    }

    /** How long it took. */
    private static Duration run(String what, Installation installation, String destination, int limit) {
        EtcdBackupDestination asked = installation
                .admin()
                .resources(EtcdBackupDestination.class)
                .withName(destination)
                .patch(
                        PatchContext.of(PatchType.JSON_MERGE),
                        "{\"spec\":{\"discovery\":{\"interval\":\"168h\",\"limit\":" + limit + "}}}");
        Await.pollSlowly(
                "the destination to be looked through",
                PATIENCE,
                () -> report(installation, destination)
                        .filter(report -> asked.getMetadata().getGeneration().equals(report.observedGeneration()))
                        .isPresent());
        DiscoveryReport report = report(installation, destination).orElseThrow();
        System.out.println(what + ": " + report.durationMilliseconds() + " ms, " + report.message());
        assertThat(report.listed()).isEqualTo(BACKUPS + 1);
        assertThat(report.found()).isEqualTo(limit);
        return Duration.ofMillis(requireNonNull(report.durationMilliseconds()));
    }

    private static Optional<DiscoveryReport> report(Installation installation, String destination) {
        return Optional.ofNullable(installation
                        .admin()
                        .resources(EtcdBackupDestination.class)
                        .withName(destination)
                        .get()
                        .getStatus())
                .map(status -> status.discovery());
    }

    /** Stores older one-byte backups with copies of the real manifest. */
    private static void fill(S3Bucket bucket, Installation installation, EtcdBackup real) throws IOException {
        StoredObjectReport stored = requireNonNull(real.getStatus().object());
        Manifest manifest = ManifestJson.read(
                bucket.server().requests().get(bucket.name(), "production/" + stored.manifestKey()), "the real one");
        IntStream.range(0, BACKUPS).parallel().forEach(i -> {
            String base = installation.namespace() + "/edge/"
                    + String.format(
                            "b%d-2025%02d%02dT%02d%02d00Z",
                            i, 1 + i / 1440 / 28 % 12, 1 + i / 1440 % 28, i / 60 % 24, i % 60);
            bucket.server().requests().put(bucket.name(), "production/" + base + ".db", new byte[] {1});
            bucket.server()
                    .requests()
                    .put(
                            bucket.name(),
                            "production/" + base + ".manifest.json",
                            ManifestJson.write(named(manifest, base, i)));
        });
    }

    private static Manifest named(Manifest real, String base, int i) {
        Manifest.StoredBytes object = real.object();
        Manifest.Subject backup = real.backup();
        return new Manifest(
                real.format(),
                new Manifest.StoredBytes(base + ".db", object.version(), 1, object.sha256(), object.checksum()),
                real.encoding(),
                real.snapshot(),
                real.source(),
                new Manifest.Subject(
                        Optional.of("b" + i),
                        backup.namespace(),
                        Optional.of("uid-" + i),
                        backup.cluster(),
                        backup.clusterUid()),
                real.time(),
                real.tool());
    }

    /** The kernel's high-water mark of resident memory. */
    private static long mostMemory(long pid) throws IOException {
        return Files.readAllLines(Path.of("/proc", String.valueOf(pid), "status")).stream()
                        .filter(line -> line.startsWith("VmHWM:"))
                        .mapToLong(line -> Long.parseLong(line.replaceAll("[^0-9]", "")))
                        .findFirst()
                        .orElseThrow()
                << 10;
    }
}
