package dev.rekindle.salvage.base;

import dev.rekindle.bbolt.BboltFile;
import dev.rekindle.bbolt.PositionalSource;
import dev.rekindle.localize.materialize.DatabaseEdit;
import dev.rekindle.localize.materialize.DatabaseWrite;
import dev.rekindle.localize.materialize.RestoredDatabase;
import dev.rekindle.localize.materialize.RevisionBump;
import dev.rekindle.localize.receipt.Receipt;
import dev.rekindle.localize.wal.RestoredWal;
import dev.rekindle.repository.encoding.Sha256;
import dev.rekindle.repository.manifest.Manifest;
import dev.rekindle.snapshot.SnapshotFile;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.Optional;

/**
 * The snapshot from which Rekindle has restored a member, as its receipt names it. It is the base of the new WAL until the first
 * backup after that restore.
 *
 * @param index of the last entry that the restore wrote
 */
public record RestoredSnapshot(Receipt receipt, long index) {
    private static final int BUFFER_BYTES = 1 << 20;

    /** Returns empty unless the log still goes back to a restore that has left a receipt. */
    public static Optional<RestoredSnapshot> of(BaseLink.Origin origin) {
        long index = origin.log().restoredIndex();
        return origin.receipt()
                .filter(receipt -> origin.clusterId().equals(Optional.of(receipt.clusterId())))
                .filter(_ -> index > 0 && origin.log().reach(0) >= index)
                .map(receipt -> new RestoredSnapshot(receipt, index));
    }

    public boolean isOf(Manifest manifest) {
        return manifest.plain().sha256().equals(receipt.origin().sha256());
    }

    /** Returns the backup as the restore has changed it, if it is that snapshot. The caller still closes the backup. */
    public Optional<Base> from(Base backup) throws IOException {
        BboltFile file = backup.file().bbolt();
        if (backup.manifest().isPresent() ? !isOf(backup.manifest().get()) : !hasDigest(file.source())) {
            return Optional.empty();
        }
        SnapshotFile restored = backup.file();
        if (receipt.revisionBump().isPresent()) {
            DatabaseEdit edit = RestoredDatabase.bump(
                    file, new RevisionBump(receipt.revisionBump().getAsLong()));
            restored = SnapshotFile.open(new Edited(file.source(), edit));
        }
        return Optional.of(
                new Base(Base.Kind.RESTORED, backup.name(), restored, index, RestoredWal.TERM, backup.manifest()));
    }

    private boolean hasDigest(PositionalSource file) throws IOException {
        if (file.size() != receipt.origin().size()) {
            return false;
        }
        var digest = new Sha256();
        for (long at = 0; at < file.size(); at += BUFFER_BYTES) {
            digest.update(ByteBuffer.wrap(file.read(at, BUFFER_BYTES)));
        }
        return digest.hex().equals(receipt.origin().sha256());
    }

    /** Shows a file as if an edit had been written to it. */
    private record Edited(PositionalSource file, DatabaseEdit edit) implements PositionalSource {
        @Override
        public long size() {
            return edit.length();
        }

        @Override
        public byte[] read(long position, int length) throws IOException {
            byte[] bytes = Arrays.copyOf(file.read(position, length), Math.clamp(size() - position, 0, length));
            for (DatabaseWrite write : edit.writes()) {
                long from = Math.max(position, write.offset());
                long to = Math.min(
                        position + bytes.length, write.offset() + write.bytes().remaining());
                if (from < to) {
                    write.bytes().slice().get((int) (from - write.offset()), bytes, (int) (from - position), (int)
                            (to - from));
                }
            }
            return bytes;
        }

        @Override
        public void close() throws IOException {
            file.close();
        }
    }
}
