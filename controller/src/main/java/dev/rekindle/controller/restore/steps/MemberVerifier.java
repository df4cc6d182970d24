package dev.rekindle.controller.restore.steps;

import com.google.protobuf.ByteString;
import dev.rekindle.api.Reason;
import dev.rekindle.api.backup.SnapshotReport;
import dev.rekindle.common.ticket.OutputLine;
import dev.rekindle.common.ticket.OutputLine.NumberField;
import dev.rekindle.controller.restore.state.InjectedPod;
import dev.rekindle.controller.restore.steps.MemberVerifier.MemberVerification.Hash;
import dev.rekindle.etcd.EtcdConnection;
import dev.rekindle.etcd.EtcdException;
import dev.rekindle.etcd.MemberStatus;
import dev.rekindle.etcd.RangeQuery;
import io.fabric8.kubernetes.api.model.ContainerStateTerminated;
import io.fabric8.kubernetes.api.model.Pod;
import java.time.Duration;
import java.util.Optional;
import java.util.OptionalLong;

/**
 * Verifies one restored member. Pod readiness is not enough: a half-restored etcd is healthy and serves every key, but
 * accepts no writes.
 *
 * @param clusterId the ID that the init container computed; empty if it is no longer reported
 */
public record MemberVerifier(ExpectedData expected, Optional<String> clusterId) {
    private static final Duration LEASE = Duration.ofMinutes(1);

    /** Verifies the first or only member. */
    MemberVerification verify(EtcdConnection etcd) throws EtcdException {
        return verify(etcd, Optional.of(expected.revision()));
    }

    /**
     * Verifies a member at a given revision.
     *
     * @param hashed the revision at which another member was hashed; the latest revision keeps changing while clients
     *     write. Empty if that member had too many rows to be hashed.
     */
    MemberVerification verify(EtcdConnection etcd, Optional<Long> hashed) throws EtcdException {
        MemberStatus status = etcd.maintenance().status();
        String found = Long.toHexString(status.clusterId());
        if (clusterId.isPresent() && !clusterId.get().equals(found)) {
            return new MemberVerification.Failed(
                    Reason.PROOF_FAILED,
                    etcd.endpoint() + ": is a member of cluster " + found + ", but the restored cluster is "
                            + clusterId.get() + "; check what is running in this pod");
        }
        if (status.leader() == 0) {
            return new MemberVerification.NotYet(
                    Reason.NO_LEADER, etcd.endpoint() + ": has no leader yet; waiting for other members");
        }
        if (status.revision() < expected.revision()) {
            return new MemberVerification.Failed(
                    Reason.PROOF_FAILED,
                    etcd.endpoint() + ": is at revision " + status.revision() + ", but a restored member starts at "
                            + expected.revision() + "; do not use it");
        }
        Optional<MemberVerification> failure = probeWrite(etcd);
        return failure.isPresent() ? failure.get() : verifyContents(etcd, status, hashed);
    }

    /** Tests a write that does not change the revision. */
    private static Optional<MemberVerification> probeWrite(EtcdConnection etcd) throws EtcdException {
        try {
            etcd.leases().revoke(etcd.leases().grant(LEASE));
            return Optional.empty();
        } catch (EtcdException e) {
            return switch (e.kind()) {
                case NO_SPACE, CORRUPT ->
                    Optional.of(new MemberVerification.Failed(
                            Reason.WRITE_PROBE_FAILED, e.getMessage() + "; check the alarms of the restored etcd"));
                default -> throw e;
            };
        }
    }

    private MemberVerification verifyContents(EtcdConnection etcd, MemberStatus status, Optional<Long> hashed)
            throws EtcdException {
        Optional<Hash> hash =
                hashed.isEmpty() ? Optional.empty() : new MemberContents(expected.revision()).hash(etcd, hashed.get());
        Optional<Hash> restored = hash.flatMap(served -> expected.hashKv().filter(served::isComparableTo));
        if (hash.isPresent()
                && restored.isPresent()
                && restored.get().value() != hash.get().value()) {
            return new MemberVerification.Failed(
                    Reason.PROOF_FAILED,
                    etcd.endpoint() + ": HashKV at revision " + hash.get().revision() + " is "
                            + hash.get().hex()
                            + ", but that of the restored data is "
                            + restored.get().hex() + "; do not use it");
        }
        if (expected.keys().isPresent()) {
            long keys = expected.keys().getAsLong();
            Optional<Long> found = count(etcd, expected.revision());
            if (found.isPresent() && found.get() != keys) {
                return new MemberVerification.Failed(
                        Reason.PROOF_FAILED,
                        etcd.endpoint() + ": has " + found.get() + " keys at revision " + expected.revision()
                                + ", but the restored data has " + keys + "; do not use it");
            }
        }
        return new MemberVerification.Passed(status.memberId(), status.clusterId(), status.revision(), hash);
    }

    /** Counts the keys at a revision. Empty if a client has compacted it. */
    private static Optional<Long> count(EtcdConnection etcd, long revision) throws EtcdException {
        try {
            return Optional.of(etcd.kv()
                    .range(RangeQuery.prefix(ByteString.EMPTY).at(revision).countOnly())
                    .count());
        } catch (EtcdException e) {
            if (e.kind() == EtcdException.Kind.COMPACTED) {
                return Optional.empty();
            }
            throw e;
        }
    }

    /** The result of verifying one member. */
    public sealed interface MemberVerification {

        /**
         * The member belongs to the restored cluster, accepts writes and has the snapshot's data.
         *
         * @param hash empty if the member has too many rows to be hashed while clients write
         */
        record Passed(long memberId, long clusterId, long revision, Optional<Hash> hash)
                implements MemberVerification {}

        /** The member is unreachable or has no leader yet. */
        record NotYet(Reason reason, String message) implements MemberVerification {}

        /** The member does not match the restored data. */
        record Failed(Reason reason, String message) implements MemberVerification {}

        /** A HashKV result. Two are comparable only if both revisions are equal. */
        record Hash(long value, long revision, long compactRevision) {
            public String hex() {
                return "%08x".formatted(value);
            }

            boolean isComparableTo(Hash other) {
                return revision == other.revision && compactRevision == other.compactRevision;
            }
        }
    }

    /**
     * The data that each restored member must have. The init container computes it from the database it wrote, including
     * any revision bump. The manifest is not used, because that of an older backup may count a key that no client can read.
     *
     * @param revision the revision at which a restored member starts
     * @param hashKv empty if it was not computed
     * @param keys the number of keys readable at that revision; empty if they were not counted
     */
    public record ExpectedData(long revision, Optional<Hash> hashKv, OptionalLong keys) {
        private static final int HEX = 16;

        /** Reads the init container's last result. Empty for an older image and for a run that restored nothing. */
        public static Optional<ExpectedData> of(Pod pod) {
            return InjectedPod.lastTermination(pod)
                    .map(ContainerStateTerminated::getMessage)
                    .map(OutputLine::last)
                    .flatMap(line -> line.restoredHash()
                            .map(found -> new Hash(
                                    Long.parseLong(found.hash(), HEX), found.revision(), found.compactRevision()))
                            .map(hash -> new ExpectedData(hash.revision(), Optional.of(hash), keys(line))));
        }

        /** Falls back to the recorded snapshot. Its hash is only valid if the revision is not bumped. */
        public static ExpectedData recorded(SnapshotReport snapshot, long bump) {
            Long compacted = snapshot.compactRevision();
            long compactRevision = compacted == null || compacted <= 0 ? -1 : compacted;
            return new ExpectedData(
                    Math.max(1, Math.max(snapshot.revision(), compactRevision)) + bump,
                    Optional.ofNullable(snapshot.hashKv())
                            .filter(_ -> bump == 0)
                            .map(hex -> new Hash(Long.parseLong(hex, HEX), snapshot.revision(), compactRevision)),
                    OptionalLong.empty());
        }

        private static OptionalLong keys(OutputLine line) {
            return line.number(NumberField.LIVE_KEYS).map(OptionalLong::of).orElse(OptionalLong.empty());
        }
    }
}
