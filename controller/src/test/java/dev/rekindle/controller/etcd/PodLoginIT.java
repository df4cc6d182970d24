package dev.rekindle.controller.etcd;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rekindle.api.EtcdAuth;
import dev.rekindle.api.EtcdTls;
import dev.rekindle.api.SecretReference;
import dev.rekindle.controller.kube.PrivateFiles;
import dev.rekindle.controller.status.ProblemException;
import dev.rekindle.etcd.ConnectionOptions;
import dev.rekindle.etcd.Login;
import dev.rekindle.testing.Core;
import dev.rekindle.testing.TestCertificates;
import dev.rekindle.testing.kubernetes.ApiServer;
import dev.rekindle.testing.kubernetes.KubernetesApi;
import dev.rekindle.testing.kubernetes.TestNamespace;
import io.fabric8.kubernetes.api.model.ConfigMapBuilder;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.SecretBuilder;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.utils.Serialization;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Logins and certificates are found where charts put them. */
@ApiServer
class PodLoginIT {
    private static final String PASSWORD = "drawn at the install";

    @TempDir
    private Path work;

    private KubernetesClient client;
    private String namespace;

    @BeforeEach
    void createSecrets(KubernetesApi api, TestNamespace own) {
        client = api.client();
        namespace = own.name();
        secret("chart", Map.of("etcd-root-password", PASSWORD));
        secret("variables", Map.of("ROOT_PASSWORD", PASSWORD));
    }

    @Core
    @ParameterizedTest
    @ValueSource(
            strings = {
                "env: [{name: ETCD_ROOT_PASSWORD_FILE, value: /secrets/etcd-root-password}]",
                "env: [{name: ETCD_ROOT_PASSWORD, valueFrom: {secretKeyRef: {name: chart, key: etcd-root-password}}}]",
                "env: [{name: ETCD_ROOT_PASSWORD, value: " + PASSWORD + "}]",
                "envFrom: [{prefix: ETCD_, secretRef: {name: variables}}, {secretRef: {name: absent}}]"
            })
    void findsRootPassword(String container) throws ProblemException {
        try (PrivateFiles files = PrivateFiles.createIn(work)) {
            assertThat(options(pod("", container), null, null, files).login()).contains(new Login("root", PASSWORD));
        }
    }

    @Test
    void acceptsTheChartsSecretAndNeedsNoLogin() throws ProblemException {
        try (PrivateFiles files = PrivateFiles.createIn(work)) {
            Pod pod = pod("", "env: []");

            assertThat(options(pod, null, new EtcdAuth(new SecretReference("chart")), files)
                            .login())
                    .contains(new Login("root", PASSWORD));
            assertThat(options(pod, null, null, files).login()).isEmpty();
        }
    }

    @Core
    @Test
    void takesCaFromConfigMapAndRootCertificateFromItsChart() throws ProblemException, IOException {
        TestCertificates certificates = TestCertificates.create(Files.createDirectory(work.resolve("issued")));
        client.resource(new ConfigMapBuilder()
                        .withNewMetadata()
                        .withName("authority")
                        .withNamespace(namespace)
                        .endMetadata()
                        .addToData("bundle.pem", Files.readString(certificates.ca()))
                        .build())
                .create();
        secret(
                "etcd-root-client-certs",
                Map.of(
                        "tls.crt",
                        Files.readString(certificates.client().certificate()),
                        "tls.key",
                        Files.readString(certificates.client().key())));
        String container =
                "env: [{name: ETCD_TRUSTED_CA_FILE, value: /secrets/bundle.pem}, {name: ETCD_ROOT_PASSWORD, value: outdated}]";

        for (Pod pod : List.of(pod("app.kubernetes.io/name: kamaji-etcd", container), pod("", container))) {
            try (PrivateFiles files = PrivateFiles.createIn(work)) {
                EtcdTls named = pod.getMetadata().getLabels().isEmpty()
                        ? new EtcdTls(new SecretReference("etcd-root-client-certs"), null)
                        : null;
                ConnectionOptions options = options(pod, named, null, files);

                assertThat(options.tls().authority().orElseThrow()).hasSameTextualContentAs(certificates.ca());
                assertThat(options.tls().clientCertificate().orElseThrow())
                        .hasSameTextualContentAs(certificates.client().certificate());
                assertThat(options.login()).as("the certificate is root's").isEmpty();
            }
        }
    }

    private ConnectionOptions options(Pod pod, @Nullable EtcdTls tls, @Nullable EtcdAuth auth, PrivateFiles files)
            throws ProblemException {
        return new PodMemberResolver(client)
                .resolve(pod, "etcd", tls, auth, files)
                .options();
    }

    private Pod pod(String labels, String container) {
        return Serialization.unmarshal("""
                apiVersion: v1
                kind: Pod
                metadata: {name: etcd-0, namespace: %s, labels: {%s}}
                spec:
                  containers: [{name: etcd, volumeMounts: [{name: all, mountPath: /secrets/}], %s}]
                  volumes:
                  - name: all
                    projected: {sources: [{secret: {name: chart}}, {configMap: {name: authority}}, {secret: {name: variables}}]}
                status: {podIP: 127.0.0.1}
                """.formatted(namespace, labels, container), Pod.class);
    }

    private void secret(String name, Map<String, String> values) {
        client.resource(new SecretBuilder()
                        .withNewMetadata()
                        .withName(name)
                        .withNamespace(namespace)
                        .endMetadata()
                        .withStringData(values)
                        .build())
                .create();
    }
}
