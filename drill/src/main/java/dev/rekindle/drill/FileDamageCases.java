package dev.rekindle.drill;

import dev.rekindle.localize.request.Expectations;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HexFormat;
import java.util.List;

/**
 * Creates damaged snapshot files. They model real failures: an interrupted transfer, disk corruption, an error page
 * from the store, tampering and the wrong object.
 */
final class FileDamageCases implements AutoCloseable {
    private static final String SNAPSHOT_ONLY = "the snapshot alone";
    private static final String MANIFEST = "the manifest";
    private static final String CLUSTER = "the cluster's id";

    private final WorkingCopy copy;
    private final Path dir;
    private final DamageOffsets offsets;
    private final Expectations manifest;
    private final Expectations clusterId;
    private final Path otherSnapshot;
    private final Path foreignSnapshot;

    /**
     * @param dir an existing directory for the copies
     * @param manifest everything that the manifest records
     * @param clusterId only the cluster ID
     * @param otherSnapshot a valid snapshot that does not match the manifest
     * @param foreignSnapshot a valid snapshot of another cluster
     */
    FileDamageCases(
            Path snapshot,
            Path dir,
            Expectations manifest,
            Expectations clusterId,
            Path otherSnapshot,
            Path foreignSnapshot)
            throws IOException {
        this.copy = WorkingCopy.of(snapshot, dir.resolve("damaged.db"));
        this.dir = dir;
        this.offsets = DamageOffsets.of(snapshot);
        this.manifest = manifest;
        this.clusterId = clusterId;
        this.otherSnapshot = otherSnapshot;
        this.foreignSnapshot = foreignSnapshot;
    }

    List<DamagedSnapshot.Factory> all() {
        return List.of(
                this::empty,
                this::errorPage,
                this::emptyStoreWithADigest,
                this::bitFlip,
                this::truncated,
                this::withoutTrailer,
                this::garbageAppended,
                this::zeroedPage,
                this::brokenMeta,
                this::forgedValue,
                this::swapped,
                this::foreign);
    }

    private DamagedSnapshot empty() throws IOException {
        return small("an empty file", new byte[0]);
    }

    private DamagedSnapshot errorPage() throws IOException {
        String page =
                "<?xml version=\"1.0\"?><Error><Code>AccessDenied</Code><Message>Access Denied</Message></Error>\n";
        return small("a store's error page instead of the object", page.getBytes(StandardCharsets.UTF_8));
    }

    private DamagedSnapshot emptyStoreWithADigest() throws IOException {
        byte[] sha256OfNothing =
                HexFormat.of().parseHex("e3b0c44298fc1c149afbf4c8996fb92427ae41e4649b934ca495991b7852b855");
        return small("only the 32-byte digest of an empty database", sha256OfNothing);
    }

    private DamagedSnapshot bitFlip() throws IOException {
        fresh().flipBit(copy.size() / 2);
        return damaged("one bit flipped in the middle");
    }

    private DamagedSnapshot truncated() throws IOException {
        fresh().truncateBy(offsets.pageSize());
        return damaged("the last page cut off");
    }

    private DamagedSnapshot withoutTrailer() throws IOException {
        fresh().truncateBy(32);
        return damaged("the digest at the end cut off");
    }

    private DamagedSnapshot garbageAppended() throws IOException {
        fresh().append(new byte[512]);
        return damaged("512 bytes appended");
    }

    private DamagedSnapshot zeroedPage() throws IOException {
        fresh().patch(offsets.rootPageOffset(), new byte[offsets.pageSize()]);
        copy.rehash();
        return damaged("a page of zeros, digest recomputed");
    }

    private DamagedSnapshot brokenMeta() throws IOException {
        fresh().flipBit(64);
        copy.rehash();
        return damaged("a damaged meta page, digest recomputed");
    }

    private DamagedSnapshot forgedValue() throws IOException {
        fresh().flipBit(offsets.valueOffset());
        copy.rehash();
        return DamagedSnapshot.file("one bit of a value changed, digest recomputed", MANIFEST, copy.path(), manifest);
    }

    private DamagedSnapshot swapped() {
        return DamagedSnapshot.file("a different valid snapshot", MANIFEST, otherSnapshot, manifest);
    }

    private DamagedSnapshot foreign() {
        return DamagedSnapshot.file("a valid snapshot of another cluster", CLUSTER, foreignSnapshot, clusterId);
    }

    private WorkingCopy fresh() throws IOException {
        copy.reset();
        return copy;
    }

    private DamagedSnapshot damaged(String name) {
        return DamagedSnapshot.file(name, SNAPSHOT_ONLY, copy.path(), Expectations.NONE);
    }

    private DamagedSnapshot small(String name, byte[] content) throws IOException {
        return DamagedSnapshot.file(
                name, SNAPSHOT_ONLY, Files.write(dir.resolve("small.db"), content), Expectations.NONE);
    }

    @Override
    public void close() throws IOException {
        copy.close();
        Files.deleteIfExists(dir.resolve("small.db"));
    }
}
