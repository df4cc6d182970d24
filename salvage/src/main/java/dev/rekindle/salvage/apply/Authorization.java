package dev.rekindle.salvage.apply;

import com.google.protobuf.UnsafeByteOperations;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Stream;

/**
 * Decides whether the sender of a proposal may make it ({@code server/etcdserver/apply/auth.go}).
 *
 * @param current whether the rules of current patch releases apply. Older ones checked neither nested transactions, nor the lease
 *     and the old value of a put in a transaction
 */
record Authorization(AuthStore auth, Keyspace keys, Proposal proposal, boolean current) {
    private static final int READ = 0;
    private static final int WRITE = 1;
    private static final int BOTH = 2;

    boolean permits() {
        return !auth.isEnabled() || permits(proposal.request(), false);
    }

    private boolean permits(Request request, boolean inTransaction) {
        boolean unchecked = inTransaction && !current;
        return switch (request) {
            case Request.Put put ->
                may(WRITE, KeyRange.of(put.key()))
                        && (unchecked
                                || (mayWriteKeysOf(put.lease())
                                        && (!put.readsOld() || may(READ, KeyRange.of(put.key())))));
            case Request.Delete delete ->
                may(WRITE, delete.range()) && (!delete.readsOld() || may(READ, delete.range()));
            case Request.Read read -> may(READ, read.range());
            case Request.Txn txn ->
                unchecked
                        || (txn.compares().stream().allMatch(compare -> may(READ, compare.range()))
                                && Stream.concat(txn.success().stream(), txn.failure().stream())
                                        .allMatch(each -> permits(each, true)));
            case Request.Revoke revoke -> mayWriteKeysOf(revoke.lease());
            case Request.AuthChange _ -> auth.isRoot(proposal.user());
            default -> true;
        };
    }

    private boolean mayWriteKeysOf(long lease) {
        if (auth.isRoot(proposal.user())) {
            return current || isFresh() || keys.keysOf(lease).isEmpty();
        }
        return keys.keysOf(lease).stream()
                .allMatch(key -> may(WRITE, KeyRange.of(UnsafeByteOperations.unsafeWrap(key))));
    }

    /** etcd refuses a request whose login is older than the last change of users or roles. */
    private boolean isFresh() {
        return proposal.authRevision() >= auth.revision();
    }

    private boolean may(int type, KeyRange wanted) {
        return isFresh()
                && (auth.isRoot(proposal.user())
                        || isCovered(type, wanted.isEmpty() ? KeyRange.of(wanted.begin()) : wanted));
    }

    /** etcd's answer for a range that ends before it begins depends on the shape of its tree of permissions. */
    boolean guessesForEmptyRange() {
        return auth.isEnabled()
                && !auth.isRoot(proposal.user())
                && proposal.request() instanceof Request.Txn outer
                && outer.flatten().anyMatch(each -> switch (each) {
                    case Request.Delete delete -> delete.range().isEmpty();
                    case Request.Read read -> read.range().isEmpty();
                    case Request.Txn txn ->
                        txn.compares().stream()
                                .anyMatch(compare -> compare.range().isEmpty());
                    default -> false;
                });
    }

    /** Several permissions may cover a range together. */
    private boolean isCovered(int type, KeyRange wanted) {
        List<KeyRange> granted = auth.permissionsOf(proposal.user())
                .filter(each -> (each.type() == type || each.type() == BOTH) && each.isValid())
                .map(AuthStore.Permission::range)
                .filter(range -> range.endsAfter(wanted.begin()) && wanted.endsAfter(range.begin()))
                .sorted(Comparator.comparing(KeyRange::begin, KeyRange.ORDER))
                .toList();
        if (granted.isEmpty()) {
            return false;
        }
        KeyRange covered = granted.getFirst();
        for (KeyRange next : granted) {
            covered = covered.reaches(next.begin()) ? covered.extendedTo(next) : covered;
        }
        return covered.contains(wanted.begin()) && covered.extendedTo(wanted).equals(covered);
    }
}
