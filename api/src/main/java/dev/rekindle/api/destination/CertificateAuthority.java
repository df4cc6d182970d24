package dev.rekindle.api.destination;

import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import dev.rekindle.api.schema.ApiObject;
import dev.rekindle.api.schema.Formats;
import io.fabric8.generator.annotation.Pattern;
import io.fabric8.generator.annotation.Size;
import io.fabric8.generator.annotation.ValidationRule;
import org.jspecify.annotations.Nullable;

/**
 * Trusted CA certificates: exactly one of {@code pem}, {@code configMap} and {@code secret}. Certificate verification
 * cannot be disabled.
 */
@ApiObject
@ValidationRule(
        value = "[has(self.pem), has(self.configMap), has(self.secret)].filter(given, given).size() == 1",
        message = "set exactly one of pem, configMap and secret",
        reason = "FieldValueInvalid")
public record CertificateAuthority(
        @JsonPropertyDescription("Certificates in PEM. Example: -----BEGIN CERTIFICATE-----.")
        @Pattern(Formats.CERTIFICATES) @Size(min = 1, max = 65536) @Nullable String pem,

        @JsonPropertyDescription("ConfigMap key that holds the certificates.") @Nullable DataReference configMap,

        @JsonPropertyDescription("Secret key that holds the certificates.") @Nullable DataReference secret) {}
