package dev.rekindle.api.destination;

import com.fasterxml.jackson.annotation.JsonProperty;
import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import dev.rekindle.api.SecretReference;
import dev.rekindle.api.schema.ApiObject;
import dev.rekindle.api.schema.Formats;
import io.fabric8.generator.annotation.Pattern;
import io.fabric8.generator.annotation.Required;
import io.fabric8.generator.annotation.Size;
import io.fabric8.generator.annotation.ValidationRule;
import org.jspecify.annotations.Nullable;

/** The credentials that sign S3 requests. */
@ApiObject
@ValidationRule(
        value = "has(self.secret) == (self.from == 'Secret')",
        message = "secret must be set if and only if from is Secret",
        reason = "FieldValueInvalid",
        fieldPath = ".secret")
@ValidationRule(
        value = "has(self.roleArn) == (self.from == 'WebIdentity')",
        message = "roleArn must be set if and only if from is WebIdentity",
        reason = "FieldValueInvalid",
        fieldPath = ".roleArn")
public record S3Credentials(
        @JsonPropertyDescription(
                "Ambient: the credentials of Rekindle's pod, such as IRSA, Pod Identity or an instance role. WebIdentity: assumes roleArn with the pod's token. Secret: access keys in secret.")
        @Required
        From from,

        @JsonPropertyDescription(
                "Secret with accessKeyID, secretAccessKey and optionally sessionToken, in Rekindle's namespace.")
        @Nullable SecretReference secret,

        @JsonPropertyDescription("The role to assume. Example: arn:aws:iam::123456789012:role/etcd-backup.")
        @Pattern(Formats.ROLE_ARN) @Size(min = 20, max = 2048) @Nullable String roleArn) {

    /** Where keys come from. */
    public enum From {
        /** The default credentials of the process. */
        @JsonProperty("Ambient")
        AMBIENT,
        /** A role assumed with a token file. */
        @JsonProperty("WebIdentity")
        WEB_IDENTITY,
        /** A Secret in Rekindle's namespace. */
        @JsonProperty("Secret")
        SECRET
    }
}
