package dev.rekindle.drill;

import com.google.protobuf.ByteString;
import dev.rekindle.drill.check.CheckFailedException;
import dev.rekindle.etcd.EtcdException;
import dev.rekindle.etcd.EtcdKv;
import dev.rekindle.etcd.KvEntry;
import dev.rekindle.etcd.RangeQuery;
import dev.rekindle.etcd.RangeResult;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.Iterator;
import java.util.List;
import java.util.function.Consumer;

/** Compares every key in etcd with the expected key, value, revisions, version and lease. */
final class DrillKeyComparison {
    /**
     * Keys per page. With values at etcd's default request limit of 1.5 MiB, a page stays well below the client's
     * message limit.
     */
    private static final int PAGE = 32;

    private static final ByteString ZERO = ByteString.copyFrom(new byte[1]);

    private DrillKeyComparison() {}

    /** Reads every key at {@code revision} in key order. */
    static List<KeyDigest> read(EtcdKv kv, long revision) throws EtcdException {
        List<KeyDigest> all = new ArrayList<>();
        forEach(kv, revision, entry -> all.add(KeyDigest.of(entry)));
        return all;
    }

    /**
     * Verifies that etcd serves exactly the expected keys, which must be sorted.
     *
     * @param revision 0 for the latest
     * @return the number of keys compared
     * @throws CheckFailedException with the first key that differs
     */
    static long verify(Iterator<KeyDigest> expected, EtcdKv kv, long revision)
            throws EtcdException, CheckFailedException {
        var comparison = new Comparison(expected);
        forEach(kv, revision, comparison::accept);
        return comparison.finish();
    }

    private static void forEach(EtcdKv kv, long revision, Consumer<KvEntry> consumer) throws EtcdException {
        RangeQuery query = RangeQuery.prefix(ByteString.EMPTY).at(revision).limit(PAGE);
        while (true) {
            RangeResult page = kv.range(query);
            page.entries().forEach(consumer);
            if (!page.more()) {
                return;
            }
            // Read later pages at the revision of the first.
            ByteString last = page.entries().getLast().key();
            long at = query.revision() == 0 ? page.revision() : query.revision();
            query = query.at(at).from(last.concat(ZERO));
        }
    }

    /** Walks two lists in key order and remembers the first difference. */
    private static final class Comparison {
        private final Iterator<KeyDigest> expected;
        private long equal;
        private String difference = "";

        Comparison(Iterator<KeyDigest> expected) {
            this.expected = expected;
        }

        void accept(KvEntry entry) {
            if (!difference.isEmpty()) {
                return;
            }
            if (!expected.hasNext()) {
                difference = "etcd serves the key " + show(entry.key()) + ", which should not exist";
                return;
            }
            KeyDigest should = expected.next();
            KeyDigest is = KeyDigest.of(entry);
            if (should.equals(is)) {
                equal++;
            } else if (should.key().equals(is.key())) {
                difference = "the key " + show(is.key()) + " differs: expected " + describe(should) + ", found "
                        + describe(is);
            } else {
                difference = "expected the key " + show(should.key()) + " next, found " + show(is.key());
            }
        }

        long finish() throws CheckFailedException {
            if (difference.isEmpty() && expected.hasNext()) {
                difference = "the key " + show(expected.next().key()) + " is missing";
            }
            if (!difference.isEmpty()) {
                throw new CheckFailedException("after " + equal + " equal keys: " + difference);
            }
            return equal;
        }

        private static String describe(KeyDigest print) {
            return "value sha256 " + hex(print.value()).substring(0, 12) + "…, created at " + print.createRevision()
                    + ", modified at " + print.modRevision() + ", version " + print.version() + ", lease "
                    + Long.toHexString(print.lease());
        }

        private static String hex(ByteString bytes) {
            return HexFormat.of().formatHex(bytes.toByteArray());
        }

        private static String show(ByteString key) {
            String text = key.toString(StandardCharsets.UTF_8);
            boolean printable = text.codePoints().allMatch(c -> c >= 0x20 && c != 0x7f && c != 0xFFFD);
            return printable ? "'" + text + "'" : "0x" + hex(key);
        }
    }
}
