package dev.rekindle.repository.log;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import org.junit.jupiter.api.Test;

class ChangeTest {
    @Test
    void hidesSecretsInToString() {
        assertThat(new Change(false, ByteString.copyFromUtf8("hunter2")).toString())
                .contains("7 bytes")
                .doesNotContain("hunter2");
    }
}
