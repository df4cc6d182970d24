package dev.rekindle.api.destination;

import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import dev.rekindle.api.SecretReference;
import dev.rekindle.api.schema.Absent;
import dev.rekindle.api.schema.ApiObject;
import dev.rekindle.api.schema.Formats;
import io.fabric8.generator.annotation.Pattern;
import io.fabric8.generator.annotation.Required;
import io.fabric8.generator.annotation.Size;
import io.fabric8.generator.annotation.ValidationRule;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Client-side encryption. It requires at least two recipients, because losing the only key loses the backups. */
@ApiObject
public record ClientEncryption(
        @JsonPropertyDescription(
                "Public keys of the recipients, from rekindle key generate. Use at least two different keys, and keep one private key offline. Example: {\"primaryKeyId\": 1, \"key\": []}.")
        @Required
        @Size(min = 2, max = 8) @ValidationRule(
                value = "self.all(key, !key.contains('ASYMMETRIC_PRIVATE'))",
                message =
                        "contains a private key, which others may now have read; generate new keys and provide only the public ones",
                reason = "FieldValueInvalid")
        List<@Pattern(Formats.RECIPIENT_KEY) @Size(min = 1, max = 8192) String> recipients,

        @JsonPropertyDescription(
                "Secret whose privateKey belongs to a recipient; required to restore. Without it, Rekindle can write backups but not read them.")
        @Nullable SecretReference privateKeySecret) {
    public ClientEncryption {
        recipients = Absent.list(recipients);
    }
}
