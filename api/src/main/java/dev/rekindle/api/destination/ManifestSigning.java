package dev.rekindle.api.destination;

import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import dev.rekindle.api.SecretReference;
import dev.rekindle.api.schema.Absent;
import dev.rekindle.api.schema.ApiObject;
import dev.rekindle.api.schema.Formats;
import io.fabric8.generator.annotation.Default;
import io.fabric8.generator.annotation.Pattern;
import io.fabric8.generator.annotation.Size;
import io.fabric8.generator.annotation.ValidationRule;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Ed25519 manifest signatures, which bind the cluster, time and revision to the snapshot's bytes. */
@ApiObject
@ValidationRule(
        value = "!self.required || has(self.trustedKeys)",
        message = "required needs trustedKeys, otherwise no signature would be trusted",
        reason = "FieldValueRequired",
        fieldPath = ".trustedKeys")
@ValidationRule(
        value = "has(self.keySecret) || has(self.trustedKeys)",
        message = "set keySecret to sign, trustedKeys to verify, or both",
        reason = "FieldValueRequired")
public record ManifestSigning(
        @JsonPropertyDescription("Secret whose privateKey (Ed25519, PEM) signs new manifests.") @Nullable SecretReference keySecret,

        @JsonPropertyDescription(
                "Public keys (Ed25519, PEM) whose signatures are trusted. Example: -----BEGIN PUBLIC KEY-----.")
        @Size(min = 1, max = 16) List<@Pattern(Formats.PUBLIC_KEY) @Size(min = 1, max = 8192) String> trustedKeys,

        @JsonPropertyDescription("Whether restores refuse a backup without a trusted signature.") @Default("false")
        Boolean required) {
    public ManifestSigning {
        trustedKeys = Absent.list(trustedKeys);
        required = Absent.or(required, false);
    }
}
