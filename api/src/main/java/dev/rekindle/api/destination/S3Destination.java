package dev.rekindle.api.destination;

import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import dev.rekindle.api.schema.Absent;
import dev.rekindle.api.schema.ApiObject;
import dev.rekindle.api.schema.Formats;
import io.fabric8.generator.annotation.Default;
import io.fabric8.generator.annotation.Pattern;
import io.fabric8.generator.annotation.Required;
import io.fabric8.generator.annotation.Size;
import io.fabric8.generator.annotation.ValidationRule;
import org.jspecify.annotations.Nullable;

/** An S3 bucket with its credentials and write options. */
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
        value = "!has(self.endpoint) || !self.endpoint.startsWith('http://') || self.plainHttp == 'Allowed'",
        message =
                "an endpoint with http:// needs plainHttp: Allowed; anyone on the network path can then read every key",
        reason = "FieldValueInvalid",
        fieldPath = ".endpoint")
@ValidationRule(
        value =
                "!has(self.endpoint) || self.credentials.from == 'Secret' || (self.machineCredentials == 'Sent' && self.endpoint.startsWith('https://'))",
        message =
                "machine credentials are sent only to Amazon, unless machineCredentials is Sent and the endpoint uses https://; use a Secret",
        reason = "FieldValueInvalid",
        fieldPath = ".credentials")
@ValidationRule(
        value = "has(self.endpoint) || self.machineCredentials == 'Withheld'",
        message = "machineCredentials applies only to a custom endpoint, and none is set",
        reason = "FieldValueInvalid",
        fieldPath = ".machineCredentials")
public record S3Destination(
        @JsonPropertyDescription(
                "Name of the bucket, or the ARN of an access point. Cannot be changed. Example: acme-etcd-backups.")
        @Required
        @Pattern(Formats.S3_BUCKET) @Size(min = 2, max = 255) String bucket,

        @JsonPropertyDescription("Prefix of all object keys. Cannot be changed. Example: production/.")
        @Pattern(Formats.OBJECT_PREFIX) @Size(min = 2, max = 512) @ValidationRule(
                value = "!self.split('/').exists(segment, segment == '..' || segment == '.')",
                message = "must not have a segment . or ..",
                reason = "FieldValueInvalid")
        @Nullable String prefix,

        @JsonPropertyDescription("Region for request signing. Example: eu-west-1.")
        @Default("us-east-1")
        @Pattern(Formats.REGION) @Size(min = 1, max = 63) String region,

        @JsonPropertyDescription("Endpoint of an S3-compatible store. Example: https://minio.storage.svc:9000.")
        @Pattern(Formats.ENDPOINT) @Size(min = 8, max = 300) @Nullable String endpoint,

        @JsonPropertyDescription(
                "Bucket addressing style. Defaults to VirtualHost for Amazon S3 and Path for other stores.")
        @Nullable Addressing addressing,

        @JsonPropertyDescription("CA certificates to trust instead of the default ones.") @Nullable CertificateAuthority certificateAuthority,

        @JsonPropertyDescription("HTTP proxy, without credentials. Example: http://proxy.corp:3128.")
        @Pattern(Formats.PROXY) @Size(min = 8, max = 300) @Nullable String proxy,

        @JsonPropertyDescription("Whether http:// is allowed.") @Default("Refused")
        PlainHttp plainHttp,

        @JsonPropertyDescription("Whether the store may have a private address, for example inside this cluster.")
        @Default("Refused")
        PrivateNetworks privateNetworks,

        @JsonPropertyDescription(
                "Whether a store other than Amazon S3 may receive requests signed with ambient or web identity credentials.")
        @Default("Withheld")
        MachineCredentials machineCredentials,

        @JsonPropertyDescription("Credentials for the store.") @Required
        S3Credentials credentials,

        @JsonPropertyDescription("Server-side encryption. Defaults to the bucket's setting.") @Nullable S3Encryption encryption,

        @JsonPropertyDescription("Storage class of new objects. Defaults to the bucket's. Example: STANDARD_IA.")
        @Pattern(Formats.STORAGE_CLASS) @Size(min = 1, max = 63) @Nullable String storageClass,

        @JsonPropertyDescription("Locks every object against deletion. Defaults to the bucket's setting.") @Nullable ObjectLock objectLock,

        @JsonPropertyDescription(
                "How corruption is detected. Strict: the store verifies checksums; if it cannot, objects are read back and status.findings reports it. Compatible: objects are always read back.")
        @Default("Strict")
        Checksums checksums,

        @JsonPropertyDescription(
                "Rekindle always checks that a key is free before it publishes. Native also uses a conditional write; status.findings reports whether the store enforces it. HeadGuard does not.")
        @Default("Native")
        CreateOnly createOnly) {
    public S3Destination {
        region = Absent.or(region, "us-east-1");
        plainHttp = Absent.or(plainHttp, PlainHttp.REFUSED);
        privateNetworks = Absent.or(privateNetworks, PrivateNetworks.REFUSED);
        machineCredentials = Absent.or(machineCredentials, MachineCredentials.WITHHELD);
        checksums = Absent.or(checksums, Checksums.STRICT);
        createOnly = Absent.or(createOnly, CreateOnly.NATIVE);
    }
}
