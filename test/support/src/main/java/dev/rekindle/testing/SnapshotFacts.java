package dev.rekindle.testing;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.HexFormat;

/**
 * Facts about a snapshot that come from its bytes and its etcd, not from a snapshot reader.
 *
 * @param size in bytes
 * @param sha256 of the whole file, in hexadecimal digits
 * @param hash HashKV at its revision
 * @param clusterId unsigned
 */
public record SnapshotFacts(long size, String sha256, KvHash hash, long clusterId) {

    /** Collects the facts. Nothing may have been written since the snapshot. */
    public static SnapshotFacts of(Path snapshot, EtcdProcess etcd) {
        try {
            byte[] bytes = Files.readAllBytes(snapshot);
            return new SnapshotFacts(
                    bytes.length,
                    HexFormat.of()
                            .formatHex(MessageDigest.getInstance("SHA-256").digest(bytes)),
                    etcd.hashKv(0),
                    etcd.api().maintenance().status().clusterId());
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        } catch (NoSuchAlgorithmException e) {
            throw new IllegalStateException("a JDK without SHA-256", e);
        }
    }

    public long revision() {
        return hash.revision();
    }
}
