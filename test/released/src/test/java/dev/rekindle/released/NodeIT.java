package dev.rekindle.released;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.rekindle.node.NodeHistory;
import dev.rekindle.node.controlplane.NodeRoot;
import dev.rekindle.repository.history.HistoryRecord;
import dev.rekindle.testing.Await;
import dev.rekindle.testing.Command;
import dev.rekindle.testing.CommandResult;
import dev.rekindle.testing.Core;
import dev.rekindle.testing.EtcdVersion;
import dev.rekindle.testing.StubScript;
import dev.rekindle.testing.TestCa;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.channels.ServerSocketChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Uses a node that a release restored twice. The second restore has replaced the data, but could not start etcd. */
@Core
class NodeIT {
    /** The recorded members have this address and fixed ports; see {@code make.d/node.sh}. */
    private static final String ADDRESS = "127.0.83.1";

    private static final int LOCK_PORT = 12_381;
    private static final String TLS = "etc/ssl/etcd/ssl";
    private static final List<String> JOURNALS =
            List.of("var/lib/rekindle-node/journal-1.json", "var/lib/rekindle-node/journal-2.json");

    @TempDir
    private Path work;

    static Stream<Release> releases() {
        return Release.with("node.tar.gz");
    }

    @ParameterizedTest
    @MethodSource("releases")
    void resumesInterruptedRestoreAndUndoesBoth(Release release) throws IOException {
        install(release);
        JsonNode recorded = journals();
        List<HistoryRecord> restores = NodeHistory.read(new NodeRoot(path("")));
        assertThat(restores).hasSize(2);

        try (var lock = ServerSocketChannel.open()) {
            Await.pollSlowly("another run of this test to end", Duration.ofMinutes(5), () -> bind(lock));
            try {
                release.assertAccepted("an interrupted restore", node("restore"));
                assertThat(keys()).containsExactly("/keys/backed-up");

                release.assertAccepted("a node's journal and archive", node("undo"));
                assertThat(keys()).containsExactly("/keys/backed-up", "/keys/before-second-restore");

                release.assertAccepted("a node's journal and archive", node("undo"));
                assertThat(keys()).containsExactly("/keys/backed-up", "/keys/before-first-restore");
            } finally {
                Command.of(path("bin/systemctl"), "stop", "etcd").run().orFail();
            }
        }

        assertThat(NodeHistory.read(new NodeRoot(path(""))))
                .containsAll(restores)
                .filteredOn(record -> record.kind() == HistoryRecord.Kind.UNDONE)
                .hasSize(2);
        // The current build has rewritten both journals, which shows the fields that it understands.
        assertThat(journals().findValuesAsText("phase")).containsExactly("UNDONE", "UNDONE");
        assertThat(JsonComparison.losses(recorded, journals(), Set.of("phase")))
                .as("what today's build does not read from the journals of release %s", release)
                .isEmpty();
    }

    private static boolean bind(ServerSocketChannel lock) {
        try {
            lock.bind(new InetSocketAddress(ADDRESS, LOCK_PORT));
            return true;
        } catch (IOException _) {
            return false;
        }
    }

    private void install(Release release) throws IOException {
        Path etcd = EtcdVersion.V3_6.binaries().etcd();
        StubScript.program(path("usr/local/bin/etcd"), "exec '" + etcd + "' \"$@\"\n");
        StubScript.program(path("bin/systemctl"), Release.text(Path.of("make.d", "systemctl.sh")));
        Command.of(Path.of("tar"), "-xzf", release.file("node.tar.gz").toString(), "-C", path("").toString())
                .run()
                .orFail();
        for (String journal : JOURNALS) {
            Files.writeString(path(journal), Release.relocate(Release.text(path(journal)), work));
        }
        // New certificates are valid whatever the date is.
        TestCa ca = TestCa.create("ca");
        ca.write(path(TLS));
        ca.issue(path(TLS), TestCa.Subject.of("member").at(List.of(ADDRESS)), TestCa.Validity.now());
    }

    private Path path(String name) {
        return work.resolve("node").resolve(name);
    }

    private JsonNode journals() {
        ObjectNode journals = JsonNodeFactory.instance.objectNode();
        JOURNALS.forEach(name -> journals.set(name, Release.parse(Release.text(path(name)))));
        return journals;
    }

    private CommandResult node(String command) {
        return RekindleCommand.runWith(
                Map.of("PATH", path("bin").toString()),
                List.of("node", command, "--yes", "--timeout=2m", "--node-root=" + path("")));
    }

    private List<String> keys() {
        return Command.of(
                        EtcdVersion.V3_6.binaries().etcdctl(),
                        "--endpoints=https://" + ADDRESS + ":12379",
                        "--cacert=" + path(TLS + "/ca.crt"),
                        "--cert=" + path(TLS + "/member.crt"),
                        "--key=" + path(TLS + "/member.key"))
                .with(List.of("get", "/keys/", "--prefix", "--keys-only", "--dial-timeout=1m", "--command-timeout=1m"))
                .run()
                .orFail()
                .out()
                .lines()
                .filter(line -> !line.isEmpty())
                .toList();
    }
}
