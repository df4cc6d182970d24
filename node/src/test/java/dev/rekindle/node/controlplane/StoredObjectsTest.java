package dev.rekindle.node.controlplane;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import com.google.protobuf.UnknownFieldSet;
import org.junit.jupiter.api.Test;

class StoredObjectsTest {
    @Test
    void readsEntryOfConfigMap() {
        ByteString configMap = stored(entry("a", "first").concat(entry("b", "second")));

        assertThat(StoredObjects.configMapEntry(configMap, "b")).contains(text("second"));
        assertThat(StoredObjects.configMapEntry(configMap, "c")).isEmpty();
    }

    @Test
    void findsNothingInTruncatedOrEncryptedValue() {
        ByteString configMap = stored(entry("a", "first"));

        assertThat(StoredObjects.configMapEntry(configMap.substring(0, configMap.size() - 1), "a"))
                .isEmpty();
        assertThat(StoredObjects.configMapEntry(text("k8s:enc:aescbc:v1:key:"), "a"))
                .isEmpty();
    }

    @Test
    void readsKubeletVersionOnceReported() {
        assertThat(StoredObjects.kubeletVersion(node("v1.34.1"))).contains("v1.34.1");
        assertThat(StoredObjects.kubeletVersion(node(""))).isEmpty();
    }

    @Test
    void readsNoObjectAboveFourMebibytes() {
        assertThat(StoredObjects.configMapEntry(stored(entry("a", "x".repeat(4 << 20))), "a")
                        .map(ByteString::size))
                .isEmpty();
    }

    private static ByteString node(String version) {
        return stored(field(3, field(7, field(7, text(version)))));
    }

    private static ByteString entry(String key, String value) {
        return field(2, field(1, text(key)).concat(field(2, text(value))));
    }

    private static ByteString stored(ByteString object) {
        return text("k8s\0").concat(field(2, object));
    }

    private static ByteString field(int number, ByteString value) {
        return UnknownFieldSet.newBuilder()
                .mergeLengthDelimitedField(number, value)
                .build()
                .toByteString();
    }

    private static ByteString text(String text) {
        return ByteString.copyFromUtf8(text);
    }
}
