package dev.rekindle.snapshot;

import java.util.ArrayList;
import java.util.List;

/**
 * Stores the children of branch pages compactly. A busy etcd leaves many old versions of a branch in free pages, which
 * differ only in their last few children. So children are stored in blocks of sixteen, each pointing to the previous
 * block, and identical blocks are shared. Sharing is exact: blocks are compared byte by byte.
 *
 * <pre>
 *   block   = back head head×child        back: distance to the block before, 0 for the first
 *   head    = count | RAW
 *   child   = key page                    page: zigzag distance to that of the child before
 *   key     = row key, relative to the one before | length bytes (in a RAW block)
 * </pre>
 *
 * Not thread-safe.
 */
final class BranchIndex {
    private static final int BLOCK = 16;
    private static final int RAW = 0x80;
    private static final int FIRST_TABLE = 64;
    private static final int FNV_OFFSET = 0x811C9DC5;
    private static final int FNV_PRIME = 0x01000193;

    private final ChunkedBuffer blocks = new ChunkedBuffer();
    private final ChunkedBuffer block = new ChunkedBuffer();
    /** Block offsets, with open addressing; 0 is an empty slot. */
    private int[] table = new int[FIRST_TABLE];

    private int tableEntries;

    private KeyForm form = KeyForm.RAW;
    private int inBlock;
    private long lastBlock;
    private long lastMain;
    private long lastPage;

    BranchIndex() {
        blocks.put(0);
    }

    /** How the keys of a branch are written. */
    enum KeyForm {
        /** All are row keys. */
        ROWS,
        /** At least one is not. */
        RAW
    }

    /** One child of a branch. */
    record Child(Key key, long page) {}

    /** Returns the memory used, in bytes. */
    long memory() {
        return blocks.memory() + block.memory() + (long) table.length * Integer.BYTES;
    }

    /** Starts the next branch. */
    void startBranch(KeyForm keys) {
        form = keys;
        lastBlock = 0;
        lastMain = 0;
        lastPage = 0;
        inBlock = 0;
        block.truncate(0);
    }

    /** Adds a child, with its key in {@code bytes}. */
    void child(byte[] bytes, int from, int to, long page) {
        switch (form) {
            case ROWS -> {
                RowKey.write(block, lastMain, bytes, from, to);
                lastMain = RowKey.main(bytes, from);
            }
            case RAW -> {
                block.putVarint(to - from);
                block.put(bytes, from, to);
            }
        }
        long distance = page - lastPage;
        block.putVarint(distance << 1 ^ distance >> 63);
        lastPage = page;
        if (++inBlock == BLOCK) {
            closeBlock();
        }
    }

    /** Ends the branch and returns its handle for {@link #read}. */
    long end() {
        if (inBlock > 0) {
            closeBlock();
        }
        return lastBlock;
    }

    /** Returns the children of a branch. */
    List<Child> read(long lastOfBranch, int count) {
        var offsets = new ArrayList<Long>();
        for (long offset = lastOfBranch; offset != 0; offset = before(offset)) {
            offsets.add(offset);
        }
        var children = new ArrayList<Child>(count);
        long main = 0;
        long page = 0;
        for (long offset : offsets.reversed()) {
            ChunkedBuffer.Reader reader = blocks.read(offset);
            reader.getVarint();
            int head = reader.get();
            for (int i = head & ~RAW; i > 0; i--) {
                byte[] key;
                if ((head & RAW) == 0) {
                    RowKey row = RowKey.read(reader, main);
                    main = row.main();
                    key = row.encode();
                } else {
                    key = reader.getBytes((int) reader.getVarint());
                }
                long zigzag = reader.getVarint();
                page += zigzag >>> 1 ^ -(zigzag & 1);
                children.add(new Child(new Key(key), page));
            }
        }
        return children;
    }

    private long before(long offset) {
        long back = blocks.read(offset).getVarint();
        return back == 0 ? 0 : offset - back;
    }

    private void closeBlock() {
        int head = form == KeyForm.RAW ? inBlock | RAW : inBlock;
        int slot = find(head);
        if (table[slot] == 0) {
            long offset = blocks.size();
            blocks.putVarint(lastBlock == 0 ? 0 : offset - lastBlock);
            blocks.put(head);
            blocks.putAll(block);
            table[slot] = Math.toIntExact(offset);
            lastBlock = offset;
            if (++tableEntries > table.length / 2) {
                grow();
            }
        } else {
            lastBlock = table[slot];
        }
        inBlock = 0;
        block.truncate(0);
    }

    /** Returns the slot of an identical block, or the empty slot for the current one. */
    private int find(int head) {
        int slot = hash(block.read(0), block.size(), lastBlock) & table.length - 1;
        while (table[slot] != 0 && !equalsCurrent(table[slot], head)) {
            slot = slot + 1 & table.length - 1;
        }
        return slot;
    }

    private boolean equalsCurrent(int offset, int head) {
        if (before(offset) != lastBlock) {
            return false;
        }
        ChunkedBuffer.Reader stored = blocks.read(offset);
        stored.getVarint();
        if (stored.get() != head) {
            return false;
        }
        ChunkedBuffer.Reader current = block.read(0);
        // Children are self-delimiting, so with equal heads neither block is a prefix of the other. The loop therefore
        // never reads past the end of the buffer.
        while (current.at() < block.size()) {
            if (stored.get() != current.get()) {
                return false;
            }
        }
        return true;
    }

    private void grow() {
        int[] old = table;
        table = new int[old.length * 2];
        for (int offset : old) {
            if (offset != 0) {
                long length = lengthOf(offset);
                ChunkedBuffer.Reader reader = blocks.read(offset);
                reader.getVarint();
                reader.get();
                int slot = hash(reader, length, before(offset)) & table.length - 1;
                while (table[slot] != 0) {
                    slot = slot + 1 & table.length - 1;
                }
                table[slot] = offset;
            }
        }
    }

    /** Returns the encoded size of a stored block's children. */
    private long lengthOf(long offset) {
        ChunkedBuffer.Reader reader = blocks.read(offset);
        reader.getVarint();
        int head = reader.get();
        long start = reader.at();
        for (int i = head & ~RAW; i > 0; i--) {
            if ((head & RAW) == 0) {
                RowKey.skip(reader);
            } else {
                reader.skip(reader.getVarint());
            }
            reader.getVarint();
        }
        return reader.at() - start;
    }

    private static int hash(ChunkedBuffer.Reader bytes, long length, long before) {
        int hash = (FNV_OFFSET ^ Long.hashCode(before)) * FNV_PRIME;
        for (long i = 0; i < length; i++) {
            hash = (hash ^ bytes.get()) * FNV_PRIME;
        }
        return hash ^ hash >>> 15;
    }
}
