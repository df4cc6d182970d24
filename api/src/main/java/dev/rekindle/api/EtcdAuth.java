package dev.rekindle.api;

import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import dev.rekindle.api.schema.ApiObject;
import io.fabric8.generator.annotation.Required;
import org.jspecify.annotations.Nullable;

/**
 * Credentials for etcd authentication.
 *
 * @param reset only for restore targets; the backup CRDs omit it
 */
@ApiObject
public record EtcdAuth(
        @JsonPropertyDescription(
                "Secret with the keys username and password, or with root's password in one key such as etcd-root-password. The user needs etcd's root role to take a snapshot.")
        @Required
        SecretReference secret,

        @JsonPropertyDescription(
                "For a lost password: if true, this user's password in the restored data is set to the one in the Secret. Otherwise the Secret must hold the password from the time of the backup.")
        @Nullable Boolean reset) {

    /** Creates credentials without a password reset. */
    public EtcdAuth(SecretReference secret) {
        this(secret, null);
    }
}
