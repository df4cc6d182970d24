package dev.rekindle.architecture.stores;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.DynamicTest.dynamicTest;

import dev.rekindle.testing.kubernetes.ApiServer;
import dev.rekindle.testing.kubernetes.KubernetesApi;
import dev.rekindle.testing.kubernetes.TestNamespace;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.TestFactory;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Asks every entry point for the same states of the same stores. They may differ only as {@link #TABLE} says. */
@ApiServer
class SelectionTableIT {
    /**
     * {@link SelectionCases} creates the stores, and names the states. A cell has the state that comes out, with {@code !} if there is a
     * warning, or the reason of the refusal. A drill has no reasons: its first step fails. The operator never reads a node's backups.
     */
    private static final String TABLE = """
            # store             | asked for     | restore           | snapshot build    | node restore      | drill | recover         | operator
            no log              | latest        | b                 | b                 | b                 | b     | b               | b
            log after backup b  | latest        | b!                | b!                | b!                | b!    | b!              | b!
            log after backup b  | end           | d                 | d                 | d                 | d     | d               | d
            log after backup b  | time of c     | c                 | c                 | c                 | c     | c               | c
            log after backup b  | revision of c | c                 | c                 | c                 | c     | c               | c
            three nodes' logs   | end           | c                 | c                 | c                 | c     | c               | -
            three nodes' logs   | time of b     | b                 | b                 | b                 | b     | b               | -
            backup b across T   | before T      | a                 | a                 | a                 | a     | a               | a

            # Only recover falls back to an earlier state (Rule.FALL_BACK).
            no log              | end           | LogNotRestorable  | LogNotRestorable  | LogNotRestorable  | fails | b!              | BadRequest
            no log              | time of b     | LogNotRestorable  | LogNotRestorable  | LogNotRestorable  | fails | b!              | BadRequest
            log after backup b  | past the end  | LogNotRestorable  | LogNotRestorable  | LogNotRestorable  | fails | d!              | BadRequest
            backup b across T   | time T        | LogNotRestorable  | LogNotRestorable  | LogNotRestorable  | fails | b!              | BadRequest

            # etcd had a and b, lost them, and got x and y. The operator also refuses a doubtful time (Rule.REFUSE_DOUBTFUL_POINT).
            emptied             | latest        | BackupAmbiguous   | BackupAmbiguous   | BackupAmbiguous   | fails | BackupAmbiguous | BadRequest
            emptied             | end           | BackupAmbiguous   | BackupAmbiguous   | BackupAmbiguous   | fails | BackupAmbiguous | BadRequest
            emptied             | time of b     | b                 | b                 | b                 | b     | b               | b
            emptied             | time of y     | y!                | y!                | y!                | y!    | y!              | BadRequest
            emptied, accepted   | latest        | x!                | x!                | x!                | x!    | x!              | x!
            emptied, accepted   | end           | y                 | y                 | y                 | y     | y               | y
            emptied, accepted   | time of y     | y                 | y                 | y                 | y     | y               | y

            # a was restored, without or with a revision bump, and r written. After the undo, u was written.
            restored            | latest        | r                 | r                 | r                 | r     | r               | r
            restored, no record | latest        | BackupAmbiguous   | BackupAmbiguous   | BackupAmbiguous   | fails | BackupAmbiguous | BadRequest
            bumped              | latest        | r                 | r                 | r                 | r     | r               | r
            bumped, no record   | latest        | r!                | r!                | r!                | r!    | r!              | r!
            just undone         | latest        | a!                | a!                | a!                | a!    | a!              | a!
            just undone         | end           | a!                | a!                | a!                | a!    | a!              | a!
            just undone         | time of r     | r!                | r!                | r!                | r!    | r!              | BadRequest
            undone              | latest        | u                 | u                 | u                 | u     | u               | u
            undone, no record   | latest        | BackupAmbiguous   | BackupAmbiguous   | BackupAmbiguous   | fails | BackupAmbiguous | ForeignCluster

            two etcds           | latest        | BackupAmbiguous   | BackupAmbiguous   | BackupAmbiguous   | fails | BackupAmbiguous | ForeignCluster
            two etcds           | end           | BackupAmbiguous   | BackupAmbiguous   | BackupAmbiguous   | fails | BackupAmbiguous | ForeignCluster
            two etcds           | time of a     | BackupAmbiguous   | BackupAmbiguous   | BackupAmbiguous   | fails | BackupAmbiguous | ForeignCluster

            # The operator's lookup reads a snapshot only to check its mark, so only its Job notices a damaged base.
            b unsigned          | latest        | a!                | a!                | a!                | a!    | a!              | a!
            b suspect           | latest        | a!                | a!                | a!                | a!    | a!              | a!
            b wrongly marked    | latest        | b                 | b                 | b                 | b     | b               | b
            base b damaged      | end           | c!                | c!                | c!                | c!    | c!              | c
            a without manifest  | a by its URL  | BackupNotVerified | BackupNotVerified | BackupNotVerified | fails | a               | ManifestNotFound
            """;

    @TestFactory
    @Timeout(value = 15, unit = TimeUnit.MINUTES)
    Stream<DynamicTest> entryPointsAgree(KubernetesApi api, TestNamespace namespace, @TempDir Path work)
            throws Exception {
        Map<String, List<EntryPoints.Answer>> answers;
        try (var operator = new Operator(api.client(), namespace.name(), work);
                var entryPoints = new EntryPoints(operator, namespace.name(), work)) {
            answers = SelectionCases.askAll(entryPoints, work);
        }
        var expected = new LinkedHashMap<String, List<String>>();
        TABLE.lines()
                .filter(line -> !line.isBlank() && !line.startsWith("#"))
                .map(line -> List.of(line.split(" *\\| *", -1)))
                .forEach(cells -> expected.put(cells.get(0) + ": " + cells.get(1), cells.subList(2, cells.size())));

        assertThat(answers.keySet()).containsExactlyInAnyOrderElementsOf(expected.keySet());
        return expected.keySet().stream()
                .map(row -> dynamicTest(
                        row,
                        () -> assertThat(answers.get(row))
                                .as("%s", answers.get(row))
                                .map(EntryPoints.Answer::cell)
                                .isEqualTo(expected.get(row))));
    }
}
