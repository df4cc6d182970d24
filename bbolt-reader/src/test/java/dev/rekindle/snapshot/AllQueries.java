package dev.rekindle.snapshot;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rekindle.bbolt.BboltFile;
import dev.rekindle.bbolt.SnapshotCorruptException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/** Runs every query on a file. It may be rejected; any other exception, a hang or an exhausted heap fails the test. */
final class AllQueries {
    private static final byte[] ALL = {};

    private AllQueries() {}

    static void everything(Path path) throws IOException {
        try (var file = SnapshotFile.open(path)) {
            for (Question question : queries()) {
                try {
                    question.ask(file);
                } catch (SnapshotCorruptException refusal) {
                    assertThat(refusal.getMessage()).contains("expected ", "found ");
                } catch (RevisionUnavailableException unavailable) {
                    assertThat(unavailable).hasMessageContaining("revision");
                }
            }
        } catch (SnapshotCorruptException refusal) {
            assertThat(refusal.getMessage()).contains("expected ", "found ");
        }
    }

    private static List<Question> queries() {
        return List.of(
                file -> assertThat(file.list(ALL))
                        .noneMatch(row -> row.toString().isEmpty()),
                AllQueries::values,
                file -> file.get(new byte[] {'k'}, SnapshotFile.CURRENT),
                file -> file.get(new byte[] {'k'}, file.revision() - 1),
                file -> file.count(ALL, file.revision()),
                file -> file.history(new byte[] {'k'}),
                file -> file.hashKv(SnapshotFile.CURRENT),
                file -> file.hashKv(file.revision(), file.revision() / 2),
                SnapshotFile::liveKeys,
                SnapshotFile::members,
                SnapshotFile::leases,
                SnapshotFile::alarms,
                SnapshotFile::auth,
                SnapshotFile::authentication,
                file -> AuthUser.find(file.bbolt(), "root"),
                file -> streamed(file.bbolt().path()),
                SnapshotFile::clusterVersion,
                SnapshotFile::storageVersion,
                SnapshotFile::checkStructure,
                file -> SnapshotDiff.between(file, file, ALL));
    }

    private static void streamed(Path path) throws IOException {
        try (var file = BboltFile.open(StreamedPages.open(Files.newInputStream(path), Files.size(path), 1 << 20))) {
            AuthUser.find(file, "root");
        }
    }

    private static void values(SnapshotFile file) throws IOException {
        for (Row row : file.list(ALL)) {
            KubernetesValue.recognise(file.value(row));
        }
    }

    private interface Question {
        void ask(SnapshotFile file) throws IOException, RevisionUnavailableException;
    }
}
