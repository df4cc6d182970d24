package dev.rekindle.controller;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rekindle.api.backup.EtcdBackup;
import dev.rekindle.controller.SimulatedStatefulSet.Kubelet;
import dev.rekindle.controller.SimulatedStatefulSet.Owner;
import dev.rekindle.testing.EtcdProcess;
import dev.rekindle.testing.EtcdVersion;
import dev.rekindle.testing.MemberPlan;
import dev.rekindle.testing.Slow;
import dev.rekindle.testing.kubernetes.ApiServer;
import dev.rekindle.testing.kubernetes.KubernetesApi;
import dev.rekindle.testing.kubernetes.TestNamespace;
import dev.rekindle.testing.store.ObjectStore;
import dev.rekindle.testing.store.S3Bucket;
import dev.rekindle.testing.store.StoreServer;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.Secret;
import io.fabric8.kubernetes.api.model.apps.StatefulSet;
import io.fabric8.kubernetes.client.dsl.base.CustomResourceDefinitionContext;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/**
 * Deletes all resources with the documented command while the controller runs. No finalizer has to be removed manually.
 */
@ApiServer
@Slow
class UninstallIT {
    private static final Path PAGE = Path.of("..", "docs", "how-to", "upgrade.md");
    private static final String SOURCE = "{statefulSet: {name: etcd}}";

    @Test
    void leavesNoResourcesBehind(
            KubernetesApi api, TestNamespace namespace, @ObjectStore(StoreServer.MINIO) S3Bucket bucket)
            throws IOException {
        try (var installation = Installation.of(api, namespace);
                EtcdProcess etcd = EtcdProcess.of(EtcdVersion.V3_6)
                        .plan(MemberPlan.loopback("etcd-0"))
                        .start();
                SimulatedStatefulSet set = SimulatedStatefulSet.of(installation, etcd, Owner.NONE);
                var _ = RunningController.start(installation.controller(), Installation.SYSTEM)) {
            etcd.api().put("name", "rekindle");
            String store = installation.store(bucket);
            createResourcesOfEveryKind(installation, set, store);
            List<String> retained = bucket.server().requests().keys(bucket.name()).stream()
                    .filter(key -> !key.contains("/nightly-"))
                    .toList();

            installation.kubectl(deleteArguments());
            installation.kubectl("delete", "etcdbackupdestination", store, "--timeout=1m");

            assertThat(resources(installation)).isEmpty();
            assertThat(installation
                            .admin()
                            .resources(Secret.class)
                            .inNamespace(namespace.name())
                            .list()
                            .getItems())
                    .extracting(secret -> secret.getMetadata().getName())
                    .as("tickets")
                    .isEmpty();
            assertThat(installation
                            .find(StatefulSet.class, set.name())
                            .orElseThrow()
                            .getMetadata()
                            .getAnnotations())
                    .as("the lock of a restore")
                    .isNullOrEmpty();
            installation.await(
                    Pod.class,
                    set.pod(),
                    "its owner's alone",
                    pod -> pod.getSpec().getInitContainers().isEmpty());
            assertThat(bucket.server().requests().keys(bucket.name()))
                    .as("backups that are to outlive their EtcdBackup")
                    .isNotEmpty()
                    .containsExactlyInAnyOrderElementsOf(retained);
        }
    }

    /** Creates backups with both deletion policies, a schedule, a policy, a finished restore and a running one. */
    private static void createResourcesOfEveryKind(Installation installation, SimulatedStatefulSet set, String store) {
        var job = new Workflows(installation);
        job.backUp("nightly", SOURCE, store);
        job.takesBySchedule("hourly", SOURCE, store);
        installation.policy(store, "statefulSets: [{matchLabels: {protect: me}}]");
        installation.restore("over", Workflows.inPlace("{backup: {name: nightly}}", set, ""));
        job.awaitRestore("over");
        set.kubelet(Kubelet.WAITS);
        installation.restore("under-way", Workflows.inPlace("{backup: {name: nightly}}", set, ""));
        installation.await(Pod.class, set.pod(), "injected", pod -> Workflows.isInjected(pod, "under-way"));
        assertThat(installation
                        .find(EtcdBackup.class, "nightly")
                        .orElseThrow()
                        .getMetadata()
                        .getFinalizers())
                .as("what only the controller removes")
                .isNotEmpty();
    }

    /** Returns the arguments of the first uninstall command. */
    private static String[] deleteArguments() throws IOException {
        String command = Files.readString(PAGE)
                .split("## Uninstall with kubectl alone", 2)[1]
                .lines()
                .filter(line -> line.startsWith("kubectl delete "))
                .findFirst()
                .orElseThrow();
        return Stream.concat(Arrays.stream(command.split(" ")).skip(1), Stream.of("--timeout=2m"))
                .toArray(String[]::new);
    }

    /** Lists the resources of all Rekindle kinds in all namespaces. */
    private static List<String> resources(Installation installation) {
        return InstalledCrds.installed(installation.admin()).stream()
                .filter(kind -> kind.getSpec().getGroup().endsWith("rekindle.dev"))
                .flatMap(kind -> installation
                        .admin()
                        .genericKubernetesResources(CustomResourceDefinitionContext.fromCrd(kind))
                        .inAnyNamespace()
                        .list()
                        .getItems()
                        .stream())
                .map(UninstallIT::name)
                .toList();
    }

    private static String name(HasMetadata resource) {
        return resource.getKind() + " "
                + Optional.ofNullable(resource.getMetadata().getNamespace()).orElse("") + "/"
                + resource.getMetadata().getName();
    }
}
