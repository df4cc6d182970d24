package dev.rekindle.localize.failure;

import dev.rekindle.common.process.ExitCode;

/**
 * All reasons why a restore can fail. {@link #toString()} is the stable name used in termination messages and, from
 * there, in resource conditions.
 */
public enum Reason {
    /** The volume has, or would have, too little free space. */
    NO_SPACE("NoSpace", ExitCode.ENVIRONMENT),
    /** The volume is mounted read-only. */
    READ_ONLY_VOLUME("ReadOnlyVolume", ExitCode.ENVIRONMENT),
    /** The operating system denied access to a file or directory. */
    PERMISSION_DENIED("PermissionDenied", ExitCode.ENVIRONMENT),
    /** Reading or writing the disk failed in another way. */
    DISK_FAILED("DiskFailed", ExitCode.ENVIRONMENT),
    /** Another restore has locked the data directory. */
    RESTORE_IN_PROGRESS("RestoreInProgress", ExitCode.ENVIRONMENT),
    /** The snapshot's file or object does not exist. */
    SOURCE_NOT_FOUND("SourceNotFound", ExitCode.ENVIRONMENT),
    /** The presigned URL has expired; a new one is needed. */
    SOURCE_EXPIRED("SourceExpired", ExitCode.ENVIRONMENT),
    /** The object store rejects this URL: it lacks permissions or was signed with the wrong key. */
    SOURCE_FORBIDDEN("SourceForbidden", ExitCode.ENVIRONMENT),
    /** The object changed while it was read. */
    SOURCE_CHANGED("SourceChanged", ExitCode.ENVIRONMENT),
    /** The download kept failing until it timed out. */
    DOWNLOAD_FAILED("DownloadFailed", ExitCode.ENVIRONMENT),
    /** The run was interrupted from outside. */
    INTERRUPTED("Interrupted", ExitCode.ENVIRONMENT),
    /** A bug in this program. Nothing was published. */
    INTERNAL("Internal", ExitCode.ENVIRONMENT),

    /** The bytes are not a valid etcd snapshot. */
    SNAPSHOT_CORRUPT("SnapshotCorrupt", ExitCode.SNAPSHOT),
    /** The snapshot's length differs from the recorded one. */
    SIZE_MISMATCH("SizeMismatch", ExitCode.SNAPSHOT),
    /** The snapshot's SHA-256 differs from the recorded one. */
    DIGEST_MISMATCH("DigestMismatch", ExitCode.SNAPSHOT),
    /** The object cannot be decrypted: it is damaged, or the key or associated data belong to another object. */
    DECRYPTION_FAILED("DecryptionFailed", ExitCode.SNAPSHOT),
    /** The object cannot be decompressed. */
    DECOMPRESSION_FAILED("DecompressionFailed", ExitCode.SNAPSHOT),
    /** The snapshot's revision differs from the recorded one. */
    REVISION_MISMATCH("RevisionMismatch", ExitCode.SNAPSHOT),
    /** The snapshot's HashKV differs from the recorded one. */
    HASH_KV_MISMATCH("HashKvMismatch", ExitCode.SNAPSHOT),
    /** The snapshot comes from another cluster. */
    FOREIGN_CLUSTER("ForeignCluster", ExitCode.SNAPSHOT),
    /** No key was ever written to the snapshot's store. */
    EMPTY_KEYSPACE("EmptyKeyspace", ExitCode.SNAPSHOT),

    /** The data directory contains data that this restore did not create. */
    TARGET_NOT_EMPTY("TargetNotEmpty", ExitCode.TARGET),
    /** An etcd process is using the data directory. */
    TARGET_IN_USE("TargetInUse", ExitCode.TARGET),
    /** The target's etcd is older than the snapshot. */
    VERSION_TOO_NEW("VersionTooNew", ExitCode.TARGET),

    /** The ticket, flags or environment variables are invalid. */
    BAD_REQUEST("BadRequest", ExitCode.USAGE);

    private final String text;
    private final ExitCode exitCode;

    Reason(String text, ExitCode exitCode) {
        this.text = text;
        this.exitCode = exitCode;
    }

    /** Returns the exit code for this reason. */
    public ExitCode exitCode() {
        return exitCode;
    }

    /** Returns the stable CamelCase name. */
    @Override
    public String toString() {
        return text;
    }
}
