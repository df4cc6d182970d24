package dev.rekindle.api;

import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import dev.rekindle.api.schema.ApiObject;
import dev.rekindle.api.schema.Formats;
import io.fabric8.generator.annotation.Pattern;
import io.fabric8.generator.annotation.Required;
import io.fabric8.generator.annotation.Size;
import org.jspecify.annotations.Nullable;

/** TLS settings for connections to etcd. */
@ApiObject
public record EtcdTls(
        @JsonPropertyDescription(
                "Secret with ca.crt and, if etcd requires a client certificate, tls.crt and tls.key. Without ca.crt, the CA that etcd's pods mount is trusted.")
        @Required
        SecretReference secret,

        @JsonPropertyDescription(
                "Name to verify in etcd's certificate, if it differs from the URL's host. Example: etcd.prod.svc.")
        @Pattern(Formats.SERVER_NAME) @Size(min = 1, max = 253) @Nullable String serverName) {}
