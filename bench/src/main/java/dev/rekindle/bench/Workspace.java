package dev.rekindle.bench;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

/** The temporary directory that {@code hack/bench} creates on the disk to measure, and deletes at the end. */
record Workspace(Path root) {
    Path data() {
        return volume().resolve("data");
    }

    /** Returns the target of a copy, a download or a save. */
    Path copy() {
        return volume().resolve("snapshot.db");
    }

    Path log() {
        return root.resolve("command.log");
    }

    /** Returns the directory with the servers' key and certificate. */
    Path certificates() {
        return root.resolve("certs");
    }

    /** Deletes the previous run's files and flushes the disk, so that neither counts against the next run. */
    void emptyVolume() throws IOException, InterruptedException {
        Invocation.of("rm", "-rf", volume()).run();
        Files.createDirectory(volume());
        Invocation.of("sync", "--file-system", root).run();
    }

    private Path volume() {
        return root.resolve("volume");
    }
}
