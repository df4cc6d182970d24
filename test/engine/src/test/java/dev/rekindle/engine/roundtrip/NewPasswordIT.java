package dev.rekindle.engine.roundtrip;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.rekindle.engine.LocalizeCall;
import dev.rekindle.engine.LocalizeCall.NativeAccess;
import dev.rekindle.testing.ClusterPlan;
import dev.rekindle.testing.CommandResult;
import dev.rekindle.testing.EtcdApi;
import dev.rekindle.testing.EtcdApiException;
import dev.rekindle.testing.EtcdCluster;
import dev.rekindle.testing.EtcdProcess;
import dev.rekindle.testing.EtcdVersion;
import dev.rekindle.testing.MemberPlan;
import dev.rekindle.testing.Slow;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Tests resetting root's password from the ticket, without changing other users. */
@Slow
class NewPasswordIT {
    private static final String OLD = "the old password";
    private static final String NEW = "the new password";
    /** The crypt(3) hash of {@link #NEW}. */
    private static final String HASH = "$2a$04$abcdefghijklmnopqrstuuUPO2FeC5J5MFtuQt0HJoNsN7Vs8OLxq";

    @TempDir
    private Path work;

    @ParameterizedTest
    @EnumSource(names = {"V3_4", "V3_6", "V3_7"})
    void resetsOnlyRootPasswordOnEveryMember(EtcdVersion version) throws Exception {
        Path snapshot = work.resolve("snapshot.db");
        String users;
        try (var etcd = EtcdProcess.of(version).start()) {
            EtcdApi api = etcd.api();
            api.put("/app/key", "value");
            api.auth().addRole("app");
            api.auth().grantPrefix("app", "/app/");
            api.auth().addUser("app", "the password of app");
            api.auth().grantRole("app", "app");
            api.auth().enable(OLD);
            users = users(etcd, OLD);
            etcd.etcdctl().user("root", OLD).snapshotSave(snapshot);
        }

        ClusterPlan plan = ClusterPlan.loopback(3);
        for (MemberPlan member : plan.members()) {
            CommandResult restored = restore(snapshot, plan, member, "root").orFail();
            assertThat(restored.out() + restored.err() + Files.readString(work.resolve("termination")))
                    .contains("user root has the new password")
                    .doesNotContain(HASH.substring(7));
        }

        assertThat(plan.members())
                .allSatisfy(member -> assertThat(Files.mismatch(
                                database(member), database(plan.members().getFirst())))
                        .isEqualTo(-1));
        try (EtcdCluster cluster = EtcdCluster.start(version, plan, work.resolve("members"), etcd -> etcd)) {
            for (EtcdProcess etcd : cluster.members()) {
                EtcdApi api = etcd.api();
                assertThatThrownBy(() -> api.get("/app/key")).isInstanceOf(EtcdApiException.class);
                assertThatThrownBy(() -> api.auth().login("root", OLD)).isInstanceOf(EtcdApiException.class);
                api.auth().login("app", "the password of app");
                assertThat(api.get("/app/key")).isPresent();
                assertThatThrownBy(() -> api.put("/other/key", "value")).isInstanceOf(EtcdApiException.class);
                api.auth().login("root", NEW);
                api.put("/other/key", "value");
                assertThat(users(etcd, NEW)).isEqualTo(users);
            }
            long revision = cluster.member(0).api().revision();
            assertThat(cluster.members().stream()
                            .map(etcd -> etcd.etcdctl().user("root", NEW).hashKv(revision))
                            .distinct())
                    .hasSize(1);
        }
    }

    @ParameterizedTest
    @EnumSource(names = "V3_6")
    void rejectsUnknownUserAndWritesNothing(EtcdVersion version) throws Exception {
        Path snapshot = work.resolve("snapshot.db");
        try (var etcd = EtcdProcess.of(version).start()) {
            etcd.api().put("key", "value");
            etcd.etcdctl().snapshotSave(snapshot);
        }

        try (ClusterPlan plan = ClusterPlan.loopback(1)) {
            MemberPlan member = plan.members().getFirst();
            CommandResult refused = restore(snapshot, plan, member, "root");

            assertThat(refused.exit()).isEqualTo(40);
            assertThat(refused.out()).contains("the snapshot has no user root").doesNotContain(HASH.substring(7));
            assertThat(database(member)).doesNotExist();
        }
    }

    private CommandResult restore(Path snapshot, ClusterPlan plan, MemberPlan member, String user) throws IOException {
        Path ticket = LocalizeCall.writeTicket(
                work.resolve("ticket"), snapshot, Map.of("login-user", user, "login-hash", HASH));
        return new LocalizeCall(
                        ticket,
                        "tok",
                        work.resolve("termination"),
                        List.of(
                                "--name=" + member.name(),
                                "--data-dir=" + work.resolve("members").resolve(member.name()),
                                "--initial-cluster=" + plan.initialCluster(),
                                "--initial-advertise-peer-urls=" + member.advertisedPeerUrls()),
                        NativeAccess.ALLOWED)
                .command()
                .run();
    }

    private Path database(MemberPlan member) {
        return work.resolve("members").resolve(member.name()).resolve("member/snap/db");
    }

    /** Lists the users, their roles and the roles' permissions. */
    private static String users(EtcdProcess etcd, String password) {
        var etcdctl = etcd.etcdctl().user("root", password);
        return etcdctl.run("user", "list").orFail().out()
                + etcdctl.run("user", "get", "root").orFail().out()
                + etcdctl.run("user", "get", "app").orFail().out()
                + etcdctl.run("role", "get", "app").orFail().out();
    }
}
