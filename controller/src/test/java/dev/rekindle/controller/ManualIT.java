package dev.rekindle.controller;

import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;

import dev.rekindle.api.backup.BackupAttempt;
import dev.rekindle.api.backup.EtcdBackup;
import dev.rekindle.api.schedule.EtcdBackupSchedule;
import dev.rekindle.controller.SimulatedStatefulSet.Owner;
import dev.rekindle.testing.Core;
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
import io.fabric8.kubernetes.api.model.ConfigMap;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;

/** Runs commands from the backup and restore guides, and from status messages, as users paste them. */
@ApiServer
@Slow
class ManualIT {
    private static final Path PAGES = Path.of("..", "docs", "how-to");
    private static final Pattern WAIT = Pattern.compile("(?s)kubectl [^\\n]* wait .*?--timeout=0");
    private static final Pattern ENABLE_COMMAND = Pattern.compile("kubectl apply -n \\S+ -k config/namespace");
    private static final String SOURCE = "{statefulSet: {name: etcd}}";

    @Core
    @Test
    void messageContainsCommandThatEnablesNamespace(
            KubernetesApi api, TestNamespace namespace, @ObjectStore(StoreServer.MINIO) S3Bucket bucket) {
        try (var installation = Installation.of(api, namespace);
                var _ = RunningController.start(installation.controller(), Installation.SYSTEM)) {
            String store = installation.store(bucket);
            installation.disable();
            installation.backup(
                    "early", "source: " + SOURCE + "\ndestination: {name: " + store + "}\nmaxAttempts: 10\n");
            schedule(installation, store);

            String refused = requireNonNull(new Workflows(installation)
                    .dryRun("back", "source: {backup: {name: early}}\ntarget: " + SOURCE + "\n")
                    .getStatus()
                    .message());
            String waits = installation
                    .await(
                            EtcdBackupSchedule.class,
                            "hourly",
                            "refused",
                            schedule -> reason(schedule).equals("BackupRefused"))
                    .getStatus()
                    .message();
            EtcdBackup retried = installation.await(
                    EtcdBackup.class, "early", "refused", one -> lastReason(one).equals("NamespaceNotEnabled"));
            assertThat(List.of(
                            refused,
                            requireNonNull(waits),
                            requireNonNull(retried.getStatus().message())))
                    .allSatisfy(message -> assertThat(
                                    ENABLE_COMMAND.matcher(message).results())
                            .hasSize(1))
                    .noneSatisfy(message -> assertThat(message).contains("config/rbac"));

            installation
                    .shell(ENABLE_COMMAND
                            .matcher(refused)
                            .results()
                            .findFirst()
                            .orElseThrow()
                            .group())
                    .orFail();

            installation.await(
                    EtcdBackup.class, "early", "let in", one -> lastReason(one).equals("SourceUnreachable"));
            installation.await(
                    EtcdBackupSchedule.class,
                    "hourly",
                    "going on",
                    schedule -> schedule.getStatus().lastRun() != null);
        }
    }

    @Test
    void waitCommandSucceedsOnlyAfterSuccess(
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
            installation.backup("good", "source: " + SOURCE + "\ndestination: {name: " + store + "}\n");
            installation.backup("bad", "source: " + SOURCE + "\ndestination: {name: nowhere}\n");
            String waitForBackup = waitCommand("back-up.md", "## Take a backup", "before-the-accident");
            assertThat(exit(installation, waitForBackup, "good")).isZero();
            assertThat(exit(installation, waitForBackup, "bad")).isNotZero();

            installation.restore("good", Workflows.inPlace("{backup: {name: good}}", set, "") + "dryRun: true\n");
            installation.restore("bad", Workflows.inPlace("{backup: {name: bad}}", set, "") + "dryRun: true\n");
            String waitForRestore = waitCommand("restore.md", "## Restore a backup", "after-the-accident");
            assertThat(exit(installation, waitForRestore, "good")).isZero();
            assertThat(exit(installation, waitForRestore, "bad")).isNotZero();

            removesAScheduleWithItsBackups(installation, bucket, store);
        }
    }

    @Test
    void backupManagerSeesOnlyDestinationsOfOwnNamespace(
            KubernetesApi api, TestNamespace namespace, @ObjectStore(StoreServer.MINIO) S3Bucket bucket) {
        try (var installation = Installation.of(api, namespace)) {
            String working = installation.store(bucket);
            String broken = installation.store(new S3Bucket(bucket.server(), "no-such-bucket"));
            String others = installation.store(bucket);
            installation.kubectl(
                    "patch",
                    "ebd",
                    others,
                    "--type=merge",
                    "-p",
                    "{\"spec\": {\"namespaces\": {\"from\": \"Names\", \"names\": [\"other\"]}}}");
            installation.kubectl(
                    "-n",
                    namespace.name(),
                    "create",
                    "rolebinding",
                    "anna",
                    "--clusterrole=rekindle-backup-manager",
                    "--user=anna");
            try (var _ = RunningController.start(installation.controller(), Installation.SYSTEM)) {
                installation.await(
                        ConfigMap.class,
                        "rekindle-destinations",
                        "complete",
                        list -> list.getData().equals(Map.of(working, "Ready", broken, "NotReady")));
            }

            assertThat(installation
                            .shell("kubectl --as=anna -n " + namespace.name()
                                    + " get configmap rekindle-destinations -o yaml")
                            .orFail()
                            .out())
                    .contains(working + ": Ready");
            assertThat(installation.shell("kubectl --as=anna get ebd").err()).contains("forbidden");
        }
    }

    private static void removesAScheduleWithItsBackups(Installation installation, S3Bucket bucket, String store)
            throws IOException {
        List<String> others = bucket.server().requests().keys(bucket.name());
        new Workflows(installation).takesBySchedule("hourly", SOURCE, store);
        assertThat(bucket.server().requests().keys(bucket.name())).hasSizeGreaterThan(others.size());

        installation
                .shell(commands("back-up.md", "### Remove a schedule and its backups")
                        .replace("team-a", installation.namespace()))
                .orFail();

        assertThat(installation.find(EtcdBackupSchedule.class, "hourly")).isEmpty();
        assertThat(installation
                        .admin()
                        .resources(EtcdBackup.class)
                        .inNamespace(installation.namespace())
                        .list()
                        .getItems())
                .extracting(backup -> backup.getMetadata().getName())
                .containsExactlyInAnyOrder("good", "bad");
        assertThat(bucket.server().requests().keys(bucket.name())).containsExactlyInAnyOrderElementsOf(others);
    }

    private static void schedule(Installation installation, String store) {
        installation.apply("""
                apiVersion: rekindle.dev/v1alpha1
                kind: EtcdBackupSchedule
                metadata: {name: hourly, namespace: %s}
                spec: {schedule: "@yearly", immediate: true, template: {source: %s, destination: {name: %s}}}
                """.formatted(installation.namespace(), SOURCE, store));
    }

    private static String reason(EtcdBackupSchedule schedule) {
        return schedule.getStatus() == null
                ? ""
                : schedule.getStatus().conditions().getFirst().reason();
    }

    private static String lastReason(EtcdBackup backup) {
        return Optional.ofNullable(backup.getStatus())
                .filter(status -> !status.attempts().isEmpty())
                .map(status -> status.attempts().getLast())
                .map(BackupAttempt::reason)
                .orElse("");
    }

    private static int exit(Installation installation, String waitCommand, String name) {
        return installation
                .shell(waitCommand.replace("team-a", installation.namespace()).replace("NAME", name))
                .exit();
    }

    /** Returns the wait command under a heading, with the resource's name replaced by NAME. */
    private static String waitCommand(String page, String heading, String name) throws IOException {
        return WAIT.matcher(commands(page, heading))
                .results()
                .map(MatchResult::group)
                .findFirst()
                .orElseThrow()
                .replace(name, "NAME");
    }

    /** Returns the first code block under a heading. */
    private static String commands(String page, String heading) throws IOException {
        return Files.readString(PAGES.resolve(page))
                .split("\n" + heading + "\n", 2)[1]
                .split("```\n", 3)[1];
    }
}
