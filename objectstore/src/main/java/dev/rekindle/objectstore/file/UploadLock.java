package dev.rekindle.objectstore.file;

import java.io.Closeable;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.channels.FileLock;
import java.nio.file.Files;
import java.nio.file.Path;

/**
 * Shows other processes that an upload is alive. The lock is on an empty file beside the upload, for two reasons. A process loses its locks on a file when it closes
 * any descriptor of it (fcntl(2)), and the upload is read by a second one. And on SMB a lock keeps that reader out.
 */
record UploadLock(Path file, FileChannel channel) implements Closeable {

    static UploadLock of(Path upload) throws IOException {
        Path file = FileNames.lockOf(upload);
        FileChannel channel = FileNames.createPrivate(file);
        try {
            FileLock _ = channel.tryLock();
        } catch (IOException _) {
            // Where locks do not work (NFS without lockd), age alone protects the upload.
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
