package dev.rekindle.objectstore.s3;

import dev.rekindle.objectstore.ObjectKey;
import dev.rekindle.objectstore.ObjectStoreException;
import dev.rekindle.objectstore.StoredObject;
import dev.rekindle.objectstore.Upload;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.Optional;
import java.util.zip.CRC32C;
import org.jspecify.annotations.Nullable;
import software.amazon.awssdk.services.s3.S3Client;

/** Uploads with a single PUT if the object fits in one part, and with a multipart upload otherwise. */
final class S3Upload implements Upload {
    /** Only {@code OPEN} and {@code FAILED} uploads need an abort. */
    private enum State {
        OPEN,
        FAILED,
        COMPLETED,
        ABORTED
    }

    private final S3Calls calls;
    private final S3Requests requests;
    private final HeadRequests heads;
    private final UploadAttempt attempt;
    private final PartSize partSize;
    private final CRC32C crc = new CRC32C();
    private PartBuffer buffer;
    private @Nullable MultipartUploader parts;
    private long size;
    private State state = State.OPEN;

    S3Upload(S3Calls calls, S3Requests requests, HeadRequests heads, UploadAttempt attempt, PartSize partSize) {
        this.calls = calls;
        this.requests = requests;
        this.heads = heads;
        this.attempt = attempt;
        this.partSize = partSize;
        this.buffer = new PartBuffer(partSize.bytes());
    }

    @Override
    public ObjectKey key() {
        return attempt.key();
    }

    @Override
    public void write(ByteBuffer bytes) throws ObjectStoreException {
        requireOpen();
        state = State.FAILED;
        int length = bytes.remaining();
        crc.update(bytes.duplicate());
        while (bytes.hasRemaining()) {
            if (buffer.isFull()) {
                buffer = multipart().send(buffer);
            }
            buffer.fill(bytes);
        }
        size += length;
        state = State.OPEN;
    }

    @Override
    public Optional<Path> staged() {
        return Optional.empty();
    }

    @Override
    public StoredObject complete() throws ObjectStoreException {
        requireOpen();
        state = State.FAILED;
        MultipartUploader sending = parts;
        if (sending != null) {
            buffer = sending.send(buffer);
            sending.awaitAll();
        }
        var publication = new S3Publisher(calls, requests, heads, attempt, size, crc.getValue());
        // Some stores accept the condition and ignore it.
        if (heads.find(attempt.key()).isPresent()) {
            throw S3Publisher.alreadyExists(calls.locationOf(attempt.key()));
        }
        Compatibility store = calls.compatibility();
        StoredObject stored = publication.publish(client -> sending == null
                ? store.publish(store.supported(requests), way -> put(client, way))
                : store.publish(sending.requests(), way -> completeMultipart(client, way, sending)));
        state = State.COMPLETED;
        return stored;
    }

    @Override
    public void abort() throws ObjectStoreException {
        if (state == State.COMPLETED || state == State.ABORTED) {
            return;
        }
        if (parts != null) {
            parts.abort();
        }
        state = State.ABORTED;
    }

    @Override
    public void close() throws ObjectStoreException {
        abort();
    }

    private Object put(S3Client client, S3Requests way) {
        return client.putObject(
                way.put(attempt, buffer), buffer.body(attempt.metadata().contentType()));
    }

    private Object completeMultipart(S3Client client, S3Requests way, MultipartUploader sent) {
        return client.completeMultipartUpload(
                way.complete(attempt.key(), sent.uploadId(), sent.done(), size, crc.getValue()));
    }

    private MultipartUploader multipart() throws ObjectStoreException {
        if (parts == null) {
            parts = MultipartUploader.start(calls, requests, attempt, partSize);
        }
        return parts;
    }

    private void requireOpen() {
        if (state != State.OPEN) {
            throw new IllegalStateException("upload of " + attempt.key() + " is " + state);
        }
    }
}
