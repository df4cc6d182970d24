package dev.rekindle.etcd;

import com.google.protobuf.ByteString;
import io.etcd.jetcd.api.DeleteRangeRequest;
import io.etcd.jetcd.api.PutRequest;
import io.etcd.jetcd.api.RequestOp;

/** A write, alone or in a transaction. */
public sealed interface KvOperation {

    /** Converts the operation for a transaction. */
    RequestOp request();

    /** Writes a key; {@code lease} is 0 for no lease. */
    record Put(ByteString key, ByteString value, long lease) implements KvOperation {

        PutRequest message() {
            return PutRequest.newBuilder()
                    .setKey(key)
                    .setValue(value)
                    .setLease(lease)
                    .build();
        }

        @Override
        public RequestOp request() {
            return RequestOp.newBuilder().setRequestPut(message()).build();
        }
    }

    /** Deletes from {@code key} to {@code end}, exclusive. An empty end deletes only the key. */
    record Delete(ByteString key, ByteString end) implements KvOperation {

        /** Deletes one key. */
        public static Delete key(ByteString key) {
            return new Delete(key, ByteString.EMPTY);
        }

        /** Deletes all keys with a prefix. */
        public static Delete prefix(ByteString prefix) {
            return new Delete(RangeQuery.firstOf(prefix), RangeQuery.endOf(prefix));
        }

        DeleteRangeRequest message() {
            return DeleteRangeRequest.newBuilder().setKey(key).setRangeEnd(end).build();
        }

        @Override
        public RequestOp request() {
            return RequestOp.newBuilder().setRequestDeleteRange(message()).build();
        }
    }
}
