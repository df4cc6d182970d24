package dev.rekindle.controller.restore.preflight;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rekindle.api.Reason;
import dev.rekindle.api.backup.StoredObjectReport;
import dev.rekindle.api.restore.EtcdRestore;
import dev.rekindle.api.restore.PreflightReport;
import dev.rekindle.api.restore.PreflightReport.Obstacle;
import dev.rekindle.controller.restore.preflight.Preflight.Verdict;
import dev.rekindle.controller.status.ProblemException;
import dev.rekindle.testing.EtcdVersion;
import dev.rekindle.testing.SnapshotShape;
import dev.rekindle.testing.TestCertificates;
import dev.rekindle.testing.kubernetes.ApiServer;
import dev.rekindle.testing.kubernetes.KubernetesApi;
import dev.rekindle.testing.kubernetes.TestNamespace;
import dev.rekindle.testing.store.ObjectStore;
import dev.rekindle.testing.store.S3Bucket;
import dev.rekindle.testing.store.StoreServer;
import io.fabric8.kubernetes.api.model.Secret;
import io.fabric8.kubernetes.api.model.SecretBuilder;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.function.UnaryOperator;
import java.util.zip.GZIPOutputStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests the login check with a real snapshot, bucket and API server. */
@ApiServer
class LoginTest {
    private static final String THEN = SnapshotShape.ROOT_PASSWORD;
    private static final String NOW = "changed after the backup";
    private static final String SPEC = """
            source: {backup: {name: nightly}}
            target: {statefulSet: {name: etcd}%s}
            """;

    private RestoreScene scene;
    private S3Bucket bucket;

    @BeforeEach
    void install(KubernetesApi api, TestNamespace namespace, @ObjectStore(StoreServer.MINIO) S3Bucket bucket) {
        this.bucket = bucket;
        scene = RestoreScene.of(api, namespace, bucket);
    }

    @AfterEach
    void close() {
        scene.close();
    }

    /** Users are also found in compressed and encrypted objects. */
    @ParameterizedTest
    @CsvSource({"false, false", "true, false", "false, true", "true, true"})
    void acceptsOnlyPasswordFromTimeOfBackup(boolean compressed, boolean encrypted) {
        scene.encodes(compressed, encrypted);
        backup();
        scene.create(Manifests.statefulSet());
        login("etcd-root", "root", NOW);
        EtcdRestore changed = restore("changed", ", auth: {secret: {name: etcd-root}}");
        scene.requests();

        Obstacle obstacle = only(scene.look(changed));
        List<String> requests = scene.requests();

        assertThat(obstacle.reason()).isEqualTo(Reason.LOGIN_NEEDED.toString());
        assertThat(obstacle.message())
                .contains("user root", "2026-11-27T03:16:00Z", "target.auth.reset: true")
                .doesNotContain(NOW, THEN, "$2a$");
        assertThat(requests).allMatch(request -> request.startsWith("GET ") || request.contains("dryRun=All"));
        login("etcd-root", "root", THEN);
        assertThat(scene.look(changed)).isInstanceOf(Verdict.Clear.class);
    }

    @Test
    void resetUsesSameHashInEveryTicketEvenIfSecretChanges() throws ProblemException {
        backup();
        scene.create(Manifests.statefulSet());
        login("etcd-root", "root", NOW);
        EtcdRestore restore = restore("back", ", auth: {secret: {name: etcd-root}, reset: true}");

        Verdict verdict = scene.look(restore);
        assertThat(verdict).isInstanceOf(Verdict.Clear.class);
        EtcdRestore pinned = scene.with(restore, PreflightTest.pinned(((Verdict.Clear) verdict).snapshot()));
        SortedMap<String, String> first =
                scene.sources().ticket(pinned, Duration.ofMinutes(5)).files();
        SortedMap<String, String> second =
                scene.sources().ticket(pinned, Duration.ofMinutes(5)).files();

        assertThat(first).containsEntry("login-user", "root");
        assertThat(first.get("login-hash")).startsWith("$2a$10$").isEqualTo(second.get("login-hash"));
        secret("back-ticket", first);
        login("etcd-root", "root", "changed while members are restored");
        assertThat(scene.sources().ticket(pinned, Duration.ofMinutes(5)).files())
                .containsEntry("login-hash", first.get("login-hash"));
        assertThat(((Verdict.Clear) verdict).report().toString()).doesNotContain(NOW, "$2a$");
    }

    @Test
    void checksPasswordInGzipOfAnotherTool() throws IOException {
        var packed = new ByteArrayOutputStream();
        try (var gzip = new GZIPOutputStream(packed)) {
            Files.copy(SnapshotShape.AUTH.of(EtcdVersion.V3_6).file(), gzip);
        }
        bucket.server().requests().put(bucket.name(), "other/snapshot.db.gz", packed.toByteArray());
        scene.create(Manifests.statefulSet());
        EtcdRestore restore = scene.restore("packed", """
    source: {object: {destination: {name: %s}, key: other/snapshot.db.gz, manifest: Optional}}
    target: {statefulSet: {name: etcd}, auth: {secret: {name: etcd-root}}}
    foreignCluster: Allow
    """.formatted(scene.namespace()));

        login("etcd-root", "root", NOW);
        assertThat(only(scene.look(restore)).reason()).isEqualTo(Reason.LOGIN_NEEDED.toString());
        login("etcd-root", "root", THEN);
        assertThat(scene.look(restore)).isInstanceOf(Verdict.Clear.class);
    }

    @Test
    void ticketHasNoLoginWithoutReset() throws ProblemException {
        backup();
        login("etcd-root", "root", THEN);
        EtcdRestore restore = restore("back", ", auth: {secret: {name: etcd-root}}");
        EtcdRestore pinned =
                scene.with(restore, PreflightTest.pinned(scene.sources().choose(restore, Optional.empty())));

        assertThat(scene.sources().ticket(pinned, Duration.ofMinutes(5)).files())
                .doesNotContainKeys("login-user", "login-hash");
    }

    /** The Secret may be applied together with the restore, but a dry run must end and report it. */
    @Test
    void missingSecretDelaysRestoreAndFailsDryRun() {
        backup();
        scene.create(Manifests.statefulSet());
        String auth = ", auth: {secret: {name: etcd-root}}, tls: {secret: {name: etcd-tls}}";
        EtcdRestore rehearsal = scene.restore("rehearsal", SPEC.formatted(auth) + "dryRun: true\n");
        InstantSource later = InstantSource.fixed(Instant.now().plusSeconds(60));

        assertThat(scene.look(rehearsal)).isInstanceOf(Verdict.Waiting.class);
        PreflightReport report = refused(scene.look(rehearsal, later));
        scene.admin().resource(rehearsal).delete();
        EtcdRestore real = restore("real", auth);

        assertThat(report.obstacles())
                .extracting(Obstacle::message)
                .containsExactly(
                        "Secret %1$s/etcd-root does not exist; create it, or correct the name: kubectl -n %1$s create secret generic etcd-root --from-literal=username=root --from-literal=password=PASSWORD"
                                .formatted(scene.namespace()),
                        "Secret %1$s/etcd-tls does not exist; create it, or correct the name: kubectl -n %1$s create secret generic etcd-tls --from-file=ca.crt --from-file=tls.crt --from-file=tls.key"
                                .formatted(scene.namespace()));
        assertThat(scene.look(real, later))
                .isInstanceOfSatisfying(
                        Verdict.Waiting.class,
                        waiting -> assertThat(waiting.message()).contains("kubectl -n"));
        secret("etcd-root", Map.of("username", "root"));
        assertThat(((Verdict.Waiting) scene.look(real)).message())
                .contains("has no value password", "| kubectl apply -f -");
    }

    @Test
    void acceptsRootCertificateOnlyWithClientCertAuth(@TempDir Path directory) throws IOException {
        backup();
        TestCertificates certificates = TestCertificates.create(directory);
        secret(
                "etcd-tls",
                Map.of(
                        "ca.crt", Files.readString(certificates.authority()),
                        "tls.crt", Files.readString(certificates.client().certificate()),
                        "tls.key", Files.readString(certificates.client().key())));
        secret(
                "etcd-server",
                Map.of(
                        "ca.crt", Files.readString(certificates.authority()),
                        "tls.crt", Files.readString(certificates.server().certificate()),
                        "tls.key", Files.readString(certificates.server().key())));
        scene.create(Manifests.statefulSet());
        EtcdRestore root = restore("root", ", tls: {secret: {name: etcd-tls}}");

        assertThat(only(scene.look(root)).message()).contains("runs without --client-cert-auth");
        scene.admin()
                .apps()
                .statefulSets()
                .inNamespace(scene.namespace())
                .withName("etcd")
                .delete();
        scene.create(
                Manifests.statefulSet().replace("- --name=$(POD)", "- --name=$(POD)\n        - --client-cert-auth"));
        assertThat(scene.look(root)).isInstanceOf(Verdict.Clear.class);
        scene.admin().resource(root).delete();
        assertThat(only(scene.look(restore("server", ", tls: {secret: {name: etcd-server}}")))
                        .message())
                .contains(
                        "user server, the common name of the certificate in Secret/etcd-server, is not in the snapshot");
    }

    private void backup() {
        StoredObjectReport object =
                scene.stored("etcd", "nightly", SnapshotShape.AUTH.of(EtcdVersion.V3_6), UnaryOperator.identity());
        scene.backup("nightly", "etcd", object, RestoreScene.TAKEN);
    }

    private EtcdRestore restore(String name, String login) {
        return scene.restore(name, SPEC.formatted(login));
    }

    private void login(String name, String user, String password) {
        secret(name, Map.of("username", user, "password", password));
    }

    private void secret(String name, Map<String, String> values) {
        Secret secret = new SecretBuilder()
                .withNewMetadata()
                .withName(name)
                .withNamespace(scene.namespace())
                .endMetadata()
                .withStringData(values)
                .build();
        scene.admin().resource(secret).serverSideApply();
    }

    private static PreflightReport refused(Verdict verdict) {
        assertThat(verdict).isInstanceOf(Verdict.Refused.class);
        return ((Verdict.Refused) verdict).report();
    }

    private static Obstacle only(Verdict verdict) {
        List<Obstacle> obstacles = refused(verdict).obstacles();
        assertThat(obstacles).hasSize(1);
        return obstacles.getFirst();
    }
}
