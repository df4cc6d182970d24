package dev.rekindle.engine.conformance;

/** What is compared. */
enum Aspect {
    /** Hash, revision, keys, size and version of {@code snapshot status}. */
    STATUS("status"),
    /** HashKV at up to eight revisions, compared with the live etcd and {@code etcdutl hashkv}. */
    HASH_KV("hashkv ²"),
    /** The restored database: the status hash covers every bucket, the membership included. */
    DATABASE("restored db"),
    /** The records of the write-ahead log. */
    WAL("WAL records"),
    /** The parts of the raft snapshot that etcd uses. */
    SNAP(".snap"),
    /** {@code bbolt check} of the restored database. */
    STRUCTURE("bbolt check"),
    /** One member boots, has all data, and supports put, defragmentation, restart and snapshot. */
    ONE_MEMBER("boots alone"),
    /** Three members restored by Rekindle. */
    THREE_MEMBERS("boots as three"),
    /** One member restored by etcdutl and two by Rekindle, in one cluster. */
    MIXED("one by etcdutl, two by Rekindle");

    private final String title;

    Aspect(String title) {
        this.title = title;
    }

    @Override
    public String toString() {
        return title;
    }
}
