package dev.rekindle.api.destination;

import com.fasterxml.jackson.annotation.JsonProperty;
import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import dev.rekindle.api.SecretReference;
import dev.rekindle.api.schema.ApiObject;
import io.fabric8.generator.annotation.Required;
import io.fabric8.generator.annotation.Size;
import io.fabric8.generator.annotation.ValidationRule;
import org.jspecify.annotations.Nullable;

/** Server-side encryption settings. */
@ApiObject
@ValidationRule(
        value = "self.mode == 'KmsKey' || (!has(self.kmsKeyId) && !has(self.bucketKey))",
        message = "kmsKeyId and bucketKey require mode: KmsKey",
        reason = "FieldValueInvalid",
        fieldPath = ".kmsKeyId")
@ValidationRule(
        value = "has(self.customerKeySecret) == (self.mode == 'CustomerKey')",
        message = "customerKeySecret must be set if and only if mode is CustomerKey",
        reason = "FieldValueInvalid",
        fieldPath = ".customerKeySecret")
public record S3Encryption(
        @JsonPropertyDescription(
                "StoreKey is SSE-S3, KmsKey is SSE-KMS, and CustomerKey is SSE-C, whose key the store does not keep.")
        @Required
        Mode mode,

        @JsonPropertyDescription(
                "KMS key for mode: KmsKey. Defaults to the account's default key. Example: arn:aws:kms:eu-west-1:123456789012:key/0d1c9f02-5d0e-4c7b-9a39-3f5f2f0d8c11.")
        @Size(min = 1, max = 2048) @Nullable String kmsKeyId,

        @JsonPropertyDescription(
                "Whether to use an S3 Bucket Key instead of calling KMS for each object. Defaults to the bucket's setting.")
        @Nullable BucketKey bucketKey,

        @JsonPropertyDescription(
                "Secret with the SSE-C key in the entry key: 32 bytes in Base64. Losing it loses the backups. Each restore copies it to a Secret in its namespace, so prefer encryption.recipients for a shared destination.")
        @Nullable SecretReference customerKeySecret) {

    /** The kind of server-side encryption. */
    public enum Mode {
        /** SSE-S3. */
        @JsonProperty("StoreKey")
        STORE_KEY,
        /** SSE-KMS. */
        @JsonProperty("KmsKey")
        KMS_KEY,
        /** SSE-C. */
        @JsonProperty("CustomerKey")
        CUSTOMER_KEY
    }

    /** How often S3 calls KMS. */
    public enum BucketKey {
        /** Once for a bucket. */
        @JsonProperty("Enabled")
        ENABLED,
        /** Once for an object. */
        @JsonProperty("Disabled")
        DISABLED
    }
}
