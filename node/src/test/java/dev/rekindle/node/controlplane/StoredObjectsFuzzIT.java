package dev.rekindle.node.controlplane;

import static org.assertj.core.api.Assertions.assertThat;

import com.code_intelligence.jazzer.junit.FuzzTest;
import com.google.protobuf.ByteString;
import dev.rekindle.testing.Slow;

/** Any bytes as a ConfigMap or a Node: a part of them, or nothing. A normal test run replays the seeds; with {@code JAZZER_FUZZ=1} Jazzer makes up new ones. */
@Slow
class StoredObjectsFuzzIT {
    @FuzzTest(maxDuration = "60s")
    void readsAnyObject(byte[] input) {
        ByteString object = ByteString.copyFrom(input);

        StoredObjects.configMapEntry(object, "ca.crt")
                .ifPresent(entry -> assertThat(entry.size()).isLessThan(input.length));
        StoredObjects.kubeletVersion(object)
                .ifPresent(version -> assertThat(version).hasSizeBetween(1, input.length));
    }
}
