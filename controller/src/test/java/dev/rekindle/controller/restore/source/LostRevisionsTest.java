package dev.rekindle.controller.restore.source;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rekindle.api.restore.EtcdRestore;
import dev.rekindle.controller.restore.source.ChosenSnapshot.EtcdState;
import dev.rekindle.controller.restore.source.RevisionHistory.BackupRevision;
import dev.rekindle.controller.restore.source.RevisionHistory.LostRevisions;
import io.fabric8.kubernetes.client.utils.Serialization;
import java.time.Instant;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * In the table, {@code a11} is cluster a at revision 11, {@code a11>b1011} is a restore, and {@code !} marks a
 * rollback. Backups and restores are listed in the order of their creation.
 */
class LostRevisionsTest {
    private static final Instant BEGINNING = Instant.parse("2031-03-12T02:00:00Z");

    @ParameterizedTest(name = "{0}")
    @CsvSource({
        "no later revision is known,                    a11,     '',             a11,         '',                   ",
        "the running etcd has new writes,               a11,     a13,            a11,         '',                  2",
        "nothing was written,                           a11,     a11,            a11,         '',                  0",
        "a later backup exists,                         a11,     '',             a11 a20,     '',                  9",
        "the running etcd is ahead of that backup,      a11,     a25,            a11 a20,     '',                 14",
        "nothing was written since a restore,           b1012,   b1012,          a11 b1012,   a11>b1011,           0",
        "it was restored since,                         a11,     b1031,          a11,         a11>b1011,          20",
        "restored since and now down,                   a11,     '',             a11 b1031,   a11>b1011,          20",
        "restored from a later backup,                  a11,     b1020,          a11 a15,     a15>b1015,           9",
        "forward to a backup that a restore skipped,    a15,     b1011,          a11 a15,     a11>b1011,           0",
        "restored three times,                          a11,     d3040,          a11 b1020 c2030, a11>b1011 b1020>c2020 c2030>d3030, 29",
        "the backup of that restore was deleted,        a11,     b1031,          a15,         x9>b1011,           24",
        "a restore was rolled back,                     a11,     a24,            a11,         a11>b1011!,         13",
        "rolled back and now down,                      a11,     '',             a11 b1030 a24, a11>b1011!,       13",
        "restored manually,                             a11,     e1000000050,    a11,         '',                   ",
        "restored manually with the old ID,             a11,     a1000000050,    a11,         '',                   ",
        "an empty etcd has the old ID,                  a11,     a3,             a11,         '',                   ",
        "empty etcd and a later backup of the old,      a11,     a3,             a11 a20,     '',                  9",
    })
    void countsLostRevisions(
            String name, String snapshot, String living, String backups, String restores, @Nullable Long lost) {
        var history = new RevisionHistory(
                "prod",
                living.isEmpty() ? Optional.empty() : Optional.of(state(living)),
                words(backups).stream().map(LostRevisionsTest::backup).toList(),
                words(restores).stream().map(LostRevisionsTest::restore).toList());

        assertThat(new LostRevisions(history).since(state(snapshot)))
                .as(name)
                .isEqualTo(lost == null ? OptionalLong.empty() : OptionalLong.of(lost));
    }

    private static List<String> words(String text) {
        return text.isEmpty() ? List.of() : Arrays.asList(text.split(" +", -1));
    }

    private static EtcdState state(String text) {
        return new EtcdState(text.substring(0, 1), Long.parseLong(text.substring(1)));
    }

    /** Its revision is also its time and the digest of its snapshot. */
    private static BackupRevision backup(String text) {
        EtcdState etcd = state(text);
        return new BackupRevision(
                Optional.of("prod"),
                Optional.of(etcd.clusterId()),
                etcd.revision(),
                true,
                BEGINNING.plusSeconds(etcd.revision()),
                Optional.of(text));
    }

    private static EtcdRestore restore(String text) {
        String[] parts = text.replace("!", "").split(">", -1);
        EtcdState made = state(parts[1]);
        return Serialization.unmarshal(
                """
                apiVersion: rekindle.dev/v1alpha1
                kind: EtcdRestore
                metadata: {name: r, namespace: team-a}
                spec: {source: {backup: {name: b}}, target: {etcdCluster: {name: prod}}}
                status:
                  phase: %s
                  completionTime: %s
                  snapshot: {revision: %d, sha256: %s}
                  aftermath: {clusterId: %s, revision: %d}
                """.formatted(
                                text.endsWith("!") ? "RolledBack" : "Completed",
                                BEGINNING.plusSeconds(made.revision()),
                                state(parts[0]).revision(),
                                parts[0],
                                made.clusterId(),
                                made.revision()),
                EtcdRestore.class);
    }
}
