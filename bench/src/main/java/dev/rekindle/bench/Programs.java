package dev.rekindle.bench;

import java.nio.file.Path;

/**
 * The programs to compare.
 *
 * @param etcd a directory with etcd, etcdctl and etcdutl
 */
record Programs(Path rekindle, Path etcd, Path s3cp) {
    Path etcdutl() {
        return etcd.resolve("etcdutl");
    }

    /** Rekindle and etcdutl take the same arguments. */
    static Invocation restoreFile(Path program, Path snapshot, Path data) {
        return Invocation.of(program, "snapshot", "restore", snapshot, "--data-dir", data);
    }

    static Invocation restoreObject(Path program, String url, Path data) {
        return Invocation.of(program, "restore", "--from", url, "--data-dir", data);
    }

    Invocation download(S3Server server, String key, Path file) {
        return Invocation.of(s3cp, "get", server.endpoint(), S3Server.BUCKET, key, file);
    }

    Invocation upload(Path file, S3Server server, String key) {
        return Invocation.of(s3cp, "put", file, server.endpoint(), S3Server.BUCKET, key);
    }

    Invocation build(Path backups, Path file) {
        return Invocation.of(rekindle, "snapshot", "build", backups.toUri(), file, "--at", "end");
    }

    Invocation backUp(String url) {
        return Invocation.of(
                rekindle, "backup", "--endpoints", LiveEtcd.ENDPOINT, "--to", url, "--command-timeout", "10m");
    }
}
