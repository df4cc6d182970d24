package dev.rekindle.released;

import java.net.URISyntaxException;
import java.nio.file.Path;

/** Locates the classes of the current build. */
final class ClassPath {
    private ClassPath() {}

    /** Returns the directory or jar of a type. */
    static Path of(Class<?> type) {
        try {
            return Path.of(
                    type.getProtectionDomain().getCodeSource().getLocation().toURI());
        } catch (URISyntaxException e) {
            throw new IllegalStateException(e);
        }
    }
}
