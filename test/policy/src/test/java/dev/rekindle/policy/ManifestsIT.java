package dev.rekindle.policy;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.rekindle.testing.CommandResult;
import io.fabric8.kubernetes.client.utils.KubernetesSerialization;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Compares the chart, the rendered files and the documented overlay with {@code config/}. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class ManifestsIT {
    private static final KubernetesSerialization YAML = new KubernetesSerialization();
    private static final String TEMPLATE = "helm template rekindle $CHART --kube-version 1.36.0 ";
    private static final String VERSION_LABEL = "app.kubernetes.io/version";
    private static final Pattern IMAGE =
            Pattern.compile("[^\\s'\"]*rekindle/(?:controller|localize|cli|console):[^\\s'\"]+");

    private RenderedRelease release;

    @BeforeAll
    void render(@TempDir Path directory) throws IOException {
        release = RenderedRelease.create(directory, "7.1.0");
        release.run(
                "git init -q; git add config; git -c user.name=test -c user.email=test@example.org commit -qm release; git tag v7.1.0");
    }

    @Test
    void everyVersionInConfigIsThatOfThePom() throws IOException {
        String found = release.run("""
        grep -rhoE '(rekindle/(controller|localize|cli|console):|kubernetes.io/version: |^version: |^appVersion: )"?v?[0-9][^@ ]*' "$ROOT/config"
        """);

        assertThat(found.lines().map(line -> line.replaceAll(".*: ?|-root$", "")))
                .hasSizeGreaterThan(8)
                .containsOnly(RenderedRelease.projectVersion());
    }

    @Test
    void objectsHaveTheVersionButSelectorsAndPodsDoNot() {
        assertThat(objects("""
        cat install.yaml; echo ---; cat protection.yaml
        for option in clients console drills static-pods final-backup upgrade-backup prometheus; do echo ---; kubectl kustomize config/$option; done
        """)).allSatisfy((name, object) -> {
            assertThat(object.at("/metadata/labels").path(VERSION_LABEL).asText())
                    .as(name)
                    .isEqualTo("7.1.0");
            assertThat(object.findValues(VERSION_LABEL)).as(name).hasSize(1);
        });
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        default     | --set openshift=false         | cat install.yaml
        before-1.36 | --kube-version 1.30.14-eks-1  | cat install-before-1.36.yaml
        protection  | --set protection.enabled=true | cat install.yaml; echo ---; cat protection.yaml
        """)
    void chartAndFilesEqualKustomize(String directory, String flags, String files) {
        Map<String, JsonNode> expected = objects("kubectl kustomize config/" + directory);

        assertSame(objects(TEMPLATE + flags), expected);
        assertSame(objects(files), expected);
    }

    @Test
    void overlayFromGitAndChartMoveEveryImageAndKeepDigests() throws IOException {
        Map<String, JsonNode> overlay = overlay("default");

        assertThat(images(overlay))
                .containsOnly(
                        mirrored("controller:7.1.0"), mirrored("localize:7.1.0"), mirrored("localize:7.1.0-root"));
        assertThat(field(overlay, "Deployment/rekindle-controller", "/spec/template/spec/imagePullSecrets"))
                .isEqualTo("[{name:registry-login}]");
        assertSame(objects(TEMPLATE + "--set registry=registry.example.com/,pullSecret=registry-login"), overlay);
    }

    @Test
    void overlayMovesTheImageOfStaticPods() throws IOException {
        assertThat(images(overlay("static-pods"))).containsExactly(mirrored("cli:7.1.0"));
    }

    @ParameterizedTest
    @CsvSource({"control-plane, 1.36.0", "control-plane-k3s, 1.36.0+rke2r1"})
    void chartAddsTheControlPlaneAsKustomizeDoes(String directory, String kubernetes) throws IOException {
        Map<String, JsonNode> overlay = overlay(directory);

        assertThat(images(overlay)).containsExactly(mirrored("cli:7.1.0"), mirrored("controller:7.1.0"));
        assertSame(
                objects(TEMPLATE + "--show-only templates/control-plane.yaml --kube-version " + kubernetes
                        + " --set controlPlane.enabled=true,registry=registry.example.com,pullSecret=registry-login"),
                overlay);
    }

    @Test
    void chartAddsDrillsAsKustomizeDoes() {
        assertSame(
                objects(TEMPLATE + "--show-only templates/drills.yaml --set drills.enabled=true"),
                objects("kubectl kustomize config/drills"));
    }

    @Test
    void chartListsTheImagesOfDrills() {
        assertThat(objects(TEMPLATE + "--set 'drills.images={etcd:1,etcd:2}'").values())
                .flatMap(object -> object.at("/spec/variables").valueStream().toList())
                .filteredOn(variable -> variable.path("name").asText().equals("etcdImages"))
                .map(variable -> variable.path("expression").asText())
                .containsExactly("[\"etcd:1\",\"etcd:2\"]");
    }

    @Test
    void overlayMovesTheImageOfTheConsole() throws IOException {
        assertThat(images(overlay("console"))).containsExactly(mirrored("console:7.1.0"));
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "cat install.yaml; echo ---; cat protection.yaml",
                "cat install-before-1.36.yaml",
                "tar -xzOf $CHART rekindle/crds/destinations.yaml",
                TEMPLATE + "--set protection.enabled=true",
                TEMPLATE + "--set destination.spec.s3.bucket=ours"
            })
    void noGitOpsToolPrunesWhatHoldsBackups(String script) {
        assertThat(objects(script).entrySet())
                .filteredOn(
                        entry -> entry.getKey()
                                .matches(
                                        "(CustomResourceDefinition|Namespace|PersistentVolumeClaim|EtcdBackupDestination)/.*|.*/rekindle-volume"))
                .isNotEmpty()
                .allSatisfy(entry -> assertThat(entry.getValue()
                                .at("/metadata/annotations")
                                .toString()
                                .replace("\"", ""))
                        .as(entry.getKey())
                        .contains(
                                "argocd.argoproj.io/sync-options:Prune=false,Delete=false",
                                "kustomize.toolkit.fluxcd.io/prune:disabled"));
    }

    @ParameterizedTest
    @CsvSource({"any, ''", "arm64, 'kubernetes.io/arch:arm64,'"})
    void everyPodSelectsLinuxAndTheArchitectureOfTheImages(String architecture, String selected) {
        Map<String, JsonNode> objects = objects("""
                rm -rf arm; cp -R config arm; sed -i 's/architecture: amd64/architecture: %s/' arm/policy/values.yaml
                for option in default console static-pods-k3s; do echo ---; kubectl kustomize arm/$option; done
                """.formatted(architecture));

        assertThat(objects.keySet())
                .filteredOn(name -> !field(objects, name, "/spec/template").isEmpty())
                .hasSize(3)
                .allSatisfy(name -> assertThat(field(objects, name, "/spec/template/spec/nodeSelector"))
                        .isEqualTo("{" + selected + "kubernetes.io/os:linux}"));
        assertThat(field(objects, "Deployment/rekindle-controller", "/spec/template/spec/containers/0/env"))
                .contains("{name:REKINDLE_ARCHITECTURE,value:" + architecture + "}");
    }

    @Test
    void chartAddsMonitoringAndTheConsoleAndKeepsItsOwnLabels() throws IOException {
        Map<String, JsonNode> all = objects(TEMPLATE + "--set "
                + String.join(
                        ",",
                        "serviceMonitor.enabled=true",
                        "prometheusRule.enabled=true",
                        "prometheusRule.labels.release=stack",
                        "dashboard.enabled=true",
                        "console.enabled=true",
                        "console.clusterName=prod",
                        "commonLabels.team=a",
                        "'podLabels.app\\.kubernetes\\.io/name=other'",
                        "priorityClassName=high",
                        "'extraEnv[0].name=A,extraEnv[0].value=b'",
                        "registry=example.com/me",
                        "images.flat=true"));

        assertThat(all.values())
                .allMatch(object -> object.at("/metadata/labels/team").asText().equals("a"));
        objects("kubectl kustomize config/prometheus")
                .forEach((name, object) -> assertThat(all)
                        .hasEntrySatisfying(
                                name, own -> assertThat(own.path("spec")).isEqualTo(object.path("spec"))));
        assertThat(all.values().stream()
                        .map(object -> object.at("/data/rekindle.json").asText()))
                .contains(Files.readString(release.directory().resolve("config/grafana/rekindle.json")));
        assertThat(all.toString())
                .contains(
                        "\"release\":\"stack\"",
                        "\"priorityClassName\":\"high\"",
                        "{\"name\":\"A\",\"value\":\"b\"}",
                        "CLUSTER_NAME\",\"value\":\"prod\"",
                        "example.com/me/rekindle-console:")
                .doesNotContain("rekindle/controller:", "rekindle/localize:", "/name\":\"other\"");
    }

    @Test
    void valuesPlaceTheController() {
        Map<String, JsonNode> objects = objects(TEMPLATE + """
                --values - <<'END'
                nodeSelector: {pool: system}
                tolerations: [{key: dedicated, operator: Exists}]
                affinity: {nodeAffinity: {preferredDuringSchedulingIgnoredDuringExecution: []}}
                END
                """);

        assertThat(field(objects, "Deployment/rekindle-controller", "/spec/template/spec"))
                .contains(
                        "nodeSelector:{kubernetes.io/arch:amd64,kubernetes.io/os:linux,pool:system}",
                        "tolerationSeconds:30},{key:dedicated,operator:Exists}]",
                        "affinity:{nodeAffinity:");
    }

    @Test
    void valuesReachTheirObjectsAsText() {
        Map<String, JsonNode> objects = objects(TEMPLATE + """
        --values - <<'END'
        openshift: true
        resources: {limits: {memory: 2Gi}}
        serviceAccount: {annotations: {role: "a: {{ b }} #c"}}
        protection: {enabled: true, policy: {retention: {keepDaily: 30}}, volume: {size: 1Ti, storageClassName: fast}}
        END
        """);

        assertThat(field(objects, "Deployment/rekindle-controller", "/spec/template"))
                .contains(
                        "openshift.io/required-scc:restricted-v2",
                        "checksum/service-account",
                        "{limits:{memory:2Gi},requests:{cpu:100m,memory:256Mi}}");
        assertThat(field(objects, "ServiceAccount/rekindle-controller", "/metadata/annotations/role"))
                .isEqualTo("a: {{ b }} #c");
        assertThat(field(objects, "ServiceAccount/rekindle-volume", "/metadata/annotations/role"))
                .isEmpty();
        assertThat(field(objects, "EtcdBackupPolicy/default", "/spec/retention"))
                .isEqualTo("{keepDaily:30}");
        assertThat(field(objects, "PersistentVolumeClaim/etcd-backups", "/spec"))
                .contains("storage:1Ti", "storageClassName:fast");
    }

    @ParameterizedTest
    @ValueSource(strings = {"offsite", "default"})
    void firstDestinationReplacesTheVolume(String name) {
        Map<String, JsonNode> objects = objects(
                TEMPLATE + "--set protection.enabled=true,destination.spec.s3.bucket=ours,destination.name=" + name);

        assertThat(objects.keySet())
                .filteredOn(key -> key.matches("(PersistentVolumeClaim|EtcdBackupDestination)/.*"))
                .containsExactly("EtcdBackupDestination/" + name);
        assertThat(field(objects, "EtcdBackupPolicy/default", "/spec/destination/name"))
                .isEqualTo(name);
    }

    @ParameterizedTest
    @ValueSource(strings = {"registry=https://example.com", "registry=it's", "regsitry=example.com", "protection=true"})
    void schemaNamesTheWrongValue(String value) {
        CommandResult result =
                release.shell(TEMPLATE + "--set \"" + value + "\"").run();

        assertThat(result.exit()).isOne();
        assertThat(result.err()).contains("schema", value.split("=", 2)[0]);
    }

    @Test
    void chartPassesLintAndIsReproducible() {
        release.run(
                "helm lint --strict $CHART; umask 077; hack/release.d/manifests 'once more'; cmp $CHART 'once more'/$CHART");
    }

    private Map<String, JsonNode> overlay(String base) throws IOException {
        Files.writeString(
                Files.createDirectory(release.directory().resolve(base)).resolve("kustomization.yaml"),
                release.documented("helm-and-kustomize", "Name your registry")
                        .replace("config/default", "config/" + base));
        return objects("kubectl kustomize " + base);
    }

    /** Parses what a script prints, by kind and name. The annotation that only Helm needs is dropped. */
    private Map<String, JsonNode> objects(String script) {
        var objects = new TreeMap<String, JsonNode>();
        Pattern.compile("(?m)^---\n")
                .splitAsStream(release.run(script))
                .filter(text -> !text.isBlank())
                .forEach(text -> {
                    ObjectNode object = YAML.unmarshal(text, ObjectNode.class);
                    if (object.withObject("/metadata/annotations")
                            .without("helm.sh/resource-policy")
                            .isEmpty()) {
                        object.withObject("/metadata").remove("annotations");
                    }
                    String name = object.path("kind").asText() + "/"
                            + object.at("/metadata/name").asText();
                    assertThat(objects.put(name, object))
                            .as("a second %s", name)
                            .isNull();
                });
        assertThat(objects).isNotEmpty();
        return objects;
    }

    private static void assertSame(Map<String, JsonNode> actual, Map<String, JsonNode> expected) {
        assertThat(actual.keySet()).containsExactlyElementsOf(expected.keySet());
        expected.forEach((name, object) -> assertThat(actual.get(name)).as(name).isEqualTo(object));
    }

    /** Returns a field as JSON without quotes. */
    private static String field(Map<String, JsonNode> objects, String name, String pointer) {
        return Objects.requireNonNull(objects.get(name), name)
                .at(pointer)
                .toString()
                .replace("\"", "");
    }

    private static Stream<String> images(Map<String, JsonNode> objects) {
        return IMAGE.matcher(objects.toString()).results().map(MatchResult::group);
    }

    private static String mirrored(String image) {
        return "registry.example.com/rekindle/" + image + RenderedRelease.DIGEST;
    }
}
