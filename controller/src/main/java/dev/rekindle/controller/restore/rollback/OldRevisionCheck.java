package dev.rekindle.controller.restore.rollback;

import com.google.protobuf.ByteString;
import dev.rekindle.api.restore.AftermathReport;
import dev.rekindle.common.ticket.OutputLine.NumberField;
import dev.rekindle.controller.restore.state.InjectedPod;
import dev.rekindle.controller.restore.state.MemberConnector;
import dev.rekindle.controller.restore.state.RestoreContext;
import dev.rekindle.controller.status.ProblemException;
import dev.rekindle.etcd.EtcdConnection;
import dev.rekindle.etcd.EtcdException;
import dev.rekindle.etcd.RangeQuery;
import io.fabric8.kubernetes.api.model.Pod;
import java.util.Optional;

/**
 * Checks that an etcd that serves after a rollback has reached the old revision. Its cluster ID does not show that: an entrypoint can
 * start an empty cluster, or one from its own snapshot, with the same ID.
 */
final class OldRevisionCheck {
    private static final ByteString ANY_KEY = ByteString.copyFromUtf8("health");

    private final MemberConnector etcd;

    sealed interface Verdict {
        /** etcd serves the old data. */
        record Reached(long revision) implements Verdict {}

        /** etcd serves other data. */
        record Lost(String message) implements Verdict {}

        /** etcd does not answer. */
        record NotYet(String message) implements Verdict {}
    }

    OldRevisionCheck(MemberConnector etcd) {
        this.etcd = etcd;
    }

    /** Queries one of the members that follow the leader. */
    Verdict check(RestoreContext context, Pod serving) throws ProblemException {
        long needed = Optional.ofNullable(context.status().aftermath())
                .map(AftermathReport::replacedRevision)
                .orElseGet(() -> archivedRevision(context));
        try {
            long found = etcd.call(context.restore(), context.target(), serving, member -> revision(member, needed));
            return found >= needed
                    ? new Verdict.Reached(found)
                    : new Verdict.Lost("etcd serves revision " + found + ", but the old data had reached " + needed
                            + "; an entrypoint may have replaced it, so do not use this etcd");
        } catch (EtcdException e) {
            return new Verdict.NotYet(serving.getMetadata().getName() + ": " + e.getMessage());
        }
    }

    /** Returns the highest revision in the databases that were moved back, or 0 if none was readable. */
    private static long archivedRevision(RestoreContext context) {
        return context.pods()
                .filter(pod -> InjectedPod.isRollbackPod(pod, context.token()))
                .mapToLong(pod -> InjectedPod.lastLine(pod)
                        .number(NumberField.OLD_REVISION)
                        .orElse(0L))
                .max()
                .orElse(0);
    }

    /** A member may still replay its log. A quorum read waits for that, even if it is then denied. */
    private static long revision(EtcdConnection member, long needed) throws EtcdException {
        long first = member.maintenance().status().revision();
        if (first >= needed) {
            return first;
        }
        try {
            member.kv().range(RangeQuery.key(ANY_KEY).countOnly());
        } catch (EtcdException e) {
            if (e.kind() != EtcdException.Kind.DENIED) {
                throw e;
            }
        }
        return member.maintenance().status().revision();
    }
}
