package dev.rekindle.kubectl.operation;

import static dev.rekindle.kubectl.operation.OperationFixture.assertFails;
import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;

import dev.rekindle.api.EtcdAuth;
import dev.rekindle.api.Reason;
import dev.rekindle.api.SecretReference;
import dev.rekindle.api.drill.DrillCheck;
import dev.rekindle.api.drill.EtcdRestoreDrill;
import dev.rekindle.api.restore.EtcdRestore;
import dev.rekindle.api.restore.EtcdRestoreSpec;
import dev.rekindle.api.restore.ExistingData;
import dev.rekindle.api.restore.ForeignCluster;
import dev.rekindle.api.restore.PointInTime;
import dev.rekindle.api.restore.Rollback;
import dev.rekindle.api.schedule.EtcdBackupSchedule;
import dev.rekindle.kubectl.PluginFixture;
import dev.rekindle.testing.Core;
import dev.rekindle.testing.Slow;
import dev.rekindle.testing.kubernetes.ApiServer;
import dev.rekindle.testing.kubernetes.ApiUser;
import dev.rekindle.testing.kubernetes.ForeignKind;
import dev.rekindle.testing.kubernetes.KubernetesApi;
import dev.rekindle.testing.kubernetes.TestNamespace;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

@ApiServer
class RestoreCommandsIT {
    private static final String RESTORER = "restorer";

    private final OperationFixture fixture;
    private final NamespaceClient namespace;
    private final ApiUser administrator;

    RestoreCommandsIT(KubernetesApi api, TestNamespace testNamespace) {
        fixture = new OperationFixture(api, testNamespace);
        namespace = fixture.namespace;
        administrator = api.admin();
    }

    @Core
    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void reportsTheResultOfADrill(boolean passes) {
        fixture.completedBackup("good");
        assertFails(fixture.admin("drill control-plane"), 40, "rekindle drill --from");
        assertFails(fixture.admin("drill sts/etcd --expect-value a=("), 40, "is invalid");
        assertThat(fixture.admin("drill sts/etcd good --dry-run=client").out()).contains("good");
        assertThat(fixture.admin("schedule sts/etcd --drill --dry-run=client").out())
                .contains("drill:");
        var running = fixture.start(RESTORER, "drill sts/etcd --expect-prefix /a=b/=3", "");
        var drill = fixture.await(EtcdRestoreDrill.class, _ -> true);
        assertThat(drill.getSpec().checks()).containsExactly(new DrillCheck(null, null, "/a=b/", 3L));
        String run = "{startTime: '2026-01-01T00:00:00Z', recoveryMilliseconds: 41400, dataAtRiskSeconds: 8, %s}"
                .formatted(passes ? "result: Passed" : "result: Failed, reason: CheckFailed");
        String condition =
                "{type: %s, status: '%s', reason: %s, message: '', lastTransitionTime: '2026-01-01T00:00:00Z'}";
        fixture.setStatus(
                drill,
                "lastRun: " + run
                        + (passes
                                ? ", lastSuccess: " + run + ", conditions: ["
                                        + condition.formatted("Ready", "True", "Completed")
                                : ", conditions: [" + condition.formatted("Ready", "False", "CheckFailed") + ", "
                                        + condition.formatted("Stalled", "True", "CheckFailed"))
                        + "]");
        assertThat(running.join().exit()).isEqualTo(passes ? 0 : 20);
        assertThat(fixture.admin("status -n " + namespace.name()).out())
                .contains(passes ? "back in 41 s, at most 8 s of writes at risk" : "failed (CheckFailed)");
    }

    @Slow
    @Test
    void waitCreatesTheAuthorsPodOnlyIfTheUserAgrees() {
        var admin = fixture.plugin.admin();
        try (var _ = ForeignKind.install(admin, "operator.etcd.io/v1alpha1", "EtcdMember")) {
            fixture.plugin.apply("""
                    apiVersion: operator.etcd.io/v1alpha1
                    kind: EtcdMember
                    metadata: {name: ec-0}
                    ---
                    apiVersion: rekindle.dev/v1alpha1
                    kind: EtcdRestore
                    metadata: {name: theirs}
                    spec:
                      source: {backup: {name: some}}
                      target:
                        etcdCluster:
                          name: ec
                          memberPod: '{"kind": "Pod", "metadata": {"name": "ec-0"}, "spec": {"containers": [{"name": "etcd", "image": "their-image"}]}}'
                    """);
            fixture.setStatus(fixture.await(EtcdRestore.class, _ -> true), "podRequest: {pods: [ec-0]}");
            var pod = admin.pods().inNamespace(namespace.name()).withName("ec-0");
            String wait = "wait restore/theirs --timeout 1s";
            Map<String, String> environment = fixture.plugin.environment(administrator);

            var unasked = fixture.admin(wait);
            assertThat(pod.get()).isNull();
            assertFails(unasked, 10, "their-image", "--create-pods");
            PluginFixture.runWith(environment, "no\n", wait.split(" ", -1));
            assertThat(pod.get()).isNull();

            PluginFixture.runWith(environment, "yes\n", wait.split(" ", -1));
            assertThat(pod.withGracePeriod(0).delete()).hasSize(1);
            fixture.admin(wait + " --create-pods");
            assertThat(pod.get()).isNotNull();

            pod.withGracePeriod(0).delete();
            fixture.admin("cancel theirs --yes --timeout 1s");
            assertThat(pod.get()).isNull();
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "\n", "yes\n"})
    void replacesNothingWithoutTheTypedName(String typed) {
        fixture.completedBackup("good");
        var running = fixture.start(RESTORER, "restore good --into sts/etcd", typed);
        passPreflight();
        assertFails(running.join(), 30, "keys lost 50", "nothing was changed");
        assertThat(namespace.visible(EtcdRestore.class)).isEmpty();
    }

    @Core
    @Test
    void restoresTheBackupThatWasShown() {
        fixture.completedBackup("good");
        fixture.completedBackup("damaged");
        var running = fixture.start(RESTORER, "restore --latest --into sts/etcd", "etcd\n");
        passPreflight();
        EtcdRestoreSpec spec = fixture.finish(
                        EtcdRestore.class, Reason.COMPLETED, "aftermath: {restart: [{what: clients, why: stale}]}")
                .getSpec();

        assertThat(running.join().orFail().out()).contains("good.db", "Restart clients: stale");
        assertThat(spec)
                .extracting("source.backup.name", "existingData", "rollback", "dryRun")
                .containsExactly("good", ExistingData.ARCHIVE, Rollback.AUTOMATIC, false);
    }

    @Test
    void dryRunPinsABackupWithoutResourceByTime() {
        var running =
                fixture.start(RESTORER, "restore --latest --from offsite --into sts/etcd --replace --dry-run", "");
        passPreflight();
        Instant before =
                requireNonNull(requireNonNull(passPreflight().source().latest()).before());
        assertThat(running.join().orFail().err())
                .endsWith(fixture.next("restore --latest --from offsite --into sts/etcd --replace --before " + before));
        assertThat(namespace.visible(EtcdRestore.class)).isEmpty();
    }

    @Test
    void dryRunPinsTheEndToABackupIfNoChangeIsNewer() {
        fixture.completedBackup("good");
        var running = fixture.start(RESTORER, "restore --at end --into sts/etcd --dry-run", "");
        passPreflight();
        assertThat(running.join().orFail().err()).endsWith(fixture.next("restore --into sts/etcd good"));
    }

    @ParameterizedTest
    @ValueSource(strings = {"restore --into", "drill"})
    void takesEverySelector(String command) {
        Map.of("--before 1:02", "before:", "--at 1:02", "time:", "--at-revision 7", "revision: 7")
                .forEach((flag, field) -> assertThat(
                                fixture.admin(command + " sts/etcd --dry-run=client --from offsite " + flag)
                                        .orFail()
                                        .out())
                        .contains(field, "offsite"));
    }

    @Test
    void annotatesAnAcceptedBackup() {
        assertThat(fixture.admin("backup sts/etcd --to offsite --accept --dry-run=client")
                        .orFail()
                        .out())
                .contains("rekindle.dev/accept: \"true\"");
    }

    @Core
    @Test
    void restoresTheEndThatWasShown() {
        String replay = OperationFixture.object("good")
                + ", replay: {base: good.db, baseRevision: 5, revision: 9, timeline: 20261127T030000Z";
        var running = fixture.start(RESTORER, "restore --at end --into sts/etcd", "etcd\n");
        fixture.finish(EtcdRestore.class, Reason.DRY_RUN_CLEAR, replay + "}");
        assertThat(fixture.finish(EtcdRestore.class, Reason.COMPLETED, replay + ", changes: 4, verifiedRevision: 7}")
                        .getSpec()
                        .source()
                        .pointInTime())
                .isEqualTo(new PointInTime(null, "etcd", null, null, null, 9L, "20261127T030000Z"));
        assertThat(running.join().orFail().out())
                .contains("good.db at revision 5; users", "not applied yet", "up to revision 7, but not");
    }

    @Core
    @Test
    void translatesTheFlagsOfAReplay() {
        String restore = "restore --into sts/etcd --dry-run=client ";
        var result = fixture.admin(restore + "--at 2026-12-26T14:03:07+01:00").orFail();
        assertThat(result.out()).contains("pointInTime", "2026-12-26T13:03:07Z");
        assertThat(result.err()).contains("--at is 2026-12-2");
        assertThat(fixture.admin(restore + "v2/Full-0-9-1 --from offsite --replay-increments")
                        .orFail()
                        .out())
                .contains("replayIncrements: true");
        assertFails(fixture.admin(restore + "--at noon"), 40, "is not a time");
        assertFails(fixture.admin(restore + "good --at end"), 40, "exclude");
        assertFails(
                fixture.admin("restore --into control-plane --at 2026-12-26T14:03+01:00"),
                40,
                "node restore --latest --at 2026-12-26T13:03:00Z");
    }

    @Core
    @Test
    void listsWindowLagAndGaps() {
        fixture.plugin.apply(fixture.admin("schedule sts/etcd --continuous --to offsite --dry-run=client")
                .orFail()
                .out());
        fixture.setStatus(namespace.require(EtcdBackupSchedule.class, "etcd"), """
    continuous: {recording: true, lagSeconds: 4, firstRestorableTime: '2026-12-24T14:00:00Z', lastRestorableTime: '2026-12-26T14:03:41Z',
    gaps: [{from: '2026-12-25T01:00:00Z', to: '2026-12-25T01:05:00Z', cause: compacted}]}
    """);
        for (String command : List.of("list sts/etcd", "status -n " + namespace.name())) {
            assertThat(fixture.admin(command).orFail().out())
                    .contains("to 2026-12-26T14:03:41Z, 1 gap; recording, lag 4s", "01:05:00Z: compacted");
            assertThat(fixture.admin(command + " -o json").orFail().out()).contains("lagSeconds");
        }
    }

    @Core
    @Test
    void dryRunShowsEveryObstacle() {
        var running = fixture.start(RESTORER, "restore --dry-run good --into sts/etcd", "");
        fixture.finish(EtcdRestore.class, Reason.NAMESPACE_NOT_ENABLED, """
                phase: Refused, preflight: {clear: false, warnings: [third],
                obstacles: [{reason: NamespaceNotEnabled, message: first}, {reason: OfALaterVersion, where: Pod/a, message: second}]}
                """);
        assertFails(
                running.join(),
                30,
                "NamespaceNotEnabled: first",
                "(Pod/a): second",
                "warning: third",
                "next: kubectl rekindle enable " + namespace.name());
    }

    @Test
    void rollbackIsAFailure() {
        fixture.completedBackup("good");
        var running = fixture.start(RESTORER, "restore good --into sts/etcd --replace --wait", "");
        fixture.finish(EtcdRestore.class, Reason.BOOT_FAILED, "phase: RolledBack");
        assertFails(running.join(), 30, "was rolled back: the report");
    }

    @Test
    void printedResourceReplacesDataOnlyWithTheFlag() {
        fixture.completedBackup("good", new EtcdAccess(null, null, new EtcdAuth(new SecretReference("login"))));
        String command = "restore --latest --of shop/main --into sts/etcd --dry-run=client";
        assertThat(fixture.run(RESTORER, command).orFail().out())
                .contains("login")
                .doesNotContain("Archive");
        fixture.plugin.apply(
                fixture.run(RESTORER, command + " --name copy --replace --no-rollback --allow-foreign --reset-password")
                        .orFail()
                        .out());

        assertThat(namespace.require(EtcdRestore.class, "copy").getSpec())
                .extracting(
                        "source.latest.namespace",
                        "source.latest.cluster",
                        "rollback",
                        "foreignCluster",
                        "target.auth.reset")
                .containsExactly("shop", "main", Rollback.NEVER, ForeignCluster.ALLOW, true);
    }

    @Core
    @Test
    void rejectsContradictoryArguments() {
        Map.of(
                        "good --latest",
                        "either",
                        "good --before x",
                        "only with --latest",
                        "--latest --before yesterday",
                        "not a time",
                        "good --if-empty",
                        "exclude",
                        "schedule/good",
                        "not an EtcdBackup",
                        "good --reset-password",
                        "--auth-secret",
                        "typo",
                        "there is no EtcdBackup 'typo'",
                        "Good?",
                        "not a valid name")
                .forEach((arguments, text) ->
                        assertFails(fixture.run(RESTORER, "restore --into sts/etcd --replace " + arguments), 40, text));
        assertThat(namespace.visible(EtcdRestore.class)).isEmpty();
    }

    @Core
    @Test
    void runningRestoreBlocksDeletionsUntilItIsCancelled() {
        fixture.completedBackup("good");
        assertThat(fixture.admin(
                                "restore good --into sts/etcd --if-empty --name back --wait=false --as admin --as-group system:masters")
                        .orFail()
                        .err()
                        .lines())
                .as("commands keep the connection's flags")
                .hasSize(2)
                .allMatch(line -> line.contains("system:masters"));
        fixture.setStatus(namespace.require(EtcdRestore.class, "back"), "token: abc");
        assertFails(fixture.admin("delete good --yes"), 30, "restore/back still needs backup/good");
        assertFails(fixture.run(RESTORER, "delete restore/back --yes"), 30, fixture.next("cancel restore/back"));
        assertFails(fixture.run(RESTORER, "cancel back"), 30, "does not move the old data back");

        var running = fixture.start(RESTORER, "cancel back --yes", "");
        assertThat(fixture.finish(EtcdRestore.class, Reason.CANCELLED, "phase: Cancelled")
                        .getSpec()
                        .cancel())
                .isTrue();
        running.join().orFail();
        fixture.run(RESTORER, "delete restore/back --yes").orFail();
    }

    private EtcdRestoreSpec passPreflight() {
        EtcdRestoreSpec spec = fixture.finish(
                        EtcdRestore.class,
                        Reason.DRY_RUN_CLEAR,
                        OperationFixture.object("good") + ", preflight: {clear: true, keys: {message: keys lost 50}}")
                .getSpec();
        assertThat(spec.dryRun()).isTrue();
        return spec;
    }
}
