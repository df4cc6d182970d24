package dev.rekindle.etcd;

import com.google.protobuf.ByteString;
import io.etcd.jetcd.ByteSequence;
import io.etcd.jetcd.api.KVGrpc;
import io.etcd.jetcd.api.KeyValue;
import io.etcd.jetcd.api.RangeResponse;
import io.etcd.jetcd.api.TxnRequest;
import io.etcd.jetcd.op.Cmp;
import io.etcd.jetcd.op.Op;
import io.etcd.jetcd.options.CompactOption;
import io.etcd.jetcd.options.DeleteOption;
import io.etcd.jetcd.options.GetOption;
import io.etcd.jetcd.options.PutOption;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/** etcd's KV API. Returned revisions are the store's revision after the call. */
public final class EtcdKv {
    private final GrpcCalls calls;

    EtcdKv(GrpcCalls calls) {
        this.calls = calls;
    }

    /** Writes one key and returns the revision that wrote it. */
    public long put(ByteString key, ByteString value) throws EtcdException {
        return put(new KvOperation.Put(key, value, 0));
    }

    /** Writes one key with an optional lease and returns the revision. */
    public long put(KvOperation.Put put) throws EtcdException {
        return calls.unary("put", KVGrpc.getPutMethod(), put.message())
                .getHeader()
                .getRevision();
    }

    /** Reads one key linearizably. Returns empty if it does not exist. */
    public Optional<KvEntry> get(ByteString key) throws EtcdException {
        return range(RangeQuery.key(key)).entries().stream().findFirst();
    }

    /** Reads a range. */
    public RangeResult range(RangeQuery query) throws EtcdException {
        RangeResponse answer = calls.unary("range", KVGrpc.getRangeMethod(), query.message());
        List<KvEntry> entries = answer.getKvsList().stream().map(EtcdKv::entry).toList();
        return new RangeResult(
                entries, answer.getCount(), answer.getMore(), answer.getHeader().getRevision());
    }

    /** Deletes a key, prefix or range and returns the number of deleted keys. */
    public long delete(KvOperation.Delete delete) throws EtcdException {
        return calls.unary("delete", KVGrpc.getDeleteRangeMethod(), delete.message())
                .getDeleted();
    }

    /** Runs operations in one transaction, without a condition, and returns its revision. etcd allows 128 operations. */
    public long apply(List<KvOperation> operations) throws EtcdException {
        var request = TxnRequest.newBuilder();
        operations.forEach(operation -> request.addSuccess(operation.request()));
        return calls.unary("transaction", KVGrpc.getTxnMethod(), request.build())
                .getHeader()
                .getRevision();
    }

    /** Runs operations if no key has changed since the revisions expected; returns whether they ran. */
    public TxnResult applyIf(List<KvCondition> conditions, List<KvOperation> operations) throws EtcdException {
        var answer = calls.jetcd()
                .send(
                        "transaction",
                        client -> client.getKVClient()
                                .txn()
                                .If(conditions.stream()
                                        .map(KvCondition::comparison)
                                        .toArray(Cmp[]::new))
                                .Then(operations.stream().map(EtcdKv::op).toArray(Op[]::new))
                                .commit());
        return new TxnResult(answer.isSucceeded(), answer.getHeader().getRevision());
    }

    private static Op op(KvOperation operation) {
        return switch (operation) {
            case KvOperation.Put(var key, var value, long lease) ->
                Op.put(
                        ByteSequence.from(key),
                        ByteSequence.from(value),
                        PutOption.builder().withLeaseId(lease).build());
            case KvOperation.Delete(var key, var end) ->
                Op.delete(
                        ByteSequence.from(key),
                        DeleteOption.builder().withRange(ByteSequence.from(end)).build());
        };
    }

    /** Returns the cluster's ID. Needs only the right to read this key. */
    public long clusterId(ByteString key) throws EtcdException {
        var count = GetOption.builder().withCountOnly(true).build();
        return calls.jetcd()
                .send("range", client -> client.getKVClient().get(ByteSequence.from(key), count))
                .getHeader()
                .getClusterId();
    }

    /** Compacts the history below a revision and waits until the rows are gone from the database. */
    public void compact(long revision) throws EtcdException {
        var physical = CompactOption.builder().withCompactPhysical(true).build();
        calls.jetcd()
                .send("compact at " + revision, client -> client.getKVClient().compact(revision, physical));
    }

    /** Returns whether a compaction has passed this revision. */
    public boolean isCompacted(long revision, Duration timeout) throws EtcdException {
        try {
            readAt(revision, timeout);
            return false;
        } catch (EtcdException e) {
            if (e.kind() != EtcdException.Kind.COMPACTED) {
                throw e;
            }
            return true;
        }
    }

    private long readAt(long revision, Duration timeout) throws EtcdException {
        var count =
                GetOption.builder().withCountOnly(true).withRevision(revision).build();
        return calls.jetcd()
                .send("range", timeout, client -> client.getKVClient().get(EtcdWatch.ZERO, count))
                .getHeader()
                .getRevision();
    }

    /** Returns the latest committed revision within a shorter time than other calls get. */
    public long linearizableRevision(Duration timeout) throws EtcdException {
        return readAt(0, timeout);
    }

    /** Returns the latest committed revision, using a linearizable read. */
    public long linearizableRevision() throws EtcdException {
        return range(RangeQuery.key(ByteString.copyFromUtf8("\0")).countOnly()).revision();
    }

    private static KvEntry entry(KeyValue kv) {
        return new KvEntry(
                kv.getKey(),
                kv.getValue(),
                kv.getCreateRevision(),
                kv.getModRevision(),
                kv.getVersion(),
                kv.getLease());
    }
}
