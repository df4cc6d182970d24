package dev.rekindle.api;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.rekindle.api.crd.GeneratedCrds;
import dev.rekindle.testing.Await;
import dev.rekindle.testing.Slow;
import dev.rekindle.testing.kubernetes.ApiServer;
import dev.rekindle.testing.kubernetes.KubernetesApi;
import dev.rekindle.testing.kubernetes.TestNamespace;
import io.fabric8.kubernetes.client.CustomResource;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.utils.Serialization;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Tests the samples and the CRDs on a real API server. */
@ApiServer
@Slow
class SamplesIT {
    private ResourceServer server;

    @BeforeEach
    void install(KubernetesApi api, KubernetesClient client, TestNamespace namespace) {
        server = ResourceServer.install(api, client, namespace);
    }

    @Test
    void samplesRoundTripThroughJavaTypes() {
        Samples.all().forEach((name, sample) -> {
            JsonNode kept = server.create(sample);
            try {
                assertPassesThroughItsType(name, kept);
                assertThat(throughItsType(sample).get("spec"))
                        .as("%s: the defaults of the types are those of the server", name)
                        .isEqualTo(kept.get("spec"));
            } finally {
                server.delete(kept);
            }
        });
    }

    @Test
    void samplesApplyWithKubectl() {
        server.kubectlAnywhere("create", "namespace", "rekindle-system");
        server.kubectlAnywhere("apply", "-f", "../config/samples").orFail();
        try {
            assertThat(server.kubectlAnywhere("get", "rekindle", "-o", "name")
                            .orFail()
                            .out()
                            .lines())
                    .hasSameSizeAs(Samples.published().keySet());
        } finally {
            server.kubectlAnywhere("delete", "-f", "../config/samples", "--wait=false")
                    .orFail();
            releaseVolumes();
        }
    }

    /** Stands in for the Kubernetes controllers. Without volume protection, the volumes are already deleted. */
    private void releaseVolumes() {
        for (String volume : List.of("pv/node-backups", "pvc/node-backups")) {
            server.kubectlAnywhere(
                    "patch",
                    volume,
                    "-n",
                    "rekindle-system",
                    "--type=merge",
                    "-p",
                    "{\"metadata\": {\"finalizers\": null}}");
        }
    }

    @Test
    void writesStatusOnlyThroughSubresource() {
        JsonNode backup = server.create(Samples.named("backup-etcdcluster-s3"));
        var withStatus = Statuses.completedBackup(backup);

        JsonNode replaced = server.replace(withStatus, "");
        JsonNode reported = server.replace(withStatus, "/status");
        JsonNode tampered = Change.parse("spec.deletionPolicy = \"Delete\"").apply(reported);
        JsonNode unchanged = server.replace(tampered, "/status");

        assertThat(replaced.has("status")).isFalse();
        assertPassesThroughItsType("with a status", reported);
        assertThat(reported.at("/status")).isEqualTo(withStatus.at("/status"));
        assertThat(unchanged.at("/spec/deletionPolicy").asText()).isEqualTo("Retain");
    }

    /** Member names, versions and messages come from outside, and must never block a status update. */
    @Test
    void truncatesLongStatusStrings() {
        JsonNode backup = server.create(Samples.named("backup-etcdcluster-s3"));
        JsonNode restore = server.create(Samples.named("restore-in-place-archive"));

        JsonNode kept = server.replace(throughItsType(withLongTexts(Statuses.completedBackup(backup))), "/status");
        server.replace(throughItsType(withLongTexts(Statuses.refusedRestore(restore))), "/status");

        assertThat(kept.at("/status/source/memberName").asText())
                .hasSize(253)
                .startsWith("prod-1xxx")
                .endsWith("x … (cut)");
        assertThat(kept.at("/status/message").asText()).hasSize(4096);
    }

    /** Makes every {@code Word} and {@code Sentence} in the status longer than the CRD allows. */
    private static JsonNode withLongTexts(ObjectNode object) {
        JsonNode schema = GeneratedCrds.trees().values().stream()
                .filter(one -> one.at("/spec/names/kind").equals(object.get("kind")))
                .findFirst()
                .orElseThrow()
                .at("/spec/versions/0/schema/openAPIV3Schema/properties/status");
        lengthen(object.get("status"), schema);
        return object;
    }

    private static void lengthen(JsonNode part, JsonNode schema) {
        if (part.isArray()) {
            part.forEach(item -> lengthen(item, schema.path("items")));
        }
        if (part instanceof ObjectNode fields) {
            for (String name : fields.propertyStream().map(Map.Entry::getKey).toList()) {
                JsonNode field = schema.at("/properties/" + name);
                if (Set.of(253, 4096).contains(field.path("maxLength").asInt())
                        && !field.has("x-kubernetes-validations")) {
                    fields.put(name, fields.get(name).asText() + "x".repeat(5000));
                } else {
                    lengthen(fields.get(name), field);
                }
            }
        }
    }

    @Test
    void showsStatusInPrinterColumns() {
        JsonNode backup = server.create(Samples.named("backup-etcdcluster-s3"));
        JsonNode restore = server.create(Samples.named("restore-in-place-archive"));
        server.replace(Statuses.completedBackup(backup), "/status");
        server.replace(Statuses.refusedRestore(restore), "/status");

        assertThat(columns("get", "eb")).isEqualTo("""
                NAME  PHASE  CLUSTER  REVISION  SIZE  AGE  REASON
                prod-before-upgrade  Completed  prod  81204  3.9 GB  0s  Completed
                """);
        assertThat(columns("get", "eb", "-o", "wide")).contains("DESTINATION", "OBJECT", "MESSAGE", "aws");
        assertThat(columns("get", "er")).isEqualTo("""
                NAME  TARGET  PHASE  REVISION  AGE  MESSAGE
                prod-after-accident  EtcdCluster/prod  Refused  81204  0s  etcd-data-prod-0 is not bound; see its events
                """);
        assertPassesThroughItsType("with a status", server.get(restore));
    }

    @Test
    void waitingEndsOnSuccessAndOnFailure() {
        JsonNode backup = server.create(Samples.named("backup-etcdcluster-s3"));
        JsonNode restore = server.create(Samples.named("restore-in-place-archive"));
        server.replace(Statuses.completedBackup(backup), "/status");
        server.replace(Statuses.refusedRestore(restore), "/status");

        server.kubectl("wait", "eb/prod-before-upgrade", "--for=condition=Ready", "--timeout=30s")
                .orFail();
        server.kubectl("wait", "er/prod-after-accident", "--for=condition=Stalled", "--timeout=30s")
                .orFail();
        server.kubectl("wait", "er/prod-after-accident", "--for=jsonpath={.status.terminal}=true", "--timeout=30s")
                .orFail();
    }

    @Test
    void crdsAreValidAndCanBeReapplied() {
        for (String name : GeneratedCrds.trees().keySet()) {
            JsonNode before = server.crd(name);

            server.kubectl("apply", "--server-side", "-k", GeneratedCrds.COMMITTED.toString())
                    .orFail();

            JsonNode after = server.crd(name);
            assertThat(after.at("/metadata/resourceVersion")).isEqualTo(before.at("/metadata/resourceVersion"));
            assertThat(ResourceServer.isTrue(after, "Established")).as(name).isTrue();
            assertThat(ResourceServer.isTrue(after, "NamesAccepted")).as(name).isTrue();
            assertThat(after.at("/status/conditions").findValuesAsText("type")).doesNotContain("NonStructuralSchema");
        }
    }

    @Test
    void everyFieldIsExplained() {
        // The server publishes its descriptions a second or so after it serves a kind.
        Await.pollSlowly(
                "restores to be explained",
                Duration.ofSeconds(60),
                () -> server.kubectl("explain", "er.spec").exit() == 0);
        String explained =
                server.kubectl("explain", "--recursive", "er.spec").orFail().out();
        String one = server.kubectl("explain", "er.spec.existingData").orFail().out();

        assertThat(explained)
                .contains("foreignCluster", "roles", "template", "sha256")
                .doesNotContain("<empty>");
        assertThat(one).contains("Refuse stops before changing anything", "ENUM:");
    }

    private String columns(String... arguments) {
        return server.kubectl(arguments)
                .orFail()
                .out()
                .replaceAll("[0-9]+s( |\n)", "0s$1")
                .replaceAll(" {2,}", "  ")
                .replaceAll(" +\n", "\n");
    }

    private static void assertPassesThroughItsType(String what, JsonNode object) {
        JsonNode passed = throughItsType(object);
        assertThat(passed.at("/metadata/name")).as(what).isEqualTo(object.at("/metadata/name"));
        assertThat(passed.path("spec")).as(what).isEqualTo(object.path("spec"));
        assertThat(passed.path("status")).as(what).isEqualTo(object.path("status"));
    }

    private static JsonNode throughItsType(JsonNode object) {
        Class<? extends CustomResource<?, ?>> type = GeneratedCrds.KINDS.stream()
                .filter(kind -> kind.getSimpleName().equals(object.path("kind").asText()))
                .findFirst()
                .orElseThrow();
        CustomResource<?, ?> typed = Serialization.unmarshal(object.toString(), type);
        return Objects.requireNonNull(Serialization.unmarshal(Serialization.asJson(typed), JsonNode.class));
    }
}
