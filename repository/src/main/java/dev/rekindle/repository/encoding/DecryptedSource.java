package dev.rekindle.repository.encoding;

import dev.rekindle.bbolt.PositionalSource;
import dev.rekindle.repository.encoding.EncodingException.Reason;
import dev.rekindle.repository.manifest.Manifest;
import dev.rekindle.repository.manifest.StoredEncoding;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.NonWritableChannelException;
import java.nio.channels.SeekableByteChannel;
import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.util.Arrays;
import java.util.Optional;

/**
 * Random access to an encrypted, uncompressed snapshot. Reads and authenticates only the 1 MiB segments that are
 * needed; {@link Decoding} verifies the whole object. Thread-safe.
 */
public final class DecryptedSource implements PositionalSource {
    private final Manifest manifest;
    private final StoredChannel object;
    private final SeekableByteChannel plain;

    private DecryptedSource(Manifest manifest, StoredChannel object, SeekableByteChannel plain) {
        this.manifest = manifest;
        this.object = object;
        this.plain = plain;
    }

    /**
     * Opens an object.
     *
     * @param object the stored object; closed with the result, or on failure
     * @param key from {@link KeyCheck#dataKey}
     */
    public static DecryptedSource open(PositionalSource object, Manifest manifest, DataKey key) throws IOException {
        String associated = manifest.encoding()
                .filter(encoding -> encoding.compression().isEmpty())
                .flatMap(StoredEncoding::encryption)
                .map(StoredEncoding.Encryption::associatedData)
                .orElseThrow(() -> new IllegalArgumentException("the object is compressed, or not encrypted"));
        var stored = new StoredChannel(object);
        try {
            SeekableByteChannel plain = key.streamingAead()
                    .newSeekableDecryptingChannel(stored, associated.getBytes(StandardCharsets.UTF_8));
            return new DecryptedSource(manifest, stored, plain);
        } catch (GeneralSecurityException e) {
            object.close();
            throw new IllegalStateException(StoredEncoding.SCHEME + " is not available in this JVM", e);
        } catch (IOException e) {
            object.close();
            throw translate(e, stored, manifest);
        }
    }

    @Override
    public long size() {
        return manifest.plain().size();
    }

    @Override
    public synchronized byte[] read(long position, int length) throws IOException {
        ByteBuffer bytes = ByteBuffer.allocate(length);
        try {
            plain.position(position);
            while (bytes.hasRemaining() && plain.read(bytes) >= 0) {
                // read() fills the buffer
            }
        } catch (IOException e) {
            throw translate(e, object, manifest);
        }
        return Arrays.copyOf(bytes.array(), bytes.position());
    }

    /** Returns the store's error if there was one, because Tink reports it like a wrong key. */
    private static IOException translate(IOException e, StoredChannel object, Manifest manifest) {
        return object.failure.orElseGet(() -> new EncodingException(
                Reason.OBJECT_DAMAGED,
                manifest.object().key() + " cannot be decrypted: its bytes are damaged, or the key is another object's;"
                        + " compare the SHA-256 of the stored bytes with its manifest",
                e));
    }

    @Override
    public void close() throws IOException {
        object.close();
    }

    /** Adapts the object for Tink and records a store failure. */
    private static final class StoredChannel implements SeekableByteChannel {
        private final PositionalSource source;
        private Optional<IOException> failure = Optional.empty();
        private long position;
        private boolean open = true;

        private StoredChannel(PositionalSource source) {
            this.source = source;
        }

        @Override
        public int read(ByteBuffer target) throws IOException {
            if (!target.hasRemaining()) {
                return 0;
            }
            try {
                byte[] bytes = position < source.size() ? source.read(position, target.remaining()) : new byte[0];
                target.put(bytes);
                position += bytes.length;
                return bytes.length == 0 ? -1 : bytes.length;
            } catch (IOException e) {
                failure = Optional.of(e);
                throw e;
            }
        }

        @Override
        public long position() {
            return position;
        }

        @Override
        public SeekableByteChannel position(long next) {
            position = next;
            return this;
        }

        @Override
        public long size() throws IOException {
            return source.size();
        }

        @Override
        public int write(ByteBuffer bytes) {
            throw new NonWritableChannelException();
        }

        @Override
        public SeekableByteChannel truncate(long size) {
            throw new NonWritableChannelException();
        }

        @Override
        public boolean isOpen() {
            return open;
        }

        @Override
        public void close() throws IOException {
            open = false;
            source.close();
        }
    }
}
