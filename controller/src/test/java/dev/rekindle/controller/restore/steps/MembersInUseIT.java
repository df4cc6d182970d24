package dev.rekindle.controller.restore.steps;

import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;

import dev.rekindle.api.backup.SnapshotReport;
import dev.rekindle.api.backup.StoredObjectReport;
import dev.rekindle.api.internal.PodOwner;
import dev.rekindle.api.restore.AftermathReport;
import dev.rekindle.api.restore.EtcdRestore;
import dev.rekindle.api.restore.InjectionWay;
import dev.rekindle.api.restore.PodRole;
import dev.rekindle.api.restore.PreflightReport;
import dev.rekindle.api.restore.RestoredMember;
import dev.rekindle.api.restore.Role;
import dev.rekindle.backup.member.MemberScan;
import dev.rekindle.controller.LocalizeRun;
import dev.rekindle.controller.restore.state.InjectedPod;
import dev.rekindle.controller.restore.state.MemberConnector;
import dev.rekindle.controller.restore.state.RestoreContext;
import dev.rekindle.controller.restore.state.RestoreStatusDraft;
import dev.rekindle.controller.restore.state.RestoreStep.StepResult;
import dev.rekindle.controller.restore.steps.CompleteStep.ClusterHealthCheck;
import dev.rekindle.controller.restore.target.EtcdSettings;
import dev.rekindle.controller.restore.target.ObservedTarget;
import dev.rekindle.controller.restore.target.ObservedTarget.LayoutSource;
import dev.rekindle.controller.restore.target.ObservedTarget.OwnerLayout;
import dev.rekindle.controller.restore.target.ObservedTarget.TargetPresence;
import dev.rekindle.controller.restore.target.Targets.TargetReference;
import dev.rekindle.controller.status.ProblemException;
import dev.rekindle.etcd.ConnectionOptions;
import dev.rekindle.etcd.Endpoint;
import dev.rekindle.etcd.EtcdConnection;
import dev.rekindle.etcd.EtcdException;
import dev.rekindle.testing.Await;
import dev.rekindle.testing.ClusterPlan;
import dev.rekindle.testing.EtcdApi;
import dev.rekindle.testing.EtcdProcess;
import dev.rekindle.testing.EtcdVersion;
import dev.rekindle.testing.MemberPlan;
import dev.rekindle.testing.PreparedSnapshot;
import dev.rekindle.testing.Slow;
import dev.rekindle.testing.SnapshotShape;
import io.fabric8.kubernetes.api.model.ObjectMetaBuilder;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.PodBuilder;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicReference;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Verification passes on idle members, also while clients write and compact, and never blocks large members. */
@Slow
class MembersInUseIT {
    private static final String TOKEN = "fresh";
    private static final long BUMP = 1_000_000;
    private static final Duration SOON = Duration.ofSeconds(30);

    @TempDir
    private Path work;

    private final ClusterPlan plan = ClusterPlan.loopback(3);
    private final Map<String, EtcdProcess> members = new TreeMap<>();

    @AfterEach
    void end() {
        members.values().forEach(EtcdProcess::close);
        plan.close();
    }

    /** Only 3.4 cannot hash its compaction revision. */
    @ParameterizedTest
    @EnumSource(names = "V3_4")
    void verifiesIdleAndBusyMembers(EtcdVersion version) throws Exception {
        verifyIdleAndBusy(version);
    }

    @Tag("soak")
    @ParameterizedTest
    @EnumSource
    void verifiesIdleAndBusyMembersOfEachVersion(EtcdVersion version) throws Exception {
        verifyIdleAndBusy(version);
    }

    private void verifyIdleAndBusy(EtcdVersion version) throws Exception {
        PreparedSnapshot snapshot = SnapshotShape.DELETES_AND_COMPACTIONS.of(version);
        List<Pod> pods = restore(snapshot);
        assertVerified(pods, snapshot);

        EtcdApi api = member("m1").api();
        long restored = api.revision();
        api.compact(api.put("first", "write"));
        var over = new AtomicBoolean();
        try (ExecutorService client = Executors.newVirtualThreadPerTaskExecutor()) {
            var written = client.submit(() -> {
                long revision = restored;
                while (!over.get()) {
                    revision = api.put("busy", "value");
                }
                return revision;
            });
            try {
                assertVerified(pods, snapshot);
            } finally {
                over.set(true);
            }
            assertThat(written.get()).isGreaterThan(restored + 10);
        }

        member("m1").growBeyond(MemberScan.MAX_HASH_KV_BYTES);
        api.put("target", "a-value-to-damage");
        for (EtcdProcess member : members.values()) {
            assertThat(member.api().get("target")).isPresent();
            member.api().maintenance().defragment();
        }
        List<Long> scans = hashKvScans();
        assertVerified(pods, snapshot);
        assertThat(hashKvScans()).as("calls that block large members").isEqualTo(scans);

        member("m3").damage("a-value-to-damage");
        var health = new ClusterHealthCheck(new TheseMembers());
        RestoreContext run = run(pods, snapshot.expected().revision());
        Await.until(
                "the damaged member to be found",
                SOON,
                () -> checkHealth(health, run) instanceof ClusterHealthCheck.ClusterHealth.Diverged(String message)
                        && message.endsWith("m1, m3"));
    }

    private List<Long> hashKvScans() {
        return members.values().stream().map(EtcdProcess::hashKvScans).toList();
    }

    /** Runs both checks that query members, with retries as in the controller. */
    private void assertVerified(List<Pod> pods, PreparedSnapshot snapshot) {
        RestoreContext run = run(pods, snapshot.expected().revision());
        var step = new VerifyMembersStep(new TheseMembers());
        var last = new AtomicReference<Object>();
        Await.until(
                "the members to be proved",
                SOON,
                () -> last.updateAndGet(_ -> runStep(step, run)) instanceof StepResult.Done,
                () -> "; last seen: " + last);
        assertThat(run.status().members())
                .hasSize(3)
                .allMatch(member -> "Proved".equals(member.state()))
                .extracting(RestoredMember::hashKv)
                .doesNotContainNull()
                .containsOnly(run.status().members().getFirst().hashKv());

        var health = new ClusterHealthCheck(new TheseMembers());
        Await.until(
                "the cluster to be whole",
                SOON,
                () -> last.updateAndGet(_ -> checkHealth(health, run))
                        instanceof ClusterHealthCheck.ClusterHealth.Healthy,
                () -> "; last seen: " + last);
    }

    private static StepResult runStep(VerifyMembersStep step, RestoreContext run) {
        try {
            return step.run(run);
        } catch (ProblemException e) {
            throw new AssertionError(e);
        }
    }

    private static ClusterHealthCheck.ClusterHealth checkHealth(ClusterHealthCheck health, RestoreContext run) {
        try {
            return health.members(run) instanceof ClusterHealthCheck.ClusterHealth.Healthy whole
                    ? health.hashes(run, whole)
                    : new ClusterHealthCheck.ClusterHealth.Incomplete("not all are there");
        } catch (ProblemException e) {
            throw new AssertionError(e);
        }
    }

    /** Restores each member with a revision bump as the init container does, starts it, and returns the pods. */
    private List<Pod> restore(PreparedSnapshot snapshot) throws IOException {
        var pods = new ArrayList<Pod>();
        for (MemberPlan member : plan.members()) {
            Stream<MemberPlan> others = plan.members().stream().filter(one -> !one.equals(member));
            var itself =
                    new ClusterPlan(Stream.concat(Stream.of(member), others).toList(), plan.token());
            var localize = new LocalizeRun(Files.createDirectory(work.resolve(member.name())), itself);
            localize.run(Map.of(
                            "url",
                            snapshot.file().toUri().toString(),
                            "bump-revision",
                            String.valueOf(BUMP),
                            "cluster-token",
                            TOKEN))
                    .orFail();
            pods.add(pod(member.name(), localize.terminationMessage()));
            members.put(
                    member.name(),
                    EtcdProcess.of(snapshot.version())
                            .plan(member)
                            .cluster(plan)
                            .dataDir(localize.dataDir())
                            .launch());
        }
        members.values().forEach(EtcdProcess::awaitReady);
        return pods;
    }

    private static Pod pod(String name, String message) {
        return new PodBuilder()
                .withNewMetadata()
                .withName(name)
                .endMetadata()
                .withNewSpec()
                .addNewInitContainer()
                .withName(InjectedPod.LOCALIZE)
                .withArgs("--token=" + TOKEN)
                .endInitContainer()
                .endSpec()
                .withNewStatus()
                .withPodIP("127.0.0.1")
                .addNewInitContainerStatus()
                .withName(InjectedPod.LOCALIZE)
                .withNewState()
                .withNewTerminated()
                .withExitCode(0)
                .withMessage(message)
                .endTerminated()
                .endState()
                .endInitContainerStatus()
                .endStatus()
                .build();
    }

    /** Builds a restore whose init containers have finished. */
    private static RestoreContext run(List<Pod> pods, long revision) {
        List<PodRole> roles = pods.stream()
                .map(pod -> new PodRole(pod.getMetadata().getName(), Role.MEMBER))
                .toList();
        var restore = new EtcdRestore();
        restore.setMetadata(
                new ObjectMetaBuilder().withName("back").withNamespace("here").build());
        RestoreStatusDraft draft = RestoreStatusDraft.of(restore, Clock.systemUTC());
        draft.status().preflight(new PreflightReport(null, true, List.of(), List.of(), roles, InjectionWay.ADMISSION));
        draft.pin(
                new StoredObjectReport("d", "some.db", null, 1024, "unknown", null, null, null, null),
                new SnapshotReport(
                        1024, "unknown", revision, null, null, null, 0, null, null, null, null, false, List.of()),
                TOKEN);
        draft.status()
                .aftermath(new AftermathReport(null, null, null, null, null, BUMP, false, List.of(), null, List.of()));
        restore.setStatus(draft.build());
        return new RestoreContext(restore, target(pods, roles), draft);
    }

    private static ObservedTarget target(List<Pod> pods, List<PodRole> roles) {
        return new ObservedTarget(
                new TargetReference("apps/v1", "StatefulSet", "here", "etcd"),
                Optional.of("uid"),
                OwnerLayout.PLAIN_STATEFUL_SET,
                LayoutSource.OBSERVED,
                TargetPresence.IN_PLACE,
                new PodOwner("StatefulSet", "etcd", "uid"),
                Optional.empty(),
                "etcd",
                pods.size(),
                roles.stream().map(PodRole::pod).toList(),
                roles,
                pods.getFirst(),
                pods,
                List.of(),
                EtcdSettings.UNKNOWN,
                Optional.empty(),
                Optional.empty(),
                List.of());
    }

    private EtcdProcess member(String name) {
        return requireNonNull(members.get(name));
    }

    /** Maps each pod to the member of the same name. */
    private final class TheseMembers implements MemberConnector {
        @Override
        public <T> T call(EtcdRestore restore, ObservedTarget target, Pod pod, MemberCall<T> question)
                throws EtcdException {
            String url = member(pod.getMetadata().getName()).clientUrl();
            try (EtcdConnection connection =
                    EtcdConnection.open(Endpoint.parse(url, Endpoint.Scheme.HTTP), ConnectionOptions.DEFAULTS)) {
                return question.call(connection);
            }
        }
    }
}
