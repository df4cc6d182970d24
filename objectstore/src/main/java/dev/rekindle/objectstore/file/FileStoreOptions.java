package dev.rekindle.objectstore.file;

/**
 * Options of a {@link FileStore}.
 *
 * @param pageSize objects per listing page
 */
public record FileStoreOptions(Publication publication, int pageSize) {

    /** The system call that publishes a finished file without replacing another. */
    public enum Publication {
        /** {@code link(2)}, and {@code renameat2(2)} on file systems without hard links. */
        LINK_ELSE_RENAME,
        /** Always {@code renameat2(2)} with {@code RENAME_NOREPLACE}. */
        RENAME
    }

    /** {@link Publication#LINK_ELSE_RENAME}, pages of 1000. */
    public static final FileStoreOptions DEFAULTS = new FileStoreOptions(Publication.LINK_ELSE_RENAME, 1000);

    public FileStoreOptions {
        if (pageSize < 1) {
            throw new IllegalArgumentException("the page size must be at least 1");
        }
    }
}
