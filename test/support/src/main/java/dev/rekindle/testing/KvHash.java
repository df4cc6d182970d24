package dev.rekindle.testing;

import com.fasterxml.jackson.databind.JsonNode;

/**
 * A HashKV result from a live member or etcdutl.
 *
 * @param hash CRC-32C, unsigned
 * @param revision the hashed revision; before 3.6, which does not report it, the requested one
 * @param compactRevision -1 if never compacted
 */
public record KvHash(long hash, long revision, long compactRevision) {
    /** Parses a {@code HashKVResponse}. The requested revision is 0 for the current one. */
    static KvHash of(JsonNode response, long asked) {
        long current = Json.number(response.path("header"), "revision");
        long hashed = Json.number(response, "hash_revision");
        if (hashed == 0) { // before 3.6
            hashed = asked == 0 ? current : asked;
        }
        return new KvHash(Json.number(response, "hash"), hashed, Json.number(response, "compact_revision"));
    }
}
