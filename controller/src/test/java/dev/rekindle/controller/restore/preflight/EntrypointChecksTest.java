package dev.rekindle.controller.restore.preflight;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rekindle.controller.restore.target.ObservedTarget;
import dev.rekindle.controller.restore.target.Targets;
import dev.rekindle.controller.status.ProblemException;
import dev.rekindle.etcd.EtcdMember;
import dev.rekindle.etcd.MemberList;
import io.fabric8.kubernetes.api.model.apps.StatefulSet;
import io.fabric8.kubernetes.client.utils.Serialization;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** What a preflight makes of the images, scripts and hooks of other people's charts. */
class EntrypointChecksTest {
    private static final String BITNAMI = "image: docker.io/bitnami/etcd:3.5.17, ";
    private static final String CLUSTER =
            "etcd-0=http://etcd-0.peers:2380,etcd-1=http://etcd-1.peers:2380,etcd-2=http://etcd-2.peers:2380";
    private static final String FROM_ENV =
            "env: [{name: ETCD_DATA_DIR, value: /bitnami/etcd/data}, {name: ETCD_INITIAL_CLUSTER, value: '" + CLUSTER
                    + "'}%s]";
    private static final String HOOK =
            ", lifecycle: {preStop: {exec: {command: [/opt/bitnami/scripts/etcd/prestop.sh]}}}";
    private static final String STATE_FILES = "--state-files=member_id,new_member_envs,../member_removal.log";

    private final PreflightFindings findings = new PreflightFindings();

    @Test
    void refusesTheChartsOwnDisasterRecovery() {
        String recovery = FROM_ENV.formatted(", {name: ETCD_DISASTER_RECOVERY, value: '%s'}");

        assertThat(obstacles(BITNAMI + recovery.formatted("yes"))).contains("disasterRecovery.enabled=false");
        assertThat(obstacles(BITNAMI + recovery.formatted("no"))).isEmpty();
        assertThat(obstacles("image: mirror/kv:1, " + recovery.formatted("yes'}, {name: BITNAMI_DEBUG, value: 'false")))
                .contains("disasterRecovery");
    }

    @Test
    void refusesAHookThatRemovesMembers() {
        assertThat(obstacles(BITNAMI + FROM_ENV.formatted("") + HOOK))
                .contains("removeMemberOnContainerTermination=false");
        assertThat(obstacles("image: milvusdb/etcd:3.5.16-r1, " + FROM_ENV.formatted("") + HOOK))
                .isEmpty();
        assertThat(obstacles("image: own/etcd, " + FROM_ENV.formatted("")
                        + ", lifecycle: {preStop: {exec: {command: [sh, -c, etcdctl member remove 1]}}}"))
                .contains("remove lifecycle.preStop");
    }

    /** Without a quorum the hook can remove nothing, and no rollout could take it away. */
    @Test
    void acceptsTheChartsHookIfEtcdIsDown() throws ProblemException {
        new EntrypointChecks(target(BITNAMI + FROM_ENV.formatted("") + HOOK), findings).run(() -> false);

        assertThat(findings.joinedMessages()).isEmpty();
    }

    @Test
    void refusesADataDirectoryThatIsHiddenOrOnNoVolume() {
        assertThat(obstacles("image: own/launcher, command: [/launcher, run]")).contains("target.settings.dataDir");
        assertThat(obstacles("image: own/etcd, command: [sh, -c, 'exec etcd --data-dir=/tmp/data']"))
                .contains("is not on a volume");
    }

    @Test
    void needsNoOptionsForAPlainEtcd() throws ProblemException {
        assertThat(options("image: quay.io/coreos/etcd:v3.6.4, " + FROM_ENV.formatted(""), Optional.empty()))
                .isEmpty();
        assertThat(options(BITNAMI + "command: [etcd], " + FROM_ENV.formatted(""), Optional.empty()))
                .isEmpty();
    }

    @Test
    void guardsAgainstTheScriptOfAnImage() throws ProblemException {
        assertThat(options(BITNAMI + FROM_ENV.formatted(""), Optional.empty()))
                .containsExactly("--archive-place=beside", STATE_FILES);
        assertThat(options(BITNAMI + "env: [{name: ETCD_INITIAL_CLUSTER, value: '" + CLUSTER + "'}]", Optional.empty()))
                .containsExactly(
                        "--etcd-data-dir=/bitnami/etcd/data",
                        "--members=" + CLUSTER,
                        "--archive-place=beside",
                        STATE_FILES);
        assertThat(options(BITNAMI + "env: [{name: ETCD_DATA_DIR, value: /bitnami/etcd/}]", Optional.empty()))
                .containsExactly("--state-files=member_id,new_member_envs");
    }

    @Test
    void takesPeerUrlsFromTheRunningEtcdOrAsksForThem() throws ProblemException {
        String script =
                "image: own/etcd, command: [sh, -c, 'exec etcd --data-dir=/bitnami/etcd --initial-cluster=$(peers)']";
        List<EtcdMember> members = Stream.of(2, 0, 1)
                .map(i -> new EtcdMember(
                        i, "node" + i, List.of("http://etcd-" + i + ".peers:2380"), List.of(), EtcdMember.Role.VOTER))
                .toList();

        assertThat(options(script, Optional.of(new MemberList(1, members))))
                .containsExactly("--etcd-data-dir=/bitnami/etcd", "--members=" + CLUSTER);
        assertThat(findings.joinedMessages()).isEmpty();
        options(script, Optional.of(new MemberList(1, members.subList(0, 2))));
        assertThat(findings.joinedMessages()).contains("target.settings.peerURL");
    }

    private List<String> options(String container, Optional<MemberList> running) throws ProblemException {
        return new InitContainerOptions(target(container), findings).choose(() -> running);
    }

    private static String obstacles(String container) {
        return WorkloadPreflight.obstacles(set(container), "etcd").orElse("");
    }

    private static ObservedTarget target(String container) throws ProblemException {
        return Targets.declared(set(container), "etcd");
    }

    private static StatefulSet set(String container) {
        return Serialization.unmarshal("""
                apiVersion: apps/v1
                kind: StatefulSet
                metadata: {name: etcd, namespace: team-a, uid: u}
                spec:
                  replicas: 3
                  template:
                    metadata: {labels: {app: etcd}}
                    spec:
                      containers: [{name: etcd, volumeMounts: [{name: data, mountPath: /bitnami/etcd}], %s}]
                  volumeClaimTemplates: [{metadata: {name: data}}]
                """.formatted(container), StatefulSet.class);
    }
}
