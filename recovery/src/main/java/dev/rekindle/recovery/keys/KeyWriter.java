package dev.rekindle.recovery.keys;

import com.google.protobuf.ByteString;
import dev.rekindle.etcd.EtcdException;
import dev.rekindle.etcd.EtcdException.Kind;
import dev.rekindle.etcd.KvCondition;
import dev.rekindle.etcd.KvOperation;
import dev.rekindle.etcd.TxnResult;
import dev.rekindle.recovery.Difference;
import dev.rekindle.recovery.Difference.State;
import dev.rekindle.recovery.Outcome;
import dev.rekindle.recovery.Outcome.Result;
import dev.rekindle.snapshot.Row;
import dev.rekindle.snapshot.SnapshotFile;
import dev.rekindle.source.failure.CommandFailedException;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.BiConsumer;

/**
 * Writes keys in conditional transactions. A refused one is halved until it passes or has one key, which finds both
 * lower limits of etcd and the keys that have changed.
 */
final class KeyWriter {
    /** etcd's default {@code --max-txn-ops}. */
    private static final int MAX_OPERATIONS = 128;

    /** A third of etcd's default {@code --max-request-bytes}, so that other clients do not wait long. */
    private static final int MAX_BYTES = 512 << 10;

    private static final int MAX_DENIALS_IN_A_ROW = 256;

    private final SnapshotFile snapshot;
    private final LiveEtcd etcd;
    private final KeyLeases leases;
    private final BiConsumer<Difference<KeyTarget.Subject>, Outcome> outcomes;
    private int denials;

    private record Write(Difference<KeyTarget.Subject> difference, KvOperation operation) {
        KvCondition condition() {
            return difference.subject().live();
        }

        Outcome done() {
            if (operation instanceof KvOperation.Delete) {
                return Outcome.of(Result.DELETED);
            }
            return Outcome.of(difference.state() == State.MISSING ? Result.CREATED : Result.REPLACED);
        }
    }

    KeyWriter(
            SnapshotFile snapshot,
            LiveEtcd etcd,
            KeyLeases leases,
            BiConsumer<Difference<KeyTarget.Subject>, Outcome> outcomes) {
        this.snapshot = snapshot;
        this.etcd = etcd;
        this.leases = leases;
        this.outcomes = outcomes;
    }

    /** Writes deletions last, so that a run that stops early has removed nothing. */
    void write(List<Difference<KeyTarget.Subject>> chosen)
            throws IOException, CommandFailedException, InterruptedException {
        var batch = new ArrayList<Write>();
        long bytes = 0;
        for (var one : chosen.stream()
                .sorted(Comparator.comparing(each -> each.state() == State.NEWER))
                .toList()) {
            ByteString key = one.subject().live().key();
            Row saved = one.subject().saved();
            long size = 2L * key.size() + (saved == null ? 0 : saved.valueSize());
            if (batch.size() == MAX_OPERATIONS || bytes + size > MAX_BYTES) {
                commit(batch);
                batch.clear();
                bytes = 0;
            }
            bytes += size;
            if (saved == null) {
                batch.add(new Write(one, KvOperation.Delete.key(key)));
            } else {
                leases.grant(saved.lease());
                batch.add(new Write(
                        one,
                        new KvOperation.Put(
                                key, ByteString.copyFrom(snapshot.value(saved).asByteBuffer()), saved.lease())));
            }
        }
        commit(batch);
    }

    private void commit(List<Write> batch) throws EtcdException, CommandFailedException, InterruptedException {
        if (batch.isEmpty()) {
            return;
        }
        Optional<String> refusal = attempt(batch);
        if (refusal.isPresent() && batch.size() > 1) {
            commit(batch.subList(0, batch.size() / 2));
            commit(batch.subList(batch.size() / 2, batch.size()));
        } else {
            batch.forEach(write -> outcomes.accept(
                    write.difference(), refusal.map(Outcome::failed).orElseGet(write::done)));
        }
    }

    /** Returns why etcd refused the transaction, or throws if no other one would pass either. */
    private Optional<String> attempt(List<Write> batch)
            throws EtcdException, CommandFailedException, InterruptedException {
        try {
            TxnResult result = etcd.send(to -> to.kv()
                    .applyIf(
                            batch.stream().map(Write::condition).toList(),
                            batch.stream().map(Write::operation).toList()));
            denials = 0;
            return result.succeeded() || (batch.size() == 1 && isWritten(batch.getFirst()))
                    ? Optional.empty()
                    : Optional.of("it changed after the comparison, and was kept; stop its writer");
        } catch (EtcdException e) {
            if (e.isTooLarge()) {
                return Optional.of("it is too large for this etcd; raise etcd's --max-request-bytes");
            }
            if (e.kind() == Kind.NOT_FOUND) {
                return Optional.of("its lease ended during the run");
            }
            if (e.kind() == Kind.DENIED) {
                if (batch.size() == 1 && ++denials > MAX_DENIALS_IN_A_ROW) {
                    throw LiveEtcd.denied(e);
                }
                return Optional.of("the user may not write it, or another key of its lease; grant that right");
            }
            var unknown = Outcome.failed("etcd did not confirm the write; run the command again to continue");
            batch.forEach(write -> outcomes.accept(write.difference(), unknown));
            throw e;
        }
    }

    /** Reads the key, because a transaction whose answer was lost fails its own condition when it is repeated. */
    private boolean isWritten(Write write) throws EtcdException, InterruptedException {
        ByteString key = write.condition().key();
        return etcd.send(to -> to.kv().get(key))
                .<KvOperation>map(live -> new KvOperation.Put(key, live.value(), live.lease()))
                .orElse(KvOperation.Delete.key(key))
                .equals(write.operation());
    }
}
