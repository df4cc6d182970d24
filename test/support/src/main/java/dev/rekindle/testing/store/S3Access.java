package dev.rekindle.testing.store;

import java.net.URI;

/**
 * The address and root credentials of an S3 server. {@link #toString()} omits even these test keys, so that searches
 * for leaked secrets do not find them.
 *
 * @param endpoint scheme, host and port, without a path; buckets are the first part of the path
 */
public record S3Access(URI endpoint, String region, String accessKey, String secretKey) {

    /** Replaces the endpoint, for example with a proxy. */
    public S3Access at(URI other) {
        return new S3Access(other, region, accessKey, secretKey);
    }

    /** Replaces the signing region. */
    public S3Access in(String otherRegion) {
        return new S3Access(endpoint, otherRegion, accessKey, secretKey);
    }

    /** Replaces the credentials. */
    public S3Access as(String otherAccessKey, String otherSecretKey) {
        return new S3Access(endpoint, region, otherAccessKey, otherSecretKey);
    }

    @Override
    public String toString() {
        return endpoint + " in " + region;
    }
}
