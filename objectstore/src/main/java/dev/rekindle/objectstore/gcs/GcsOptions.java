package dev.rekindle.objectstore.gcs;

import dev.rekindle.objectstore.ObjectPrefix;
import dev.rekindle.objectstore.text.UrlPath;
import io.soabase.recordbuilder.core.RecordBuilder;
import java.util.Optional;

/**
 * Options of a {@link GcsStore}. {@code toString} shows no secrets.
 *
 * @param bucket the name, without {@code gs://}
 * @param prefix keys are relative to it
 * @param project the billing and quota project (requester pays); empty for that of the credentials
 * @param storageClass for new objects, e.g. {@code NEARLINE}; empty for the bucket's default
 * @param pageSize objects per listing page, 1 to 1000
 */
@RecordBuilder
public record GcsOptions(
        String bucket,
        ObjectPrefix prefix,
        Optional<String> project,
        GcsCredentials credentials,
        GcsConnection connection,
        GcsEncryption encryption,
        Optional<String> storageClass,
        int pageSize)
        implements GcsOptionsBuilder.With {
    private static final int MAX_PAGE_SIZE = 1000;

    public GcsOptions {
        if (!bucket.matches("[a-z0-9][a-z0-9._-]{1,220}[a-z0-9]")) {
            throw new IllegalArgumentException(
                    "a bucket name must have 3 to 222 lower-case letters, digits, '-', '_' and '.'");
        }
        storageClass.ifPresent(name -> {
            if (!name.matches("[A-Z_]+")) {
                throw new IllegalArgumentException("a storage class must be a name like NEARLINE, not '" + name + "'");
            }
        });
        if (pageSize < 1 || pageSize > MAX_PAGE_SIZE) {
            throw new IllegalArgumentException("a page must have 1 to " + MAX_PAGE_SIZE + " objects, not " + pageSize);
        }
        switch (credentials) {
            case GcsCredentials.Ambient() -> {
                if (!connection.isGoogle()) {
                    throw new IllegalArgumentException("ambient credentials are sent to Google's hosts only, not to "
                            + connection.endpoint() + "; specify a service-account file");
                }
            }
            case GcsCredentials.ServiceAccountFile _ -> {
                if (connection.isPlaintext()) {
                    throw new IllegalArgumentException(
                            "credentials are not sent without TLS to " + connection.endpoint() + "; use https");
                }
            }
            case GcsCredentials.None() -> {}
        }
    }

    /** Returns options for a whole bucket at Google, with application default credentials and the bucket's defaults. */
    public static GcsOptions of(String bucket) {
        return new GcsOptions(
                bucket,
                ObjectPrefix.ROOT,
                Optional.empty(),
                new GcsCredentials.Ambient(),
                GcsConnection.GOOGLE,
                new GcsEncryption.BucketDefault(),
                Optional.empty(),
                MAX_PAGE_SIZE);
    }

    /** Returns a copy that bills a project. */
    public GcsOptions withProject(String name) {
        return withProject(Optional.of(name));
    }

    /** Replaces credentials and connection in one step, because they are validated together. */
    public GcsOptions withAccess(GcsCredentials who, GcsConnection how) {
        return with().credentials(who).connection(how).build();
    }

    /** Returns a copy with a storage class for new objects. */
    public GcsOptions withStorageClass(String name) {
        return withStorageClass(Optional.of(name));
    }

    /** Returns {@code gs://bucket/prefix/}, for messages. */
    String location() {
        return "gs://" + bucket + "/" + UrlPath.escaped(prefix.value());
    }
}
