package dev.rekindle.cli.snapshot;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import dev.rekindle.cli.CommandLineRun;
import dev.rekindle.testing.ClusterPlan;
import dev.rekindle.testing.Core;
import dev.rekindle.testing.EtcdBuilder;
import dev.rekindle.testing.EtcdCluster;
import dev.rekindle.testing.EtcdProcess;
import dev.rekindle.testing.EtcdVersion;
import dev.rekindle.testing.MemberPlan;
import dev.rekindle.testing.SnapshotShape;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Restores with flags that differ from those of the etcd on this machine. */
class RestoreTargetIT {
    private static final EtcdVersion VERSION = EtcdVersion.V3_6;
    private static final String PAIR = "--initial-cluster=a=http://10.0.0.1:2380,b=http://10.0.0.2:2380";

    @TempDir
    private Path directory = Path.of("");

    private Path data = Path.of("");
    private Path wal = Path.of("");
    private Path snapshot = SnapshotShape.ONE_KEY.of(VERSION).file();
    private Map<String, String> environment = Map.of();

    @BeforeEach
    void name() throws IOException {
        directory = directory.toRealPath();
        data = directory.resolve("lib/etcd/default");
        wal = directory.resolve("fast/wal");
    }

    @Core
    @Test
    void replacesMemberWithSeparateWalOnlyTogetherWithIt() throws IOException {
        try (MemberPlan plan = MemberPlan.loopback("m1")) {
            Files.createDirectories(directory.resolve("fast"));
            try (EtcdProcess etcd = withSeparateWal(plan).start()) {
                etcd.api().put("precious", "yes");
                snapshot = directory.resolve("saved.db");
                etcd.etcdctl().snapshotSave(snapshot);
                etcd.api().delete("precious");

                Path link = Files.createSymbolicLink(directory.resolve("link"), data);
                for (Path named : List.of(data, link, directory.resolve("lib"), data.resolve("member"))) {
                    assertThat(refusal(named).path("reason").asText())
                            .as("%s", named)
                            .isEqualTo("TargetInUse");
                }
                Path walLink = Files.createSymbolicLink(directory.resolve("wal-link"), wal);
                assertThat(refusal(directory.resolve("new"), "--wal-dir=" + walLink)
                                .path("reason")
                                .asText())
                        .isEqualTo("TargetInUse");
                etcd.stop();
            }

            assertThat(advice(data)).contains("--wal-dir");
            assertThat(advice(data, "--wal-dir=" + directory.resolve("mistyped")))
                    .contains("--wal-dir");
            assertThat(advice(data, "--wal-dir=" + directory.resolve("fast"))).contains("--wal-dir " + wal);
            assertThat(directory.resolve("mistyped")).doesNotExist();
            assertThat(data.resolve(".rekindle")).doesNotExist();

            CommandLineRun run = restore(data, identity(plan, plan.initialCluster(), "--wal-dir=" + wal));

            assertThat(run.orFail().err()).doesNotContain("warning");
            assertThat(run.out())
                    .contains("start etcd with --name m1 --data-dir " + data + " --wal-dir " + wal
                            + " --initial-advertise-peer-urls " + plan.peerUrl());
            try (EtcdProcess etcd = withSeparateWal(plan).start()) {
                assertThat(etcd.api().get("precious")).isPresent();
            }
        }
    }

    @Core
    @Test
    void replacesOneOfSeveralMembersOnlyWithInitialCluster() {
        try (ClusterPlan plan = ClusterPlan.loopback(2)) {
            try (EtcdCluster cluster = EtcdCluster.start(
                    VERSION,
                    plan,
                    directory,
                    member -> member.flags("--heartbeat-interval=50", "--election-timeout=500"))) {
                data = cluster.member(1).dataDir();
                cluster.member(1).api().put("key", "value");
                cluster.stop();
            }
            MemberPlan second = plan.members().getLast();

            assertThat(advice(data))
                    .contains("--name " + second.name() + " --initial-advertise-peer-urls " + second.peerUrl())
                    .contains("--initial-cluster " + plan.initialCluster());
            assertThat(warnings(
                            data, identity(second, plan.initialCluster(), "--initial-cluster-token=" + plan.token())))
                    .singleElement()
                    .asString()
                    .contains("new --initial-cluster-token");
            assertThat(warnings(data, identity(second, plan.initialCluster(), "--initial-cluster-token=new")))
                    .isEmpty();
            assertThat(warnings(data, identity(second, second.initialCluster())))
                    .singleElement()
                    .asString()
                    .contains("separate clusters", "--initial-cluster " + plan.initialCluster());
        }
    }

    @Test
    void warnsIfSnapshotHasMoreMembers() {
        snapshot = SnapshotShape.SEVEN_MEMBERS.of(VERSION).file();

        assertThat(restore(data).orFail().err())
                .contains("warning: the snapshot's cluster has 7 members", "--initial-cluster");
    }

    @Test
    void warnsIfMemberGetsAnotherIdentity() {
        restore(data, PAIR, "--name=b", "--initial-advertise-peer-urls=http://10.0.0.2:2380")
                .orFail();

        assertThat(warnings(
                        data,
                        PAIR,
                        "--name=a",
                        "--initial-advertise-peer-urls=http://10.0.0.1:2380",
                        "--initial-cluster-token=new"))
                .singleElement()
                .asString()
                .contains("--name b --initial-advertise-peer-urls http://10.0.0.2:2380");
    }

    @ParameterizedTest
    @ValueSource(strings = {"lib", "lib/etcd", "lib/etcd/default/member", "lib/etcd/default/member/snap"})
    void namesTheDataDirectoryAboveOrBelow(String wrong) {
        restore(data).orFail();

        assertThat(advice(directory.resolve(wrong))).contains("--data-dir " + data);
        assertThat(directory.resolve(wrong).resolve("member")).doesNotExist();
    }

    @Test
    void warnsOfAnotherMemberAboveOrBelow() {
        Path nested = data.resolve("restored");
        assertThat(warnings(data)).isEmpty();

        assertThat(warnings(nested)).singleElement().asString().endsWith("--data-dir " + data);
        assertThat(warnings(data)).singleElement().asString().endsWith("--data-dir " + nested);
    }

    @Test
    void restoresBesideRenamedMember() throws IOException {
        restore(data).orFail();
        Files.move(data.resolve("member"), data.resolve("member.old"));

        assertThat(warnings(data)).isEmpty();
    }

    @Core
    @Test
    void findsWalThatOutlivedItsMember() throws IOException {
        restore(data, "--wal-dir=" + data.resolve("log")).orFail();
        Files.move(data.resolve("member"), directory.resolve("gone"));
        Path other = directory.resolve("other");
        restore(other, "--wal-dir=" + wal).orFail();
        Files.move(other.resolve("member"), other.resolve("member.old"));

        assertThat(advice(data)).contains("--wal-dir " + data.resolve("log"));
        environment = Map.of("ETCD_DATA_DIR", other.toString(), "ETCD_WAL_DIR", wal.toString());
        assertThat(advice(other)).contains("--wal-dir " + wal);
        environment = Map.of();
        assertThat(warnings(other)).singleElement().asString().contains("member.old", "--wal-dir");
    }

    @Test
    void restoresAfterLossOfWalIfDirectoryIsNamed() throws IOException {
        restore(data, "--wal-dir=" + wal).orFail();
        Path newDisk = Files.createDirectory(directory.resolve("new disk"));

        assertThat(warnings(data, "--wal-dir=" + newDisk))
                .singleElement()
                .asString()
                .contains("no WAL in " + newDisk);
        assertThat(advice(data)).endsWith("pass --wal-dir " + data.resolve("member/wal"));
        assertThat(warnings(data, "--wal-dir=" + data.resolve("member/wal"))).hasSize(1);
        assertThat(warnings(data, "--wal-dir=" + newDisk))
                .singleElement()
                .asString()
                .contains("start etcd with --wal-dir " + newDisk);
    }

    @Test
    void warnsOfWalOfAnotherMember() {
        Path log = data.resolve("log");
        restore(data).orFail();
        restore(directory.resolve("other"), "--wal-dir=" + log, "--initial-cluster-token=other")
                .orFail();

        assertThat(warnings(data)).singleElement().asString().endsWith("--wal-dir " + log);
        assertThat(warnings(data, "--wal-dir=" + log))
                .anyMatch(warning -> warning.contains("belongs to none of the members"));
    }

    @Test
    void rejectsWalDirectoryThatLeadsIntoTheMember() throws IOException {
        restore(data).orFail();
        Path link = Files.createSymbolicLink(directory.resolve("link"), data.resolve("member/wal"));

        assertThat(advice(data, "--wal-dir=" + link)).isEqualTo("omit --wal-dir");
    }

    @Test
    void reportsThatLinkToWalIsGone() throws IOException {
        restore(data, "--wal-dir=" + wal).orFail();
        Files.createSymbolicLink(data.resolve("member/wal"), wal);

        assertThat(restore(data).orFail().err()).contains("was a symbolic link to " + wal, "--wal-dir");
    }

    @Test
    void warnsOfVariablesThatEtcdWouldFollow() {
        environment = Map.of(
                "ETCD_NAME", "m7",
                "ETCD_DATA_DIR", directory.resolve("other").toString(),
                "ETCD_WAL_DIR", wal.toString(),
                "ETCD_INITIAL_CLUSTER", "m7=http://10.0.0.7:2380",
                "ETCD_INITIAL_ADVERTISE_PEER_URLS", "http://10.0.0.7:2380",
                "ETCD_CONFIG_FILE", "etcd.yaml");

        assertThat(warnings(data))
                .map(warning -> warning.substring(0, warning.indexOf(' ')))
                .containsExactlyInAnyOrderElementsOf(environment.keySet());

        environment = Map.of("ETCD_NAME", "default", "ETCD_DATA_DIR", data + "/", "ETCD_INITIAL_CLUSTER_TOKEN", "old");
        assertThat(warnings(data, "--initial-cluster-token=new")).isEmpty();
    }

    @Test
    void printsHowToChangeTheOwner() throws IOException {
        assertThat(restore(data, "--wal-dir=" + wal).orFail().out())
                .contains(Files.getOwner(data).getName() + "; if etcd runs as another user: chown -R USER: " + data
                        + " " + wal);
    }

    private EtcdBuilder withSeparateWal(MemberPlan plan) {
        return EtcdProcess.of(VERSION).plan(plan).dataDir(data).flags("--wal-dir=" + wal);
    }

    private static String[] identity(MemberPlan plan, String cluster, String... more) {
        var flags = new ArrayList<>(List.of(more));
        flags.addAll(List.of(
                "--name=" + plan.name(),
                "--initial-advertise-peer-urls=" + plan.advertisedPeerUrls(),
                "--initial-cluster=" + cluster));
        return flags.toArray(String[]::new);
    }

    private List<String> warnings(Path dataDir, String... flags) {
        return run("json", dataDir, flags)
                .orFail()
                .json()
                .required("warnings")
                .valueStream()
                .map(JsonNode::asText)
                .toList();
    }

    private String advice(Path dataDir, String... flags) {
        return refusal(dataDir, flags).path("next").asText();
    }

    private JsonNode refusal(Path dataDir, String... flags) {
        CommandLineRun run = run("json", dataDir, flags);
        assertThat(run.exit()).as("%s", run).isEqualTo(30);
        return run.json().path("error");
    }

    private CommandLineRun restore(Path dataDir, String... flags) {
        return run("text", dataDir, flags);
    }

    private CommandLineRun run(String format, Path dataDir, String... flags) {
        var words = new ArrayList<Object>(List.of(
                "snapshot", "restore", snapshot, "--data-dir", dataDir, "--existing-data=archive", "-o", format));
        words.addAll(List.of(flags));
        return CommandLineRun.with(environment, "", Optional.empty(), words.toArray());
    }
}
