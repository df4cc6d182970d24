package dev.rekindle.cli.snapshot;

import dev.rekindle.salvage.wal.Wal;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Set;

/**
 * etcd's directories below a given one, nearest first. The search follows symbolic links and skips what it may not read.
 *
 * @param dataDirs directories that contain a {@code member}
 * @param walDirs directories with a WAL that are not part of a member
 * @param renamedMembers members under another name, such as {@code member.old}
 */
public record EtcdDirectories(List<Path> dataDirs, List<Path> walDirs, List<Path> renamedMembers) {
    /** RKE2 has its data directory at {@code rancher/rke2/server/db/etcd} below {@code /var/lib}. */
    private static final int MAX_DEPTH = 5;

    /** Keeps the search short in a directory that has other uses. */
    private static final int MAX_ENTRIES = 20_000;

    private static final Set<String> SKIPPED = Set.of("member", "lost+found");

    public static EtcdDirectories below(Path top) {
        var found = new EtcdDirectories(new ArrayList<>(), new ArrayList<>(), new ArrayList<>());
        var waiting = new ArrayDeque<>(List.of(top));
        int entries = 0;
        while (!waiting.isEmpty() && entries < MAX_ENTRIES) {
            Path parent = waiting.remove();
            for (String name : names(parent)) {
                // java.io.File accepts names that are no valid Path in this locale, and finds no such directory.
                if (entries++ < MAX_ENTRIES
                        && !SKIPPED.contains(name)
                        && !name.startsWith(".rekindle")
                        && new File(parent.toFile(), name).isDirectory()) {
                    Path directory = parent.resolve(name);
                    if (!found.add(directory) && directory.getNameCount() - top.getNameCount() < MAX_DEPTH) {
                        waiting.add(directory);
                    }
                }
            }
        }
        return found;
    }

    /** Returns false if the directory is not etcd's. */
    private boolean add(Path directory) {
        if (isMember(directory.resolve("member"))) {
            return dataDirs.add(directory);
        }
        if (isMember(directory)) {
            return renamedMembers.add(directory);
        }
        return hasWal(directory) && walDirs.add(directory);
    }

    /** Returns whether a directory has the content of etcd's {@code member}. */
    static boolean isMember(Path directory) {
        return Files.isRegularFile(directory.resolve("snap/db"))
                || (hasWal(directory.resolve("wal")) && Files.isDirectory(directory.resolve("snap")));
    }

    /** Returns whether a directory contains a segment of etcd's WAL. */
    static boolean hasWal(Path directory) {
        return !segments(directory).isEmpty();
    }

    /** Lists the WAL's segments, oldest first. Other programs have {@code .wal} files too, under other names. */
    static List<Path> segments(Path directory) {
        return names(directory).stream()
                .filter(Wal::isSegment)
                .map(directory::resolve)
                .toList();
    }

    /** Resolves the symbolic links in the part of an absolute path that exists. */
    static Path resolved(Path path) throws IOException {
        Path parent = path.getParent();
        return parent == null || Files.exists(path)
                ? path.toRealPath()
                : resolved(parent).resolve(parent.relativize(path));
    }

    private static List<String> names(Path directory) {
        String[] names = directory.toFile().list();
        return names == null ? List.of() : Arrays.stream(names).sorted().toList();
    }
}
