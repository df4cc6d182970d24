package dev.rekindle.bench;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

/** A temporary cgroup (v1 or v2) with one limit. */
record Cgroup(Path directory) implements AutoCloseable {
    private static final Path ROOT = Path.of("/sys/fs/cgroup");
    private static final boolean V2 = Files.exists(ROOT.resolve("cgroup.controllers"));

    /** Limits memory, including the page cache. */
    static Cgroup limitMemory(long bytes) throws IOException {
        return create("memory", V2 ? "memory.max" : "memory.limit_in_bytes", Long.toString(bytes));
    }

    /** Limits writes to the disk of {@code path}. Version 1 limits only what the process flushes itself, as a restore does. */
    static Cgroup limitWrites(Path path, long bytesPerSecond) throws IOException, InterruptedException {
        Path device = Path.of(
                "/sys/dev/block",
                Invocation.of("stat", "--format=%Hd:%Ld", path).run());
        if (!Files.exists(device)) {
            throw new IOException(path + " has no block device to throttle; put REKINDLE_CACHE on ext4 or XFS");
        }
        String disk = Files.readString(device.resolve(Files.exists(device.resolve("partition")) ? "../dev" : "dev"))
                .strip();
        return create(
                "blkio",
                V2 ? "io.max" : "blkio.throttle.write_bps_device",
                disk + (V2 ? " wbps=" : " ") + bytesPerSecond);
    }

    private static Cgroup create(String controller, String file, String limit) throws IOException {
        // In version 2, a cgroup with processes cannot have children with limits.
        var group = new Cgroup(Files.createTempDirectory(V2 ? ROOT : current(controller), "rekindle-bench-"));
        group.directory.toFile().deleteOnExit();
        if (!Files.exists(group.directory.resolve(file))) {
            throw new IOException(
                    "new cgroups have no " + file + "; enable its controller, or choose other parts with --only");
        }
        Files.writeString(group.directory.resolve(file), limit);
        return group;
    }

    private static Path current(String controller) throws IOException {
        return Files.readAllLines(Path.of("/proc/self/cgroup")).stream()
                .map(line -> line.split(":", 3))
                .filter(fields -> fields[1].equals(controller))
                .map(fields -> ROOT.resolve(controller + fields[2]))
                .findFirst()
                .orElseThrow(() -> new IOException(
                        "the cgroup controller " + controller + " is not mounted; choose other parts with --only"));
    }

    Invocation confine(Invocation command) {
        return Invocation.of("sh", "-c", "echo $$ >\"$0\" && exec \"$@\"", directory.resolve("cgroup.procs"))
                .wrap(command);
    }

    @Override
    public void close() throws IOException {
        Files.delete(directory);
    }
}
