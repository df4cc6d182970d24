package dev.rekindle.etcd;

import com.google.protobuf.Message;
import com.google.protobuf.UnknownFieldSet;
import io.etcd.jetcd.api.AlarmRequest;
import io.etcd.jetcd.api.AlarmResponse;
import io.etcd.jetcd.api.ClusterGrpc;
import io.etcd.jetcd.api.HashKVRequest;
import io.etcd.jetcd.api.HashKVResponse;
import io.etcd.jetcd.api.MaintenanceGrpc;
import io.etcd.jetcd.api.Member;
import io.etcd.jetcd.api.MemberAddRequest;
import io.etcd.jetcd.api.MemberListRequest;
import io.etcd.jetcd.api.MemberListResponse;
import io.etcd.jetcd.api.MemberPromoteRequest;
import io.etcd.jetcd.api.MemberRemoveRequest;
import io.etcd.jetcd.api.StatusRequest;
import io.etcd.jetcd.api.StatusResponse;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;

/** Members, status, hashes and alarms of a live etcd. */
public final class EtcdMaintenance {
    /** Field numbers that etcd 3.6 added to {@code StatusResponse} and {@code HashKVResponse}. */
    private static final int STATUS_STORAGE_VERSION = 11;

    private static final int STATUS_DATABASE_QUOTA = 12;
    private static final int HASH_REVISION = 4;

    private final GrpcCalls calls;

    EtcdMaintenance(GrpcCalls calls) {
        this.calls = calls;
    }

    /** Lists the members known to this endpoint. */
    public MemberList members() throws EtcdException {
        MemberListResponse answer =
                calls.unary("list members", ClusterGrpc.getMemberListMethod(), MemberListRequest.getDefaultInstance());
        List<EtcdMember> members =
                answer.getMembersList().stream().map(EtcdMaintenance::member).toList();
        return new MemberList(answer.getHeader().getClusterId(), members);
    }

    /** Adds a member that does not vote yet, and returns all members. */
    public List<EtcdMember> addLearner(List<String> peerUrls) throws EtcdException {
        var request = MemberAddRequest.newBuilder()
                .addAllPeerURLs(peerUrls)
                .setIsLearner(true)
                .build();
        return calls.unary("add a member", ClusterGrpc.getMemberAddMethod(), request).getMembersList().stream()
                .map(EtcdMaintenance::member)
                .toList();
    }

    /** Makes a learner a voter. Fails until it has caught up. */
    public void promote(long memberId) throws EtcdException {
        calls.unary(
                "promote a member",
                ClusterGrpc.getMemberPromoteMethod(),
                MemberPromoteRequest.newBuilder().setID(memberId).build());
    }

    /** Removes a member. etcd refuses if that would cost its quorum. */
    public void remove(long memberId) throws EtcdException {
        calls.unary(
                "remove a member",
                ClusterGrpc.getMemberRemoveMethod(),
                MemberRemoveRequest.newBuilder().setID(memberId).build());
    }

    /** Returns the status of this endpoint's member. */
    public MemberStatus status() throws EtcdException {
        return status(calls.unary("status", MaintenanceGrpc.getStatusMethod(), StatusRequest.getDefaultInstance()));
    }

    /** Returns the status within another time than other calls get. */
    public MemberStatus status(Duration timeout) throws EtcdException {
        return status(
                calls.unary("status", MaintenanceGrpc.getStatusMethod(), StatusRequest.getDefaultInstance(), timeout));
    }

    private static MemberStatus status(StatusResponse answer) {
        return new MemberStatus(
                answer.getHeader().getClusterId(),
                answer.getHeader().getMemberId(),
                answer.getHeader().getRevision(),
                answer.getVersion(),
                answer.getDbSize(),
                answer.getDbSizeInUse(),
                answer.getLeader(),
                answer.getRaftTerm(),
                answer.getRaftIndex(),
                answer.getRaftAppliedIndex(),
                role(answer.getIsLearner()),
                answer.getErrorsList(),
                UnknownFields.text(answer, STATUS_STORAGE_VERSION),
                UnknownFields.number(answer, STATUS_DATABASE_QUOTA));
    }

    /**
     * Hashes the member's keys at a revision (0 for the latest). This reads the whole database and can take minutes.
     */
    public HashKvAnswer hashKv(long revision, Duration deadline) throws EtcdException {
        HashKVResponse answer = calls.unary(
                "hash at revision " + revision,
                MaintenanceGrpc.getHashKVMethod(),
                HashKVRequest.newBuilder().setRevision(revision).build(),
                deadline);
        long hashed = UnknownFields.number(answer, HASH_REVISION)
                .orElse(revision == 0 ? answer.getHeader().getRevision() : revision);
        return new HashKvAnswer(
                answer.getHeader().getMemberId(),
                Integer.toUnsignedLong(answer.getHash()),
                hashed,
                answer.getCompactRevision());
    }

    /**
     * Hashes at a revision, or at the latest one if it is compacted. Before 3.5, etcd cannot hash the compaction
     * revision itself, which after a revision bump is the latest until the first write.
     */
    public HashKvAnswer hashKvOrLatest(long revision, Duration deadline) throws EtcdException {
        try {
            return hashKv(revision, deadline);
        } catch (EtcdException e) {
            if (e.kind() == EtcdException.Kind.COMPACTED) {
                return hashKv(0, deadline);
            }
            throw e;
        }
    }

    /** Lists the cluster's alarms. */
    public List<EtcdAlarm> alarms() throws EtcdException {
        AlarmResponse answer = calls.unary(
                "list alarms",
                MaintenanceGrpc.getAlarmMethod(),
                AlarmRequest.newBuilder()
                        .setAction(AlarmRequest.AlarmAction.GET)
                        .build());
        return answer.getAlarmsList().stream()
                .map(alarm -> new EtcdAlarm(alarm.getMemberID(), alarmType(alarm.getAlarmValue())))
                .toList();
    }

    /** Maps the number from etcd's rpc.proto, because the generated enum lacks CORRUPT. */
    private static EtcdAlarm.Type alarmType(int number) {
        return switch (number) {
            case 1 -> EtcdAlarm.Type.NOSPACE;
            case 2 -> EtcdAlarm.Type.CORRUPT;
            default -> EtcdAlarm.Type.UNKNOWN;
        };
    }

    private static EtcdMember member(Member member) {
        return new EtcdMember(
                member.getID(),
                member.getName(),
                member.getPeerURLsList(),
                member.getClientURLsList(),
                role(member.getIsLearner()));
    }

    private static EtcdMember.Role role(boolean learner) {
        return learner ? EtcdMember.Role.LEARNER : EtcdMember.Role.VOTER;
    }

    /** Fields that etcd sends and the generated messages do not know yet. */
    static final class UnknownFields {
        private UnknownFields() {}

        static Optional<String> text(Message message, int number) {
            return field(message, number).getLengthDelimitedList().stream()
                    .map(bytes -> bytes.toString(StandardCharsets.UTF_8))
                    .filter(text -> !text.isEmpty())
                    .findFirst();
        }

        static OptionalLong number(Message message, int number) {
            return field(message, number).getVarintList().stream()
                    .mapToLong(Long::longValue)
                    .findFirst();
        }

        private static UnknownFieldSet.Field field(Message message, int number) {
            return message.getUnknownFields().getField(number);
        }
    }
}
