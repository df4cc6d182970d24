package dev.rekindle.e2e.pods;

import com.fasterxml.jackson.databind.JsonNode;
import dev.rekindle.testing.store.S3Requests;

/** What {@code rekindle backup} stored: the latest version of the snapshot object, and its manifest. */
record Backup(S3Requests.Version object, JsonNode manifest) {
    /** Returns the revision of the snapshot's HashKV. */
    long revision() {
        return hashKv().path("revision").asLong();
    }

    /** Returns HashKV as etcd reports it. */
    long hash() {
        return Long.parseLong(hashKv().path("hash").asText(), 16);
    }

    /** Returns the hash's compaction revision, or -1 if never compacted. */
    long compactRevision() {
        return hashKv().path("compactRevision").asLong();
    }

    private JsonNode hashKv() {
        return manifest.path("snapshot").path("hashKv");
    }
}
