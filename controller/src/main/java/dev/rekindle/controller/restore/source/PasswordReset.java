package dev.rekindle.controller.restore.source;

import dev.rekindle.api.EtcdAuth;
import dev.rekindle.api.restore.EtcdRestore;
import dev.rekindle.controller.kube.SecretValues;
import dev.rekindle.controller.kube.Secrets;
import dev.rekindle.controller.status.ProblemException;
import io.fabric8.kubernetes.api.model.Secret;
import io.fabric8.kubernetes.client.KubernetesClient;
import java.nio.charset.StandardCharsets;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

final class PasswordReset {
    private static final String USER = "login-user";
    private static final String HASH = "login-hash";

    private final KubernetesClient client;

    PasswordReset(KubernetesClient client) {
        this.client = client;
    }

    /** Returns the ticket files that reset a user's password in the restored data; empty without a reset. */
    SortedMap<String, String> values(EtcdRestore restore, Pinned pinned) throws ProblemException {
        EtcdAuth auth = restore.getSpec().target().auth();
        if (auth == null
                || !Boolean.TRUE.equals(auth.reset())
                || Boolean.FALSE.equals(pinned.snapshot().authEnabled())) {
            return new TreeMap<>();
        }
        Optional<SortedMap<String, String>> earlier = earlier(restore, pinned);
        if (earlier.isPresent()) {
            return earlier.get();
        }
        SecretValues secret = new Secrets(client)
                .secret(restore.getMetadata().getNamespace(), auth.secret().name());
        return values(secret.text("username"), EtcdPassword.hash(secret.password("password"), pinned.token()));
    }

    /**
     * Returns the login from the previous ticket, which some members may already have. etcd does not compare users
     * between members, so a changed Secret would leave them with different passwords.
     */
    private Optional<SortedMap<String, String>> earlier(EtcdRestore restore, Pinned pinned) {
        Secret ticket = client.secrets()
                .inNamespace(restore.getMetadata().getNamespace())
                .withName(restore.getMetadata().getName() + "-ticket")
                .get();
        if (ticket == null) {
            return Optional.empty();
        }
        SecretValues before = SecretValues.of(ticket);
        Optional<String> user = text(before, USER);
        Optional<String> hash = text(before, HASH);
        return text(before, "cluster-token").equals(Optional.of(pinned.token())) && user.isPresent() && hash.isPresent()
                ? Optional.of(values(user.get(), hash.get()))
                : Optional.empty();
    }

    private static Optional<String> text(SecretValues values, String key) {
        return values.optional(key).map(bytes -> new String(bytes, StandardCharsets.UTF_8));
    }

    private static SortedMap<String, String> values(String user, String hash) {
        var values = new TreeMap<String, String>();
        values.put(USER, user);
        values.put(HASH, hash);
        return values;
    }
}
