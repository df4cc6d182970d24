package dev.rekindle.testing;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import javax.net.ssl.SSLContext;
import org.jspecify.annotations.Nullable;

/**
 * A small client for one member's JSON gateway, for every etcd version. Errors are thrown as {@link EtcdApiException}.
 * Thread-safe.
 */
public final class EtcdApi implements AutoCloseable {
    /** etcd's default for {@code --max-txn-ops}. */
    public static final int MAX_TXN_OPERATIONS = 128;

    private static final Duration PROBE_DEADLINE = Duration.ofSeconds(2);
    private static final int PAGE = 2_000;
    private static final Bytes FIRST_KEY = Bytes.of(new byte[1]);

    private final Gateway gateway;

    EtcdApi(String url, @Nullable SSLContext tls) {
        this.gateway = new Gateway(url, tls);
    }

    /** Creates a client without TLS. */
    public static EtcdApi of(String clientUrl) {
        return new EtcdApi(clientUrl, null);
    }

    /** Creates a TLS client that presents the client certificate. */
    public static EtcdApi of(String clientUrl, TestCertificates certificates) {
        return of(clientUrl, certificates.clientContext());
    }

    public static EtcdApi of(String clientUrl, SSLContext tls) {
        return new EtcdApi(clientUrl, tls);
    }

    public EtcdMaintenance maintenance() {
        return new EtcdMaintenance(gateway);
    }

    public EtcdMembers members() {
        return new EtcdMembers(gateway);
    }

    public EtcdLeases leases() {
        return new EtcdLeases(gateway);
    }

    public EtcdAuth auth() {
        return new EtcdAuth(gateway);
    }

    /** Sets a key and returns the new revision. */
    public long put(String key, String value) {
        return put(new TxnOperation.Put(Bytes.of(key), Bytes.of(value), 0));
    }

    /** Sets a key and returns the new revision. */
    public long put(Bytes key, Bytes value) {
        return put(new TxnOperation.Put(key, value, 0));
    }

    /** Sets a key, with a lease if it names one, and returns the new revision. */
    public long put(TxnOperation.Put put) {
        return revision(gateway.post("/kv/put", putRequest(Gateway.body(), put)));
    }

    /** Deletes a key and returns the revision after it. */
    public long delete(String key) {
        return revision(gateway.post(
                "/kv/deleterange", Gateway.body().put("key", Bytes.of(key).base64())));
    }

    /** Deletes all keys with this prefix and returns the new revision. */
    public long deletePrefix(String prefix) {
        return revision(gateway.post("/kv/deleterange", prefixRange(Bytes.of(prefix))));
    }

    /** Applies up to {@value #MAX_TXN_OPERATIONS} operations on distinct keys and returns their revision. */
    public long txn(List<TxnOperation> operations) {
        ObjectNode body = Gateway.body();
        ArrayNode success = body.putArray("success");
        operations.forEach(operation -> success.add(operation.json()));
        return revision(gateway.post("/kv/txn", body));
    }

    public Optional<EtcdKeyValue> get(String key) {
        return get(Bytes.of(key), 0);
    }

    /** Reads a key at a revision; 0 means the current one. */
    public Optional<EtcdKeyValue> get(Bytes key, long revision) {
        JsonNode answer = gateway.post(
                "/kv/range", Gateway.body().put("key", key.base64()).put("revision", Long.toString(revision)));
        return answer.path("kvs").isEmpty()
                ? Optional.empty()
                : Optional.of(EtcdKeyValue.of(answer.path("kvs").path(0)));
    }

    /** Lists the keys with this prefix in order; "" matches all. */
    public List<EtcdKeyValue> list(String prefix) {
        return list(prefix, 0);
    }

    /** Lists the keys with this prefix at a revision; 0 means the current one. */
    public List<EtcdKeyValue> list(String prefix, long revision) {
        var all = new ArrayList<EtcdKeyValue>();
        forEach(prefix, revision, all::add);
        return all;
    }

    /** Streams the result of {@link #list(String, long)}, for keyspaces that may not fit in memory. */
    public void forEach(String prefix, long revision, Consumer<EtcdKeyValue> action) {
        Bytes first = prefix.isEmpty() ? FIRST_KEY : Bytes.of(prefix);
        Bytes end = prefix.isEmpty() ? FIRST_KEY : first.prefixEnd();
        long at = revision;
        int limit = PAGE;
        while (true) {
            JsonNode page;
            try {
                page = gateway.post("/kv/range", page(first, end, at, limit));
            } catch (EtcdApiException e) {
                if (!e.isTooLarge() || limit == 1) {
                    throw e;
                }
                limit = Math.max(1, limit / 10);
                continue;
            }
            JsonNode rows = page.path("kvs");
            rows.forEach(row -> action.accept(EtcdKeyValue.of(row)));
            if (!page.path("more").asBoolean()) {
                return;
            }
            // All pages come from the revision of the first, whatever is written meanwhile.
            at = at == 0 ? revision(page) : at;
            first = Bytes.ofBase64(rows.path(rows.size() - 1).path("key").asText())
                    .successor();
        }
    }

    /** Counts the keys with this prefix at a revision; 0 means the current one. */
    public long count(String prefix, long revision) {
        ObjectNode body = prefix.isEmpty()
                ? Gateway.body().put("key", FIRST_KEY.base64()).put("range_end", FIRST_KEY.base64())
                : prefixRange(Bytes.of(prefix));
        return Json.number(
                gateway.post(
                        "/kv/range",
                        body.put("revision", Long.toString(revision)).put("count_only", true)),
                "count");
    }

    public long revision() {
        return revision(gateway.post("/kv/range", Gateway.body().put("key", FIRST_KEY.base64())));
    }

    /** Compacts the history up to a revision and waits until the rows are gone from the database. */
    public void compact(long revision) {
        gateway.post("/kv/compaction", compaction(revision).put("physical", true));
    }

    /** Requests a compaction without waiting for it. */
    public void scheduleCompaction(long revision) {
        gateway.post("/kv/compaction", compaction(revision));
    }

    /** Returns whether the member has a leader, and reads succeed or fail for an unrelated reason. */
    boolean serves() {
        try {
            EtcdStatus status = maintenance().status(PROBE_DEADLINE);
            if (status.leader() == 0) {
                return false;
            }
            if (status.role() == EtcdMember.Role.VOTER) {
                gateway.post("/kv/range", Gateway.body().put("key", FIRST_KEY.base64()), PROBE_DEADLINE);
            }
            return true;
        } catch (EtcdApiException e) {
            return !e.isTemporary();
        }
    }

    @Override
    public void close() {
        gateway.close();
    }

    static ObjectNode putRequest(ObjectNode json, TxnOperation.Put put) {
        return json.put("key", put.key().base64())
                .put("value", put.value().base64())
                .put("lease", Long.toString(put.lease()));
    }

    private static ObjectNode prefixRange(Bytes prefix) {
        return Gateway.body()
                .put("key", prefix.base64())
                .put("range_end", prefix.prefixEnd().base64());
    }

    private static ObjectNode page(Bytes first, Bytes end, long revision, int limit) {
        return Gateway.body()
                .put("key", first.base64())
                .put("range_end", end.base64())
                .put("revision", Long.toString(revision))
                .put("limit", Integer.toString(limit));
    }

    private static ObjectNode compaction(long revision) {
        return Gateway.body().put("revision", Long.toString(revision));
    }

    private static long revision(JsonNode answer) {
        return Json.number(answer.path("header"), "revision");
    }
}
