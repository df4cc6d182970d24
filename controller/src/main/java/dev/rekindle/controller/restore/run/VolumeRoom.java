package dev.rekindle.controller.restore.run;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;

/**
 * The space on a member's volume, from a trial pod's termination message ({@code dev.rekindle.localize.VolumeTrial}).
 *
 * @param free free bytes
 * @param reserved bytes that etcd needs in addition to the snapshot
 * @param kept the archives of earlier restores, oldest first
 */
record VolumeRoom(long free, long reserved, List<Kept> kept) {
    /** Anyone who can write to the volume chooses these names, and they end up in a command that the user pastes. */
    private static final Pattern NAME = Pattern.compile("(archive|rolled-back)-[A-Za-z0-9._-]+");

    /** A directory that an earlier restore left in {@code .rekindle} below etcd's data directory. */
    record Kept(String name, long bytes) {}

    VolumeRoom {
        kept = List.copyOf(kept);
    }

    /** Returns empty if the message has no volume report. */
    static Optional<VolumeRoom> of(String message) {
        JsonNode line = LocalizeEnd.line(message);
        if (!line.path("freeBytes").isIntegralNumber()) {
            return Optional.empty();
        }
        var kept = new ArrayList<Kept>();
        for (JsonNode one : line.path("kept")) {
            String name = one.path("name").asText();
            if (NAME.matcher(name).matches()) {
                kept.add(new Kept(name, one.path("bytes").asLong()));
            }
        }
        return Optional.of(new VolumeRoom(
                line.path("freeBytes").asLong(), line.path("reservedBytes").asLong(), kept));
    }

    long needed(long snapshot) {
        return snapshot + reserved;
    }

    /** Returns the oldest directories whose deletion frees enough space, or none if deleting all is not enough. */
    List<Kept> enoughToDelete(long snapshot) {
        var oldest = new ArrayList<Kept>();
        long missing = needed(snapshot) - free;
        for (Kept one : kept) {
            if (missing <= 0) {
                break;
            }
            oldest.add(one);
            missing -= one.bytes();
        }
        return missing <= 0 ? oldest : List.of();
    }
}
