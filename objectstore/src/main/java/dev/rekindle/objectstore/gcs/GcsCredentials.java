package dev.rekindle.objectstore.gcs;

import java.nio.file.Path;

/** The source of a {@link GcsStore}'s credentials. */
public sealed interface GcsCredentials {

    /**
     * Application default credentials: {@code GOOGLE_APPLICATION_CREDENTIALS}, {@code gcloud auth application-default
     * login}, workload identity or the metadata server. They are sent only to Google's hosts.
     */
    record Ambient() implements GcsCredentials {}

    /** The JSON key of a service account. A rotated key takes effect with the next request, even during an upload. */
    record ServiceAccountFile(Path file) implements GcsCredentials {}

    /** Anonymous access, for emulators and public buckets. */
    record None() implements GcsCredentials {}
}
