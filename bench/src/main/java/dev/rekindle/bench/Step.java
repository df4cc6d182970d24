package dev.rekindle.bench;

/** A measured process. Stored results use the constants' names. */
enum Step {
    VERSION("`rekindle --version`"),
    LOCALIZE_TLS("`restore-localize` until its first request, TLS"),
    LOCALIZE_HTTP("`restore-localize` until its first request, HTTP"),
    STATUS("`rekindle snapshot status`"),
    VERIFY("`rekindle snapshot verify`"),
    ETCDUTL_STATUS("`etcdutl snapshot status`"),
    RESTORE_FILE("`rekindle snapshot restore`"),
    ETCDUTL_RESTORE("`etcdutl snapshot restore`"),
    COPY("`cp`, then `sync`"),
    RESTORE_TLS("`rekindle restore --from`, TLS"),
    LOCALIZE_RESTORE("`restore-localize`, TLS"),
    DOWNLOAD_TLS("`s3cp get`, TLS"),
    SYNC_TLS("`sync` of the download over TLS"),
    RESTORE_HTTP("`rekindle restore --from`, HTTP"),
    DOWNLOAD_HTTP("`s3cp get`, then `sync`, HTTP"),
    FIRST_WRITE("`etcd` until its first write, after Rekindle"),
    ETCDUTL_FIRST_WRITE("`etcd` until its first write, after `etcdutl`"),
    SAVE("`rekindle snapshot save`"),
    ETCDCTL_SAVE("`etcdctl snapshot save`"),
    BACKUP_TLS("`rekindle backup`, TLS"),
    BACKUP_FILE("`rekindle backup`"),
    BACKUP_FILE_UNCOMPARED("`rekindle backup --no-compare`"),
    BACKUP_FILE_BEFORE("`rekindle backup`, earlier build"),
    UPLOAD_TLS("`s3cp put`, TLS"),
    RESTORE_FILE_BEFORE("`rekindle snapshot restore`, earlier build"),
    RESTORE_TLS_BEFORE("`rekindle restore --from`, TLS, earlier build"),
    SLOW_STORE("`rekindle restore --from`, slow store"),
    SLOW_STORE_BEFORE("`rekindle restore --from`, slow store, earlier build"),
    SLOW_DISK("`rekindle snapshot restore`, slow disk"),
    SLOW_DISK_BEFORE("`rekindle snapshot restore`, slow disk, earlier build"),
    CONFINED("`rekindle snapshot restore`, 512 MiB"),
    CONFINED_BEFORE("`rekindle snapshot restore`, 512 MiB, earlier build"),
    BUILD("building a snapshot from a log"),
    BUILD_TENFOLD("building a snapshot from ten times the changes"),
    LIVE_REPLAY("a sample of the changes through `etcd` without fsync"),
    SALVAGE("`rekindle salvage` with a backup"),
    PUTS("puts without the recorder"),
    PUTS_RECORDED("puts with `rekindle keep --continuous`"),
    ETCDUTL_CONFINED("`etcdutl snapshot restore`, 512 MiB");

    private final String title;

    Step(String title) {
        this.title = title;
    }

    String title() {
        return title;
    }
}
