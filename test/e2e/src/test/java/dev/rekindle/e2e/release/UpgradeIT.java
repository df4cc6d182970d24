package dev.rekindle.e2e.release;

import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import dev.rekindle.api.Reason;
import dev.rekindle.api.backup.EtcdBackupStatus;
import dev.rekindle.api.restore.RestorePhase;
import dev.rekindle.e2e.EtcdPods;
import dev.rekindle.e2e.plain.PlainEtcd;
import dev.rekindle.e2e.pods.Apps;
import dev.rekindle.e2e.pods.BackupStore;
import dev.rekindle.e2e.pods.Writer;
import dev.rekindle.e2e.restore.HowTo;
import dev.rekindle.testing.Bytes;
import dev.rekindle.testing.Command;
import dev.rekindle.testing.TestCache;
import dev.rekindle.testing.kubernetes.Cluster;
import dev.rekindle.testing.kubernetes.TestNamespace;
import io.fabric8.kubernetes.client.KubernetesClient;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/**
 * Runs the commands of docs/how-to/upgrade.md between an earlier commit and the release. Meanwhile etcd takes writes,
 * schedules run every minute, a backup streams and a restore waits.
 */
@Cluster
class UpgradeIT {
    private static final String OLD = "a26fbee";
    private static final String SYSTEM = "rekindle-system";
    private static final Duration BUILD_TIMEOUT = Duration.ofMinutes(30);
    private static final String LAST_CHANGE = "last-change";
    private static final int SOME_KEYS = 20;
    private static final String FIND_NEWER_FIELDS = "### Find what the older release cannot read";

    private final Path release =
            Path.of(requireNonNull(System.getenv("REKINDLE_RELEASE"), "REKINDLE_RELEASE is not set; run hack/e2e"));
    private final KubernetesClient client;
    private final String namespace;
    private final UpgradeLoad load;
    private final EtcdPods etcd;
    private final List<String> expected = new ArrayList<>();
    private final Path scratch;

    UpgradeIT(KubernetesClient client, TestNamespace namespace, @TempDir Path scratch) {
        this.client = client;
        this.namespace = namespace.name();
        this.scratch = scratch;
        this.load = new UpgradeLoad(client, this.namespace);
        this.etcd = new EtcdPods(client, this.namespace, PlainEtcd.NAME, Optional.empty());
    }

    @BeforeAll
    static void requireNoController() {
        assertThat(HowTo.run("kubectl -n rekindle-system get deployment rekindle-controller --ignore-not-found"))
                .as(
                        "this test deletes Rekindle and its volumes, so it refuses a cluster that runs it; uninstall it first")
                .isEmpty();
    }

    /** Other tests leave today's CRDs and policies, which the old install must not find. */
    @BeforeEach
    @AfterEach
    void removeRekindle() {
        HowTo.tryRun("""
    kubectl -n rekindle-system delete deployment rekindle-controller --cascade=foreground --ignore-not-found
    for kind in $(kubectl get crd etcdbackups.rekindle.dev etcdrestores.rekindle.dev --ignore-not-found -o jsonpath='{..metadata.name}'); do
      [ -z "$(kubectl get $kind -A -o name)" ] ||
        kubectl get $kind -A -o json | kubectl patch -f - --type=merge -p '{"metadata": {"finalizers": null}}'
    done
    kubectl delete -k config/default --ignore-not-found
    """).orFail();
    }

    @Test
    @Timeout(value = 40, unit = TimeUnit.MINUTES) // The first run builds the old release.
    void losesNothingInUpgradeDowngradeAndMoveToHelm() throws IOException {
        Path old = Path.of(Command.of(Path.of("..", "released", "build"), OLD)
                .within(BUILD_TIMEOUT)
                .run()
                .orFail()
                .out()
                .strip());
        var apps = new Apps(client, namespace);
        prepare(old, apps);
        Writer writer = Writer.start(apps);
        List<String> members = containers(PlainEtcd.NAME);
        String version = run(release, "helm show chart rekindle-*.tgz | sed -n 's/^version: //p'")
                .strip();
        String released = ":" + version + "@sha256:";

        try (var slow = new SlowEndpoint(etcd)) {
            load.start();
            underLoad("upgrade", UpgradeLoad.VOLUME, slow, () -> run(release, page("## With install.yaml")));
            assertRuns(released);
            writer.awaitMore(SOME_KEYS);

            findsNewerField();
            underLoad("downgrade", UpgradeLoad.VOLUME, slow, () -> run(old, page("### Apply the older release")));
            assertRuns("-" + OLD);
            load.startRestore("from-newer-backup", "upgrade");
            assertRestores("from-newer-backup", "upgrade");
            writer.awaitMore(SOME_KEYS);

            underLoad(
                    "plugin",
                    UpgradeLoad.BUCKET,
                    slow,
                    () -> run(release, page("## With the plugin").replace("--registry REGISTRY", "--load")));
            assertRuns(released);
            writer.awaitMore(SOME_KEYS);

            run(scratch, page("## With kustomize"));
            underLoad("helm", UpgradeLoad.BUCKET, slow, this::moveToHelm);
            assertRuns(released);
            writer.awaitMore(SOME_KEYS);
        }

        String written = writer.stop();
        verifyAllBackups(apps);
        System.out.println(
                "writes: " + Writer.check(apps, written, etcd.member(0).call(api -> api.revision())));
        assertThat(containers(PlainEtcd.NAME)).hasSize(3).isEqualTo(members);
        run(release, "kubectl wait --for=condition=PoliciesEnforced etcdbackupdestinations.rekindle.dev --all");
    }

    private void prepare(Path old, Apps apps) throws IOException {
        PlainEtcd.FLAGS.create(client, namespace, scratch, set -> set);
        apps.create("spare", Map.of("namespace", namespace));
        for (Path folder : List.of(old, release)) {
            HowTo.run("for name in controller localize; do hack/cluster load '" + folder + "'/images/$name.tar; done");
        }
        run(old, """
    kubectl apply --server-side -k config/default
    kubectl apply -n %1$s -k config/namespace
    kubectl label namespace %1$s rekindle.dev/restore=enabled
    """.formatted(namespace));
        run(
                release,
                "tar -xzf rekindle-*-linux-$(uname -m | sed 's/x86_64/amd64/; s/aarch64/arm64/').tar.gz --strip-components=1 -C '"
                        + scratch + "'");
        Path overlay = Files.createDirectory(scratch.resolve("OVERLAY"));
        Files.copy(release.resolve("install.yaml"), overlay.resolve("install.yaml"));
        Files.writeString(overlay.resolve("kustomization.yaml"), "resources: [install.yaml]\n");
        BackupStore.start(client, namespace);
        etcd.awaitVoters(3);
        spare().awaitVoters(1);
    }

    /** Changes the install while a backup streams and a restore waits for it. The next controller must finish both. */
    private void underLoad(String name, String destination, SlowEndpoint slow, Runnable change) throws IOException {
        expected.add(name);
        etcd.member(0).call(api -> api.put(LAST_CHANGE, name));
        slow.slowDown();
        load.startBackup(name, destination, slow.url());
        load.startRestore(name, name);
        load.awaitRestore(name, RestorePhase.WAITING);
        List<String> target = containers("spare");

        Instant start = Instant.now();
        change.run();
        Duration took = Duration.between(start, Instant.now());
        assertThat(containers("spare")).isEqualTo(target);
        load.awaitRestore(name, RestorePhase.WAITING);

        slow.speedUp();
        EtcdBackupStatus backup = load.awaitCompleted(name);
        assertThat(backup.attempts().getFirst().reason()).as("%s", backup).isEqualTo(Reason.INTERRUPTED.toString());
        assertRestores(name, name);
        System.out.printf(
                "%s: the commands took %d s, the backup %d attempts%n",
                name, took.toSeconds(), backup.attempts().size());
    }

    private void assertRestores(String restore, String backup) {
        load.awaitRestore(restore, RestorePhase.COMPLETED);
        var keys = spare().member(0).await("to list keys", api -> api.list(LAST_CHANGE), _ -> true);
        assertThat(keys.getFirst().value()).isEqualTo(Bytes.of(backup));
    }

    private void findsNewerField() {
        assertThat(run(release, page(FIND_NEWER_FIELDS))).isEmpty();
        run(
                release,
                "kubectl patch etcdbackupdestinations.rekindle.dev volume --type=merge -p '{\"spec\": {\"inheritedBackups\": \"Refused\"}}'");
        assertThat(run(release, page(FIND_NEWER_FIELDS))).isEqualTo("EtcdBackupDestination volume\n");
    }

    /** Also changes a field that kubectl still owns, as the next release's image will. */
    private void moveToHelm() {
        run(release, page("## From kustomize to Helm").strip() + " --wait");
        run(release, page("## With Helm").strip() + " --wait --set resources.limits.memory=900Mi");
        assertThat(
                        run(
                                release,
                                "kubectl -n rekindle-system get deployment rekindle-controller -o jsonpath='{..limits.memory}'"))
                .isEqualTo("900Mi");
    }

    /** Asserts the image of the controller and of the volume server. */
    private void assertRuns(String image) {
        run(release, "kubectl -n rekindle-system rollout status deployment --timeout=2m");
        assertThat(client.apps().deployments().inNamespace(SYSTEM).list().getItems())
                .hasSize(2)
                .allSatisfy(one -> assertThat(one.getSpec()
                                .getTemplate()
                                .getSpec()
                                .getContainers()
                                .getFirst()
                                .getImage())
                        .contains(image));
    }

    private void verifyAllBackups(Apps apps) throws IOException {
        Instant end = Instant.now();
        for (String schedule : List.of(UpgradeLoad.BUCKET, UpgradeLoad.VOLUME)) {
            List<String> scheduled = load.scheduledUntil(schedule, end);
            assertThat(scheduled).isNotEmpty();
            expected.addAll(scheduled);
        }
        load.stop();
        List<String> taken = expected.stream()
                .map(name -> requireNonNull(load.awaitCompleted(name).object()).key())
                .toList();
        var valid = new ArrayList<>(verifiedKeys(apps, "verify-bucket"));
        valid.addAll(verifiedKeys(new Apps(client, SYSTEM), "verify-volume"));
        List<String> lost = taken.stream().filter(key -> !valid.contains(key)).toList();
        System.out.printf(
                "backups: %d expected, %d taken, %d verified in the stores, %d lost%n",
                expected.size(), taken.size(), valid.size(), lost.size());
        assertThat(lost).as("backups that are not among %s", valid).isEmpty();
    }

    private static List<String> verifiedKeys(Apps apps, String app) throws IOException {
        apps.create(app, Map.of());
        String log = apps.awaitSuccess(app);
        JsonNode report = new ObjectMapper().readTree(log.substring(log.indexOf('{')));
        assertThat(report.path("sound").asBoolean()).as(log).isTrue();
        return report.path("backups").findValuesAsText("key");
    }

    /** Returns the container IDs of an etcd. They change if a pod is replaced or restarted. */
    private List<String> containers(String app) {
        run(scratch, "kubectl -n " + namespace + " wait --for=condition=Ready pod -l app=" + app);
        return client.pods().inNamespace(namespace).withLabel("app", app).list().getItems().stream()
                .map(pod -> pod.getStatus().getContainerStatuses().getFirst().getContainerID())
                .toList();
    }

    private EtcdPods spare() {
        return new EtcdPods(client, namespace, "spare", Optional.empty());
    }

    private static String page(String heading) {
        return HowTo.page("upgrade").blocks(heading).getFirst();
    }

    private String run(Path folder, String commands) {
        return HowTo.run("cd '%s'; PATH='%s:%s':$PATH\n%s"
                .formatted(
                        folder,
                        scratch.resolve("bin"),
                        TestCache.binary("helm", "helm").getParent(),
                        commands));
    }
}
