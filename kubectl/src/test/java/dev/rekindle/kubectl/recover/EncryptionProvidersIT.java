package dev.rekindle.kubectl.recover;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import dev.rekindle.node.controlplane.EncryptionConfig;
import dev.rekindle.snapshot.SnapshotFile;
import dev.rekindle.testing.kubernetes.ApiServer;
import dev.rekindle.testing.kubernetes.KubernetesApi;
import io.fabric8.kubernetes.api.model.ConfigMap;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.NamespaceBuilder;
import io.fabric8.kubernetes.api.model.ObjectMetaBuilder;
import io.fabric8.kubernetes.api.model.Secret;
import io.fabric8.kubernetes.api.model.ServiceAccount;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Decrypts what a real API server has stored with each provider. */
class EncryptionProvidersIT {
    @TempDir
    Path directory;

    @Test
    void decryptsOnlyWithTheRightKey() throws Exception {
        Path file = config("a");
        Path saved = directory.resolve("saved.db");
        String text = "canary".repeat(5_000);
        var metadata = new ObjectMetaBuilder()
                .withName("x")
                .withNamespace("n")
                .addToAnnotations("text", text)
                .build();
        try (KubernetesApi api =
                KubernetesApi.startEmpty(ApiServer.Mutation.ENFORCED, "--encryption-provider-config=" + file)) {
            api.client()
                    .resource(new NamespaceBuilder()
                            .withNewMetadata()
                            .withName("n")
                            .endMetadata()
                            .build())
                    .create();
            for (HasMetadata object : List.<HasMetadata>of(new Secret(), new ConfigMap(), new ServiceAccount())) {
                object.setMetadata(metadata);
                api.client().resource(object).create();
            }
            api.saveEtcd(saved);
        }
        EncryptionConfig wrong = EncryptionConfig.read(config("b"));
        EncryptionConfig both = wrong.and(EncryptionConfig.read(file));

        try (SnapshotFile snapshot = SnapshotFile.open(saved)) {
            for (var stored : Map.of("secrets", "secretbox:k", "configmaps", "aesgcm:k", "serviceaccounts", "aescbc:k")
                    .entrySet()) {
                byte[] key = ("/registry/" + stored.getKey() + "/n/x").getBytes(StandardCharsets.UTF_8);
                ByteString value = ByteString.copyFrom(
                        snapshot.get(key, SnapshotFile.CURRENT).orElseThrow().valueBytes());
                assertThat(EncryptionConfig.keyOf(value)).contains(stored.getValue());
                assertThat(both.decrypt(key, value).orElseThrow().toStringUtf8())
                        .contains(text);
                assertThat(wrong.decrypt(key, value)).isEmpty();
                for (int length = 23; length < 70; length++) {
                    assertThat(wrong.decrypt(key, value.substring(0, length))).isEmpty();
                }
            }
        }
    }

    private Path config(String letter) throws IOException {
        return Files.writeString(directory.resolve(letter + ".yaml"), """
                apiVersion: apiserver.config.k8s.io/v1
                kind: EncryptionConfiguration
                resources:
                - {resources: [secrets], providers: [secretbox: {keys: [{name: k, secret: %1$s}]}]}
                - {resources: [configmaps], providers: [aesgcm: {keys: [{name: k, secret: %1$s}]}]}
                - {resources: [serviceaccounts], providers: [aescbc: {keys: [{name: k, secret: %1$s}]}]}
                """.formatted(letter.repeat(42) + "A="));
    }
}
