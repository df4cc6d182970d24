package dev.rekindle.repository.encoding;

import dev.rekindle.repository.manifest.Manifest;
import java.nio.charset.StandardCharsets;
import java.time.Instant;

/**
 * The AEAD associated data of an encrypted backup. Ciphertext and wrapped keys decrypt only with it, so one object
 * cannot be substituted for another.
 *
 * <p>The key's prefix is excluded so that a mirror under another prefix stays readable. Cluster, time and name already
 * identify a backup.
 *
 * @param clusterId the etcd cluster ID in hex
 * @param name the last segment of the object's key
 */
record AssociatedData(String clusterId, Instant started, String name) {

    static AssociatedData of(Manifest manifest) {
        String key = manifest.object().key();
        return new AssociatedData(
                manifest.source().clusterId(), manifest.time().started(), key.substring(key.lastIndexOf('/') + 1));
    }

    /**
     * Returns {@code rekindle/2 cluster=cafe started=2026-11-21T10:15:00.250Z name=daily-20261121T101500Z.db.enc}. Only
     * the last value can contain spaces, so the format is unambiguous.
     */
    String text() {
        return "rekindle/" + Manifest.ENCODED_FORMAT + " cluster=" + clusterId + " started=" + started + " name="
                + name;
    }

    byte[] bytes() {
        return text().getBytes(StandardCharsets.UTF_8);
    }
}
