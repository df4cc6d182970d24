package dev.rekindle.kubectl.install;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.rekindle.kubectl.PluginFixture;
import dev.rekindle.kubectl.images.ImageName;
import dev.rekindle.kubectl.images.RegistryAddress;
import dev.rekindle.kubectl.images.TestRegistry;
import dev.rekindle.testing.Command;
import dev.rekindle.testing.CommandResult;
import dev.rekindle.testing.LoopbackPort;
import dev.rekindle.testing.Slow;
import dev.rekindle.testing.TestCache;
import dev.rekindle.testing.kubernetes.ApiServer;
import dev.rekindle.testing.kubernetes.KubernetesApi;
import dev.rekindle.testing.kubernetes.TestNamespace;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The audit log gives these tests a server of their own, from which they may remove the CRDs. */
@ApiServer(audit = ApiServer.Audit.SERVICE_ACCOUNTS)
class InstallCommandIT extends InstallFixture {
    InstallCommandIT(KubernetesApi server, TestNamespace namespace) {
        super(server, namespace);
    }

    @Test
    void pushesImagesWithoutCluster() throws IOException {
        try (var registry = new TestRegistry()) {
            String out = PluginFixture.runWith(
                            Map.of(),
                            "",
                            "install",
                            "--images-only",
                            "--plain-http",
                            "--registry",
                            registry.host() + "/team/")
                    .orFail()
                    .out();

            List<ImageName> pushed = ImageName.findAll(out.replace(registry.host() + "/team/", ""));
            assertThat(pushed).hasSize(4).containsAll(ReleaseFiles.locate().images());
            for (ImageName image : pushed) {
                registry.assertServes(image);
            }
        }
    }

    @Test
    void changesNothingOnDryRunOrRefusal(@TempDir Path empty) {
        String yaml = plugin.run(
                        "install", "--registry=r.example/team", "--pull-secret=123", "--dry-run=client", "-o", "json")
                .orFail()
                .out();
        assertThat(yaml)
                .contains(
                        "'r.example/team/rekindle/localize:1.0-root@sha256:",
                        "MutatingAdmissionPolicy",
                        "\"value\" : \"123\"");
        assertThat(ImageName.findAll(yaml)).isEmpty();

        assertFails(plugin.run("install"), 40, "--registry REGISTRY, or --load");
        assertFails(
                plugin.run("install", "--load", "--images", empty.toString()),
                40,
                "controller.tar and localize.tar are not in");
        ObjectId gp2 = create(
                new ObjectKind("storage.k8s.io/v1", "StorageClass"),
                "{name: gp2}",
                "provisioner: kubernetes.io/aws-ebs");
        assertFails(install("--protect"), 30, "no default StorageClass", "gp2 (binds only with the EBS driver");
        api.delete(gp2);
        assertFails(install("--dry-run=server"), 40, "only --dry-run=client");
        assertFails(plugin.run("uninstall", "-n", "team-a"), 40, "whole cluster");
        for (String registry : List.of("https://r.example", "team", "r.example/a'b", "r.example:99999", "")) {
            assertFails(install("--registry", registry), 40, "HOST[:PORT][/PATH]");
        }
        try (var port = LoopbackPort.reserve()) {
            assertFails(plugin.run("install", "--registry", port.toString()), 10, "does not answer");
        }
        assertThat(plugin.run("uninstall").orFail().out()).contains("is not installed");
    }

    @Test
    @Tag("soak")
    void pushesFlatImagesAndAChartThatHelmPulls(@TempDir Path folder) throws IOException {
        Command helm = Command.of(TestCache.binary("helm", "helm")).environment("HOME", folder.toString());
        for (String version : List.of("0.9", "1.0")) {
            helm.with(List.of("package", "../config/chart", "--version=" + version, "--destination=" + folder))
                    .run()
                    .orFail();
        }
        try (var registry = new TestRegistry()) {
            Function<String, CommandResult> push = chart -> plugin.run(
                    "install",
                    "--images-only",
                    "--plain-http",
                    "--flat-names",
                    "--registry=" + registry.host() + "/team",
                    "--chart=" + folder.resolve(chart));
            assertFails(push.apply("rekindle-0.9.tgz"), 40, "it has version 0.9");
            assertFails(push.apply("typo"), 40, "does not exist");
            String url = "oci://" + registry.host() + "/team/rekindle";
            assertThat(push.apply("rekindle-1.0.tgz").orFail().err())
                    .contains("helm install rekindle " + url, "images.flat=true")
                    .doesNotContain("already");

            for (ImageName image : ReleaseFiles.locate().images(true)) {
                registry.assertServes("rekindle-" + image.name(), image.tag(), image.digest());
            }
            Path pulled = Files.createDirectory(folder.resolve("pulled"));
            helm.with(List.of("pull", url, "--version=1.0", "--plain-http", "--destination=" + pulled))
                    .run()
                    .orFail();
            assertThat(pulled.resolve("rekindle-1.0.tgz")).hasSameBinaryContentAs(folder.resolve("rekindle-1.0.tgz"));
        }
    }

    @Test
    @Tag("soak")
    void keepsFlatNamesOnUpgrade() {
        install("--registry=r.example/team", "--flat-names").orFail();
        for (String flag : List.of("--drills", "--registry=r.example/team")) {
            assertThat(install(flag, "--dry-run").orFail().out())
                    .contains("r.example/team/rekindle-localize:")
                    .doesNotContain("rekindle/localize:", "rekindle/controller:");
        }
    }

    @Slow
    @Test
    void kustomizeGivesFlatNames(@TempDir Path folder) throws IOException {
        for (String base : List.of("default", "control-plane", "console")) {
            Files.writeString(folder.resolve("kustomization.yaml"), """
                    resources: [%1$s/%2$s]
                    components: [%1$s/registry-flat]
                    configMapGenerator: [{name: rekindle-policy-values, behavior: merge, literals: ['registry=r.example:5000/team']}]
                    """.formatted(
                            folder.relativize(Path.of("../config").toRealPath()), base));
            assertThat(plugin.kubectl("kustomize", folder.toString()))
                    .isEqualTo(ImageName.relocateAll(
                            plugin.kubectl("kustomize", "../config/" + base),
                            new RegistryAddress("r.example:5000", "/team", true)));
        }
    }

    @Test
    void refusesKubernetesBefore130() {
        KubernetesSupport.requireSupported("v1.30.0+k3s1");
        assertThatThrownBy(() -> KubernetesSupport.requireSupported("v1.29.15-eks-1"))
                .hasMessageContaining("1.30 or newer");
    }

    @Tag("soak")
    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void upgradesInstallOfKubectl(boolean serverSide, @TempDir Path folder) throws IOException {
        ObjectId policy = VALIDATING_POLICY.named("", "restore-lock.rekindle.dev");
        String old = plugin.kubectl("kustomize", "../config/default")
                .replace("the-lock-changes", "old-condition")
                .replace("name: REKINDLE_PULL_SECRET", "name: FROM_OVERLAY");
        plugin.kubectl(
                "apply",
                "--server-side=" + serverSide,
                "-f",
                Files.writeString(folder.resolve("old.yaml"), old).toString());

        install().orFail();

        assertThat(get(policy).json().at("/spec/matchConditions").findValuesAsText("name"))
                .containsExactly("the-lock-changes");
        assertThat(get(ObjectId.CONTROLLER).json().path("spec").toString())
                .contains("controller:1.0@sha256", "FROM_OVERLAY");
    }

    @Tag("soak")
    @Test
    void keepsSettingsAndEditsOnSecondRun() {
        install("--registry=r.example/team", "--pull-secret=pull").orFail();
        installProtected();
        ObjectId policy = ObjectKind.POLICY.named("", "default");
        edit(policy, json -> json.withObject("/spec/destination").put("name", "offsite"));
        api.delete(ObjectKind.DESTINATION.named("", "default"));

        plugin.run("install", "--protect", "--wait=false").orFail();

        assertThat(get(policy).text("/spec/destination/name")).isEqualTo("offsite");
        assertThat(api.all(ObjectKind.DESTINATION)).isEmpty();
        assertThat(get(ObjectId.CONTROLLER).json().path("spec").toString())
                .contains("r.example/team/rekindle/controller", "[{\"name\":\"pull\"}]");
    }

    @Tag("soak")
    @Test
    void explainsPodThatDoesNotStartAndRefusesHelm() {
        install().orFail();
        ObjectId pod = createControllerPod();
        setStatus(pod, "{conditions: [{type: PodScheduled, status: 'False', message: Insufficient memory}]}");
        assertFails(plugin.run("install", "--timeout=1s"), 10, "Insufficient memory", "describe pod controller");
        setStatus(
                pod,
                "{containerStatuses: [{name: controller, lastState: {terminated: {exitCode: 137, reason: OOMKilled}}}]}");
        assertThat(Rollout.explain(get(pod)).toString()).contains("OOMKilled", "logs --previous");
        setStatus(
                pod,
                "{containerStatuses: [{name: controller, state: {waiting: {reason: ImagePullBackOff, message: unauthorized}}}]}");
        assertThat(Rollout.explain(get(pod)).toString()).contains("unauthorized", "--load");
        ApiObject fromRegistry = get(pod).with(
                        json -> json.withObject("/spec/containers/0").put("image", "r.example/rekindle/controller"));
        assertThat(Rollout.explain(fromRegistry).next()).contains("--pull-secret");
        markControllerReady();
        assertThat(plugin.run("install").orFail().err()).endsWith("next: kubectl rekindle install --protect\n");
        assertThat(api.get(pod)).isEmpty();

        edit(
                ObjectId.CONTROLLER,
                json -> json.withObject("/metadata/annotations")
                        .put("meta.helm.sh/release-name", "rekindle")
                        .put("meta.helm.sh/release-namespace", SYSTEM));
        assertFails(install(), 30, "helm upgrade --namespace rekindle-system rekindle");
        assertFails(plugin.run("uninstall"), 30, "helm uninstall --namespace rekindle-system rekindle");
    }
}
