package dev.rekindle.api.destination;

import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import dev.rekindle.api.schema.Absent;
import dev.rekindle.api.schema.ApiObject;
import dev.rekindle.api.schema.DnsName;
import dev.rekindle.api.schema.Formats;
import io.fabric8.generator.annotation.Pattern;
import io.fabric8.generator.annotation.Required;
import io.fabric8.generator.annotation.Size;
import io.fabric8.generator.annotation.ValidationRule;
import java.util.List;

/** Offers a bucket for copies of the control plane's backups. They have their own keys, because the controller can read the destination's. */
@ApiObject
public record ControlPlaneCopies(
        @JsonPropertyDescription(
                "Public keys that the nodes encrypt for. Keep every private key outside the cluster. Example: {\"primaryKeyId\": 1, \"key\": []}.")
        @Required
        @Size(min = 2, max = 8) @ValidationRule(
                value = "self.all(key, !key.contains('ASYMMETRIC_PRIVATE'))",
                message =
                        "contains a private key, which others may now have read; generate new keys and provide only the public ones",
                reason = "FieldValueInvalid")
        List<@Pattern(Formats.RECIPIENT_KEY) @Size(min = 1, max = 8192) String> recipients,

        @JsonPropertyDescription(
                "Name of a Secret in rekindle-nodes whose privateKey (Ed25519, PEM) signs the copies. Example: offsite-signing.")
        @Required
        @DnsName
        String signingSecretName,

        @JsonPropertyDescription(
                "Public keys (Ed25519, PEM) of that key and of earlier ones. Retention deletes only copies that they verify. Example: -----BEGIN PUBLIC KEY-----.")
        @Required
        @Size(min = 1, max = 16) List<@Pattern(Formats.PUBLIC_KEY) @Size(min = 1, max = 8192) String> trustedKeys) {

    public ControlPlaneCopies {
        recipients = Absent.list(recipients);
        trustedKeys = Absent.list(trustedKeys);
    }
}
