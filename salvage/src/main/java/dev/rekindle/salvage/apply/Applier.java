package dev.rekindle.salvage.apply;

import com.google.protobuf.ByteString;
import dev.rekindle.repository.log.LoggedRevision;
import dev.rekindle.salvage.wal.RaftLog;
import dev.rekindle.snapshot.Alarm;
import dev.rekindle.snapshot.AlarmType;
import dev.rekindle.snapshot.EtcdMinor;
import dev.rekindle.snapshot.SnapshotFile;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Applies requests to the state of a base as etcd 3.4 to 3.7 do ({@code server/etcdserver/apply} and {@code txn}). Memory grows
 * with the keys that the requests name or that have a lease. Not thread-safe.
 */
public final class Applier {
    /** The newest etcd whose rules are known here. */
    public static final EtcdMinor NEWEST = new EtcdMinor(3, 7);

    private static final EtcdMinor V3_4 = new EtcdMinor(3, 4);
    private static final EtcdMinor V3_5 = new EtcdMinor(3, 5);
    private static final EtcdMinor V3_6 = new EtcdMinor(3, 6);
    private static final long MAX_LEASE_SECONDS = 9_000_000_000L;

    /**
     * What a request has done.
     *
     * @param dispute why etcd may have done something else: its releases or its members differ, and the log does not tell
     */
    public record Result(Optional<LoggedRevision> changes, Optional<String> dispute) {}

    private final SnapshotFile base;
    private final Keyspace keys;
    private final AuthStore auth;
    private final Membership members;
    private final Set<Alarm> alarms;
    private EtcdMinor version;
    private long compaction;
    private Optional<String> dispute = Optional.empty();

    /** Prepares for the entries from the base's own index up to {@code last}. Reads them, and all rows of the base. */
    public Applier(SnapshotFile base, long index, RaftLog log, long last) throws IOException {
        var named = new NamedKeys();
        for (long next = log.has(index) ? index : index + 1; next <= last; next++) {
            named.add(Proposal.of(log.entry(next)).request());
        }
        this.base = base;
        this.keys = new Keyspace(base, log, named);
        this.auth = new AuthStore(base);
        this.members = Membership.at(index, log, Optional.of(base));
        this.alarms = new HashSet<>(base.alarms());
        this.version = base.clusterVersion().flatMap(EtcdMinor::parse).orElse(V3_4);
        this.compaction = Math.max(
                base.compactRevision().orElse(-1),
                base.scheduledCompactRevision().orElse(-1));
    }

    /** Applies the proposal of the entry at an index. An unknown request does nothing, so the caller must stop at it. */
    public Result apply(long index, Proposal proposal) throws IOException {
        dispute = Optional.empty();
        Request request = proposal.request();
        if (isBefore(V3_6) && request.flatten().anyMatch(this::namesForgettableLease)) {
            dispute = Optional.of(
                    "about a lease with an ID that some releases of etcd " + version + " forget at a restart");
        }
        if (passesAlarms(request) && isPermitted(proposal)) {
            switch (request) {
                case Request.Put _, Request.Delete _, Request.Txn _ -> write(request, index);
                case Request.Compact(long revision) -> {
                    if (revision > compaction && revision <= keys.revision()) {
                        compaction = revision;
                    }
                }
                case Request.Grant(long lease, long seconds) -> {
                    if (lease != 0 && seconds <= MAX_LEASE_SECONDS) {
                        keys.grant(lease, seconds);
                    }
                }
                case Request.Revoke(long lease) -> keys.revoke(lease);
                case Request.AlarmChange change -> changeAlarm(change);
                case Request.AuthChange change -> {
                    if (!AuthStore.isInvalid(change) || isOldRelease("a permission with an invalid range")) {
                        auth.apply(change, proposal.id());
                    }
                }
                case Request.MemberChange change -> members.apply(change);
                case Request.Publish publish -> members.apply(publish);
                case Request.ClusterVersion(String text) ->
                    version = EtcdMinor.parse(text).orElse(version);
                case Request.Read _, Request.Harmless _, Request.Unknown _ -> {}
            }
        }
        return new Result(keys.commit(), dispute);
    }

    /** Older releases load only the leases from 0 to below the highest ID, though a client may choose any. */
    private boolean namesForgettableLease(Request request) {
        long lease = switch (request) {
            case Request.Put put -> put.lease();
            case Request.Grant grant -> grant.lease();
            case Request.Revoke revoke -> revoke.lease();
            default -> 0;
        };
        return (lease < 0 || lease == Long.MAX_VALUE) && keys.hasLease(lease);
    }

    /** Notes that patch releases differ, and guesses: the log has only the minor version. */
    private boolean isOldRelease(String request) {
        dispute = Optional.of(request + ", which some releases of etcd accept and others refuse");
        return isBefore(V3_5);
    }

    private boolean isBefore(EtcdMinor other) {
        return version.compareTo(other) < 0;
    }

    private boolean passesAlarms(Request request) {
        if (has(AlarmType.CORRUPT)) {
            return !(request.mayWrite()
                    || request instanceof Request.Compact
                    || request instanceof Request.Grant
                    || request instanceof Request.Revoke);
        }
        if (!has(AlarmType.NOSPACE)) {
            return true;
        }
        if (request instanceof Request.Txn txn
                && Stream.concat(txn.success().stream(), txn.failure().stream())
                        .noneMatch(Request.Put.class::isInstance)) {
            return txn.flatten().noneMatch(Request.Put.class::isInstance) || isOldRelease("a nested put under NOSPACE");
        }
        return !(request instanceof Request.Put || request instanceof Request.Txn || request instanceof Request.Grant);
    }

    private boolean isPermitted(Proposal proposal) {
        var authorization = new Authorization(auth, keys, proposal, true);
        boolean permitted = authorization.permits();
        boolean writes = !(proposal.request() instanceof Request.Txn txn) || txn.mayWrite();
        if (writes && permitted != new Authorization(auth, keys, proposal, false).permits()) {
            return permitted != isOldRelease("a request with doubtful permissions");
        }
        if (writes && !permitted && !alarms.isEmpty() && isBefore(V3_6)) {
            dispute = Optional.of("a request without permission, which etcd " + version
                    + " accepts from the time of an alarm until it restarts");
            return true;
        }
        if (writes && permitted && authorization.guessesForEmptyRange()) {
            dispute = Optional.of("a transaction with a range that ends before it begins, which etcd may have denied");
        }
        if (writes && !permitted && isBefore(NEWEST) && isPermittedWithoutReads(proposal)) {
            dispute = Optional.of("a transaction that was denied to its client only for a read. Other members of etcd "
                    + version + " apply its writes, and so may a restart");
        }
        return permitted;
    }

    /** A member that has no client to answer drops the outermost reads before it checks the permissions. */
    private boolean isPermittedWithoutReads(Proposal proposal) {
        if (!(proposal.request() instanceof Request.Txn txn)) {
            return false;
        }
        var rest = new Request.Txn(txn.compares(), withoutReads(txn.success()), withoutReads(txn.failure()));
        var shorter = new Proposal(proposal.id(), proposal.user(), proposal.authRevision(), rest);
        return new Authorization(auth, keys, shorter, true).permits()
                || new Authorization(auth, keys, shorter, false).permits();
    }

    private static List<Request> withoutReads(List<Request> operations) {
        return operations.stream()
                .filter(each -> !(each instanceof Request.Read))
                .toList();
    }

    private void changeAlarm(Request.AlarmChange change) {
        boolean hadBoth = has(AlarmType.NOSPACE) && has(AlarmType.CORRUPT);
        boolean _ = change.raises() ? alarms.add(change.alarm()) : alarms.remove(change.alarm());
        if (isBefore(V3_6) && hadBoth != (has(AlarmType.NOSPACE) && has(AlarmType.CORRUPT))) {
            dispute = Optional.of("a second kind of alarm, of which etcd " + version + " heeds one until it restarts");
        }
    }

    /** All conditions are evaluated first, nested ones too. Then one invalid operation cancels all. */
    private void write(Request request, long index) throws IOException {
        var operations = new ArrayList<Request>();
        List<Request> outermost = choose(request, operations);
        List<Request> invalid =
                operations.stream().filter(each -> !isValid(each)).toList();
        if (invalid.isEmpty()) {
            for (Request operation : operations) {
                switch (operation) {
                    case Request.Put put -> keys.put(put, index);
                    case Request.Delete delete -> keys.delete(delete.range());
                    default -> {}
                }
            }
        } else if (isBefore(NEWEST)
                && operations.stream().anyMatch(Request::mayWrite)
                && invalid.stream().allMatch(each -> each instanceof Request.Read && outermost.contains(each))) {
            dispute = Optional.of(
                    "a transaction that failed for its client, because it reads a compacted or future revision."
                            + " Other members of etcd " + version + " apply its writes, and so may a restart");
        }
    }

    /** Collects the operations that the conditions choose, and returns the outermost branch. */
    private List<Request> choose(Request request, List<Request> operations) throws IOException {
        if (!(request instanceof Request.Txn txn)) {
            operations.add(request);
            return List.of();
        }
        boolean holds = true;
        for (Compare compare : txn.compares()) {
            holds = holds && compare.holds(keys);
        }
        List<Request> branch = holds ? txn.success() : txn.failure();
        for (Request operation : branch) {
            List<Request> _ = choose(operation, operations);
        }
        return branch;
    }

    private boolean isValid(Request operation) {
        return switch (operation) {
            case Request.Put put ->
                (put.lease() == 0 || keys.hasLease(put.lease()))
                        && (!(put.keepsValue() || put.keepsLease()) || keys.has(put.key()));
            case Request.Read(var _, long revision) ->
                revision == 0 || (revision <= keys.revision() && revision >= compaction);
            default -> true;
        };
    }

    /** Returns whether a request shows that its client has seen a revision that is not reached yet. */
    public boolean isAhead(Request request) {
        return switch (request) {
            case Request.Txn txn -> txn.compares().stream().anyMatch(compare -> compare.seenRevision() > revision());
            default -> false;
        };
    }

    /** Returns whether a request has nothing left to do, and so may be in the base already. */
    public boolean isRepeated(Request request) {
        return switch (request) {
            case Request.Grant grant -> keys.hasLease(grant.lease());
            case Request.AlarmChange change -> !change.raises() && !alarms.contains(change.alarm());
            default -> false;
        };
    }

    /** Clears the alarms of the base, as a restore does. */
    public void clearAlarms() {
        alarms.clear();
    }

    public long revision() {
        return keys.revision();
    }

    /** Returns the last compaction, or 0. */
    public long compaction() {
        return Math.max(0, compaction);
    }

    public EtcdMinor version() {
        return version;
    }

    public Membership members() {
        return members;
    }

    public boolean has(AlarmType type) {
        return !alarms.isEmpty() && alarms.stream().anyMatch(alarm -> alarm.type() == type);
    }

    /** Returns the buckets that requests change, other than keys and alarms, as they are after this entry. */
    public Map<String, Map<ByteString, ByteString>> buckets(long index, long term) throws IOException {
        Map<ByteString, ByteString> meta = Buckets.read(base, "meta");
        meta.put(Buckets.CONSISTENT_INDEX, Buckets.number(index));
        if (!isBefore(V3_5) && term > 0) {
            meta.put(Buckets.TERM, Buckets.number(term));
        }
        if (base.storageVersion()
                .flatMap(EtcdMinor::parse)
                .filter(this::isBefore)
                .isPresent()) {
            // After a downgrade. etcd finds the version of the schema by itself.
            meta.remove(ByteString.copyFromUtf8("storageVersion"));
        }
        Map<ByteString, ByteString> cluster = Buckets.read(base, "cluster");
        cluster.put(ByteString.copyFromUtf8("clusterVersion"), ByteString.copyFromUtf8(version + ".0"));
        var buckets = new HashMap<>(Map.of("meta", meta, "cluster", cluster, "lease", keys.leaseRows()));
        buckets.putAll(auth.buckets());
        buckets.putAll(members.buckets());
        return buckets;
    }
}
