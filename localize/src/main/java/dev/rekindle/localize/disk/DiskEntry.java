package dev.rekindle.localize.disk;

/**
 * The attributes of a path.
 *
 * @param size bytes, for a regular file
 * @param mode permission and set-id bits, octal 07777
 */
public record DiskEntry(Kind kind, long size, int uid, int gid, int mode) {
    /** Rejects an invalid size or mode. */
    public DiskEntry {
        if (size < 0 || (mode & ~07777) != 0) {
            throw new IllegalArgumentException("size " + size + ", mode " + Integer.toOctalString(mode));
        }
    }

    /** Returns whether this is a directory, and not a link to one. */
    public boolean isDirectory() {
        return kind == Kind.DIRECTORY;
    }

    /** The file types that a restore distinguishes. */
    public enum Kind {
        /** A regular file. */
        FILE,
        /** A directory. */
        DIRECTORY,
        /** A link, socket, device or pipe. */
        OTHER
    }
}
