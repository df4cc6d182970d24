package dev.rekindle.node;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rekindle.node.controlplane.NodeRoot;
import dev.rekindle.repository.history.HistoryRecord;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Reads journals without times, as earlier releases wrote them, while a node command holds the lock. */
class NodeHistoryTest {
    @ParameterizedTest
    @CsvSource({
        "FIRST,  1, DONE,    [RESTORED]",
        "FIRST,  1, UNDOING, [RESTORED]",
        "FIRST,  1, UNDONE,  '[RESTORED, UNDONE]'",
        "JOIN,   2, UNDONE,  [RESTORED]",
        "REJOIN, 1, UNDONE,  []"
    })
    void marksNoClusterUndoneThatMayLive(
            Journal.Role role, int count, Journal.Phase phase, String kinds, @TempDir Path directory) throws Exception {
        var root = new NodeRoot(directory);
        List<Peer> members = Peer.parse("a=https://a:2380,b=https://b:2380").subList(0, count);
        Optional<String> none = Optional.empty();
        Optional<String> ticket = Optional.of(new JoinTicket("t", "0", 1, 12, 10, members).encode())
                .filter(_ -> role != Journal.Role.REJOIN);
        var request = new NodeRequest(
                none,
                none,
                List.of(),
                List.of(),
                none,
                false,
                none,
                none,
                none,
                Optional.empty(),
                Optional.empty(),
                false,
                false);
        try (NodeState state = NodeState.open(root)) {
            state.write(new Journal(
                    1,
                    1,
                    phase,
                    role,
                    Machine.Kind.CONFIGURED,
                    "t",
                    request,
                    ticket,
                    none,
                    Peer.initialCluster(members),
                    "c1",
                    directory.toString(),
                    none,
                    none,
                    Optional.empty(),
                    Optional.empty()));
            Files.setLastModifiedTime(state.directory().resolve("journal-1.json"), FileTime.fromMillis(1000));
            List<HistoryRecord> records = NodeHistory.read(root);
            state.write(state.journals().getFirst());

            assertThat(records.stream().map(HistoryRecord::kind).toList()).hasToString(kinds);
            assertThat(NodeHistory.forBackup(root, _ -> {})).isEqualTo(records);
        }
    }
}
