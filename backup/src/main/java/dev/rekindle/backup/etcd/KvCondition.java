package dev.rekindle.backup.etcd;

import com.google.protobuf.ByteString;
import io.etcd.jetcd.api.Compare;

/** Requires a key's mod revision; 0 requires that the key does not exist. */
public record KvCondition(ByteString key, long modRevision) {

    Compare message() {
        return Compare.newBuilder()
                .setKey(key)
                .setTarget(Compare.CompareTarget.MOD)
                .setResult(Compare.CompareResult.EQUAL)
                .setModRevision(modRevision)
                .build();
    }
}
