package dev.rekindle.controller.kube;

import dev.rekindle.api.Reason;
import dev.rekindle.common.text.UserInput;
import dev.rekindle.controller.status.ProblemException;
import io.fabric8.kubernetes.api.model.ConfigMap;
import io.fabric8.kubernetes.api.model.Secret;
import io.fabric8.kubernetes.client.KubernetesClient;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.regex.Pattern;

/** Reads Secrets and ConfigMaps by name. They are never listed, watched or cached. */
public final class Secrets {
    private static final Pattern NAME = Pattern.compile("[a-z0-9][-a-z0-9.]{0,252}");

    private final KubernetesClient client;
    private final Consumer<String> versions;

    /** Creates a reader. The caller keeps ownership of the client. */
    public Secrets(KubernetesClient client) {
        this(client, _ -> {});
    }

    /** Creates a reader that reports the resource version of everything that it reads. */
    public Secrets(KubernetesClient client, Consumer<String> versions) {
        this.client = client;
        this.versions = versions;
    }

    /** Reads a Secret, or fails with {@code SecretNotFound}. */
    public SecretValues secret(String namespace, String name) throws ProblemException {
        String place = "Secret " + namespace + "/" + name;
        // Kubernetes does not check the name in a pod's volume, and it becomes part of a URL here.
        if (!NAME.matcher(name).matches()) {
            throw missing(place);
        }
        Secret found = client.secrets().inNamespace(namespace).withName(name).get();
        if (found == null) {
            throw missing(place);
        }
        versions.accept(found.getMetadata().getResourceVersion());
        return SecretValues.of(found);
    }

    /** Reads a ConfigMap, or fails with {@code SecretNotFound}. */
    public SecretValues configMap(String namespace, String name) throws ProblemException {
        String place = "ConfigMap " + namespace + "/" + name;
        ConfigMap found = NAME.matcher(name).matches()
                ? client.configMaps().inNamespace(namespace).withName(name).get()
                : null;
        if (found == null) {
            throw missing(place);
        }
        versions.accept(found.getMetadata().getResourceVersion());
        var values = new TreeMap<String, byte[]>();
        Optional.ofNullable(found.getData())
                .orElse(Map.of())
                .forEach((key, text) -> values.put(key, text.getBytes(StandardCharsets.UTF_8)));
        return new SecretValues(place, values);
    }

    private static ProblemException missing(String place) {
        return new ProblemException(Reason.SECRET_NOT_FOUND, place + " does not exist; create it, or correct the name");
    }

    /** The values of a Secret or ConfigMap. Messages and {@link #toString} never show a value. */
    public static final class SecretValues {
        private final String displayName;
        private final Map<String, byte[]> values;

        SecretValues(String displayName, Map<String, byte[]> values) {
            this.displayName = displayName;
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
                            displayName + " has no value " + key + "; it has "
                                    + (values.isEmpty() ? "none" : String.join(", ", values.keySet())) + "; add it"));
        }

        /** Returns a required value as text, without the surrounding white space that editors and shells add. */
        public String text(String key) throws ProblemException {
            return present(key, UserInput.value(UserInput.decode(bytes(key))));
        }

        /** Returns a password. Keeps all white space except a trailing line break. */
        public String password(String key) throws ProblemException {
            return present(key, UserInput.withoutLineEnd(UserInput.decode(bytes(key))));
        }

        private String present(String key, String text) throws ProblemException {
            if (text.isEmpty()) {
                throw unusable(key, "is empty");
            }
            return text;
        }

        /** Returns the keys in order. */
        public List<String> keys() {
            return List.copyOf(values.keySet());
        }

        /** Returns an optional value. An empty value counts as missing. */
        public Optional<byte[]> optional(String key) {
            byte[] value = values.get(key);
            return value == null || value.length == 0
                    ? Optional.empty()
                    : Optional.of(Arrays.copyOf(value, value.length));
        }

        /** Returns the error for an invalid value. {@code what} completes the message, as in "is not a PEM file". */
        public ProblemException unusable(String key, String what) {
            return new ProblemException(
                    Reason.SECRET_NOT_FOUND, "the value " + key + " of " + displayName + " " + what);
        }

        /** Returns the kind and name for messages, such as {@code Secret team-a/prod-client-tls}. */
        public String displayName() {
            return displayName;
        }

        @Override
        public String toString() {
            return displayName + values.keySet();
        }
    }
}
