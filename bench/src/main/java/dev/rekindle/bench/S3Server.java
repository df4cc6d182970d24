package dev.rekindle.bench;

import java.nio.file.Path;

/** A MinIO and its data directory. Credentials and the CA come from the environment. */
record S3Server(String endpoint, Path directory) {
    static final String BUCKET = "backups";

    String url(String key) {
        return "s3://" + BUCKET + "/" + key + "?endpoint=" + endpoint;
    }

    Path files(String key) {
        return directory.resolve(BUCKET).resolve(key);
    }
}
