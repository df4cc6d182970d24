package dev.rekindle.recovery.objects;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.protobuf.ByteString;
import com.google.protobuf.UnknownFieldSet;
import dev.rekindle.testing.Seed;
import java.util.List;
import java.util.Map;
import java.util.Random;
import org.junit.jupiter.api.Test;

class ProtobufTreeTest {
    private static final List<String> KINDS =
            List.of("Secret", "ConfigMap", "Service", "StatefulSet", "CronJob", "PersistentVolume", "Unknown");

    private final Random random = new Random(Seed.of(1));

    @Test
    void losesNoField() throws Exception {
        for (int i = 0; i < 300; i++) {
            ByteString stored = object();
            assertThat(ProtobufTree.encode(ProtobufTree.decode(stored)))
                    .as("object %d", i)
                    .isEqualTo(stored);
        }
    }

    @Test
    void refusesOrDecodesDamagedBytes() {
        ByteString json = ByteString.copyFromUtf8("{\"metadata\":{\"name\":\"db\"},\"data\":[1.5,\"secret\",null]}");
        int refused = 0;
        for (int i = 0; i < 3000; i++) {
            byte[] bytes = (i % 4 == 0 ? json : object()).toByteArray();
            bytes[random.nextInt(bytes.length)] = (byte) random.nextInt();
            try {
                KubeObject object = KubeObject.decode(
                        "secrets",
                        ByteString.copyFrom(bytes, 0, i % 5 == 0 ? random.nextInt(bytes.length) : bytes.length));
                assertThat(ObjectEdits.authored(object, true).encode()).isNotEmpty();
            } catch (RefusedException e) {
                assertThat(e).hasMessage("it is not a Kubernetes object in protobuf or JSON");
                refused++;
            }
        }
        assertThat(refused).isBetween(300, 2700);
    }

    @Test
    void limitsSizeFieldsAndDepth() throws Exception {
        String owner = "j\0";
        assertThat(decode(secret(owner.repeat(1000))).metadata().path("ownerReferences"))
                .hasSize(1000);
        assertThat(ManifestYaml.of(decode(nested(200)).tree())).startsWith("metadata:");

        assertThatThrownBy(() -> decode(secret(owner.repeat(1_000_000)))).hasMessageContaining("too many fields");
        assertThatThrownBy(() -> decode(json("{\"metadata\":{},\"a\":[" + "0,".repeat(1_000_000) + "0]}")))
                .hasMessageContaining("too many fields");
        assertThatThrownBy(() -> decode(nested(201))).hasMessageContaining("nested too deeply");
        assertThatThrownBy(() -> decode(json("{\"metadata\":{}}" + " ".repeat(16 << 20))))
                .hasMessageContaining("16 MiB");
        // Each of these bytes starts a group.
        assertThatThrownBy(() -> decode(secret("{".repeat(100_000)))).isInstanceOf(RefusedException.class);
    }

    private static KubeObject decode(ByteString stored) throws RefusedException {
        return KubeObject.decode("secrets", stored);
    }

    private static ByteString json(String text) {
        return ByteString.copyFromUtf8(text);
    }

    private static ByteString nested(int depth) {
        return json("{\"metadata\":".repeat(depth) + "1" + "}".repeat(depth));
    }

    private static ByteString secret(String metadata) {
        return ProtobufTree.MAGIC
                .concat(field(1, field(2, ByteString.copyFromUtf8("Secret"))))
                .concat(field(2, field(1, ByteString.copyFromUtf8(metadata))));
    }

    private ByteString object() {
        String kind = KINDS.get(random.nextInt(KINDS.size()));
        ByteString type = field(1, ByteString.copyFromUtf8("v1")).concat(field(2, ByteString.copyFromUtf8(kind)));
        return ProtobufTree.MAGIC.concat(field(1, type)).concat(field(2, message(ProtobufFields.ofKind(kind))));
    }

    /** Puts the unknown fields last, as the encoder does, so that the bytes can be compared. */
    private ByteString message(Map<Integer, ProtobufFields.Field> fields) {
        ByteString message = ByteString.EMPTY;
        for (ProtobufFields.Field field : fields.values()) {
            for (int n = random.nextInt(4) == 0 ? 0 : 1 + random.nextInt(field.repeated() || field.isMap() ? 2 : 1);
                    n > 0;
                    n--) {
                var value = UnknownFieldSet.Field.newBuilder();
                message = message.concat(field(
                        field.number(),
                        switch (field.type()) {
                            case "int" -> value.addVarint(random.nextInt(-2, 3) * 1000L);
                            case "bool" -> value.addVarint(random.nextInt(2));
                            case "string" -> value.addLengthDelimited(bytes(1));
                            case "bytes", "raw" -> value.addLengthDelimited(bytes(0));
                            case "map", "bytesMap" ->
                                value.addLengthDelimited(field(1, ByteString.copyFromUtf8("#" + n))
                                        .concat(field(2, bytes(0))));
                            default -> value.addLengthDelimited(message(ProtobufFields.ofMessage(field.type())));
                        }));
            }
        }
        int unknown = random.nextInt(1, 40);
        return fields.containsKey(unknown)
                ? message
                : message.concat(field(
                        unknown,
                        UnknownFieldSet.Field.newBuilder()
                                .addVarint(random.nextLong())
                                .addFixed32(random.nextInt())
                                .addFixed64(random.nextLong())
                                .addLengthDelimited(bytes(0))));
    }

    private ByteString bytes(int least) {
        var bytes = new byte[random.nextInt(least, 4)];
        random.nextBytes(bytes);
        return ByteString.copyFrom(bytes);
    }

    private static ByteString field(int number, ByteString value) {
        return field(number, UnknownFieldSet.Field.newBuilder().addLengthDelimited(value));
    }

    private static ByteString field(int number, UnknownFieldSet.Field.Builder value) {
        return value.build().toByteString(number);
    }
}
