package dev.rekindle.cli.salvage;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** Every change that a living etcd has reported to a watch. Unlike etcd, it forgets nothing at a compaction. */
final class History {
    /** One change of a key. Strings hold one byte in each character. A deletion has the version 0. */
    record Row(String key, long revision, long created, long version, String value, long lease) {
        boolean isDeletion() {
            return version == 0;
        }

        @Override
        public String toString() {
            return "%s@%d(created %d, version %d, lease %d, value %08x)"
                    .formatted(key, revision, created, version, lease, value.hashCode());
        }
    }

    private final List<Row> rows = new ArrayList<>();
    private long revision = 1;

    void add(Row row) {
        rows.add(row);
        revision = row.revision();
    }

    long revision() {
        return revision;
    }

    List<Row> rows() {
        return List.copyOf(rows);
    }

    /** Returns the history of an etcd that was restored at one revision, and goes on at another. */
    History restoredAt(long last, long bumped) {
        var copy = new History();
        rows.stream().filter(row -> row.revision() <= last).forEach(copy::add);
        copy.revision = bumped;
        return copy;
    }

    Map<String, Row> keysAt(long at) {
        return keysAt(rows, at);
    }

    static Map<String, Row> keysAt(List<Row> rows, long at) {
        var keys = new TreeMap<String, Row>();
        for (Row row : rows) {
            if (row.revision() > at) {
                break;
            }
            if (row.isDeletion()) {
                keys.remove(row.key());
            } else {
                keys.put(row.key(), row);
            }
        }
        return keys;
    }
}
