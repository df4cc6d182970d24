package dev.rekindle.kubectl.operation;

import static dev.rekindle.kubectl.operation.OperationFixture.assertFails;
import static org.assertj.core.api.Assertions.assertThat;

import dev.rekindle.api.Reason;
import dev.rekindle.api.backup.DeletionPolicy;
import dev.rekindle.api.backup.EtcdBackup;
import dev.rekindle.api.schedule.EtcdBackupSchedule;
import dev.rekindle.api.schedule.EtcdBackupScheduleSpec;
import dev.rekindle.common.names.MetadataKeys;
import dev.rekindle.testing.CommandResult;
import dev.rekindle.testing.Core;
import dev.rekindle.testing.kubernetes.ApiServer;
import dev.rekindle.testing.kubernetes.KubernetesApi;
import dev.rekindle.testing.kubernetes.TestNamespace;
import io.fabric8.kubernetes.api.model.rbac.RoleBinding;
import io.fabric8.kubernetes.client.Config;
import io.fabric8.kubernetes.client.ConfigBuilder;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientBuilder;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;

@ApiServer
class BackupCommandsIT {
    private static final String CREATOR = "backup-creator";
    private static final String MANAGER = "backup-manager";

    private final OperationFixture fixture;
    private final NamespaceClient namespace;

    BackupCommandsIT(KubernetesApi api, TestNamespace testNamespace) {
        fixture = new OperationFixture(api, testNamespace);
        namespace = fixture.namespace;
    }

    @Test
    void backsUpToTheOnlyDestinationAndWaits() {
        var running = fixture.start(CREATOR, "backup etcdcluster/prod --name first --wait -o json", "");
        fixture.finish(EtcdBackup.class, Reason.COMPLETED, "phase: Completed");
        CommandResult result = running.join().orFail();

        assertThat(fixture.parse(result.out()).at("/spec/destination/name").asText())
                .isEqualTo("offsite");
        assertThat(fixture.parse(result.out()).at("/status/phase").asText()).isEqualTo("Completed");
        assertThat(result.err()).endsWith(fixture.next("restore first --into etcdcluster/prod --dry-run"));
        assertFails(fixture.run(CREATOR, "backup sts/etcd --name first"), 40, "already exists");
    }

    @Test
    void asksForADestinationIfThereAreSeveralOrNone() {
        fixture.offer("a: Ready, b: Ready");
        assertFails(
                fixture.run(CREATOR, "backup sts/etcd --wait --dry-run -n " + namespace.name()),
                40,
                "a, b",
                fixture.next("backup sts/etcd --wait --dry-run=server --to a"));
        fixture.offer("");
        assertFails(fixture.run(CREATOR, "backup sts/etcd"), 30, fixture.next("destinations"));
    }

    @Test
    void dryRunsPrintAValidResourceAndCreateNothing() {
        String etcd = "sts/" + "a".repeat(41) + ".long-name";
        fixture.run(CREATOR, "backup --dry-run " + etcd).orFail();
        assertFails(fixture.run(CREATOR, "backup sts/etcd --dry-run --time-limit 1s"), 40, "from 1m to 24h");
        String yaml =
                fixture.run(CREATOR, "backup --dry-run=client " + etcd).orFail().out();
        assertThat(namespace.visible(EtcdBackup.class)).isEmpty();

        fixture.plugin.apply(yaml);
        assertThat(namespace.visible(EtcdBackup.class)).hasSize(1);
    }

    @Test
    void timeoutLeavesTheBackupAndWaitResumes() {
        assertFails(
                fixture.run(CREATOR, "backup sts/etcd --name slow --wait --timeout 1ms"),
                10,
                "no controller has reacted",
                "get pods -n rekindle-system");
        fixture.setStatus(namespace.require(EtcdBackup.class, "slow"), "message: streaming, progress: {percent: 27}");
        assertFails(
                fixture.run(CREATOR, "wait backup/slow --timeout 1ms"),
                10,
                "27%: streaming",
                fixture.next("wait backup/slow"));
    }

    @Test
    void waitingOutlastsAnUnreachableServerButNotADeletion() throws IOException, InterruptedException {
        fixture.completedBackup("old");
        EtcdBackup backup = namespace.require(EtcdBackup.class, "old");
        var failures = new AtomicInteger();
        var listener = new ResourceFollower.Listener() {
            @Override
            public void onState(OperationState state, Duration elapsed) {
                namespace.discard(backup);
                fixture.completedBackup("old");
            }

            @Override
            public void onUnreachable(Duration elapsed) {
                failures.incrementAndGet();
            }
        };
        try (var silent = new ServerSocket(0, 10, InetAddress.ofLiteral("127.0.0.1"));
                KubernetesClient client = new KubernetesClientBuilder()
                        .withConfig(new ConfigBuilder(Config.empty())
                                .withMasterUrl("http://127.0.0.1:" + silent.getLocalPort())
                                .withRequestTimeout(50)
                                .withRequestRetryBackoffLimit(0)
                                .build())
                        .build()) {
            assertThat(new ResourceFollower(client, listener, false).await(backup, _ -> false, Duration.ofMillis(100)))
                    .contains(backup);
        }
        assertThat(failures).hasPositiveValue();
        assertThat(new ResourceFollower(namespace.client(), listener, false)
                        .await(backup, _ -> false, Duration.ofMinutes(1)))
                .isEmpty();
    }

    @Core
    @Test
    void failureSuggestsTheMissingFlag() {
        var running = fixture.start(CREATOR, "backup sts/etcd --name taken --wait", "");
        fixture.finish(EtcdBackup.class, Reason.SOURCE_NOT_PERMITTED, "phase: Failed");
        assertFails(running.join(), 10, "failed: the report", "backup sts/etcd --wait --auth-secret SECRET");
    }

    @Test
    void reusesSettingsOfTheSameEtcdOnly() {
        fixture.plugin.apply(fixture.run(
                        MANAGER,
                        "schedule sts/etcd --to far --auth-secret login --tls-secret certs --container main --dry-run=client")
                .orFail()
                .out());

        assertThat(fixture.run(MANAGER, "backup sts/etcd --tls-secret newer --dry-run=client")
                        .out())
                .contains("far", "login", "newer", "main")
                .doesNotContain("certs");
        assertThat(fixture.run(MANAGER, "backup etcdcluster/etcd --dry-run=client")
                        .out())
                .contains("offsite")
                .doesNotContain("login");
        assertThat(fixture.run(MANAGER, "backup sts/etcd --no-reuse --dry-run=client")
                        .out())
                .contains("offsite")
                .doesNotContain("login");
    }

    @Core
    @Test
    void enableAppliesWhatTheManifestsHave() {
        String enable = "enable " + namespace.name();
        assertFails(fixture.admin("backup etcdcluster/prod"), 40, "there is no etcdcluster/prod");
        fixture.plugin.apply(
                "apiVersion: operator.etcd.io/v1alpha1\nkind: EtcdCluster\nmetadata: {name: prod}\nspec: {size: 1, version: v3.6.0}");
        fixture.admin(enable + " --dry-run").orFail();
        assertFails(fixture.admin("backup etcdcluster/prod"), 30, "next: kubectl rekindle " + enable);
        assertFails(fixture.admin("enable no-such-namespace"), 40, "there is no namespace");

        fixture.admin(enable + " --backups-only").orFail();
        assertThat(NamespaceEnabling.labels(namespace)).doesNotContainKey("rekindle.dev/restore");
        fixture.admin(enable).orFail();

        assertThat(NamespaceEnabling.labels(namespace)).containsEntry("rekindle.dev/restore", "enabled");
        assertThat(namespace.require(RoleBinding.class, "rekindle-controller"))
                .usingRecursiveComparison()
                .ignoringFields("metadata")
                .isEqualTo(namespace
                        .client()
                        .rbac()
                        .roleBindings()
                        .load("../config/namespace/role-binding.yaml")
                        .item());
        assertFails(fixture.admin("backup etcdcluster/prod --to typo"), 40, "destination 'typo' does not exist");
    }

    @Core
    @Test
    void scheduleChangesOnlyWhatIsNamed() {
        schedule("--cron @daily --keep-daily 14 --keep-last 2 --copy-to far --suspend", Reason.SUSPENDED)
                .orFail();
        EtcdBackupScheduleSpec before = scheduleSpec();
        assertThat(before.suspend()).isTrue();
        fixture.run(MANAGER, "schedule sts/etcd --keep-all --dry-run").orFail();
        assertThat(fixture.run(MANAGER, "schedule sts/etcd").orFail().out()).contains("unchanged");
        assertThat(scheduleSpec()).isEqualTo(before);

        assertThat(schedule("--keep-weekly 8 --keep-last 0 --suspend=false", Reason.SCHEDULED)
                        .orFail()
                        .out())
                .contains("Keeps:  14 daily, 8 weekly, and");
        assertThat(scheduleSpec().suspend()).isFalse();
        assertThat(scheduleSpec())
                .usingRecursiveComparison()
                .ignoringFields("retention", "suspend")
                .isEqualTo(before);
    }

    @Test
    void invalidScheduleIsUndone() {
        assertFails(schedule("--time-zone Mars", Reason.SCHEDULE_INVALID), 40, "undone");
        assertThat(schedule("--keep-all", Reason.SCHEDULED).orFail().out()).contains("created", "all backups");
        assertFails(schedule("--time-zone Mars", Reason.SCHEDULE_INVALID), 40, "undone");
        assertThat(scheduleSpec().timeZone()).isEqualTo("UTC");
        assertFails(fixture.run(MANAGER, "schedule sts/other --name etcd"), 40, "already exists");
    }

    @Core
    @Test
    void deleteNeedsConsentAndKnownNames() {
        fixture.completedBackup("old");
        assertFails(
                fixture.run(MANAGER, "delete old"), 30, "old.db is kept in offsite", fixture.next("delete old --yes"));
        assertFails(
                fixture.start(MANAGER, "delete old --snapshot delete", "no\n").join(), 30, "DELETED for good");
        assertFails(fixture.run(MANAGER, "delete old typo --yes"), 40, "no EtcdBackup 'typo'");
        fixture.run(MANAGER, "delete --dry-run old --snapshot delete --yes").orFail();
        assertThat(namespace.require(EtcdBackup.class, "old").getSpec().deletionPolicy())
                .isEqualTo(DeletionPolicy.RETAIN);

        fixture.start(MANAGER, "delete backup old", "yes\n").join().orFail();
        assertThat(namespace.visible(EtcdBackup.class)).isEmpty();
    }

    @Test
    void backupStaysUntilTheControllerHasDeletedItsSnapshot() {
        fixture.completedBackup("old");
        assertFails(fixture.run(MANAGER, "delete old --snapshot delete -y --timeout 1ms"), 10, "still being deleted");
        EtcdBackup backup = namespace.require(EtcdBackup.class, "old");
        assertThat(backup.getSpec().deletionPolicy()).isEqualTo(DeletionPolicy.DELETE);
        namespace.patch(backup, Map.of("metadata", Map.of("finalizers", List.of())));
        assertThat(namespace.visible(EtcdBackup.class)).isEmpty();
    }

    @Core
    @Test
    void keepingTheSnapshotOverridesThePolicyDelete() {
        fixture.completedBackup("old");
        namespace.patch(
                namespace.require(EtcdBackup.class, "old"),
                Map.of(
                        "metadata",
                        Map.of("finalizers", List.of(MetadataKeys.BACKUP_FINALIZER)),
                        "spec",
                        Map.of("deletionPolicy", DeletionPolicy.DELETE)));

        CommandResult result = fixture.run(MANAGER, "delete old --snapshot keep -y --timeout 1ms");
        EtcdBackup backup = namespace.require(EtcdBackup.class, "old");
        namespace.patch(backup, Map.of("metadata", Map.of("finalizers", List.of())));

        assertFails(result, 10, "still being deleted");
        assertThat(backup.getSpec().deletionPolicy()).isEqualTo(DeletionPolicy.RETAIN);
    }

    private CommandResult schedule(String flags, Reason verdict) {
        var running = fixture.start(MANAGER, "schedule sts/etcd --timeout 0 " + flags, "");
        fixture.finish(EtcdBackupSchedule.class, verdict, "completed: 0");
        return running.join();
    }

    private EtcdBackupScheduleSpec scheduleSpec() {
        return namespace.require(EtcdBackupSchedule.class, "etcd").getSpec();
    }
}
