package dev.rekindle.localize.datadir;

import dev.rekindle.localize.disk.DiskEntry;
import dev.rekindle.localize.disk.DiskFile;
import dev.rekindle.localize.request.Progress;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;

/** Creates small files and directories in a staging directory, and syncs whole trees. */
public record StagingFiles(DiskSteps steps, Progress progress) {
    /** Creates a directory that is private until {@link #chownAndSync} sets its owner. */
    public void createDirectory(Path directory) throws IOException {
        steps.at(CrashPoint.CREATE_STAGING).createDirectory(directory, 0700);
    }

    /** Writes a small file without syncing it. */
    public void write(Path file, byte[] content) throws IOException {
        try (DiskFile out = steps.at(CrashPoint.WRITE_FILE).create(file, 0600)) {
            out.write(ByteBuffer.wrap(content), 0);
        }
    }

    /** Writes and syncs a small file. The caller syncs its directory. */
    public void writeDurably(Path file, byte[] content) throws IOException {
        try (DiskFile out = steps.at(CrashPoint.WRITE_FILE).create(file, 0600)) {
            out.write(ByteBuffer.wrap(content), 0);
            steps.hook().hit(CrashPoint.SYNC_FILE);
            out.sync();
        }
    }

    /** Sets owner and modes of a file or tree and syncs it, bottom up. The caller syncs the parent of {@code path}. */
    public void chownAndSync(Path path, OwnerRules owner) throws IOException {
        DiskEntry entry = steps.disk()
                .stat(path)
                .orElseThrow(() -> new IOException(path + ": disappeared while it was being written"));
        if (entry.isDirectory()) {
            for (String name : steps.disk().list(path)) {
                chownAndSync(path.resolve(name), owner);
            }
            owner.apply(steps, path, progress);
            steps.at(CrashPoint.SYNC_STAGING).syncDirectory(path);
        } else {
            try (DiskFile file = steps.disk().open(path)) {
                owner.apply(steps, path, progress);
                steps.hook().hit(CrashPoint.SYNC_FILE);
                file.sync();
            }
        }
    }
}
