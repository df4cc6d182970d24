package dev.rekindle.released;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import dev.rekindle.api.backup.EtcdBackup;
import dev.rekindle.api.destination.EtcdBackupDestination;
import dev.rekindle.api.drill.EtcdRestoreDrill;
import dev.rekindle.api.policy.EtcdBackupPolicy;
import dev.rekindle.api.restore.EtcdRestore;
import dev.rekindle.api.schedule.EtcdBackupSchedule;
import dev.rekindle.testing.Await;
import dev.rekindle.testing.Command;
import dev.rekindle.testing.CommandResult;
import dev.rekindle.testing.Core;
import dev.rekindle.testing.TestCache;
import dev.rekindle.testing.kubernetes.ApiServer;
import dev.rekindle.testing.kubernetes.KubernetesApi;
import io.fabric8.kubernetes.client.CustomResource;
import io.fabric8.kubernetes.client.utils.Serialization;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Applies resources written for a release to an API server with the current CRDs and policies. */
@ApiServer
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@Core
class ResourcesIT {
    private static final Path CONFIG = Path.of("..", "..", "config");
    private static final Duration SOON = Duration.ofSeconds(60);

    private static final Map<String, Class<? extends CustomResource<?, ?>>> TYPES = Map.of(
            "EtcdBackup", EtcdBackup.class,
            "EtcdBackupDestination", EtcdBackupDestination.class,
            "EtcdBackupPolicy", EtcdBackupPolicy.class,
            "EtcdBackupSchedule", EtcdBackupSchedule.class,
            "EtcdRestore", EtcdRestore.class,
            "EtcdRestoreDrill", EtcdRestoreDrill.class);

    @TempDir
    private static Path work;

    private final KubernetesApi api;

    ResourcesIT(KubernetesApi api) {
        this.api = api;
    }

    @BeforeAll
    void install() {
        kubectl("apply", "--server-side", "-k", CONFIG.resolve("crd").toString())
                .orFail();
        kubectl("wait", "--for=condition=Established", "crd", "--all", "--timeout=60s")
                .orFail();
        kubectl("apply", "--server-side", "-k", CONFIG.resolve("policy").toString())
                .orFail();
        String backup =
                CONFIG.resolve("samples").resolve("backup-etcdcluster-s3.yaml").toString();
        kubectl("apply", "-f", backup).orFail();
        // The API server loads this policy last.
        Await.pollSlowly(
                "the policies to be in force",
                SOON,
                () -> kubectl("label", "-f", backup, "rekindle.dev/schedule=x", "--dry-run=server")
                        .err()
                        .contains("are set by Rekindle"));
        kubectl("create", "namespace", "rekindle-system");
        remove();
    }

    /** The next release has resources of the same names. */
    @AfterEach
    void remove() {
        kubectl("delete", "rekindle", "--all", "--all-namespaces").orFail();
    }

    @ParameterizedTest
    @MethodSource("dev.rekindle.released.Release#all")
    void acceptsReleasedResourcesWithSameMeaning(Release release) {
        var losses = new ArrayList<String>();

        JsonNode accepted = release.assertAccepted(
                        "resources",
                        kubectl("apply", "-f", release.file("resources").toString(), "-o", "json"))
                .json()
                .path("items");

        for (Path file : release.filesOf("resources")) {
            for (JsonNode written : Release.yaml(file)) {
                if (TYPES.containsKey(written.path("kind").asText())) {
                    JsonNode kept = find(accepted, written);
                    JsonComparison.losses(written.path("spec"), kept.path("spec"))
                            .forEach(loss -> losses.add(file.getFileName() + ", on the API server: " + loss));
                    JsonComparison.losses(
                                    kept.path("spec"), throughItsType(kept).path("spec"))
                            .forEach(loss -> losses.add(file.getFileName() + ", as the controller reads it: " + loss));
                }
            }
        }
        assertThat(losses)
                .as("what resources that were written for release %s do not say any more", release)
                .isEmpty();
    }

    private static JsonNode find(JsonNode resources, JsonNode written) {
        for (JsonNode resource : resources) {
            if (resource.path("kind").equals(written.path("kind"))
                    && resource.at("/metadata/name").equals(written.at("/metadata/name"))) {
                return resource;
            }
        }
        throw new AssertionError("kubectl apply does not tell of " + written);
    }

    private static JsonNode throughItsType(JsonNode resource) {
        return Release.parse(Serialization.asJson(Serialization.unmarshal(
                resource.toString(), TYPES.get(resource.path("kind").asText()))));
    }

    private CommandResult kubectl(String... arguments) {
        return Command.of(TestCache.binary("kube-api", "kubectl"), arguments)
                .environment("KUBECACHEDIR", work.toString())
                .environment("KUBECONFIG", api.server().kubeconfig(api.admin()).toString())
                .within(Duration.ofMinutes(2))
                .run();
    }
}
