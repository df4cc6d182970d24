package dev.rekindle.node.controlplane;

import com.google.protobuf.ByteString;
import com.google.protobuf.InvalidProtocolBufferException;
import com.google.protobuf.UnknownFieldSet;
import java.util.Optional;
import java.util.stream.Stream;

/** Reads single fields of the objects that the API server stores as protobuf. The numbers are those of k8s.io/api's {@code generated.proto}. */
public final class StoredObjects {
    private static final ByteString PROTOBUF = ByteString.copyFromUtf8("k8s\0");
    private static final ByteString JSON = ByteString.copyFromUtf8("{\"");
    /** A ConfigMap holds 1 MiB. Parsed fields take many times their size. */
    private static final int MAX_BYTES = 4 << 20;

    private static final int RAW = 2;
    private static final int CONFIG_MAP_DATA = 2;
    private static final int ENTRY_KEY = 1;
    private static final int ENTRY_VALUE = 2;
    private static final int NODE_STATUS = 3;
    private static final int NODE_INFO = 7;
    private static final int KUBELET_VERSION = 7;

    private StoredObjects() {}

    static boolean isObject(ByteString value) {
        return value.startsWith(PROTOBUF) || value.startsWith(JSON);
    }

    /** Returns one entry of a ConfigMap's data. */
    public static Optional<ByteString> configMapEntry(ByteString configMap, String name) {
        return fields(configMap, CONFIG_MAP_DATA)
                .filter(entry -> field(entry, ENTRY_KEY).anyMatch(ByteString.copyFromUtf8(name)::equals))
                .flatMap(entry -> field(entry, ENTRY_VALUE))
                .findFirst();
    }

    static Optional<String> kubeletVersion(ByteString node) {
        return fields(node, NODE_STATUS)
                .flatMap(status -> field(status, NODE_INFO))
                .flatMap(info -> field(info, KUBELET_VERSION))
                .map(ByteString::toStringUtf8)
                .filter(version -> !version.isEmpty())
                .findFirst();
    }

    private static Stream<ByteString> fields(ByteString object, int number) {
        return object.startsWith(PROTOBUF) && object.size() <= MAX_BYTES
                ? field(object.substring(PROTOBUF.size()), RAW).flatMap(raw -> field(raw, number))
                : Stream.empty();
    }

    private static Stream<ByteString> field(ByteString message, int number) {
        try {
            return UnknownFieldSet.parseFrom(message).getField(number).getLengthDelimitedList().stream();
        } catch (InvalidProtocolBufferException _) {
            return Stream.empty();
        }
    }
}
