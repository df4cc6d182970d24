package dev.rekindle.controller.kube;

import dev.rekindle.api.Reason;
import dev.rekindle.controller.status.ProblemException;
import dev.rekindle.objectstore.text.TypedText;
import io.fabric8.kubernetes.api.model.Secret;
import java.util.Arrays;
import java.util.Base64;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/** The values of a Secret or ConfigMap. Messages and {@link #toString} never show a value. */
public final class SecretValues {
    private final String place;
    private final Map<String, byte[]> values;

    SecretValues(String place, Map<String, byte[]> values) {
        this.place = place;
        this.values = new TreeMap<>(values);
    }

    /** Decodes the values of a Secret. */
    public static SecretValues of(Secret secret) {
        var values = new TreeMap<String, byte[]>();
        for (Map.Entry<String, String> value :
                Optional.ofNullable(secret.getData()).orElse(Map.of()).entrySet()) {
            values.put(value.getKey(), Base64.getDecoder().decode(value.getValue()));
        }
        return new SecretValues(
                "Secret " + secret.getMetadata().getNamespace() + "/"
                        + secret.getMetadata().getName(),
                values);
    }

    /** Returns a required value. Fails with {@code SecretNotFound} if it is missing or empty. */
    public byte[] bytes(String key) throws ProblemException {
        return optional(key)
                .orElseThrow(() -> new ProblemException(
                        Reason.SECRET_NOT_FOUND,
                        place + " has no value " + key + "; it has "
                                + (values.isEmpty() ? "none" : String.join(", ", values.keySet())) + "; add it"));
    }

    /** Returns a required value as text, without the surrounding white space that editors and shells add. */
    public String text(String key) throws ProblemException {
        return present(key, TypedText.value(TypedText.decode(bytes(key))));
    }

    /** Returns a password. Keeps all white space except a trailing line break. */
    public String password(String key) throws ProblemException {
        return present(key, TypedText.withoutLineEnd(TypedText.decode(bytes(key))));
    }

    private String present(String key, String text) throws ProblemException {
        if (text.isEmpty()) {
            throw unusable(key, "is empty");
        }
        return text;
    }

    /** Returns an optional value. An empty value counts as missing. */
    public Optional<byte[]> optional(String key) {
        byte[] value = values.get(key);
        return value == null || value.length == 0 ? Optional.empty() : Optional.of(Arrays.copyOf(value, value.length));
    }

    /** Returns the error for an invalid value. {@code what} completes the message, as in "is not a PEM file". */
    public ProblemException unusable(String key, String what) {
        return new ProblemException(Reason.SECRET_NOT_FOUND, "the value " + key + " of " + place + " " + what);
    }

    /** Returns the kind and name for messages, such as {@code Secret team-a/prod-client-tls}. */
    public String place() {
        return place;
    }

    @Override
    public String toString() {
        return place + values.keySet();
    }
}
