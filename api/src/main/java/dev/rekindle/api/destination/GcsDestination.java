package dev.rekindle.api.destination;

import com.fasterxml.jackson.annotation.JsonProperty;
import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import dev.rekindle.api.SecretReference;
import dev.rekindle.api.schema.Absent;
import dev.rekindle.api.schema.ApiObject;
import dev.rekindle.api.schema.Formats;
import io.fabric8.generator.annotation.Default;
import io.fabric8.generator.annotation.Pattern;
import io.fabric8.generator.annotation.Required;
import io.fabric8.generator.annotation.Size;
import io.fabric8.generator.annotation.ValidationRule;
import org.jspecify.annotations.Nullable;

/** A Google Cloud Storage bucket. */
@ApiObject
@ValidationRule(
        value = "self.bucket == oldSelf.bucket",
        message = "the bucket cannot be changed, because backups are stored in it; create another destination",
        reason = "FieldValueForbidden",
        fieldPath = ".bucket")
@ValidationRule(
        value = "has(self.prefix) == has(oldSelf.prefix) && (!has(self.prefix) || self.prefix == oldSelf.prefix)",
        message = "the prefix cannot be changed, because backups are stored under it; create another destination",
        reason = "FieldValueForbidden",
        fieldPath = ".prefix")
@ValidationRule(
        value = "!has(self.endpoint) || !self.endpoint.startsWith('http://') || self.credentials.from == 'None'",
        message =
                "credentials are never sent unencrypted; an http:// endpoint is for emulators and requires credentials.from: None",
        reason = "FieldValueInvalid",
        fieldPath = ".endpoint")
@ValidationRule(
        value = "!has(self.endpoint) || self.credentials.from != 'Ambient'",
        message = "ambient credentials are sent only to Google's own hosts; use a Secret",
        reason = "FieldValueInvalid",
        fieldPath = ".credentials")
@ValidationRule(
        value = "!(has(self.kmsKey) && has(self.customerKeySecret))",
        message = "set either kmsKey or customerKeySecret",
        reason = "FieldValueInvalid",
        fieldPath = ".customerKeySecret")
public record GcsDestination(
        @JsonPropertyDescription("Name of the bucket, without gs://. Cannot be changed. Example: acme-etcd-backups.")
        @Required
        @Pattern(Formats.GCS_BUCKET) @Size(min = 3, max = 222) String bucket,

        @JsonPropertyDescription("Prefix of all object keys. Cannot be changed. Example: production/.")
        @Pattern(Formats.OBJECT_PREFIX) @Size(min = 2, max = 512) @ValidationRule(
                value = "!self.split('/').exists(segment, segment == '..' || segment == '.')",
                message = "must not have a segment . or ..",
                reason = "FieldValueInvalid")
        @Nullable String prefix,

        @JsonPropertyDescription(
                "Project that is billed for requests. Defaults to the project of the credentials. Example: acme-backup.")
        @Pattern(Formats.GOOGLE_PROJECT) @Size(min = 6, max = 63) @Nullable String project,

        @JsonPropertyDescription(
                "Custom endpoint, instead of Google's public one. Example: https://storage-backup.p.googleapis.com.")
        @Pattern(Formats.ENDPOINT) @Size(min = 8, max = 300) @Nullable String endpoint,

        @JsonPropertyDescription("CA certificates to trust in addition to the default ones.") @Nullable CertificateAuthority certificateAuthority,

        @JsonPropertyDescription("HTTP proxy, without credentials. Example: http://proxy.corp:3128.")
        @Pattern(Formats.PROXY) @Size(min = 8, max = 300) @Nullable String proxy,

        @JsonPropertyDescription("Whether the store may have a private address.") @Default("Refused")
        PrivateNetworks privateNetworks,

        @JsonPropertyDescription("Credentials for Google Cloud.") @Required
        GcsCredentials credentials,

        @JsonPropertyDescription(
                "Cloud KMS key for server-side encryption. Example: projects/acme/locations/europe-west3/keyRings/backup/cryptoKeys/etcd.")
        @Pattern(Formats.GOOGLE_KEY) @Size(min = 1, max = 512) @Nullable String kmsKey,

        @JsonPropertyDescription(
                "Secret with a customer-supplied encryption key in the entry key: 32 bytes in Base64. Google does not keep it, so losing it loses the backups. Each restore copies it to a Secret in its namespace, so prefer encryption.recipients for a shared destination.")
        @Nullable SecretReference customerKeySecret,

        @JsonPropertyDescription("Storage class of new objects. Defaults to the bucket's. Example: NEARLINE.")
        @Pattern(Formats.STORAGE_CLASS) @Size(min = 1, max = 63) @Nullable String storageClass) {

    public GcsDestination {
        privateNetworks = Absent.or(privateNetworks, PrivateNetworks.REFUSED);
    }

    /** Credentials for Google Cloud. */
    @ApiObject
    @ValidationRule(
            value = "has(self.secret) == (self.from == 'Secret')",
            message = "secret must be set if and only if from is Secret",
            reason = "FieldValueInvalid",
            fieldPath = ".secret")
    public record GcsCredentials(
            @JsonPropertyDescription(
                    "Ambient: the credentials of Rekindle's pod, such as workload identity. Secret: a service account key in secret. None: for emulators.")
            @Required
            From from,

            @JsonPropertyDescription("Secret with serviceAccountJSON, in Rekindle's namespace.") @Nullable SecretReference secret) {

        /** Where credentials come from. */
        public enum From {
            /** The default credentials of the process. */
            @JsonProperty("Ambient")
            AMBIENT,
            /** A Secret in Rekindle's namespace. */
            @JsonProperty("Secret")
            SECRET,
            /** No credentials. */
            @JsonProperty("None")
            NONE
        }
    }
}
