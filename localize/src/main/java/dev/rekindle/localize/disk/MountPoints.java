package dev.rekindle.localize.disk;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;

/** Finds mount points in the kernel's table, because a bind mount has the same device number as its surroundings. */
final class MountPoints {
    private static final Path TABLE = Path.of("/proc/self/mountinfo");
    private static final int MOUNT_POINT_FIELD = 4;

    private MountPoints() {}

    /** Returns a mount point at or below an existing directory. Returns empty if the system has no such table. */
    static Optional<Path> within(Path directory) throws IOException {
        if (!Files.isReadable(TABLE)) {
            return Optional.empty();
        }
        // Compared as text: another mount's name may be no valid path in this locale.
        String prefix = directory.toRealPath() + "/";
        for (String line : new String(Files.readAllBytes(TABLE), StandardCharsets.UTF_8).split("\n", -1)) {
            String[] fields = line.split(" ", -1);
            // The kernel writes spaces and backslashes as octal escapes.
            String point = fields.length > MOUNT_POINT_FIELD ? fields[MOUNT_POINT_FIELD].translateEscapes() + "/" : "";
            if (point.startsWith(prefix)) {
                return Optional.of(directory.resolve(point.substring(prefix.length())));
            }
        }
        return Optional.empty();
    }
}
