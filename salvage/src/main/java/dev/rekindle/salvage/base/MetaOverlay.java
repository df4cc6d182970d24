package dev.rekindle.salvage.base;

import dev.rekindle.bbolt.Meta;
import dev.rekindle.bbolt.MetaPages;
import dev.rekindle.bbolt.PositionalSource;
import dev.rekindle.bbolt.internal.PageEncoder;
import java.io.IOException;
import java.io.InputStream;
import java.lang.foreign.MemorySegment;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;

/** Shows a file as if both of its meta pages were this one. The file is not changed. */
record MetaOverlay(PositionalSource file, Meta meta) implements PositionalSource {
    static MetaOverlay open(Path path, Meta meta) throws IOException {
        return new MetaOverlay(PositionalSource.of(FileChannel.open(path)), meta);
    }

    /** Reads the meta pages that a file really has, whatever its length. */
    static MetaPages storedIn(Path path) throws IOException {
        try (InputStream in = Files.newInputStream(path)) {
            return MetaPages.read(MemorySegment.ofArray(in.readNBytes(MetaPages.HEAD_BYTES)));
        }
    }

    @Override
    public long size() throws IOException {
        return file.size();
    }

    @Override
    public byte[] read(long position, int length) throws IOException {
        byte[] bytes = file.read(position, length);
        int size = meta.pageSize();
        for (int page = 0; page < 2; page++) {
            long from = Math.max(position, (long) page * size);
            long to = Math.min(position + bytes.length, (page + 1L) * size);
            if (from < to) {
                // The transaction selects the page.
                var copy =
                        new Meta(size, meta.root(), meta.rootSequence(), meta.freelist(), meta.highWaterMark(), page);
                MemorySegment.copy(
                        PageEncoder.meta(copy), from % size, MemorySegment.ofArray(bytes), from - position, to - from);
            }
        }
        return bytes;
    }

    @Override
    public void close() throws IOException {
        file.close();
    }
}
