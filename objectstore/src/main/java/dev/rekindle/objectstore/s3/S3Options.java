package dev.rekindle.objectstore.s3;

import dev.rekindle.objectstore.ObjectPrefix;
import io.soabase.recordbuilder.core.RecordBuilder;

/**
 * Options of an {@link S3Store}. {@code toString} shows no secrets.
 *
 * @param prefix keys are relative to it
 * @param pageSize objects per listing page, 1 to 1000
 */
@RecordBuilder
public record S3Options(
        String bucket,
        ObjectPrefix prefix,
        S3Connection connection,
        S3Credentials credentials,
        S3Writing writing,
        S3Deadlines deadlines,
        int pageSize)
        implements S3OptionsBuilder.With {

    private static final int MAX_PAGE = 1000;

    public S3Options {
        // The most permissive rule of any store; an access point's ARN contains ':' and '/'.
        if (!bucket.matches("[A-Za-z0-9][A-Za-z0-9._:/-]{1,253}")) {
            throw new IllegalArgumentException(
                    "a bucket name must have 3 to 63 lower-case letters, digits, '.' and '-', and start with a letter or digit");
        }
        if (pageSize < 1 || pageSize > MAX_PAGE) {
            throw new IllegalArgumentException("a page must have 1 to " + MAX_PAGE + " objects");
        }
    }

    /** Returns default options for a whole bucket, with the default credential chain. */
    public static S3Options of(String bucket, S3Connection connection) {
        return new S3Options(
                bucket,
                ObjectPrefix.ROOT,
                connection,
                new S3Credentials.Ambient(),
                S3Writing.DEFAULTS,
                S3Deadlines.DEFAULTS,
                MAX_PAGE);
    }
}
