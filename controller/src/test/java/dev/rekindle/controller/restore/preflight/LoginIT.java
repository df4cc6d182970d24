package dev.rekindle.controller.restore.preflight;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rekindle.api.Reason;
import dev.rekindle.api.backup.StoredObjectReport;
import dev.rekindle.api.restore.EtcdRestore;
import dev.rekindle.api.restore.PreflightReport;
import dev.rekindle.api.restore.PreflightReport.Obstacle;
import dev.rekindle.controller.restore.preflight.Preflight.PreflightResult;
import dev.rekindle.controller.status.ProblemException;
import dev.rekindle.testing.Core;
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
import io.fabric8.kubernetes.client.dsl.base.PatchContext;
import io.fabric8.kubernetes.client.dsl.base.PatchType;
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
class LoginIT {
    private static final String OLD_PASSWORD = SnapshotShape.ROOT_PASSWORD;
    private static final String NEW_PASSWORD = "changed after the backup";
    private static final String SPEC = """
            source: {backup: {name: nightly}}
            target: {statefulSet: {name: etcd}%s}
            """;

    private PreflightFixture fixture;
    private S3Bucket bucket;

    @BeforeEach
    void install(KubernetesApi api, TestNamespace namespace, @ObjectStore(StoreServer.MINIO) S3Bucket bucket) {
        this.bucket = bucket;
        fixture = PreflightFixture.of(api, namespace, bucket);
    }

    @AfterEach
    void close() {
        fixture.close();
    }

    /** Users are also found in compressed and encrypted objects. */
    @ParameterizedTest
    @CsvSource({"false, false", "true, false", "false, true", "true, true"})
    void acceptsOnlyPasswordFromTimeOfBackup(boolean compressed, boolean encrypted) {
        fixture.setEncoding(compressed, encrypted);
        backup();
        fixture.create(TargetManifests.statefulSet());
        login("etcd-root", "root", NEW_PASSWORD);
        EtcdRestore changed = restore("changed", ", auth: {secret: {name: etcd-root}}");
        fixture.requests();

        Obstacle obstacle = only(fixture.runPreflight(changed));
        List<String> requests = fixture.requests();

        assertThat(obstacle.reason()).isEqualTo(Reason.LOGIN_NEEDED.toString());
        assertThat(obstacle.message())
                .contains("user root", "2026-11-27T03:16:00Z", "target.auth.reset: true")
                .doesNotContain(NEW_PASSWORD, OLD_PASSWORD, "$2a$");
        assertThat(requests).allMatch(request -> request.startsWith("GET ") || request.contains("dryRun=All"));
        login("etcd-root", "root", OLD_PASSWORD);
        assertThat(fixture.runPreflight(changed)).isInstanceOf(PreflightResult.Clear.class);
    }

    @Core
    @Test
    void resetUsesSameHashInEveryTicketEvenIfSecretChanges() throws ProblemException {
        backup();
        fixture.create(TargetManifests.statefulSet());
        login("etcd-root", "root", NEW_PASSWORD);
        EtcdRestore restore = restore("back", ", auth: {secret: {name: etcd-root}, reset: true}");

        PreflightResult result = fixture.runPreflight(restore);
        assertThat(result).isInstanceOf(PreflightResult.Clear.class);
        EtcdRestore pinned =
                fixture.setStatus(restore, PreflightIT.pinned(((PreflightResult.Clear) result).snapshot()));
        SortedMap<String, String> first =
                fixture.sources().ticket(pinned, Duration.ofMinutes(5)).files();
        SortedMap<String, String> second =
                fixture.sources().ticket(pinned, Duration.ofMinutes(5)).files();

        assertThat(first).containsEntry("login-user", "root");
        assertThat(first.get("login-hash")).startsWith("$2a$10$").isEqualTo(second.get("login-hash"));
        secret("back-ticket", first);
        login("etcd-root", "root", "changed while members are restored");
        assertThat(fixture.sources().ticket(pinned, Duration.ofMinutes(5)).files())
                .containsEntry("login-hash", first.get("login-hash"));
        assertThat(((PreflightResult.Clear) result).report().toString()).doesNotContain(NEW_PASSWORD, "$2a$");
    }

    @Core
    @Test
    void checksPasswordInGzipOfAnotherTool() throws IOException {
        var packed = new ByteArrayOutputStream();
        try (var gzip = new GZIPOutputStream(packed)) {
            Files.copy(SnapshotShape.AUTH.of(EtcdVersion.V3_6).file(), gzip);
        }
        bucket.server().requests().put(bucket.name(), "other/snapshot.db.gz", packed.toByteArray());
        fixture.create(TargetManifests.statefulSet());
        EtcdRestore restore = fixture.restore("packed", """
    source: {object: {destination: {name: %s}, key: other/snapshot.db.gz, manifest: Optional}}
    target: {statefulSet: {name: etcd}, auth: {secret: {name: etcd-root}}}
    foreignCluster: Allow
    """.formatted(fixture.namespace()));

        login("etcd-root", "root", NEW_PASSWORD);
        assertThat(only(fixture.runPreflight(restore)).reason()).isEqualTo(Reason.LOGIN_NEEDED.toString());
        login("etcd-root", "root", OLD_PASSWORD);
        assertThat(fixture.runPreflight(restore)).isInstanceOf(PreflightResult.Clear.class);
    }

    /** A new install of a chart has drawn another password, with which its probe logs in. */
    @Core
    @Test
    void requiresRootToHaveThePasswordOfThePods() {
        backup();
        secret("chart", Map.of("etcd-root-password", NEW_PASSWORD));
        login("old-root", "root", OLD_PASSWORD);
        fixture.create(TargetManifests.statefulSet());
        fixture.admin()
                .apps()
                .statefulSets()
                .inNamespace(fixture.namespace())
                .withName("etcd")
                .patch(PatchContext.of(PatchType.STRATEGIC_MERGE), """
        {"spec": {"template": {"spec": {"containers": [{"name": "etcd", "livenessProbe": {"exec": {"command": ["healthcheck.sh"]}},
          "env": [{"name": "ETCD_ROOT_PASSWORD", "valueFrom": {"secretKeyRef": {"name": "chart", "key": "etcd-root-password"}}}]}]}}}}""");

        assertThat(only(preflightOnce("")).message())
                .contains("Secret/chart", "--auth-secret chart --reset-password")
                .doesNotContain(NEW_PASSWORD);
        assertThat(only(preflightOnce(", auth: {secret: {name: old-root}}")).message())
                .contains("probes and scripts cannot log in");
        assertThat(preflightOnce(", auth: {secret: {name: chart}, reset: true}"))
                .isInstanceOf(PreflightResult.Clear.class);
        secret("chart", Map.of("etcd-root-password", OLD_PASSWORD));
        assertThat(preflightOnce("")).isInstanceOf(PreflightResult.Clear.class);
    }

    private PreflightResult preflightOnce(String login) {
        EtcdRestore restore = restore("back", login);
        PreflightResult result = fixture.runPreflight(restore);
        fixture.admin().resource(restore).delete();
        return result;
    }

    @Test
    void ticketHasNoLoginWithoutReset() throws ProblemException {
        backup();
        login("etcd-root", "root", OLD_PASSWORD);
        EtcdRestore restore = restore("back", ", auth: {secret: {name: etcd-root}}");
        EtcdRestore pinned =
                fixture.setStatus(restore, PreflightIT.pinned(fixture.sources().choose(restore, Optional.empty())));

        assertThat(fixture.sources().ticket(pinned, Duration.ofMinutes(5)).files())
                .doesNotContainKeys("login-user", "login-hash");
    }

    /** The Secret may be applied together with the restore, but a dry run must end and report it. */
    @Test
    void missingSecretDelaysRestoreAndFailsDryRun() {
        backup();
        fixture.create(TargetManifests.statefulSet());
        String auth = ", auth: {secret: {name: etcd-root}}, tls: {secret: {name: etcd-tls}}";
        EtcdRestore dryRun = fixture.restore("rehearsal", SPEC.formatted(auth) + "dryRun: true\n");
        InstantSource later = InstantSource.fixed(Instant.now().plusSeconds(60));

        assertThat(fixture.runPreflight(dryRun)).isInstanceOf(PreflightResult.Waiting.class);
        PreflightReport report = refused(fixture.runPreflight(dryRun, later));
        fixture.admin().resource(dryRun).delete();
        EtcdRestore real = restore("real", auth);

        assertThat(report.obstacles())
                .extracting(Obstacle::message)
                .containsExactly(
                        "Secret %1$s/etcd-root does not exist; create it, or correct the name: kubectl -n %1$s create secret generic etcd-root --from-literal=username=root --from-literal=password=PASSWORD"
                                .formatted(fixture.namespace()),
                        "Secret %1$s/etcd-tls does not exist; create it, or correct the name: kubectl -n %1$s create secret generic etcd-tls --from-file=ca.crt --from-file=tls.crt --from-file=tls.key"
                                .formatted(fixture.namespace()));
        assertThat(fixture.runPreflight(real, later))
                .isInstanceOfSatisfying(
                        PreflightResult.Waiting.class,
                        waiting -> assertThat(waiting.message()).contains("kubectl -n"));
        secret("etcd-root", Map.of("username", "root"));
        assertThat(((PreflightResult.Waiting) fixture.runPreflight(real)).message())
                .contains("has no value password", "| kubectl apply -f -");
    }

    @Test
    void acceptsRootCertificateOnlyWithClientCertAuth(@TempDir Path directory) throws IOException {
        backup();
        TestCertificates certificates = TestCertificates.create(directory);
        secret(
                "etcd-tls",
                Map.of(
                        "ca.crt", Files.readString(certificates.ca()),
                        "tls.crt", Files.readString(certificates.client().certificate()),
                        "tls.key", Files.readString(certificates.client().key())));
        secret(
                "etcd-server",
                Map.of(
                        "ca.crt", Files.readString(certificates.ca()),
                        "tls.crt", Files.readString(certificates.server().certificate()),
                        "tls.key", Files.readString(certificates.server().key())));
        fixture.create(TargetManifests.statefulSet());
        EtcdRestore root = restore("root", ", tls: {secret: {name: etcd-tls}}");

        assertThat(only(fixture.runPreflight(root)).message()).contains("runs without --client-cert-auth");
        fixture.admin()
                .apps()
                .statefulSets()
                .inNamespace(fixture.namespace())
                .withName("etcd")
                .delete();
        fixture.create(TargetManifests.statefulSet()
                .replace("- --name=$(POD)", "- --name=$(POD)\n        - --client-cert-auth"));
        assertThat(fixture.runPreflight(root)).isInstanceOf(PreflightResult.Clear.class);
        fixture.admin().resource(root).delete();
        assertThat(only(fixture.runPreflight(restore("server", ", tls: {secret: {name: etcd-server}}")))
                        .message())
                .contains(
                        "user server, the common name of the certificate in Secret/etcd-server, is not in the snapshot");
    }

    private void backup() {
        StoredObjectReport object = fixture.storeSnapshot(
                "etcd", "nightly", SnapshotShape.AUTH.of(EtcdVersion.V3_6), UnaryOperator.identity());
        fixture.backup("nightly", "etcd", object, PreflightFixture.BACKUP_TIME);
    }

    private EtcdRestore restore(String name, String login) {
        return fixture.restore(name, SPEC.formatted(login));
    }

    private void login(String name, String user, String password) {
        secret(name, Map.of("username", user, "password", password));
    }

    private void secret(String name, Map<String, String> values) {
        Secret secret = new SecretBuilder()
                .withNewMetadata()
                .withName(name)
                .withNamespace(fixture.namespace())
                .endMetadata()
                .withStringData(values)
                .build();
        fixture.admin().resource(secret).serverSideApply();
    }

    private static PreflightReport refused(PreflightResult result) {
        assertThat(result).isInstanceOf(PreflightResult.Refused.class);
        return ((PreflightResult.Refused) result).report();
    }

    private static Obstacle only(PreflightResult result) {
        List<Obstacle> obstacles = refused(result).obstacles();
        assertThat(obstacles).hasSize(1);
        return obstacles.getFirst();
    }
}
