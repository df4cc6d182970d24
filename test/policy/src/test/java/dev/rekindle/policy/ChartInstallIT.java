package dev.rekindle.policy;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rekindle.testing.Slow;
import dev.rekindle.testing.kubernetes.ApiServer;
import dev.rekindle.testing.kubernetes.KubernetesApi;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Runs the commands of docs/how-to/helm-and-kustomize.md, each test on an empty API server. */
@Slow
class ChartInstallIT {
    private static final String KEPT =
            "kubectl -n rekindle-system get crd,pvc,etcdbackupdestinations,namespaces -o jsonpath='{range .items[*]}{.metadata.name} {.metadata.uid} {.metadata.deletionTimestamp}{\"\\n\"}{end}'";
    private static final String CONTROLLER =
            "kubectl -n rekindle-system get deployment/rekindle-controller -o jsonpath='{.metadata.uid} {.spec.template}'";

    private final Path directory;
    private final RenderedRelease release;

    ChartInstallIT(@TempDir Path directory) throws IOException {
        this.directory = directory;
        this.release = RenderedRelease.create(directory, "7.1.0");
    }

    @Test
    void installsProtectionWithOneCommandAndUninstallKeepsBackups() throws IOException {
        try (var api = KubernetesApi.startEmpty(ApiServer.Mutation.ENFORCED)) {
            release.connect(api);

            assertThat(release.run(install()).strip())
                    .endsWith(release.documented("helm-and-kustomize", "Install with Helm")
                            .lines()
                            .toList()
                            .getLast());
            assertThat(api.client()
                            .namespaces()
                            .withName("rekindle-system")
                            .require()
                            .getMetadata()
                            .getLabels())
                    .containsEntry("pod-security.kubernetes.io/enforce", "restricted");
            assertThat(release.run("kubectl get mutatingadmissionpolicies,etcdbackuppolicies -o name"))
                    .contains("/restore-injection", "/default");
            String kept = release.run(KEPT);
            assertThat(kept).contains("etcd-backups ");

            release.run(release.documented("upgrade", "Uninstall with Helm"));

            assertThat(release.run(KEPT)).isEqualTo(kept);
            assertThat(release.run("kubectl get -f install.yaml -f protection.yaml --ignore-not-found -o name")
                            .lines())
                    .filteredOn(name -> !name.startsWith("customresourcedefinition"))
                    .containsExactlyInAnyOrder(
                            "namespace/rekindle-system",
                            "persistentvolumeclaim/etcd-backups",
                            "etcdbackupdestination.rekindle.dev/default",
                            "serviceaccount/rekindle-volume",
                            "networkpolicy.networking.k8s.io/rekindle-volume");
        }
    }

    @Test
    @Tag("soak")
    void upgradeAndReinstallUpdateCrdsAndKeepDestinations() throws IOException {
        try (var api = KubernetesApi.startEmpty(ApiServer.Mutation.ENFORCED)) {
            release.connect(api);
            release.run(install() + " --set protection.volume.size=50Gi,protection.volume.storageClassName=fast");
            String kept = release.run(KEPT);
            RenderedRelease next = nextRelease();

            next.run(next.documented("upgrade", "With Helm").strip() + " --set protection.enabled=false");

            assertInstalled(next);
            assertThat(release.run("kubectl get etcdbackuppolicies -o name")).isEmpty();
            assertThat(release.run(KEPT)).isEqualTo(kept);

            release.run(release.documented("upgrade", "Uninstall with Helm") + install());

            assertInstalled(release);
            assertThat(release.run(KEPT)).isEqualTo(kept);
        }
    }

    @Test
    @Tag("soak")
    void adoptsKustomizeInstallAndUpgradesIt() throws IOException {
        try (var api = KubernetesApi.startEmpty(ApiServer.Mutation.ENFORCED)) {
            release.connect(api);
            release.run("""
        sed -i 's|: rekindle/|: registry.example.com/rekindle/|' config/policy/values.yaml
        kubectl apply --server-side -k config/default
        kubectl wait --for=condition=Established crd --all
        kubectl apply --server-side -k config/protection
        """);
            String kept = release.run(KEPT);
            String controller = release.run(CONTROLLER);

            release.run(release.documented("upgrade", "From kustomize to Helm").strip()
                    + " --set protection.enabled=true,registry=registry.example.com");
            assertThat(release.run(CONTROLLER)).isEqualTo(controller);

            RenderedRelease next = nextRelease();
            next.run(next.documented("upgrade", "With Helm"));
            assertInstalled(next);

            release.run(release.documented("upgrade", "Uninstall with Helm"));
            assertThat(release.run(KEPT)).isEqualTo(kept);
        }
    }

    @Test
    @Tag("soak")
    void installsFirstDestinationInExistingNamespaceWithoutMutatingPolicies() throws IOException {
        try (var api = KubernetesApi.startEmpty(ApiServer.Mutation.UNKNOWN)) {
            release.connect(api);
            release.run("kubectl create namespace rekindle-system");
            Files.writeString(
                    release.directory().resolve("bucket.yaml"),
                    release.documented("helm-and-kustomize", "Back up to a bucket"));
            assertThat(release.shell("helm install other $CHART").run().err())
                    .contains("add: --namespace rekindle-system");

            assertThat(release.run(install() + " --values bucket.yaml"))
                    .contains("no mutating admission policies", "kubectl label namespace");

            assertThat(release.run("kubectl get etcdbackupdestinations,pvc -A -o name")
                            .lines())
                    .containsExactly("etcdbackupdestination.rekindle.dev/offsite");
            String kept = release.run(KEPT);
            release.run("helm upgrade rekindle $CHART --namespace rekindle-system --reset-values");
            assertThat(release.run(KEPT)).isEqualTo(kept);
        }
    }

    @Test
    void installsAndUpgradesUnderAnotherNameButOnlyOnce() throws IOException {
        try (var api = KubernetesApi.startEmpty(ApiServer.Mutation.ENFORCED)) {
            release.connect(api);
            release.run(install().replace("install rekindle ", "install backups ")
                    + ",console.enabled=true,dashboard.enabled=true");
            String kept = release.run(KEPT);
            assertThat(release.shell(install() + " --take-ownership").run().err())
                    .contains("has the release backups");

            RenderedRelease next = nextRelease();
            next.run(next.documented("upgrade", "With Helm").replace("upgrade rekindle ", "upgrade backups "));

            assertInstalled(next);
            release.run("helm uninstall backups --namespace rekindle-system");
            assertThat(release.run(KEPT)).isEqualTo(kept);
        }
    }

    /** Helm's --create-namespace erases the annotations that another release has put on the namespace. */
    @Test
    @Tag("soak")
    void upgradeKeepsNamespaceThatAnotherReleaseCreatedAgain() throws IOException {
        try (var api = KubernetesApi.startEmpty(ApiServer.Mutation.ENFORCED)) {
            release.connect(api);
            release.run(install());
            String kept = release.run(KEPT);
            release.run("helm create other; helm install other ./other --namespace rekindle-system --create-namespace");

            release.run(release.documented("upgrade", "With Helm"));

            assertThat(release.run(KEPT)).isEqualTo(kept);
        }
    }

    @Test
    @Tag("soak")
    void installsControlPlaneWithoutVolumeAndUpgradeKeepsItsSchedule() throws IOException {
        try (var api = KubernetesApi.startEmpty(ApiServer.Mutation.ENFORCED)) {
            release.connect(api);
            String install = install().replace("protection.enabled", "controlPlane.enabled")
                    + " --take-ownership --force-conflicts";
            String schedule = " -n rekindle-nodes etcdbackupschedules.rekindle.dev/control-plane ";
            release.run("kubectl apply -k config/static-pods");
            assertThat(release.shell(install).run().err()).contains("--keep-last=24", "delete daemonset rekindle-keep");

            assertThat(release.run("kubectl -n rekindle-nodes delete daemonset rekindle-keep; " + install))
                    .contains("mounts / read-only", "needs a StorageClass");
            release.run("kubectl patch" + schedule + "--type=merge -p 'spec: {retention: {keepLast: 200}}'");
            release.run(release.documented("upgrade", "With Helm").strip()
                    + " --set controlPlane.schedule.schedule=@daily");

            assertThat(release.run(
                            "kubectl get" + schedule + "-o jsonpath='{.spec.schedule} {.spec.retention.keepLast}'"))
                    .isEqualTo("@daily 200");
            release.run(release.documented("upgrade", "Uninstall with Helm")
                    + release.documented("upgrade", "Remove only the control plane"));
            assertThat(release.run("kubectl get daemonsets,pvc -A -o name")).isEmpty();
        }
    }

    private String install() throws IOException {
        return release.documented("helm-and-kustomize", "Install with Helm")
                .lines()
                .findFirst()
                .orElseThrow();
    }

    /** Returns a release in which the spec of the CRDs differs. */
    private RenderedRelease nextRelease() throws IOException {
        RenderedRelease next = RenderedRelease.create(directory, "7.2.0");
        next.run("sed -i 's/^    - rekindle$/    - newer/' config/crd/*.yaml; hack/release.d/manifests .");
        return next;
    }

    private static void assertInstalled(RenderedRelease expected) {
        String fields = " -o jsonpath='{..labels.app\\.kubernetes\\.io/version} {..spec.names.categories} '";
        assertThat(expected.run("kubectl get -k config/crd" + fields).split("\\s+", -1))
                .containsExactlyInAnyOrder(expected.run("kubectl create --dry-run=client -k config/crd" + fields)
                        .split("\\s+", -1));
        assertThat(expected.run(CONTROLLER))
                .contains("registry.example.com/rekindle/controller:" + expected.version() + RenderedRelease.DIGEST);
    }
}
