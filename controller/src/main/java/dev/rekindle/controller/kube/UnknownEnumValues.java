package dev.rekindle.controller.kube;

import com.fasterxml.jackson.core.JsonStreamContext;
import com.fasterxml.jackson.databind.DeserializationContext;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.deser.DeserializationProblemHandler;
import dev.rekindle.api.Reason;
import dev.rekindle.api.schema.RekindleResource;
import dev.rekindle.controller.status.ProblemException;
import io.fabric8.kubernetes.client.utils.KubernetesSerialization;
import java.util.ArrayDeque;
import org.jspecify.annotations.Nullable;

/**
 * Reads enum values of a later release as absent. Otherwise one such value would fail its list or watch after a
 * downgrade, and the controller would not start.
 *
 * <p>A default must not silently replace what a spec requests. EtcdBackup and EtcdBackupSchedule have safe defaults,
 * such as retaining stored objects. For other kinds, call {@link #requireKnownSpec} before acting on the spec.
 */
public final class UnknownEnumValues extends DeserializationProblemHandler {
    private static final String API_PACKAGE = "dev.rekindle.api.";

    private UnknownEnumValues() {}

    /** Returns fabric8's serialization with this handler. */
    static KubernetesSerialization serialization() {
        return new KubernetesSerialization(new ObjectMapper().addHandler(new UnknownEnumValues()), true);
    }

    /** Throws if the spec has a value that this release does not know. */
    public static void requireKnownSpec(RekindleResource<?, ?> resource) throws ProblemException {
        if (!resource.unknownInSpec().isEmpty()) {
            throw new ProblemException(
                    Reason.BAD_REQUEST,
                    resource.getKind() + "/" + resource.getMetadata().getName()
                            + " has values that this version of Rekindle does not know: " + resource.unknownInSpec()
                            + "; change them, or run the version that they were written for");
        }
    }

    @Override
    public @Nullable Object handleWeirdStringValue(
            DeserializationContext context, Class<?> type, String value, String failure) {
        if (!type.isEnum() || !type.getName().startsWith(API_PACKAGE)) {
            return NOT_HANDLED;
        }
        var field = new ArrayDeque<String>();
        for (JsonStreamContext at = context.getParser().getParsingContext(); at != null; at = at.getParent()) {
            if (at.inObject()) {
                field.addFirst(at.getCurrentName());
            }
            if (at.getCurrentValue() instanceof RekindleResource<?, ?> resource
                    && field.getFirst().equals("spec")) {
                resource.addUnknownInSpec(String.join(".", field), value);
            }
        }
        return null;
    }
}
