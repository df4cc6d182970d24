package dev.rekindle.objectstore.s3;

import java.nio.file.Path;
import java.util.Optional;

/** The source of an {@link S3Store}'s credentials. */
public sealed interface S3Credentials {

    /**
     * The default chain: environment variables, system properties, the default profile, then web identity, container
     * and IMDS. For a custom endpoint, {@link S3Connection.MachineCredentials} controls the last three.
     */
    record Ambient() implements S3Credentials {}

    /** Keys that do not change. */
    record Static(String accessKeyId, Secret secretAccessKey, Optional<Secret> sessionToken) implements S3Credentials {}

    /** A named profile of the shared AWS files; read again when they change. */
    record Profile(String name) implements S3Credentials {}

    /**
     * A role that is assumed with a token file (IRSA). The file is reread before the credentials expire.
     *
     * @param sessionName shows in the store's audit log
     */
    record WebIdentity(String roleArn, Path tokenFile, String sessionName) implements S3Credentials {}

    /**
     * One file per key, as in a mounted Secret. The files are read for every request, so rotation works during an
     * upload.
     */
    record Files(Path accessKeyId, Path secretAccessKey, Optional<Path> sessionToken) implements S3Credentials {}
}
