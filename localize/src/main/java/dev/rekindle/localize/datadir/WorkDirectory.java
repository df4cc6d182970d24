package dev.rekindle.localize.datadir;

import java.nio.file.Path;
import java.util.Optional;

/**
 * The {@code .rekindle} directory inside an etcd directory, and so on the same volume. Contains all working files.
 *
 * @param name {@code .rekindle}, or {@code .rekindle-data} for the one beside a directory {@code data}, which has only archives
 */
public record WorkDirectory(Path parent, String name) {
    private static final String NAME = ".rekindle";
    private static final String STAGING = "staging-";
    private static final String ARCHIVE = "archive-";
    private static final String JOINER = "joiner-";
    private static final String ROLLED_BACK = "rolled-back-";
    private static final String RETURNING = "returning-";

    public WorkDirectory(Path parent) {
        this(parent, NAME);
    }

    /** Returns the work directory that an entrypoint does not reach if it deletes the data directory. */
    public static Optional<WorkDirectory> beside(Path dataDir) {
        return Optional.ofNullable(dataDir.getParent())
                .map(above -> new WorkDirectory(above, NAME + "-" + dataDir.getFileName()));
    }

    static boolean isWorkDirectory(String name) {
        return name.equals(NAME) || name.startsWith(NAME + "-");
    }

    public Path path() {
        return parent.resolve(name);
    }

    Path lock() {
        return path().resolve("lock");
    }

    public Path staging(String token) {
        return path().resolve(STAGING + token);
    }

    Path archive(String token) {
        return path().resolve(ARCHIVE + token);
    }

    Path marker(String token) {
        return path().resolve(JOINER + token);
    }

    /** Returns the directory in which a rollback keeps the restored data. */
    Path rolledBack(String token) {
        return path().resolve(ROLLED_BACK + token);
    }

    /**
     * Returns the directory of old WAL files that are being moved back. It remains, even when empty, until the member
     * is back in place.
     */
    Path returning(String token) {
        return path().resolve(RETURNING + token);
    }

    static boolean isStaging(String name) {
        return name.startsWith(STAGING);
    }

    public static boolean isArchive(String name) {
        return name.startsWith(ARCHIVE);
    }

    static boolean isMarker(String name) {
        return name.startsWith(JOINER);
    }

    public static boolean isRolledBack(String name) {
        return name.startsWith(ROLLED_BACK);
    }

    static boolean isReturning(String name) {
        return name.startsWith(RETURNING);
    }

    /** Extracts the token from the name of a staging directory, archive or marker. */
    public static String token(String name) {
        return name.substring(name.indexOf('-') + 1);
    }
}
