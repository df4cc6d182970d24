package dev.rekindle.repository.encoding;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import java.util.List;
import org.junit.jupiter.api.Test;

class EncodedBytesTest {
    @Test
    void hidesSecretsInToString() {
        assertThat(new EncodedBytes(ByteString.copyFromUtf8("hunter2"), false, List.of(), 7).toString())
                .contains("7 encoded bytes")
                .doesNotContain("hunter2");
    }
}
