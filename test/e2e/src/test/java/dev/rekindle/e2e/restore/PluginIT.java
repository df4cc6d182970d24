package dev.rekindle.e2e.restore;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rekindle.e2e.plain.PlainEtcd;
import dev.rekindle.e2e.pods.BackupStore;
import dev.rekindle.testing.CommandResult;
import dev.rekindle.testing.kubernetes.Cluster;
import dev.rekindle.testing.kubernetes.TestNamespace;
import io.fabric8.kubernetes.client.KubernetesClient;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Takes an etcd with TLS and a login through the plugin's commands, with the installed controller. It prints the transcript. */
@Cluster
class PluginIT {
    private final KubernetesClient client;
    private final String namespace;
    private final Plugin plugin;

    @TempDir
    private Path files;

    PluginIT(KubernetesClient client, TestNamespace namespace) {
        this.client = client;
        this.namespace = namespace.name();
        this.plugin = new Plugin(namespace.name());
    }

    @AfterEach
    void uninstall() {
        HowTo.tryRun("kubectl -n " + namespace + " delete ebs,er,eb --all --timeout=1m");
        HowTo.tryRun("kubectl delete -k config/default --ignore-not-found");
    }

    @Test
    void backsUpRestoresSchedulesAndDeletes() {
        BackupStore store = BackupStore.start(client, namespace);
        PlainEtcd.TLS.start(client, namespace, files).write(ClusterRestoreFixture.KEYS);
        etcdctl("user add root:secret");
        etcdctl("auth enable");
        String original = etcdctl("get --prefix ''");
        install();

        plugin.run(next(plugin.run("backup statefulset/etcd"))).orFail();
        plugin.run(next(plugin.run("backup statefulset/etcd --wait")).replace("SECRET", "root"))
                .orFail();
        List<String> backUp = documented("back-up");
        plugin.run(backUp.getFirst()).orFail();

        etcdctl("del --prefix key-0000");
        etcdctl("put written-later value");
        restore();
        assertThat(etcdctl("get --prefix ''")).isEqualTo(original).contains("key-00000");

        assertThat(plugin.run("schedule statefulset/etcd --cron '99 * * * *' --timeout 2m")
                        .err())
                .contains("undone");
        plugin.run(backUp.getLast() + " --timeout 2m").orFail();
        HowTo.run("kubectl -n " + namespace
                + " wait ebs/etcd --for=jsonpath='{.status.lastSuccess.backup}' --timeout=3m");
        delete(store);
    }

    private void restore() {
        String damaged = etcdctl("get --prefix ''");
        assertThat(plugin.run("restore typo --into statefulset/typo --dry-run").out())
                .contains("BackupNotFound", "TargetNotFound");
        assertThat(plugin.run("restore --latest --into statefulset/etcd --if-empty")
                        .out())
                .contains("TargetNotEmpty");
        plugin.run("restore --latest --into statefulset/etcd --replace --auth-secret missing --name stuck --wait=false")
                .orFail();
        plugin.run("cancel stuck").orFail();
        assertThat(next(plugin.run("restore --latest --from offsite --into statefulset/etcd")))
                .contains("before-the-accident --replace");
        List<String> commands = documented("restore");
        assertThat(plugin.run(commands.getFirst()).orFail().out()).contains("keys lost: 1, recovered: 10");
        assertThat(etcdctl("get --prefix ''")).isEqualTo(damaged);
        plugin.run(commands.getLast(), "etcd\n").orFail();
    }

    private void delete(BackupStore store) {
        List<String> stored = store.keys();
        String scheduled = HowTo.run("kubectl -n " + namespace + " get eb -l rekindle.dev/schedule -o name")
                .strip();
        plugin.run("delete schedule/etcd " + scheduled, "yes\n").orFail();
        plugin.run("delete before-the-accident --snapshot delete --yes").orFail();
        assertThat(store.keys())
                .hasSizeLessThan(stored.size())
                .isEqualTo(stored.stream()
                        .filter(key -> !key.contains("before-the-accident"))
                        .toList());
    }

    private void install() {
        InstalledController.start(client, namespace).addDestinationOffsite();
        HowTo.run("kubectl -n " + namespace
                + " create secret generic root --from-literal=username=root --from-literal=password=secret");
    }

    private static List<String> documented(String page) {
        return HowTo.page(page)
                .commands("## With the plugin")
                .replace("kubectl rekindle ", "")
                .replace(" -n team-a", "")
                .lines()
                .toList();
    }

    /** Returns the arguments of the command that a result suggests. */
    private String next(CommandResult result) {
        return result.err()
                .lines()
                .toList()
                .getLast()
                .replaceFirst("^next: .*kubectl rekindle ", "")
                .replace(" -n " + namespace, "");
    }

    private String etcdctl(String arguments) {
        return HowTo.tryRun("kubectl -n " + namespace
                        + " exec etcd-0 -- etcdctl --command-timeout=1m --dial-timeout=1m --user=root:secret"
                        + " --endpoints=https://127.0.0.1:2379 --cacert=/tls/ca.crt --cert=/tls/tls.crt --key=/tls/tls.key "
                        + arguments)
                .orFail()
                .out();
    }
}
