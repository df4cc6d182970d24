package dev.rekindle.engine.roundtrip;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rekindle.cli.Rekindle;
import dev.rekindle.engine.LocalizeCall;
import dev.rekindle.engine.LocalizeCall.NativeAccess;
import dev.rekindle.testing.ClusterPlan;
import dev.rekindle.testing.Command;
import dev.rekindle.testing.CommandResult;
import dev.rekindle.testing.EtcdProcess;
import dev.rekindle.testing.EtcdVersion;
import dev.rekindle.testing.ExpectedKeyspace;
import dev.rekindle.testing.MemberPlan;
import dev.rekindle.testing.Slow;
import dev.rekindle.testing.SnapshotShape;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests an empty environment, as under cron or systemd, and Docker Compose host names with underscores. */
@Slow
class BareHostIT {
    /** Without a locale, Java cannot decode non-ASCII arguments. */
    private static final String UNREADABLE = "Malformed input or input contains unmappable characters";

    private static final String HOST = "http://project_etcd_1:";

    @TempDir
    private Path work;

    private final ClusterPlan plan =
            new ClusterPlan(List.of(MemberPlan.loopback("m1").advertising(List.of(HOST + 2380))), "rekindle-test");

    @AfterEach
    void end() {
        plan.close();
    }

    @Test
    void savesAndRestoresEveryKey() throws IOException {
        Path snapshot = work.resolve("snapshot.db");
        ExpectedKeyspace expected;
        try (EtcdProcess etcd = start(work.resolve("old"))) {
            etcd.api().put("größe", "zwölf");
            expected = ExpectedKeyspace.observe(etcd);
            String saved = bare(rekindle("snapshot", "save", "--endpoints", etcd.clientUrl(), snapshot));
            assertThat(saved).contains("1 of 1 have the same keys");
        }

        assertThat(bare(rekindle("snapshot", "ls", "--values", snapshot))).contains("größe", "zwölf");
        bare(localize(snapshot).with(List.of("--data-dir=" + work.resolve("new"))));

        try (EtcdProcess etcd = start(work.resolve("new"))) {
            expected.assertSameKeys(etcd.api());
            expected.assertSameHashes(etcd);
            assertThat(etcd.api().members().list())
                    .singleElement()
                    .satisfies(member -> assertThat(member.peerUrls()).contains(HOST + 2380));
        }
    }

    @Test
    void rejectsUndecodableFileNamesAndWritesNothing() throws IOException {
        Path snapshot = SnapshotShape.ONE_KEY.of(EtcdVersion.V3_6).file();

        CommandResult byHand = intoUmlaut(rekindle("snapshot", "restore", snapshot));
        CommandResult inPod = intoUmlaut(localize(snapshot));

        assertThat(byHand.exit()).isEqualTo(40);
        assertThat(byHand.err())
                .contains("an argument has characters that the current locale cannot represent", "LC_ALL=C.UTF-8");
        assertThat(inPod.exit()).isEqualTo(40);
        assertThat(inPod.out()).contains(UNREADABLE);
        try (Stream<Path> files = Files.list(work)) {
            assertThat(files).containsExactlyInAnyOrder(work.resolve("ticket"), work.resolve("termination"));
        }
    }

    /** Appends a non-ASCII argument through a shell, because the test JVM may have no locale either. */
    private CommandResult intoUmlaut(Command command) {
        String script = "exec env -i \"$@\" \"--data-dir=$0/$(printf 'gr\\303\\266\\303\\237e')\"";
        return command.under(List.of("sh", "-c", script, work.toString())).run();
    }

    private EtcdProcess start(Path dataDir) {
        return EtcdProcess.of(EtcdVersion.V3_6)
                .plan(plan.members().getFirst())
                .cluster(plan)
                .dataDir(dataDir)
                .flags("--advertise-client-urls=" + HOST + 2379)
                .start();
    }

    private static Command rekindle(Object... arguments) {
        return Command.java()
                .with(List.of(
                        "--enable-native-access=ALL-UNNAMED",
                        "--sun-misc-unsafe-memory-access=allow",
                        "-cp",
                        System.getProperty("java.class.path"),
                        Rekindle.class.getName()))
                .with(Stream.of(arguments).map(String::valueOf).toList());
    }

    private Command localize(Path snapshot) throws IOException {
        MemberPlan member = plan.members().getFirst();
        return new LocalizeCall(
                        LocalizeCall.writeTicket(work.resolve("ticket"), snapshot, Map.of()),
                        "tok",
                        work.resolve("termination"),
                        List.of(
                                "--name=" + member.name(),
                                "--initial-cluster=" + plan.initialCluster(),
                                "--initial-advertise-peer-urls=" + member.advertisedPeerUrls()),
                        NativeAccess.ALLOWED)
                .command();
    }

    private static String bare(Command command) {
        return command.under(List.of("env", "-i")).run().orFail().out();
    }
}
