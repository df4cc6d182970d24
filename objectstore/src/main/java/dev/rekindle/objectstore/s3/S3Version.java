package dev.rekindle.objectstore.s3;

import dev.rekindle.objectstore.ObjectVersion;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * A parsed {@link ObjectVersion}: {@code etag}, or {@code versionId@etag} in a versioned bucket. A listing returns only
 * the ETag, which is enough to pin a read or delete.
 */
record S3Version(Optional<String> versionId, String etag) {

    /** Converts the SDK's values. The ETag is required to pin the object. */
    static S3Version of(@Nullable String versionId, @Nullable String etag) {
        return new S3Version(
                Optional.ofNullable(versionId).filter(id -> !id.isEmpty()),
                unquoted(TruncatedResponseException.requireEtag(etag)));
    }

    static S3Version parse(ObjectVersion version) {
        int at = version.value().lastIndexOf('@');
        return at < 0
                ? new S3Version(Optional.empty(), version.value())
                : new S3Version(
                        Optional.of(version.value().substring(0, at)),
                        version.value().substring(at + 1));
    }

    ObjectVersion toVersion() {
        return new ObjectVersion(versionId.map(id -> id + "@").orElse("") + etag);
    }

    /** Returns whether this is the requested version. An ETag alone matches any version ID. */
    boolean matches(S3Version meant) {
        return etag.equals(meant.etag) && (meant.versionId.isEmpty() || meant.versionId.equals(versionId));
    }

    /** Formats the ETag for {@code If-Match}. */
    String quotedEtag() {
        return "\"" + etag + "\"";
    }

    private static String unquoted(String etag) {
        return etag.length() > 1 && etag.startsWith("\"") && etag.endsWith("\"")
                ? etag.substring(1, etag.length() - 1)
                : etag;
    }
}
