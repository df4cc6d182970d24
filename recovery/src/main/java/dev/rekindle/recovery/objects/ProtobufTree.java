package dev.rekindle.recovery.objects;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.core.exc.StreamConstraintsException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.BinaryNode;
import com.fasterxml.jackson.databind.node.BooleanNode;
import com.fasterxml.jackson.databind.node.IntNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.fasterxml.jackson.databind.node.TextNode;
import com.google.protobuf.ByteString;
import com.google.protobuf.CodedInputStream;
import com.google.protobuf.CodedOutputStream;
import com.google.protobuf.WireFormat;
import dev.rekindle.recovery.objects.ProtobufFields.Field;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.util.List;
import java.util.Map;

/**
 * Converts between a protobuf object and a JSON tree, so that one set of rules serves both encodings. A field of {@link
 * ProtobufFields} gets its JSON name. Any other keeps its bytes, under a name such as {@code #7}.
 */
final class ProtobufTree {
    static final ByteString MAGIC = ByteString.copyFromUtf8("k8s\0");
    static final String UNNAMED = "#";

    private int fieldsRead;

    private ProtobufTree() {}

    static ObjectNode decode(ByteString stored) throws IOException {
        var reader = new ProtobufTree();
        ObjectNode envelope = reader.decode(stored.substring(MAGIC.size()), ProtobufFields.ofMessage("envelope"));
        if (!(envelope.get("type") instanceof ObjectNode tree) || !envelope.has("object")) {
            throw new IOException("the envelope is incomplete");
        }
        return tree.retain("apiVersion", "kind")
                .setAll(reader.decode(
                        ByteString.copyFrom(envelope.path("object").binaryValue()),
                        ProtobufFields.ofKind(tree.path("kind").asText())));
    }

    static ByteString encode(ObjectNode tree) throws IOException {
        String kind = tree.path("kind").asText();
        ObjectNode envelope = tree.objectNode().put("object", encode(tree, ProtobufFields.ofKind(kind)));
        envelope.putObject("type").put("kind", kind).set("apiVersion", tree.path("apiVersion"));
        return MAGIC.concat(ByteString.copyFrom(encode(envelope, ProtobufFields.ofMessage("envelope"))));
    }

    private ObjectNode decode(ByteString message, Map<Integer, Field> fields) throws IOException {
        ObjectNode tree = JsonNodeFactory.instance.objectNode();
        CodedInputStream in = message.newCodedInput();
        while (!in.isAtEnd()) {
            if (++fieldsRead > KubeObject.MAX_FIELDS) {
                throw new StreamConstraintsException("too many fields");
            }
            int start = in.getTotalBytesRead();
            int tag = in.readTag();
            Field field = fields.get(WireFormat.getTagFieldNumber(tag));
            if (field == null || WireFormat.getTagWireType(tag) != wireType(field)) {
                in.skipField(tag);
                tree.withArrayProperty(UNNAMED + WireFormat.getTagFieldNumber(tag))
                        .add(message.substring(start, in.getTotalBytesRead()).toByteArray());
                continue;
            }
            JsonNode value = read(in, field.type());
            if (field.isMap()) {
                tree.withObjectProperty(field.name())
                        .set(value.path("key").asText(), value.has("value") ? value.get("value") : tree.textNode(""));
            } else if (field.repeated()) {
                tree.withArrayProperty(field.name()).add(value);
            } else if (!"".equals(value.textValue())) {
                // Go writes an unset string as an empty one, which JSON omits.
                tree.set(field.name(), value);
            }
        }
        return tree;
    }

    private JsonNode read(CodedInputStream in, String type) throws IOException {
        return switch (type) {
            case "int" -> IntNode.valueOf(in.readInt32());
            case "bool" -> BooleanNode.valueOf(in.readBool());
            case "bytes", "raw" -> BinaryNode.valueOf(in.readByteArray());
            case "string" -> {
                ByteString text = in.readBytes();
                yield text.isValidUtf8()
                        ? TextNode.valueOf(text.toStringUtf8())
                        : BinaryNode.valueOf(text.toByteArray());
            }
            default -> decode(in.readBytes(), ProtobufFields.ofMessage(type));
        };
    }

    private static byte[] encode(JsonNode tree, Map<Integer, Field> fields) throws IOException {
        var bytes = new ByteArrayOutputStream();
        var out = CodedOutputStream.newInstance(bytes, 64);
        for (Field field : fields.values()) {
            JsonNode value = tree.path(field.name());
            if (field.isMap()) {
                for (Map.Entry<String, JsonNode> entry : value.properties()) {
                    write(
                            out,
                            field,
                            JsonNodeFactory.instance
                                    .objectNode()
                                    .put("key", entry.getKey())
                                    .set("value", entry.getValue()));
                }
            } else if (!value.isMissingNode()) {
                for (JsonNode item : field.repeated() ? value : List.of(value)) {
                    write(out, field, item);
                }
            }
        }
        for (Map.Entry<String, JsonNode> entry : tree.properties()) {
            if (entry.getKey().startsWith(UNNAMED)) {
                for (JsonNode item : entry.getValue()) {
                    out.writeRawBytes(item.binaryValue());
                }
            }
        }
        out.flush();
        return bytes.toByteArray();
    }

    private static void write(CodedOutputStream out, Field field, JsonNode value) throws IOException {
        if (wireType(field) == WireFormat.WIRETYPE_VARINT) {
            out.writeInt32(field.number(), value.asInt());
        } else if (value.isObject()) {
            out.writeByteArray(field.number(), encode(value, ProtobufFields.ofMessage(field.type())));
        } else {
            out.writeByteArray(
                    field.number(),
                    value.isBinary() ? value.binaryValue() : value.asText().getBytes(UTF_8));
        }
    }

    private static int wireType(Field field) {
        return field.type().equals("int") || field.type().equals("bool")
                ? WireFormat.WIRETYPE_VARINT
                : WireFormat.WIRETYPE_LENGTH_DELIMITED;
    }
}
