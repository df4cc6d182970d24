package dev.rekindle.salvage.apply;

import com.google.protobuf.ByteString;
import com.google.protobuf.InvalidProtocolBufferException;
import dev.rekindle.salvage.wal.Fields;
import dev.rekindle.salvage.wal.RaftEntry;
import java.io.IOException;
import java.time.Instant;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * A request with its sender.
 *
 * @param id its lower 48 bits start at the time when the proposing member started, and count up; 0 if it has none
 * @param user empty without a login
 * @param authRevision of users and roles, when the login was checked
 */
public record Proposal(long id, ByteString user, long authRevision, Request request) {
    private static final int HEADER = 100;
    private static final int TIME_BITS = 40;
    private static final Pattern V2_ATTRIBUTES = Pattern.compile("/0/members/([0-9a-f]{1,16})/attributes");

    /** Parses an entry. What cannot be parsed is an unknown request. */
    public static Proposal of(RaftEntry entry) throws IOException {
        try {
            Fields fields = Fields.of(entry.data());
            if (entry.changesMembers()) {
                return anonymous(
                        fields.varint(1),
                        new Request.MemberChange(fields.varint(2), fields.varint(3), fields.bytes(4)));
            }
            if (!fields.has(HEADER) && (entry.data().isEmpty() || fields.has(2))) {
                return anonymous(fields.varint(1), ofV2(fields.text(3), fields.bytes(4)));
            }
            Fields header = fields.message(HEADER);
            return new Proposal(header.varint(1), header.bytes(2), header.varint(3), new RequestParser().parse(fields));
        } catch (InvalidProtocolBufferException _) {
            return anonymous(0, new Request.Unknown("a request that cannot be parsed"));
        }
    }

    private static Proposal anonymous(long id, Request request) {
        return new Proposal(id, ByteString.EMPTY, 0, request);
    }

    /** Up to 3.5, etcd keeps its version and its members' names through the v2 API, whose keys no snapshot has. */
    private static Request ofV2(String path, ByteString value) {
        Matcher member = V2_ATTRIBUTES.matcher(path);
        if (member.matches()) {
            return new Request.Publish(Long.parseUnsignedLong(member.group(1), 16), value);
        }
        return path.equals("/0/version") ? new Request.ClusterVersion(value.toStringUtf8()) : new Request.Harmless();
    }

    /** Returns whether the member that proposed it was started after this time, by its own clock. */
    public boolean isOfStartAfter(Instant time) {
        int unused = Long.SIZE - TIME_BITS;
        return ((id >>> Byte.SIZE) - time.toEpochMilli()) << unused > 0;
    }
}
