package dev.rekindle.salvage.base;

import com.google.protobuf.ByteString;
import dev.rekindle.bbolt.Cursor;
import dev.rekindle.salvage.apply.Buckets;
import dev.rekindle.salvage.apply.Request;
import dev.rekindle.snapshot.KeyValue;
import dev.rekindle.snapshot.Revision;
import dev.rekindle.snapshot.SnapshotFile;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;

/** Goes through the revisions of a database, newest first. */
final class LastRows {
    private final Cursor cursor;
    private final List<KeyValue> puts = new ArrayList<>();
    private final List<ByteString> deleted = new ArrayList<>();
    private boolean more;
    private long revision;

    LastRows(SnapshotFile file) throws IOException {
        cursor = Buckets.rows(file).cursor();
        more = cursor.last();
        previous();
    }

    /** Moves to the revision before, or to 0 if there is none. */
    void previous() throws IOException {
        puts.clear();
        deleted.clear();
        revision = more ? Revision.decode(cursor.key()).main() : 0;
        for (; more && Revision.decode(cursor.key()).main() == revision; more = cursor.previous()) {
            KeyValue row = KeyValue.parse(cursor.value());
            if (Revision.isTombstone(cursor.key())) {
                deleted.add(Buckets.bytes(row.key()));
            } else {
                puts.add(row);
            }
        }
    }

    long revision() {
        return revision;
    }

    boolean hasPut() {
        return !puts.isEmpty();
    }

    /** Returns whether a request can have written the rows of this revision. */
    boolean mayBeOf(Request request) {
        if (request instanceof Request.Revoke) {
            return !hasPut();
        }
        return puts.stream().allMatch(row -> mayWrite(request, row))
                && deleted.stream()
                        .allMatch(key -> request.flatten()
                                .anyMatch(each -> each instanceof Request.Delete delete
                                        && delete.range().contains(key)));
    }

    static boolean mayWrite(Request request, KeyValue row) {
        ByteString key = Buckets.bytes(row.key());
        return request.flatten()
                .anyMatch(each -> each instanceof Request.Put put
                        && put.key().equals(key)
                        && (put.keepsLease() || put.lease() == row.lease())
                        && (put.keepsValue() || put.value().equals(Buckets.bytes(row.value()))));
    }
}
