package dev.rekindle.controller.volume;

import dev.rekindle.objectstore.DelegatingStore;
import dev.rekindle.objectstore.Metadata;
import dev.rekindle.objectstore.ObjectKey;
import dev.rekindle.objectstore.ObjectPrefix;
import dev.rekindle.objectstore.ObjectStore;
import dev.rekindle.objectstore.ObjectStoreException;
import dev.rekindle.objectstore.StoredObject;
import dev.rekindle.objectstore.Upload;
import dev.rekindle.snapshot.Sizes;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.FileVisitResult;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.SimpleFileVisitor;
import java.nio.file.attribute.BasicFileAttributes;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;

/**
 * A volume that several namespaces write to, each in its own directory. The last quarter is reserved for namespaces
 * that use less than an equal share. While only one has backups, the last tenth stays free. Usage is measured from
 * files, so backups without an EtcdBackup count too.
 */
record SharedVolume(ObjectStore delegate, Path root) implements DelegatingStore {
    /** What a namespace has, its equal share, and how much more it may write. */
    private record Allowance(long own, long share, long left) {}

    private void requireSpace(ObjectKey key, long bytes) throws ObjectStoreException {
        long free = root.toFile().getUsableSpace();
        if (bytes <= unreserved(free)) {
            return;
        }
        String namespace = namespace(key.value());
        Allowance allowance = allowance(namespace, free);
        if (bytes > allowance.left()) {
            throw new ObjectStoreException(
                    ObjectStoreException.Kind.NO_SPACE,
                    "no space is left for namespace " + namespace + ": it needs " + Sizes.of(allowance.own() + bytes)
                            + ", its share of the volume is " + Sizes.of(allowance.share())
                            + ", and the rest is reserved for other namespaces; delete some of its backups, or enlarge the volume");
        }
    }

    @Override
    public OptionalLong freeBytes(ObjectPrefix prefix) throws ObjectStoreException {
        OptionalLong disk = delegate.freeBytes(prefix);
        if (disk.isEmpty()) {
            return disk;
        }
        long free = disk.getAsLong();
        long allowed = Math.max(
                unreserved(free), allowance(namespace(prefix.value()), free).left());
        return OptionalLong.of(Math.min(free, allowed));
    }

    private long unreserved(long free) {
        return free - root.toFile().getTotalSpace() / 4;
    }

    private Allowance allowance(String namespace, long free) throws ObjectStoreException {
        Map<String, Long> used = usedByNamespace();
        long own = used.computeIfAbsent(namespace, _ -> 0L);
        // The disk of a node holds other things too.
        long capacity = free + used.values().stream().mapToLong(Long::longValue).sum();
        long share = capacity / Math.max(2, used.size());
        return new Allowance(own, share, Math.max(share - own, free - capacity / (used.size() == 1 ? 10 : 4)));
    }

    private static String namespace(String path) {
        return path.replaceFirst("/.*", "");
    }

    private Map<String, Long> usedByNamespace() throws ObjectStoreException {
        var used = new HashMap<String, Long>();
        try {
            Files.walkFileTree(root, new SimpleFileVisitor<>() {
                @Override
                public FileVisitResult visitFile(Path file, BasicFileAttributes attributes) {
                    Path key = root.relativize(file);
                    if (key.getNameCount() > 2) { // namespace, etcd, backup
                        used.merge(key.getName(0).toString(), attributes.size(), Long::sum);
                    }
                    return FileVisitResult.CONTINUE;
                }

                @Override
                public FileVisitResult visitFileFailed(Path file, IOException failure) {
                    return FileVisitResult.CONTINUE; // deleted meanwhile, or lost+found
                }
            });
        } catch (IOException e) {
            throw new ObjectStoreException(
                    ObjectStoreException.Kind.UNAVAILABLE, "cannot list the volume: " + e.getMessage(), e);
        }
        return used;
    }

    @Override
    public Upload create(ObjectKey key, Metadata metadata, long expectedBytes) throws ObjectStoreException {
        return new LimitedUpload(delegate.create(key, metadata, expectedBytes), this);
    }

    /** Checks each write, since an etcd can announce any size. */
    private record LimitedUpload(Upload upload, SharedVolume volume) implements Upload {
        @Override
        public void write(ByteBuffer bytes) throws ObjectStoreException {
            volume.requireSpace(key(), bytes.remaining());
            upload.write(bytes);
        }

        @Override
        public ObjectKey key() {
            return upload.key();
        }

        @Override
        public Optional<Path> staged() {
            return upload.staged();
        }

        @Override
        public StoredObject complete() throws ObjectStoreException {
            return upload.complete();
        }

        @Override
        public void abort() throws ObjectStoreException {
            upload.abort();
        }

        @Override
        public void close() throws ObjectStoreException {
            upload.close();
        }
    }
}
