package dev.rekindle.objectstore.file;

import dev.rekindle.common.files.LocalFiles;
import dev.rekindle.common.posix.Renameat2;
import dev.rekindle.common.stream.WriteBack;
import dev.rekindle.objectstore.Checksum;
import dev.rekindle.objectstore.Metadata;
import dev.rekindle.objectstore.ObjectKey;
import dev.rekindle.objectstore.ObjectStoreException;
import dev.rekindle.objectstore.ObjectStoreException.Kind;
import dev.rekindle.objectstore.StoredObject;
import dev.rekindle.objectstore.Upload;
import dev.rekindle.objectstore.file.FileStoreOptions.Publication;
import java.io.Closeable;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.channels.FileLock;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.util.Optional;
import java.util.zip.CRC32C;

/** Writes a temporary file next to the target. Holds a lock while open, so that a sweep does not treat it as stale. */
final class FileUpload implements Upload {
    /** Only {@code OPEN} and {@code FAILED} uploads need an abort. */
    private enum State {
        OPEN,
        FAILED,
        COMPLETED,
        ABORTED
    }

    private final ObjectKey key;
    private final Path target;
    private final Path temporary;
    private final FileChannel channel;
    private final UploadLock lock;
    private final Publication publication;
    private final WriteBack writeBack;
    private final CRC32C crc = new CRC32C();
    private long size;
    private State state = State.OPEN;

    private FileUpload(
            ObjectKey key, Path target, Path temporary, FileChannel channel, UploadLock lock, Publication publication) {
        this.key = key;
        this.target = target;
        this.temporary = temporary;
        this.channel = channel;
        this.lock = lock;
        this.publication = publication;
        this.writeBack = new WriteBack(channel);
    }

    static FileUpload start(ObjectKey key, Path target, Publication publication) throws IOException {
        Path temporary = FileNames.newUpload(FileStore.parentOf(target));
        UploadLock lock = UploadLock.of(temporary);
        try {
            return new FileUpload(key, target, temporary, FileNames.createPrivate(temporary), lock, publication);
        } catch (IOException e) {
            lock.close();
            throw e;
        }
    }

    @Override
    public ObjectKey key() {
        return key;
    }

    @Override
    public void write(ByteBuffer bytes) throws ObjectStoreException {
        requireOpen();
        try {
            int length = bytes.remaining();
            crc.update(bytes.duplicate());
            while (bytes.hasRemaining()) {
                channel.write(bytes);
            }
            size += length;
            writeBack.written(length);
        } catch (IOException e) {
            state = State.FAILED;
            throw FileErrors.explain("write", temporary, e);
        }
    }

    @Override
    public Optional<Path> staged() {
        return state == State.OPEN ? Optional.of(temporary) : Optional.empty();
    }

    @Override
    public StoredObject complete() throws ObjectStoreException {
        requireOpen();
        try {
            // A failed fsync is final: the kernel may have dropped the pages it could not write.
            writeBack.finish();
            channel.force(true);
            channel.close();
            long found = Files.size(temporary);
            if (found != size) {
                throw new ObjectStoreException(Kind.CHANGED, temporary + " has " + found + " bytes, expected " + size);
            }
            StoredObject written = publish();
            state = State.COMPLETED;
            lock.close();
            return new StoredObject(
                    key,
                    written.version(),
                    size,
                    Optional.of(Checksum.crc32c(crc.getValue())),
                    Metadata.NONE,
                    written.lastModified());
        } catch (FileAlreadyExistsException e) {
            state = State.FAILED;
            throw FileErrors.alreadyExists(key, target);
        } catch (IOException e) {
            state = State.FAILED;
            throw FileErrors.explain("publish", target, e);
        }
    }

    @Override
    public void abort() throws ObjectStoreException {
        if (state == State.COMPLETED || state == State.ABORTED) {
            return;
        }
        state = State.ABORTED;
        try (lock;
                channel) {
            Files.deleteIfExists(temporary);
        } catch (IOException e) {
            throw FileErrors.explain("remove", temporary, e);
        }
    }

    @Override
    public void close() throws ObjectStoreException {
        abort();
    }

    /** For file systems without hard links, such as SMB. The JDK's atomic move would replace the target. */
    private void rename() throws IOException {
        if (!Renameat2.noReplace(temporary, target)) {
            throw new ObjectStoreException(
                    ObjectStoreException.Kind.UNSUPPORTED,
                    "this system supports neither hard links nor renaming without replacing; use a file system with hard links");
        }
    }

    /** The version is read last, because SMB sets the time of a file when it is closed. */
    private StoredObject publish() throws IOException {
        if (publication == Publication.RENAME) {
            rename();
        } else if (tryLink()) {
            Files.deleteIfExists(temporary);
        } else {
            rename();
        }
        try {
            LocalFiles.syncDirectory(FileStore.parentOf(target));
            return FileVersion.describe(key, FileVersion.attributes(target));
        } catch (IOException e) {
            deleteUnsynced(e);
            throw e;
        }
    }

    /** Publishes with link(2), which fails if the name exists. Returns false if the file system has no hard links. */
    private boolean tryLink() throws IOException {
        try {
            Files.createLink(target, temporary);
            return true;
        } catch (UnsupportedOperationException | IOException e) {
            // NFS may create the link, lose the reply and reject the retry (link(2), BUGS).
            if (Files.isRegularFile(target, LinkOption.NOFOLLOW_LINKS) && Files.isSameFile(target, temporary)) {
                return true;
            }
            if (e instanceof FileAlreadyExistsException || Files.exists(target, LinkOption.NOFOLLOW_LINKS)) {
                throw new FileAlreadyExistsException(target.toString());
            }
            return false;
        }
    }

    /**
     * Deletes a file whose directory could not be synced. A power failure could lose it, so it must not count as a
     * backup.
     */
    private void deleteUnsynced(IOException cause) throws ObjectStoreException {
        try {
            Files.delete(target);
        } catch (IOException e) {
            cause.addSuppressed(e);
            throw new ObjectStoreException(
                    Kind.OUTCOME_UNKNOWN,
                    target + " is in place but its directory could not be synced; check the volume",
                    cause);
        }
    }

    private void requireOpen() {
        if (state != State.OPEN) {
            throw new IllegalStateException("upload of " + key + " is " + state);
        }
    }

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
}
