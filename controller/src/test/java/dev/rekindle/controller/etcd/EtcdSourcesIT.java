package dev.rekindle.controller.etcd;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import dev.rekindle.api.Reason;
import dev.rekindle.api.backup.BackupSource;
import dev.rekindle.controller.InstalledCrds;
import dev.rekindle.controller.etcd.EtcdSources.SourceProblems;
import dev.rekindle.controller.kube.PrivateFiles;
import dev.rekindle.controller.status.ProblemException;
import dev.rekindle.etcd.ConnectionOptions;
import dev.rekindle.etcd.Endpoint;
import dev.rekindle.etcd.EtcdConnection;
import dev.rekindle.etcd.EtcdException;
import dev.rekindle.etcd.RangeQuery;
import dev.rekindle.testing.Await;
import dev.rekindle.testing.EtcdProcess;
import dev.rekindle.testing.EtcdVersion;
import dev.rekindle.testing.kubernetes.ApiServer;
import dev.rekindle.testing.kubernetes.KubernetesApi;
import dev.rekindle.testing.kubernetes.TestNamespace;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.PodBuilder;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.utils.Serialization;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests the messages for a source that is missing or rejects the login. */
@ApiServer
class EtcdSourcesIT {
    @Test
    void distinguishesMissingCrdFromMissingCluster(KubernetesApi api, TestNamespace namespace, @TempDir Path work) {
        KubernetesClient client = api.client();
        InstalledCrds.install(client);
        assertThat(problem(client, namespace, work).userMessage())
                .startsWith("there is no EtcdCluster prod in namespace");
        try {
            client.apiextensions()
                    .v1()
                    .customResourceDefinitions()
                    .withName("etcdclusters.operator.etcd.io")
                    .delete();
            Await.until(
                    "the kind to be missed",
                    Duration.ofMinutes(1),
                    () -> problem(client, namespace, work).userMessage().contains("install etcd-operator"));

            assertThat(problem(client, namespace, work).reason()).isEqualTo(Reason.SOURCE_UNREACHABLE);
        } finally {
            InstalledCrds.install(client);
        }
    }

    @Test
    void findsPodsThatEtcdMembersOwn(KubernetesApi api, TestNamespace namespace, @TempDir Path work)
            throws ProblemException {
        KubernetesClient client = api.client();
        InstalledCrds.install(client);
        client.resource("""
        apiVersion: operator.etcd.io/v1alpha1
        kind: EtcdCluster
        metadata: {name: prod, namespace: %s}
        spec: {size: 1, version: v3.6.16}
        """.formatted(namespace.name())).create();
        Map.of("prod-0", "10.0.0.1", "prod-copy-0", "10.0.0.2").forEach((name, address) -> {
            Pod pod = client.resource(new PodBuilder()
                            .withNewMetadata()
                            .withName(name)
                            .withNamespace(namespace.name())
                            .addNewOwnerReference()
                            .withApiVersion("operator.etcd.io/v1alpha1")
                            .withKind("EtcdMember")
                            .withName(name)
                            .withUid(name)
                            .withController(true)
                            .endOwnerReference()
                            .endMetadata()
                            .withNewSpec()
                            .addNewContainer()
                            .withName("etcd")
                            .withImage("etcd")
                            .endContainer()
                            .endSpec()
                            .build())
                    .create();
            client.resource(pod.edit()
                            .editStatus()
                            .withPodIP(address)
                            .endStatus()
                            .build())
                    .updateStatus();
        });

        try (PrivateFiles files = PrivateFiles.createIn(work)) {
            assertThat(new EtcdSources(client, List.of())
                            .find(source("etcdCluster: {name: prod}"), namespace.name(), Optional.empty(), files)
                            .endpoints())
                    .extracting(Endpoint::host)
                    .containsExactly("10.0.0.1");
        }
    }

    private static ProblemException problem(KubernetesClient client, TestNamespace namespace, Path work) {
        try (PrivateFiles files = PrivateFiles.createIn(work)) {
            new EtcdSources(client, List.of())
                    .find(source("etcdCluster: {name: prod}"), namespace.name(), Optional.empty(), files);
        } catch (ProblemException problem) {
            return problem;
        }
        throw new AssertionError("there is such a cluster");
    }

    @Test
    void rejectedLoginNamesSecretOrField() throws EtcdException {
        try (EtcdProcess etcd = EtcdProcess.of(EtcdVersion.V3_6).start()) {
            etcd.api().auth().enable("secret");
            EtcdException refusal = refusal(etcd);

            assertThat(SourceProblems.of(source("statefulSet: {name: etcd}"), refusal))
                    .satisfies(problem -> assertThat(problem.reason()).isEqualTo(Reason.SOURCE_NOT_PERMITTED))
                    .hasMessageContaining("name a Secret with username and password in source.auth.secret");
            assertThat(SourceProblems.of(
                            source("statefulSet: {name: etcd}\nauth: {secret: {name: etcd-root}}"), refusal))
                    .hasMessageContaining("correct the login in Secret etcd-root");
        }
    }

    private static EtcdException refusal(EtcdProcess etcd) throws EtcdException {
        Endpoint endpoint = Endpoint.parse(etcd.clientUrl(), Endpoint.Scheme.HTTP);
        try (EtcdConnection member = EtcdConnection.open(endpoint, ConnectionOptions.DEFAULTS)) {
            member.kv().range(RangeQuery.key(ByteString.copyFromUtf8("name")));
        } catch (EtcdException refusal) {
            return refusal;
        }
        throw new AssertionError("no login was asked for");
    }

    private static BackupSource source(String yaml) {
        return Serialization.unmarshal(yaml, BackupSource.class);
    }
}
