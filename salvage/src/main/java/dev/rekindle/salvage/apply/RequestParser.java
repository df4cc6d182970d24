package dev.rekindle.salvage.apply;

import com.google.protobuf.ByteString;
import com.google.protobuf.InvalidProtocolBufferException;
import dev.rekindle.salvage.wal.Fields;
import dev.rekindle.snapshot.Alarm;
import dev.rekindle.snapshot.AlarmType;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;

/** Parses one request, by the field numbers of etcd's {@code raft_internal.proto} and {@code rpc.proto}. */
final class RequestParser {
    /** etcd's default limit of 128 operations also limits the nesting. */
    private static final int MAX_DEPTH = 128;

    private static final int ACTIVATE = 1;
    private static final int DEACTIVATE = 2;

    private int puts;

    Request parse(Fields request) throws IOException {
        int field = request.numbers()
                .filter(number -> number != 1 && number != 100)
                .findFirst()
                .orElse(0);
        Fields body = request.message(field);
        return switch (field) {
            case 4 -> put(body);
            case 5 -> delete(body);
            case 6 -> txn(body, 0);
            case 7 -> new Request.Compact(body.varint(1));
            case 8 -> new Request.Grant(body.varint(2), body.varint(1));
            case 9 -> new Request.Revoke(body.varint(1));
            case 10 -> alarm(body);
            case 1300 -> new Request.ClusterVersion(body.text(1));
            case 1301 -> new Request.Publish(body.varint(1), Membership.attributes(body.message(2)));
            // Reads, logins, lease checkpoints and the steps of a downgrade.
            case 2, 3, 11, 1012, 1013, 1102, 1106, 1107, 1202, 1302, 9900 -> new Request.Harmless();
            default ->
                AuthStore.CHANGES.contains(field)
                        ? new Request.AuthChange(field, body)
                        : new Request.Unknown("a request with field " + field);
        };
    }

    private Request put(Fields put) {
        return new Request.Put(
                put.bytes(1), put.bytes(2), put.varint(3), put.flag(4), put.flag(5), put.flag(6), puts++);
    }

    private static Request delete(Fields delete) {
        return new Request.Delete(range(delete), delete.flag(3));
    }

    private static KeyRange range(Fields request) {
        return KeyRange.of(request.bytes(1), request.bytes(2));
    }

    private Request txn(Fields txn, int depth) throws IOException {
        if (depth > MAX_DEPTH) {
            throw new InvalidProtocolBufferException("nested too deeply");
        }
        var compares = new ArrayList<Compare>();
        for (ByteString compare : txn.repeated(1)) {
            compares.add(new Compare(Fields.of(compare)));
        }
        return new Request.Txn(compares, operations(txn.repeated(2), depth), operations(txn.repeated(3), depth));
    }

    private List<Request> operations(List<ByteString> messages, int depth) throws IOException {
        var operations = new ArrayList<Request>();
        for (ByteString message : messages) {
            Fields operation = Fields.of(message);
            int field = operation.numbers().findFirst().orElse(0);
            Fields body = operation.message(field);
            operations.add(
                    switch (field) {
                        case 1 -> new Request.Read(range(body), body.varint(4));
                        case 2 -> put(body);
                        case 3 -> delete(body);
                        case 4 -> txn(body, depth + 1);
                        default -> throw new InvalidProtocolBufferException("operation " + field);
                    });
        }
        return operations;
    }

    private static Request alarm(Fields request) {
        long action = request.varint(1);
        long type = request.varint(3);
        return (action == ACTIVATE || action == DEACTIVATE) && (type == 1 || type == 2)
                ? new Request.AlarmChange(
                        action == ACTIVATE,
                        new Alarm(request.varint(2), type == 1 ? AlarmType.NOSPACE : AlarmType.CORRUPT))
                : new Request.Harmless();
    }
}
