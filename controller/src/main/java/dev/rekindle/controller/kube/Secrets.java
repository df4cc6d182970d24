package dev.rekindle.controller.kube;

import dev.rekindle.api.Reason;
import dev.rekindle.controller.status.ProblemException;
import io.fabric8.kubernetes.api.model.ConfigMap;
import io.fabric8.kubernetes.api.model.Secret;
import io.fabric8.kubernetes.client.KubernetesClient;
import java.nio.charset.StandardCharsets;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.regex.Pattern;

/** Reads Secrets and ConfigMaps by name. They are never listed, watched or cached. */
public final class Secrets {
    private static final Pattern NAME = Pattern.compile("[a-z0-9][-a-z0-9.]{0,252}");

    private final KubernetesClient client;

    /** Creates a reader. The caller keeps ownership of the client. */
    public Secrets(KubernetesClient client) {
        this.client = client;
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
        return SecretValues.of(found);
    }

    /** Reads a ConfigMap, or fails with {@code SecretNotFound}. */
    public SecretValues configMap(String namespace, String name) throws ProblemException {
        String place = "ConfigMap " + namespace + "/" + name;
        ConfigMap found =
                client.configMaps().inNamespace(namespace).withName(name).get();
        if (found == null) {
            throw missing(place);
        }
        var values = new TreeMap<String, byte[]>();
        Optional.ofNullable(found.getData())
                .orElse(Map.of())
                .forEach((key, text) -> values.put(key, text.getBytes(StandardCharsets.UTF_8)));
        return new SecretValues(place, values);
    }

    private static ProblemException missing(String place) {
        return new ProblemException(Reason.SECRET_NOT_FOUND, place + " does not exist; create it, or correct the name");
    }
}
