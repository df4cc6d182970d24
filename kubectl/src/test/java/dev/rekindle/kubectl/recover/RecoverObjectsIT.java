package dev.rekindle.kubectl.recover;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import dev.rekindle.testing.Await;
import dev.rekindle.testing.CommandResult;
import dev.rekindle.testing.Core;
import dev.rekindle.testing.kubernetes.ApiUser;
import dev.rekindle.testing.kubernetes.TestNamespace;
import io.fabric8.kubernetes.api.model.rbac.PolicyRuleBuilder;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** The difference, the choice of objects, and what is left alone. */
@Core
class RecoverObjectsIT extends RecoverFixture {
    @Test
    void previewsThenCreatesThenReplaces() throws IOException {
        String missing = create("apps/v1/deployments/web", WORKLOAD);
        String changed = create(
                "v1/configmaps/changed",
                "data: {a: old}, metadata: {labels: {kustomize.toolkit.fluxcd.io/name: shop}}");
        String secret = create("v1/secrets/db", SECRET + ", metadata: {annotations: {copy: " + PASSWORD + "}}");
        List<JsonNode> before =
                Stream.of(missing, changed, secret).map(this::contents).toList();
        backUp();
        delete(missing);
        patch(changed, "data: {a: new}");
        patch(secret, "stringData: {password: " + PASSWORD + "2}, metadata: {annotations: null}");
        String newer = create("v1/configmaps/newer", "");

        try (var relay = new WriteRelay(this, _ -> {})) {
            CommandResult preview = recover(0, "--details", relay.flag());
            assertThat(preview.out())
                    .containsPattern("total +1 +2 +2 +1")
                    .contains(
                            "data.a: \"new\" here, \"old\" in the backup",
                            "data.password: (hidden)",
                            "Flux manages it",
                            "newer     configmaps/newer");
            assertThat(relay.writes()).isZero();

            String next = preview.err()
                    .replaceFirst("(?s).*next: kubectl rekindle ", "")
                    .strip();
            assertThat(checked(0, plugin.run(next.split(" ", -1))).out()).contains("1 created.");
            assertThat(relay.writes()).isOne();
        }
        assertThat(text(changed, "/data/a")).isEqualTo("new");

        assertThat(recover(0, "--replace", "--apply", "-o", "json")
                        .json()
                        .at("/results/replaced")
                        .asInt())
                .isEqualTo(2);
        assertThat(Stream.of(missing, changed, secret).map(this::contents)).isEqualTo(before);
        assertThat(exists(newer)).isTrue();
        assertThat(recover(0, "secrets", "-o", "yaml").out()).contains("secrets/db", "equal: 1");
    }

    @Test
    void keepsWhatIsWrittenAfterTheComparison() throws IOException {
        String first = apply("v1/serviceaccounts/first", "automountServiceAccountToken: true");
        String changed = create("v1/configmaps/changed", "data: {a: old}");
        String missing = create("v1/configmaps/missing", "data: {a: old}");
        backUp();
        delete(first, missing);
        patch(changed, "data: {a: new}");

        try (var relay = new WriteRelay(this, write -> {
            if (write == 1) {
                patch(changed, "data: {a: theirs}");
                create("v1/configmaps/missing", "data: {a: theirs}");
                delete(first);
                create("v1/serviceaccounts/first", "automountServiceAccountToken: false");
            }
        })) {
            assertThat(recover(30, "sa,cm", "--replace", "--apply", relay.flag())
                            .out())
                    .contains("somebody wrote it after the comparison", "3 failed.");
        }
        assertThat(List.of(text(changed, "/data/a"), text(missing, "/data/a"))).containsOnly("theirs");
    }

    @Test
    void offersDependenciesAndTouchesNothingElse() {
        String web = create(
                "apps/v1/deployments/web",
                WORKLOAD.replace(
                        "name: c,", "name: c, envFrom: [{secretRef: {name: db}}, {configMapRef: {name: env}}],"));
        String secret = create("v1/secrets/db", SECRET);
        String env = create("v1/configmaps/env", "");
        String other = create("v1/configmaps/other", "");
        backUp();
        delete(web, secret, env, other, account(), home());

        CommandResult refused = recover(30, "deploy/web", "--apply", "-o", "json");
        assertThat(refused.json().at("/states/offered").asInt()).isEqualTo(3);
        assertThat(item(refused, "deployments.apps/web")).contains("blocked", "--with-dependencies");
        assertThat(exists(home())).isFalse();

        assertThat(recover(0, "deployment", "web", "--with-dependencies", "--apply")
                        .out())
                .contains("no dry run is possible", "4 created.");
        assertThat(Stream.of(web, secret, env, other).filter(this::exists)).containsExactly(web, secret, env);
    }

    @Test
    void linksOwnersAndGivesFieldsBackToTheirManagers() {
        String web = apply("apps/v1/deployments/web", WORKLOAD);
        String controlled = create("apps/v1/replicasets/web-1", WORKLOAD + ", " + ownedBy(web, true));
        String owned = create("v1/configmaps/owned", ownedBy(web, false));
        String orphan = create("v1/configmaps/orphan", ownedBy(controlled, false));
        String lease = create("coordination.k8s.io/v1/leases/leader", "");
        backUp();
        delete(web, controlled, owned, orphan, lease);

        assertThat(recover(0, "--apply").out())
                .contains("its Deployment creates it", "it loses its owner replicasets.apps/web-1", "3 created.");

        assertThat(text(owned, "/metadata/ownerReferences/0/uid")).isEqualTo(text(web, "/metadata/uid"));
        assertThat(get(orphan).path("metadata").has("ownerReferences")).isFalse();
        assertThat(List.of(controlled, lease)).noneMatch(this::exists);
        apply("apps/v1/deployments/web", WORKLOAD.replace("web:1", "web:2"));
    }

    @Test
    void givesATenantTheRestAndAList(TestNamespace own) {
        String secret = create("v1/secrets/db", SECRET);
        String env = create("v1/configmaps/env", "");
        backUp();
        delete(secret, env);
        ApiUser tenant = api.user(
                "tenant",
                own,
                new PolicyRuleBuilder()
                        .withApiGroups("")
                        .withResources("secrets", "configmaps", "serviceaccounts")
                        .withVerbs("get", "list")
                        .build(),
                new PolicyRuleBuilder()
                        .withApiGroups("")
                        .withResources("configmaps")
                        .withVerbs("create")
                        .build());

        CommandResult result = checked(30, plugin.runAs(tenant, arguments("--apply")));

        assertThat(result.out())
                .contains("Cannot come back:\n  secrets/db", "cannot create resource \"secrets\"", "1 created.");
        assertThat(result.err()).contains("1 of 2 did not come back");
        assertThat(Stream.of(secret, env).filter(this::exists)).containsExactly(env);
    }

    @Test
    void namesAMissingKeyAndATerminatingNamespace() {
        String secret = create("v1/secrets/db", SECRET);
        String file = backUp();
        delete(secret);
        assertThat(checked(0, plugin.run("recover", "secrets", "--file", file)).out())
                .contains("Cannot come back", "spring", "--encryption-config");

        send("DELETE", home(), "application/json", "");
        assertThat(item(recover(0, "-o", "json"), "secrets/db")).contains("blocked", "still terminating");
        assertThat(item(recover(30, "secrets/db", "--apply", "-o", "json"), "secrets/db"))
                .contains("blocked", "still terminating");
    }

    @Test
    void hidesASecretThatARefusalQuotes() {
        String secret = create("v1/secrets/db", "stringData: {password: \"" + PASSWORD + "\\nbattery\"}");
        backUp();
        delete(secret);
        create("admissionregistration.k8s.io/v1/validatingadmissionpolicies/" + namespace, """
                spec: {matchConstraints: {namespaceSelector: {matchLabels: {kubernetes.io/metadata.name: %s}},
                  resourceRules: [{apiGroups: [''], apiVersions: [v1], operations: [CREATE], resources: [secrets]}]},
                  validations: [{expression: 'false', messageExpression: 'r"too weak: %s\\nbattery " + object.data.password'}]}
                """.formatted(
                        namespace, PASSWORD));
        create(
                "admissionregistration.k8s.io/v1/validatingadmissionpolicybindings/" + namespace,
                "spec: {validationActions: [Deny], policyName: " + namespace + "}");

        Await.pollSlowly(
                "the refusal", TIMEOUT, () -> recover(0, "secrets").out().contains("too weak: …"));
    }

    @Test
    void putsCopiesBesideTheOriginals() {
        String service = create("v1/services/web", "spec: {type: NodePort, selector: {app: web}, ports: [{port: 80}]}");
        String claim = create(
                "v1/persistentvolumeclaims/data",
                "spec: {volumeName: in-use, " + CLAIM + "}, " + ownedBy(service, false));
        String binding = create(
                "rbac.authorization.k8s.io/v1/rolebindings/view",
                "roleRef: {kind: ClusterRole, name: view}, subjects: [{kind: ServiceAccount, name: default, namespace: "
                        + namespace + "}]");
        List<JsonNode> before =
                Stream.of(service, claim, binding).map(this::get).toList();
        backUp();
        String copy = namespace + "-2";

        assertThat(recover(0, "--to-namespace", copy, "--apply").out())
                .contains("THE DATA DOES NOT COME BACK", "5 created.");

        assertThat(Stream.of(service, claim, binding).map(this::get)).isEqualTo(before);
        assertThat(text(claim.replace(namespace, copy), "/spec/volumeName")).isEmpty();
        assertThat(text(claim.replace(namespace, copy), "/metadata/ownerReferences/0/uid"))
                .isEqualTo(text(service.replace(namespace, copy), "/metadata/uid"));
        assertThat(text(binding.replace(namespace, copy), "/subjects/0/namespace"))
                .isEqualTo(copy);
        assertThat(recover(0, "--to-namespace", copy, "--apply").out()).containsPattern("total +- +- +4 +-");
    }

    @Test
    void explainsTypingMistakes() {
        String file = backUp();
        assertThat(recover(40, "deployment", "web").err()).contains("the backup has no deployments.apps/web");
        assertThat(recover(40, "sa", "service").err()).contains("the backup has no serviceaccounts/service");
        assertThat(recover(40, "shop").err()).contains("'shop'", "pass only -n");
        assertThat(recover(40, "--write-to", "yaml", "--apply").err()).contains("neither --apply");
        assertThat(recover(40, "--etcd-prefix", "/other").err()).contains("under /registry");
        assertThat(checked(40, plugin.run("recover", "-n", "shpo", "--file", file))
                        .err())
                .contains("no namespace shpo");
        assertThat(checked(40, plugin.run("recover", "-n", "", "--file", file)).err())
                .contains("namespace");
        assertThat(checked(40, plugin.run("recover", "--file", file)).err()).contains("name a namespace");
    }

    @Test
    void writesYamlThatKubectlAppliesUnchanged() throws IOException {
        var data = new TreeMap<String, String>();
        Stream.of("on", "y", "N", "1e3", "0x1f", "0o7", "010", "1_000", "null", ".inf", "2026-01-01", "-", "---", "1Gi")
                .forEach(word -> data.put(word, word));
        Stream.of(
                        "",
                        "~",
                        "<<",
                        "=",
                        "1:30",
                        "a: b",
                        "a #b",
                        "a:",
                        " a",
                        "a ",
                        "a\n",
                        "a\n\n",
                        "\na",
                        " a\nb",
                        "a \n \n\tb",
                        "a\r\nb",
                        "a\n---\n# b",
                        "a\u0085b\nc",
                        "a\u2028b\n",
                        "\0\177",
                        "é😀\nb",
                        "\"\\",
                        "--flag=a,b")
                .forEach(text -> data.put("k" + data.size(), text));
        data.put("script", "one\n\n  two\n");
        String texts = create("v1/configmaps/texts", "binaryData: {raw: /w==}");
        send("PATCH", texts, "application/merge-patch+json", SERIALIZATION.asJson(Map.of("data", data)));
        String[] all = {
            texts,
            create("v1/secrets/db", SECRET),
            create("apps/v1/deployments/web", WORKLOAD),
            create("batch/v1/jobs/once", JOB),
            create("v1/services/web", "spec: {clusterIP: None, selector: {app: web}}"),
            account(),
            home()
        };
        List<JsonNode> before = Stream.of(all).map(this::contents).toList();
        backUp();
        Path yaml = directory.resolve("yaml");
        assertThat(recover(0, "--write-to", yaml.toString()).out()).contains("keep it out of Git", "7 exported.");
        assertThat(yaml.resolve(namespace, "configmaps/texts.yaml"))
                .content(StandardCharsets.UTF_8)
                .startsWith("apiVersion: v1\n")
                .contains("  script: |\n    one\n\n      two\n");
        Path web = yaml.resolve(namespace, "deployments.apps/web.yaml");
        assertThat(web)
                .content()
                .contains("      containers:\n      - image: web:1\n")
                .doesNotContain("uid", "status", "\"");
        assertThat(Files.getPosixFilePermissions(yaml.resolve(namespace, "secrets/db.yaml")))
                .isEqualTo(PosixFilePermissions.fromString("rw-------"));

        delete(all);
        Files.writeString(web, "edited");
        assertThat(recover(0, "--write-to", yaml.toString()).out()).containsPattern("total +- +1 +6 ");
        assertThat(web).hasContent("edited");
        recover(0, "--write-to", yaml.toString(), "--replace");
        assertThat(all).noneMatch(this::exists);

        plugin.kubectl("apply", "--validate=false", "-R", "-f", yaml.toString());
        Stream.of(all)
                .forEach(path -> patch(
                        path, "metadata: {annotations: {kubectl.kubernetes.io/last-applied-configuration: null}}"));
        assertThat(Stream.of(all).map(this::contents)).containsExactlyElementsOf(before);
    }
}
