package dev.rekindle.e2e.restore;

import static dev.rekindle.e2e.restore.ClusterRestoreFixture.DEADLINE;
import static dev.rekindle.e2e.restore.ClusterRestoreFixture.KEYS;
import static dev.rekindle.e2e.restore.ClusterRestoreFixture.MEMBERS;

import dev.rekindle.e2e.EtcdPods;
import dev.rekindle.e2e.peer.EtcdCluster;
import dev.rekindle.e2e.peer.EtcdClusterSpec;
import dev.rekindle.e2e.peer.OwnerLayout;
import dev.rekindle.e2e.peer.PeerOperator;
import dev.rekindle.e2e.peer.PeerResources;
import dev.rekindle.e2e.plain.PlainEtcd;
import dev.rekindle.testing.Await;
import dev.rekindle.testing.EtcdMember;
import dev.rekindle.testing.kubernetes.Cluster;
import dev.rekindle.testing.kubernetes.TestNamespace;
import io.fabric8.kubernetes.client.KubernetesClient;
import java.nio.file.Path;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** The first member loses its volume, and gets every key back by the commands of docs/how-to/replace-a-member.md. No cluster here has a bootstrap guard. */
@Cluster
class LostVolumeIT {
    private static final HowTo PAGE = HowTo.page("replace-a-member");
    private static final String VERSION = "v3.6.16";

    private final KubernetesClient client;
    private final String namespace;

    LostVolumeIT(KubernetesClient client, TestNamespace namespace) {
        this.client = client;
        this.namespace = namespace.name();
    }

    @Test
    void replacesMemberOfPlainStatefulSet(@TempDir Path scratch) {
        EtcdPods etcd = PlainEtcd.FLAGS.create(client, namespace, scratch, set -> set);
        etcd.awaitVoters(MEMBERS);
        etcd.write(KEYS);

        loseVolume(etcd, "data-etcd-0");

        replaceMember(etcd, scratch, "## A plain StatefulSet");
    }

    @ParameterizedTest
    @EnumSource
    void replacesMemberOfOperatorCluster(OwnerLayout layout, @TempDir Path scratch) {
        PeerResources.install(client);
        // The commands scale this Deployment. The test's own operator runs before and after them.
        HowTo.run("kubectl -n " + namespace + " create deployment etcd-operator-controller-manager --replicas=0"
                + " --image=gcr.io/etcd-development/etcd:" + VERSION);
        client.resource(EtcdCluster.of(namespace, PlainEtcd.NAME, EtcdClusterSpec.of(MEMBERS, VERSION)))
                .create();
        var etcd = new EtcdPods(client, namespace, PlainEtcd.NAME, Optional.empty());
        try (PeerOperator _ = PeerOperator.start(client, namespace, layout)) {
            etcd.awaitVoters(MEMBERS);
            etcd.write(KEYS);
            // It is the leader. A leader that loses its data is sometimes refilled by its successor.
            etcd.losePod(0);
            etcd.awaitVoters(MEMBERS);
        }

        loseVolume(etcd, "etcd-data-etcd-0");
        // One reconcile, which creates a missing pod. In the next one the operator could already delete the others.
        PeerOperator.start(client, namespace, layout).close();
        replaceMember(
                etcd,
                scratch,
                switch (layout) {
                    case STATEFUL_SET -> "## etcd-operator with a StatefulSet";
                    case BARE_PODS -> "## etcd-operator without a StatefulSet";
                });

        try (PeerOperator operator = PeerOperator.start(client, namespace, layout)) {
            Await.pollSlowly(
                    "the operator to have nothing to do",
                    DEADLINE,
                    () -> operator.lastOutcome().contains("Settled"),
                    () -> "; last seen: " + operator.lastOutcome());
        }
        etcd.awaitVoters(MEMBERS);
    }

    private void loseVolume(EtcdPods etcd, String name) {
        String lost = volumeUid(name);
        client.persistentVolumeClaims().inNamespace(namespace).withName(name).delete();
        etcd.losePod(0);
        Await.pollSlowly(
                "the volume to be gone", DEADLINE, () -> !volumeUid(name).equals(lost));
    }

    /** Runs the commands under this heading. A key that was written meanwhile has to be on all members, too. */
    private void replaceMember(EtcdPods etcd, Path scratch, String heading) {
        Await.pollSlowly("the first pod to crash-loop", DEADLINE, this::crashLoops);
        long revision = etcd.member(1).await("to take a key", api -> api.put("key-later", "value"), any -> true);
        EtcdMember lost =
                etcd.member(1).await("to list members", api -> api.members().listByQuorum(), any -> true).stream()
                        .filter(member -> member.name().equals("etcd-0"))
                        .findFirst()
                        .orElseThrow();
        long begin = System.nanoTime();

        HowTo.run("cd '" + scratch + "'\n"
                + (PAGE.commands("## Check the quorum") + "\n" + PAGE.commands(heading))
                        .replace("team-a", namespace)
                        .replace("etcd-operator-system", namespace)
                        .replace("remove ID", "remove " + Long.toHexString(lost.id()))
                        .replace("=URL", "=" + lost.peerUrls().getFirst()));

        System.out.println(heading + ": " + (System.nanoTime() - begin) / 1_000_000_000 + " s");
        etcd.awaitVoters(MEMBERS);
        etcd.assertAllHave(KEYS + 1, revision, MEMBERS);
    }

    private boolean crashLoops() {
        return Optional.ofNullable(
                        client.pods().inNamespace(namespace).withName("etcd-0").get())
                .stream()
                .flatMap(pod -> pod.getStatus().getContainerStatuses().stream())
                .map(status -> status.getState().getWaiting())
                .anyMatch(waiting -> waiting != null && "CrashLoopBackOff".equals(waiting.getReason()));
    }

    private String volumeUid(String name) {
        return Optional.ofNullable(client.persistentVolumeClaims()
                        .inNamespace(namespace)
                        .withName(name)
                        .get())
                .map(claim -> claim.getMetadata().getUid())
                .orElse("");
    }
}
