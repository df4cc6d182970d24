package dev.rekindle.etcd;

import com.google.protobuf.ByteString;
import io.etcd.jetcd.ByteSequence;
import io.etcd.jetcd.op.Cmp;
import io.etcd.jetcd.op.CmpTarget;

/** Requires a key's mod revision; 0 requires that the key does not exist. */
public record KvCondition(ByteString key, long modRevision) {

    Cmp comparison() {
        return new Cmp(ByteSequence.from(key), Cmp.Op.EQUAL, CmpTarget.modRevision(modRevision));
    }
}
