package dev.rekindle.cli.salvage;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;

import dev.rekindle.bbolt.BboltFile;
import dev.rekindle.bbolt.Bucket;
import dev.rekindle.bbolt.Cursor;
import java.io.IOException;
import java.lang.foreign.MemorySegment;
import java.lang.foreign.ValueLayout;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;

/**
 * What a db or a snapshot stores.
 *
 * @param stored the key bucket byte for byte, which with {@code compacted} decides HashKV
 * @param auth users, roles, permissions and the auth revision, without the hashes, which etcd 3.4 salts on each member
 */
record Contents(
        List<History.Row> rows,
        Map<String, String> stored,
        long compacted,
        Map<Long, Long> leases,
        List<String> auth,
        int alarms) {
    private static final int DELETION_KEY_BYTES = 18;

    static Contents of(Path database) throws IOException {
        try (BboltFile file = BboltFile.open(database)) {
            Map<String, String> stored = bucket(file, "key");
            String finished = bucket(file, "meta").get("finishedCompactRev");
            long compacted = finished == null ? 0 : number(finished);
            if (bucket(file, "cluster").getOrDefault("clusterVersion", "").startsWith("3.4")) {
                // 3.4.13 drops a deletion at the compaction revision, and later 3.4 releases keep it. No read shows it.
                stored.keySet().removeIf(key -> number(key) == compacted && key.length() == DELETION_KEY_BYTES);
            }
            var rows = new ArrayList<History.Row>();
            stored.forEach((key, value) -> {
                Proto kv = Proto.of(value);
                rows.add(
                        new History.Row(kv.text(1), number(key), kv.number(2), kv.number(4), kv.text(5), kv.number(6)));
            });
            var leases = new TreeMap<Long, Long>();
            bucket(file, "lease")
                    .forEach((id, lease) ->
                            leases.put(number(id), Proto.of(lease).number(2)));
            return new Contents(
                    rows,
                    stored,
                    compacted,
                    leases,
                    auth(file),
                    bucket(file, "alarm").size());
        }
    }

    long revision() {
        return Math.max(compacted, rows.isEmpty() ? 1 : rows.getLast().revision());
    }

    Map<String, History.Row> keys() {
        return History.keysAt(rows, Long.MAX_VALUE);
    }

    void assertSameAs(Contents expected) {
        assertThat(compacted).as("compaction revision").isEqualTo(expected.compacted);
        assertSameRows("rows", rows, expected.rows);
        assertThat(stored.equals(expected.stored))
                .as("rows are byte for byte equal")
                .isTrue();
        assertSameStateAs(expected);
    }

    /** Compares all but the history. */
    void assertSameStateAs(Contents expected) {
        assertThat(revision()).as("revision").isEqualTo(expected.revision());
        assertSameRows("keys", keys().values(), expected.keys().values());
        assertThat(leases).as("leases").isEqualTo(expected.leases);
        assertThat(auth).as("auth").isEqualTo(expected.auth);
    }

    /** Fails with only the first differences, because there are hundreds of rows. */
    static void assertSameRows(String what, Collection<History.Row> actual, Collection<History.Row> expected) {
        if (!List.copyOf(actual).equals(List.copyOf(expected))) {
            throw new AssertionError("%s differ from etcd's, at least in order.%nmissing: %s%nunexpected: %s"
                    .formatted(what, firstNotIn(expected, actual), firstNotIn(actual, expected)));
        }
    }

    static List<History.Row> firstNotIn(Collection<History.Row> rows, Collection<History.Row> others) {
        Set<History.Row> known = new HashSet<>(others);
        return rows.stream().filter(row -> !known.contains(row)).limit(3).toList();
    }

    private static List<String> auth(BboltFile file) throws IOException {
        var lines = new ArrayList<String>();
        Map<String, String> auth = bucket(file, "auth");
        lines.add("enabled " + "\1".equals(auth.get("authEnabled")));
        lines.add("revision " + Math.max(1, number(auth.getOrDefault("authRevision", "\0".repeat(8)))));
        bucket(file, "authUsers").forEach((name, bytes) -> {
            Proto user = Proto.of(bytes);
            lines.add("user %s %s, no password %d"
                    .formatted(name, user.all(3), Proto.of(user.text(4)).number(1)));
        });
        bucket(file, "authRoles")
                .forEach((name, bytes) -> lines.add("role " + name + " "
                        + Proto.of(bytes).all(2).stream()
                                .map(Proto::of)
                                .map(permission ->
                                        permission.text(2) + ".." + permission.text(3) + ":" + permission.number(1))
                                .sorted()
                                .toList()));
        return lines;
    }

    private static Map<String, String> bucket(BboltFile file, String name) throws IOException {
        var all = new LinkedHashMap<String, String>();
        Optional<Bucket> bucket = file.root().bucket(Clients.bytes(name));
        if (bucket.isPresent()) {
            Cursor cursor = bucket.get().cursor();
            for (boolean more = cursor.first(); more; more = cursor.next()) {
                all.put(text(cursor.key()), text(cursor.value()));
            }
        }
        return all;
    }

    private static String text(MemorySegment bytes) {
        return new String(bytes.toArray(ValueLayout.JAVA_BYTE), ISO_8859_1);
    }

    private static long number(String bytes) {
        return ByteBuffer.wrap(Clients.bytes(bytes)).getLong();
    }
}
