package dev.rekindle.cli;

import static dev.rekindle.cli.RestoreRollForwardIT.refusal;
import static dev.rekindle.cli.RestoreRollForwardIT.words;
import static dev.rekindle.cli.RestoreRollForwardIT.zero;
import static org.assertj.core.api.Assertions.assertThat;

import dev.rekindle.cli.EtcdHosts.Host;
import dev.rekindle.testing.Await;
import dev.rekindle.testing.Command;
import dev.rekindle.testing.EtcdVersion;
import dev.rekindle.testing.RunningCommand;
import dev.rekindle.testing.Slow;
import dev.rekindle.testing.StubScript;
import dev.rekindle.testing.store.Minio;
import dev.rekindle.testing.store.S3Server;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.Arrays;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Runs {@code rekindle node restore --roll-forward} on hosts with a real etcd. */
@Slow
class NodeRollForwardIT {
    private static final String DATABASE = "/var/lib/etcd/member/snap/db";
    private static final String WAL = "/var/lib/etcd/member/wal/0000000000000000-0000000000000000.wal";

    @TempDir
    Path directory;

    @Test
    void followsTheDiagnosisAlsoAfterARestoreAndAnUndo() throws IOException {
        try (EtcdHosts hosts = EtcdHosts.start(directory, 1)) {
            Host host = hosts.host(1);
            host.rekindle("backup", "--control-plane").orFail();
            host.put("/keys/first", "x");
            crash(host);

            assertThat(NodeRestoreIT.plan(host, "--from", host.path("/var/lib/rekindle")))
                    .contains("db is damaged", "disk holds up to 1 newer write.", " --roll-forward --from file:")
                    .doesNotContain("not an address");
            assertThat(rollForward(host, "--dry-run").orFail().err()).contains("exact up to revision", "/backup-");
            assertThat(refusal(rollForward(host), "NotConfirmed")).contains("--yes");
            assertThat(host.path("/var/lib/etcd/.rekindle")).doesNotExist();
            String next = host.rekindle("diagnose", host.path("/var/lib/etcd"), "-o", "json")
                    .json()
                    .path("next")
                    .asText();
            assertThat(next).startsWith("rekindle node restore --roll-forward");
            host.typing("yes\n", words(next)).orFail();
            assertThat(host.keys()).containsExactly("first");

            host.put("/keys/second", "x");
            host.rekindle("node", "restore", "--latest", "--yes", "--roll-back").orFail();
            host.rekindle("node", "undo", "--yes").orFail();
            host.put("/keys/third", "x");
            crash(host);
            rollForward(host, "--yes").orFail();

            assertThat(host.keys()).containsExactly("first", "second", "third");
            assertThat(host.rekindle("node", "restore", "--latest", "--dry-run")
                            .orFail()
                            .err())
                    .containsOnlyOnce("WARNING");
            Path etcd = EtcdVersion.V3_6.binaries().etcd().resolveSibling("");
            CommandLineRun.of("drill", "--from", host.path("/var/lib/rekindle"), "--etcd", etcd)
                    .orFail();
        }
    }

    @Test
    void keepsWhatEtcdAcknowledgesAfterThePlanAndIsUndone() throws IOException {
        try (EtcdHosts hosts = EtcdHosts.start(directory, 1)) {
            Host host = hosts.host(1);
            host.put("/keys/planned", "x");
            refusal(rollForward(host, "--yes"), "NotConfirmed");
            Path tls = host.path("/etc/ssl/etcd/ssl");
            beforeStop(
                    host,
                    "%s --endpoints=%s --cacert=%3$s/ca.crt --cert=%3$s/member.crt --key=%3$s/member.key put /keys/late x"
                            .formatted(EtcdVersion.V3_6.binaries().etcdctl(), host.endpoint(), tls));

            rollForward(host, "--yes", "--roll-back").orFail();

            assertThat(host.keys()).containsExactly("late", "planned");
            long deletion = host.etcdctl("del", "/keys/", "--prefix", "-w", "json")
                    .orFail()
                    .json()
                    .at("/header/revision")
                    .asLong();
            assertThat(NodeRestoreIT.plan(host, "--from", host.path("/var/lib/rekindle")))
                    .contains("--roll-forward", "--at-revision N");
            rollForward(host, "--at-revision", deletion - 1, "--yes", "--roll-back")
                    .orFail();
            assertThat(host.keys()).containsExactly("late", "planned");
            host.rekindle("node", "undo", "--yes").orFail();
            assertThat(host.keys()).isEmpty();
        }
    }

    @Test
    void restoresNothingIfTheStoppedEtcdGivesLessThanThePlan() throws IOException {
        try (EtcdHosts hosts = EtcdHosts.start(directory, 1)) {
            Host host = hosts.host(1);
            Path wal = host.path(WAL);
            Path earlier = Files.copy(wal, directory.resolve("earlier"));
            host.put("/keys/planned", "x");
            crash(host);
            beforeStop(host, "cp " + earlier + " " + wal);

            assertThat(refusal(rollForward(host, "--yes"), "RollForwardChanged"))
                    .contains("rekindle node undo");

            assertThat(host.path("/var/lib/etcd/.rekindle")).doesNotExist();
        }
    }

    @Test
    void restoresARebootedSurvivorWithoutABackup() throws IOException {
        try (EtcdHosts hosts = EtcdHosts.start(directory, 3)) {
            Host survivor = hosts.host(1);
            survivor.put("/keys/kept", "x");
            hosts.host(2).loseData();
            hosts.host(3).loseData();
            survivor.systemctl("stop");
            survivor.systemctl("start");
            Await.pollSlowly(
                    "etcd to listen again",
                    EtcdHosts.TIMEOUT,
                    () -> rollForward(survivor, "--dry-run").orFail().err().contains("etcd1 runs, but does not serve"));
            String pid = Files.readString(survivor.path("/pid"));

            assertThat(survivor.rekindle("node", "restore", "--latest").err()).contains("--roll-forward");
            assertThat(survivor.rekindle("backup", "--control-plane", "--without-quorum")
                            .err())
                    .contains("rekindle diagnose");
            refusal(rollForward(survivor, "--only-this-node"), "NotConfirmed");
            assertThat(survivor.path("/pid")).hasContent(pid);
            // The first attempt replaces the data, and then waits for the others in vain.
            CommandLineRun waited = rollForward(survivor, "--yes", "--timeout", "5s");
            assertThat(waited.out()).as(waited.toString()).contains("--only-this-node");
            rollForward(survivor, "--only-this-node", "--yes").orFail();

            assertThat(survivor.keys()).containsExactly("kept");
        }
    }

    @Test
    void refusesBesideAQuorumAndGivesAllTheSameSnapshotAfterAnInterruption() throws Exception {
        try (EtcdHosts hosts = EtcdHosts.start(directory, 3)) {
            Host host = hosts.host(1);
            host.put("/keys/kept", "x");
            crash(host);
            // As on kubeadm's first node, only the WAL tells of the other members.
            Path settings = host.path("/etc/etcd.env");
            Files.writeString(settings, Files.readString(settings).replaceAll(",etcd2=.*", ""));
            hosts.host(2).awaitWrites();

            assertThat(refusal(rollForward(host, "--yes"), "QuorumServes")).endsWith("rekindle node rejoin");

            crash(hosts.host(2));
            crash(hosts.host(3));
            String ticket;
            try (RunningCommand killed = host.start("node", "restore", "--roll-forward", "--yes")) {
                ticket = NodeRestoreIT.awaitTicket(killed);
                killed.process().destroyForcibly().waitFor();
            }
            try (RunningCommand first = host.start("node", "restore")) {
                assertThat(NodeRestoreIT.awaitTicket(first)).isEqualTo(ticket);
                Object[] join = {"node", "restore", "--join", ticket, "--yes"};
                hosts.host(2).rekindle(join).orFail();
                first.await(EtcdHosts.TIMEOUT).orFail();
                hosts.host(3).rekindle(join).orFail();
            }
            assertThat(hosts.all()).allSatisfy(each -> assertThat(each.keys()).containsExactly("kept"));
        }
    }

    @Test
    void worksInARestartLoopUnlessTheChangeLogReachesFurther() throws Exception {
        try (EtcdHosts hosts = EtcdHosts.start(directory, 1)) {
            Host host = hosts.host(1);
            Path earlier = directory.resolve("earlier");
            try (RunningCommand keep = host.start("keep", "--control-plane", "--continuous", "--min-free", "1MiB")) {
                NodePointInTimeIT.awaitRecorded(host, keep, "first");
                Files.copy(host.path(WAL), earlier);
                NodePointInTimeIT.awaitRecorded(host, keep, "recorded");
            }
            host.put("/keys/unrecorded", "x");
            crash(host);
            assertThat(NodeRestoreIT.plan(host, "--at", "end")).contains("disk holds up to");
            Path whole = Files.move(host.path(WAL), directory.resolve("whole"));
            Files.move(earlier, host.path(WAL));

            CommandLineRun refused = rollForward(host, "--yes");

            refusal(refused, "NewerSourceExists");
            assertThat(refused.err()).contains("the change log reaches", "--at end");

            Files.move(whole, host.path(WAL), StandardCopyOption.REPLACE_EXISTING);
            beforeStop(host, "touch %1$s/stop; until [ -e %1$s/stopped ]; do sleep 0.05; done".formatted(directory));
            String loop = "until [ -e %1$s/stop ]; do %2$s start; sleep 0.3; done; touch %1$s/stopped"
                    .formatted(directory, host.path("/bin/systemctl"));
            try (var _ = Command.of(Path.of("bash"), "-c", loop).start()) {
                rollForward(host, "--yes").orFail();
                assertThat(host.keys()).containsExactly("first", "recorded", "unrecorded");
            }
        }
    }

    @Test
    void refusesAnEtcdThatCameBackEmptyUnderAnotherId() throws IOException {
        try (EtcdHosts hosts = EtcdHosts.start(directory, 1)) {
            Host host = hosts.host(1);
            rollForward(host, "--yes", "--roll-back").orFail();
            host.loseData();
            host.systemctl("start");
            host.awaitWrites();

            refusal(rollForward(host, "--yes", "--roll-back"), "NewerSourceExists");
            host.rekindle("backup", "--control-plane", "--name", "emptied").orFail();
            refusal(rollForward(host, "--yes", "--roll-back"), "NewerSourceExists");
        }
    }

    @Test
    void needsItsOwnFlagForTheMembersDb() throws IOException {
        try (EtcdHosts hosts = EtcdHosts.start(directory, 1)) {
            Host host = hosts.host(1);
            rollForward(host, "--yes", "--roll-back").orFail();
            Files.move(host.path("/var/lib/rekindle"), directory.resolve("lost"));
            host.put("/keys/kept", "x");
            host.systemctl("stop");

            String advice = refusal(rollForward(host, "--yes"), "RollForwardUnconfirmed");

            assertThat(host.typing("yes\n", words(advice)).orFail().err()).containsPattern("WARNING: .*/snap/db ");
            assertThat(host.keys()).containsExactly("kept");
        }
    }

    @Test
    void restoresWhatTheDiagnosisSalvagesFromAnUnsignedBucket() throws IOException {
        S3Server minio = Minio.shared();
        String bucket = "unsigned-" + directory.getFileName().toString().replaceAll("\\D", "");
        minio.createBucket(bucket);
        String url = "s3://" + bucket + "/?endpoint=" + minio.endpoint() + "&access-key-file="
                + Files.writeString(directory.resolve("id"), minio.accessKey()) + "&secret-key-file="
                + Files.writeString(directory.resolve("secret"), minio.secretKey());
        try (EtcdHosts hosts = EtcdHosts.start(directory, 1)) {
            Host host = hosts.host(1);
            host.put("/keys/saved", "x");
            host.rekindle("backup", "--control-plane", "--to", url).orFail();
            host.put("/keys/later", "x");
            crash(host);
            Path data = host.path("/var/lib/etcd");
            Path file = directory.resolve("salvaged.db");

            assertThat(host.rekindle("diagnose", data, "--from", url, "-o", "json")
                            .json()
                            .path("next")
                            .asText())
                    .startsWith("rekindle salvage " + data + " --from ");
            host.rekindle("salvage", data, "--from", url, "--to", file).orFail();
            host.rekindle("node", "restore", "--from", file, "--yes").orFail();

            assertThat(host.keys()).containsExactly("later", "saved");
        }
    }

    private static CommandLineRun rollForward(Host host, Object... flags) {
        return host.rekindle(
                Stream.concat(Stream.of("node", "restore", "--roll-forward", "-o", "json"), Arrays.stream(flags))
                        .toArray());
    }

    private static void crash(Host host) throws IOException {
        host.systemctl("stop");
        zero(host.path(DATABASE));
    }

    /** Runs a command once, between the user's consent and the stop of etcd. */
    private static void beforeStop(Host host, String command) throws IOException {
        Path systemctl = host.path("/bin/systemctl");
        Path real = Files.move(systemctl, host.path("/bin/real-systemctl"));
        StubScript.program(systemctl, """
                if [ "$1" = stop ] && mkdir %s 2>/dev/null; then %s; fi
                exec %s "$@"
                """.formatted(host.path("/once"), command, real));
    }
}
