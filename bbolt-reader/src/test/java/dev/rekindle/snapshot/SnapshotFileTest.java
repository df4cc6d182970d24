package dev.rekindle.snapshot;

import static dev.rekindle.bbolt.BboltImage.bucket;
import static dev.rekindle.bbolt.BboltImage.entry;
import static dev.rekindle.bbolt.BboltImage.inline;
import static dev.rekindle.snapshot.SnapshotImage.keyValue;
import static dev.rekindle.snapshot.SnapshotImage.meta;
import static dev.rekindle.snapshot.SnapshotImage.rowKey;
import static dev.rekindle.snapshot.SnapshotImage.withTrailer;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.rekindle.bbolt.BboltImage;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class SnapshotFileTest {
    private static final byte[] ALL = {};
    private static final long COMPACTED = 3;
    private static final long DELETED = 4;

    @TempDir
    private Path directory;

    @Test
    void listsAKeyOnlyUntilItsDeletion() throws Exception {
        try (SnapshotFile file = open()) {
            assertThat(keys(file, DELETED - 1)).containsExactly("gone", "kept");
            assertThat(keys(file, DELETED)).containsExactly("kept");
        }
    }

    @Test
    void rejectsAReadBeforeTheCompaction() throws Exception {
        try (SnapshotFile file = open()) {
            assertThat(keys(file, COMPACTED)).hasSize(2);
            assertThatThrownBy(() -> keys(file, COMPACTED - 1))
                    .isInstanceOfSatisfying(
                            RevisionUnavailableException.class,
                            e -> assertThat(e.reason()).isEqualTo(RevisionUnavailableException.Reason.COMPACTED));
        }
    }

    private SnapshotFile open() throws IOException {
        BboltImage image = new BboltImage(SnapshotImage.PAGE_SIZE)
                .leaf(2, bucket("key", 3), inline("meta", meta(1, 1, COMPACTED, COMPACTED)))
                .leaf(
                        3,
                        entry(rowKey(2, 0), keyValue("gone", 2, 2, 1, "value", 0)),
                        entry(rowKey(3, 0), keyValue("kept", 3, 3, 1, "value", 0)),
                        entry(rowKey(DELETED, 0) + "t", keyValue("gone", 0, 0, 0, "", 0)));
        return SnapshotFile.open(Files.write(directory.resolve("snapshot.db"), withTrailer(image.bytes())));
    }

    private static List<String> keys(SnapshotFile file, long revision) throws Exception {
        return file.list(ALL, revision).stream()
                .map(row -> new String(row.keyBytes(), UTF_8))
                .toList();
    }
}
