package dev.rekindle.kubectl.recover;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rekindle.testing.Command;
import dev.rekindle.testing.CommandResult;
import dev.rekindle.testing.Core;
import dev.rekindle.testing.TestCache;
import dev.rekindle.testing.kubernetes.ApiUser;
import dev.rekindle.testing.kubernetes.TestNamespace;
import io.fabric8.kubernetes.api.model.rbac.PolicyRuleBuilder;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;

/** What the command writes or advises must not lead to the deletion of living data. */
@Core
class RecoverKeepsDataIT extends RecoverFixture {
    private static final String POLICY = "/spec/persistentVolumeReclaimPolicy";

    @Test
    void copiesNoHelmRecord() {
        String name = "sh.helm.release.v1.shop.v1";
        String fields = "metadata: {labels: {owner: helm, name: shop}}, data: {release: H4sI}";
        String secret = create("v1/secrets/" + name, "type: helm.sh/release.v1, " + fields);
        String configMap = create("v1/configmaps/" + name, fields);
        create("v1/serviceaccounts/user", "imagePullSecrets: [{name: " + name + "}]");
        backUp();
        String copy = namespace + "-copy";
        String to = "--to-namespace=" + copy;
        Path files = directory.resolve("yaml");

        assertThat(item(recover(0, to, "sa/user", "--with-dependencies", "--apply", "-o", "json"), "secrets/" + name))
                .startsWith("left-out");
        assertThat(recover(0, to, "--apply").out())
                .contains("Left out:\n  configmaps/" + name + ", secrets/" + name, "helm uninstall");
        assertThat(recover(30, to, "secret/" + name, "cm/" + name, "--apply").out())
                .contains("Cannot come back:", "helm uninstall");
        assertThat(recover(0, to, "sa,secrets,cm", "--write-to=" + files).out()).contains("helm uninstall");

        assertThat(exists(home() + "-copy/serviceaccounts/user")).isTrue();
        assertThat(files.resolve(copy, "serviceaccounts")).exists();
        for (String type : List.of("secrets", "configmaps")) {
            assertThat(exists(home() + "-copy/" + type + "/" + name)).isFalse();
            assertThat(files.resolve(copy, type)).doesNotExist();
        }

        // In its own namespace, the release needs its records.
        delete(secret, configMap);
        recover(0, "secrets,cm", "--apply");
        assertThat(List.of(secret, configMap)).allMatch(this::exists);
    }

    @Test
    void printsTheCommandThatRetainsTheVolumesOfWhatIsTerminating(TestNamespace own) {
        String data = createClaimedVolume("data");
        String logs = createClaimedVolume("logs");
        String doomed = createClaimedVolume("doomed");
        backUp();
        String newer = createClaimedVolume("newer");
        ApiUser tenant = api.user(
                "tenant",
                own,
                new PolicyRuleBuilder()
                        .withApiGroups("")
                        .withResources("persistentvolumeclaims")
                        .withVerbs("get")
                        .build());

        send("DELETE", home() + "/persistentvolumeclaims/data", "application/json", "");
        assertThat(checked(0, plugin.runAs(tenant, arguments("pvc/data"))).out())
                .contains("MAY BE DELETED", "administrator", "kubectl patch persistentvolumes/data-disk ");
        followAdvice("pvc/data");
        assertThat(text(data, POLICY)).isEqualTo("Retain");
        assertThat(recover(0, "pvc/data").out()).contains("wait until it is gone");

        send("DELETE", doomed, "application/json", "");
        followAdvice("pv/doomed-disk");
        assertThat(List.of(text(doomed, POLICY), text(logs, POLICY))).containsExactly("Retain", "Delete");

        send("DELETE", home(), "application/json", "");
        followAdvice("sa/default");
        assertThat(List.of(text(logs, POLICY), text(newer, POLICY))).containsOnly("Retain");
    }

    private String createClaimedVolume(String claim) {
        String held = "metadata: {finalizers: [rekindle.dev/test]}, ";
        create("v1/persistentvolumeclaims/" + claim, held + "spec: {volumeName: " + claim + "-disk, " + CLAIM + "}");
        return create(
                "v1/persistentvolumes/" + claim + "-disk",
                held + "spec: {persistentVolumeReclaimPolicy: Delete, " + VOLUME + "}");
    }

    /** Pastes the preview's command into a shell. */
    private void followAdvice(String name) {
        String kubeconfig = api.server().kubeconfig(api.admin()).toString();
        CommandResult preview = recover(0, name, "--kubeconfig", kubeconfig);
        assertThat(preview.out()).contains("WILL BE DELETED").doesNotContain("wait until it is gone");
        String command = preview.out().replaceFirst("(?s).*keep the data: ([^\n]*).*", "$1");
        assertThat(command).startsWith("kubectl --kubeconfig").contains(kubeconfig);
        Path tools = TestCache.binary("kube-api", "kubectl").resolveSibling("");
        Command.of(Path.of("/bin/sh"), "-c", command)
                .environment("PATH", tools.toString())
                .environment("KUBECACHEDIR", directory.resolve("cache").toString())
                .within(TIMEOUT)
                .run()
                .orFail();
    }
}
