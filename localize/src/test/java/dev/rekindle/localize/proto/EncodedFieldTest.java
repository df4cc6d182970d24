package dev.rekindle.localize.proto;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import java.lang.foreign.MemorySegment;
import java.util.HexFormat;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class EncodedFieldTest {
    /** Field 1: varint 300. 2: "ab". 3: eight bytes. 16: four bytes. 2 again: nothing. */
    private static final String MESSAGE = "08ac02" + "12026162" + "190102030405060708" + "850101020304" + "1200";

    @Test
    void returnsEveryFieldWithItsBytes() {
        List<EncodedField> fields = EncodedField.split(bytes(MESSAGE));

        assertThat(fields).extracting(EncodedField::number).containsExactly(1, 2, 3, 16, 2);
        assertThat(fields.get(1).value().mismatch(bytes("6162"))).isEqualTo(-1);
        ProtoMessage copy = new ProtoMessage();
        fields.forEach(copy::copy);
        assertThat(copy.toBytes()).isEqualTo(HexFormat.of().parseHex(MESSAGE));
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "08",
                "0880",
                "08ffffffffffffffffffff01",
                "1203ab",
                "12ffffffffffffffffff01",
                "1901020304050607",
                "85010102",
                "0b",
            })
    void rejectsMalformedMessage(String message) {
        assertThatIllegalArgumentException().isThrownBy(() -> EncodedField.split(bytes(message)));
    }

    private static MemorySegment bytes(String hex) {
        return MemorySegment.ofArray(HexFormat.of().parseHex(hex));
    }
}
