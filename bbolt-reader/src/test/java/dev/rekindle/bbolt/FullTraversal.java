package dev.rekindle.bbolt;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;

/**
 * Runs every read operation on a file. It may be rejected; any other exception, a hang or an exhausted heap fails the
 * test.
 */
final class FullTraversal {
    private static final int MAX_DEPTH = 3;

    private FullTraversal() {}

    static void everything(Path path) throws IOException {
        try (BboltFile file = BboltFile.open(path)) {
            ends(file.root());
            forward(file.root(), 0);
            backward(file.root(), 0);
            StructureCheck.run(file);
        } catch (SnapshotCorruptException refusal) {
            assertThat(refusal.getMessage())
                    .contains("expected ", "found ", refusal.kind().advice());
        }
    }

    private static void ends(Bucket bucket) throws IOException {
        bucket.cursor().first();
        bucket.cursor().last();
        bucket.cursor().seek(new byte[] {'k'});
    }

    private static void forward(Bucket bucket, int depth) throws IOException {
        Cursor cursor = bucket.cursor();
        while (cursor.next()) {
            visit(cursor);
            if (depth < MAX_DEPTH && cursor.isBucket()) {
                forward(cursor.bucket(), depth + 1);
            }
        }
    }

    private static void backward(Bucket bucket, int depth) throws IOException {
        Cursor cursor = bucket.cursor();
        while (cursor.previous()) {
            visit(cursor);
            if (depth < MAX_DEPTH && cursor.isBucket()) {
                backward(cursor.bucket(), depth + 1);
            }
        }
    }

    private static void visit(Cursor cursor) throws IOException {
        assertThat(cursor.key().byteSize()).isPositive();
        assertThat(cursor.value().byteSize()).isNotNegative();
    }
}
