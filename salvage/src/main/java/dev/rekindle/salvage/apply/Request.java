package dev.rekindle.salvage.apply;

import com.google.protobuf.ByteString;
import dev.rekindle.salvage.wal.Fields;
import dev.rekindle.snapshot.Alarm;
import java.util.List;
import java.util.stream.Stream;

/** What an entry asks etcd to do ({@code etcdserverpb.InternalRaftRequest}). The log does not say whether it succeeded. */
public sealed interface Request {
    /** A write. Its position counts the puts of its entry, in all branches. */
    record Put(
            ByteString key,
            ByteString value,
            long lease,
            boolean readsOld,
            boolean keepsValue,
            boolean keepsLease,
            int position)
            implements Request {
        /** Omits key and value, which may be a Secret. */
        @Override
        public String toString() {
            return "put of " + value.size() + " bytes";
        }
    }

    record Delete(KeyRange range, boolean readsOld) implements Request {}

    /** A read within a transaction. It can fail, and so cancel the writes. */
    record Read(KeyRange range, long revision) implements Request {}

    record Txn(List<Compare> compares, List<Request> success, List<Request> failure) implements Request {}

    record Compact(long revision) implements Request {}

    record Grant(long lease, long seconds) implements Request {}

    /** A lease ends, also by expiry. */
    record Revoke(long lease) implements Request {}

    record AlarmChange(boolean raises, Alarm alarm) implements Request {}

    /** A change of users or roles. The number of its field says which. */
    record AuthChange(int field, Fields fields) implements Request {}

    /** Adds, promotes, updates or removes a member, which is given as JSON. */
    record MemberChange(long type, long id, ByteString member) implements Request {}

    /** Sets a member's name and client URLs, which are given as JSON. */
    record Publish(long id, ByteString attributes) implements Request {}

    record ClusterVersion(String version) implements Request {}

    /** Changes nothing that a snapshot needs, such as a login, a new leader's first entry, or a lease's remaining time. */
    record Harmless() implements Request {}

    record Unknown(String what) implements Request {}

    /** Returns this request and all within it, of both branches. */
    default Stream<Request> flatten() {
        return this instanceof Txn txn
                ? Stream.concat(
                        Stream.of(this),
                        Stream.concat(txn.success().stream(), txn.failure().stream())
                                .flatMap(Request::flatten))
                : Stream.of(this);
    }

    /** Returns whether it may put or delete a key by name. */
    default boolean mayWrite() {
        return flatten().anyMatch(each -> each instanceof Put || each instanceof Delete);
    }
}
