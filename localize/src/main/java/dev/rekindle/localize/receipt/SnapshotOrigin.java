package dev.rekindle.localize.receipt;

import dev.rekindle.common.json.JsonException;
import dev.rekindle.common.json.JsonObject;
import dev.rekindle.snapshot.HashKv;
import java.util.Optional;

/**
 * The snapshot that a member was restored from.
 *
 * @param sha256 of the whole snapshot, in lower-case hexadecimal
 * @param size in bytes
 * @param revision before any bump
 * @param hashKv present if it was computed
 */
public record SnapshotOrigin(String sha256, long size, long revision, Optional<HashKv> hashKv) {

    JsonObject toJson() {
        JsonObject.Builder json =
                JsonObject.builder().put("sha256", sha256).put("size", size).put("revision", revision);
        hashKv.ifPresent(hash -> json.put("hashKv", HashKvJson.write(hash)));
        return json.build();
    }

    static SnapshotOrigin parse(JsonObject json) throws JsonException {
        return new SnapshotOrigin(
                json.text("sha256"), json.integer("size"), json.integer("revision"), HashKvJson.read(json, "hashKv"));
    }
}
