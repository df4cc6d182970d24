package dev.rekindle.controller.restore.steps;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rekindle.api.restore.EtcdRestore;
import dev.rekindle.api.restore.EtcdRestoreStatus;
import dev.rekindle.api.restore.RestorePhase;
import dev.rekindle.controller.restore.machine.RestoreStateMachine;
import dev.rekindle.controller.restore.state.PodWatches;
import dev.rekindle.testing.Await;
import dev.rekindle.testing.EtcdProcess;
import dev.rekindle.testing.EtcdVersion;
import dev.rekindle.testing.Slow;
import dev.rekindle.testing.kubernetes.ApiServer;
import dev.rekindle.testing.kubernetes.KubernetesApi;
import dev.rekindle.testing.kubernetes.TestNamespace;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.NamespaceBuilder;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientException;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.Test;

/** The installed RBAC rules suffice for template injection. {@code RightsIT} covers admission injection. */
@ApiServer(mutation = ApiServer.Mutation.UNKNOWN)
@Slow
class TemplatePermissionsIT {
    private static final String SYSTEM = "rekindle-system";
    private static final Path CONFIG = Path.of("..", "config");
    private static final Duration SOON = Duration.ofMinutes(3);

    @Test
    void permissionsSufficeForRestoreAndRollback(KubernetesApi api, TestNamespace namespace) throws Exception {
        InstalledApi installed = InstalledApi.complete(api, namespace);
        KubernetesClient controller = controller(api, namespace);
        try (EtcdProcess etcd = EtcdProcess.of(EtcdVersion.V3_6).start()) {
            var fixture = new SingleMemberFixture(installed, etcd);
            fixture.pinnedByTemplate();
            assertThat(end(fixture, controller, fixture::simulate).phase()).isEqualTo(RestorePhase.COMPLETED);

            api.client().resource(fixture.restore()).delete();
            fixture.pinnedByTemplate();
            assertThat(end(fixture, controller, fixture::simulateWithBadData).phase())
                    .isEqualTo(RestorePhase.ROLLED_BACK);
        }
    }

    private static EtcdRestoreStatus end(SingleMemberFixture fixture, KubernetesClient client, Runnable others)
            throws InterruptedException {
        try (var watches = new PodWatches(client, (namespace, name) -> {})) {
            RestoreStateMachine controller = fixture.controller(client, watches);
            Instant end = Instant.now().plus(SOON);
            while (controller.advance(fixture.restore()).isPresent()) {
                assertThat(Instant.now()).as("%s", fixture.status()).isBefore(end);
                others.run();
            }
        }
        return fixture.status();
    }

    /** Returns a client with the permissions of the installed controller in an enabled namespace. */
    private static KubernetesClient controller(KubernetesApi api, TestNamespace namespace) throws IOException {
        KubernetesClient admin = api.client();
        admin.resource(new NamespaceBuilder()
                        .withNewMetadata()
                        .withName(SYSTEM)
                        .endMetadata()
                        .build())
                .serverSideApply();
        for (String file : List.of(
                "rbac/controller.yaml",
                "rbac/enabled-namespace.yaml",
                "rbac/install-namespace.yaml",
                "rbac/api-servers.yaml")) {
            apply(admin, file, "");
        }
        apply(admin, "namespace/role-binding.yaml", namespace.name());

        KubernetesClient controller = api.server().client(api.serviceAccount(SYSTEM, "rekindle-controller"));
        Await.until("the rights to be in force", SOON, () -> {
            try {
                controller.resources(EtcdRestore.class).inAnyNamespace().list();
                controller.pods().inNamespace(namespace.name()).list();
                controller
                        .discovery()
                        .v1()
                        .endpointSlices()
                        .inNamespace("default")
                        .list();
                return true;
            } catch (KubernetesClientException e) {
                return false;
            }
        });
        return controller;
    }

    private static void apply(KubernetesClient admin, String file, String namespace) throws IOException {
        try (InputStream yaml = Files.newInputStream(CONFIG.resolve(file))) {
            for (HasMetadata one : admin.load(yaml).items()) {
                if (!namespace.isEmpty()) {
                    one.getMetadata().setNamespace(namespace);
                }
                admin.resource(one).serverSideApply();
            }
        }
    }
}
