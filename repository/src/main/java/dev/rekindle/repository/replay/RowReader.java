package dev.rekindle.repository.replay;

import dev.rekindle.bbolt.Bucket;
import dev.rekindle.bbolt.Cursor;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;

/** Walks through all rows of a snapshot. Another thread reads the next pages meanwhile, which takes about half of the time. */
public final class RowReader {
    private static final int BATCH_BYTES = 512 << 10;

    /** Stands for the objects of a row, so that a batch of small ones is small too. */
    private static final int ROW_OVERHEAD = 200;

    /** Receives rows, oldest first, on the calling thread. */
    public interface Visitor {
        void visit(StoredRow row) throws IOException;
    }

    private RowReader() {}

    public static void forEach(Bucket rows, Visitor visitor) throws IOException {
        Cursor cursor = rows.cursor();
        try (ExecutorService reader = Executors.newSingleThreadExecutor(
                Thread.ofPlatform().name("replay-rows").factory())) {
            for (List<StoredRow> batch = read(cursor); !batch.isEmpty(); ) {
                Future<List<StoredRow>> next = reader.submit(() -> read(cursor));
                for (StoredRow row : batch) {
                    visitor.visit(row);
                }
                batch = next.get();
            }
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
            throw new InterruptedIOException("interrupted while reading the snapshot");
        } catch (ExecutionException e) {
            throw switch (e.getCause()) {
                case IOException failure -> failure;
                case Error error -> throw error;
                case null, default -> throw new IllegalStateException("the rows could not be read", e.getCause());
            };
        }
    }

    private static List<StoredRow> read(Cursor cursor) throws IOException {
        var batch = new ArrayList<StoredRow>();
        for (long bytes = 0;
                bytes < BATCH_BYTES && cursor.next();
                bytes += ROW_OVERHEAD + batch.getLast().value().byteSize()) {
            batch.add(StoredRow.at(cursor));
        }
        return batch;
    }
}
