package dev.rekindle.api.schema;

import com.fasterxml.jackson.core.JsonGenerator;
import com.fasterxml.jackson.databind.BeanProperty;
import com.fasterxml.jackson.databind.JsonSerializer;
import com.fasterxml.jackson.databind.SerializerProvider;
import com.fasterxml.jackson.databind.ser.ContextualSerializer;
import com.fasterxml.jackson.databind.ser.std.StdScalarSerializer;
import io.fabric8.generator.annotation.Size;
import java.io.IOException;

/**
 * Truncates a string to its maximum length in the CRD. A status may quote external text of any length, and one
 * oversized field makes the API server reject the whole status.
 */
final class TruncatingSerializer extends StdScalarSerializer<String> implements ContextualSerializer {
    private static final long serialVersionUID = 1L;
    private static final String CUT = " … (cut)";

    private final int maxLength;

    /** Used by Jackson, which then calls {@link #createContextual} for each field. */
    TruncatingSerializer() {
        this(Integer.MAX_VALUE);
    }

    private TruncatingSerializer(int maxLength) {
        super(String.class);
        this.maxLength = maxLength;
    }

    @Override
    public JsonSerializer<?> createContextual(SerializerProvider provider, BeanProperty property) {
        return new TruncatingSerializer(
                Math.toIntExact(property.getAnnotation(Size.class).max()));
    }

    @Override
    public boolean isEmpty(SerializerProvider provider, String text) {
        return text.isEmpty();
    }

    @Override
    public void serialize(String text, JsonGenerator json, SerializerProvider provider) throws IOException {
        json.writeString(text.length() <= maxLength ? text : truncate(text));
    }

    private String truncate(String text) {
        int end = maxLength - CUT.length();
        return text.substring(0, Character.isHighSurrogate(text.charAt(end - 1)) ? end - 1 : end) + CUT;
    }
}
