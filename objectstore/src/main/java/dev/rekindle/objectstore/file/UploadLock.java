package dev.rekindle.objectstore.file;

import java.io.Closeable;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.channels.FileLock;
import java.nio.file.Files;
import java.nio.file.Path;

/**
 * Shows other processes that an upload is active. The lock is on a separate empty file because the upload is read
 * through a second descriptor: closing that would release the lock (fcntl(2)), and on SMB the lock would block the
 * read.
 */
record UploadLock(Path file, FileChannel channel) implements Closeable {

    static UploadLock of(Path upload) throws IOException {
        Path file = FileNames.lockOf(upload);
        FileChannel channel = FileNames.createPrivate(file);
        try {
            FileLock _ = channel.tryLock();
        } catch (IOException _) {
            // Without working locks (NFS without lockd), only its age protects the upload.
        }
        return new UploadLock(file, channel);
    }

    @Override
    public void close() {
        try {
            channel.close();
            Files.deleteIfExists(file);
        } catch (IOException _) {
            // The next sweep removes it.
        }
    }
}
