package dev.rekindle.repository.catalogue;

import dev.rekindle.objectstore.ByteRange;
import dev.rekindle.objectstore.ObjectStore;
import dev.rekindle.objectstore.ObjectStoreException;
import dev.rekindle.objectstore.StoredObject;
import dev.rekindle.repository.manifest.Manifest;
import dev.rekindle.repository.manifest.ManifestException;
import dev.rekindle.repository.manifest.ManifestJson;
import dev.rekindle.repository.manifest.ManifestSignature;
import dev.rekindle.repository.manifest.ManifestVerifier;
import dev.rekindle.repository.manifest.SignatureCheck;
import java.io.IOException;
import java.io.InputStream;
import java.nio.channels.Channels;
import java.util.Arrays;
import java.util.Optional;

/** Reads a manifest from a store, with a size limit. Thread-safe. */
public final class ManifestReader {
    private final ObjectStore store;
    private final Optional<ManifestVerifier> verifier;

    /** The result of reading a manifest. */
    public sealed interface Reading {

        /**
         * A manifest and the result of its signature check, which permits it.
         *
         * @param lossless whether serializing it again gives the same bytes; false if it has fields of a later release
         */
        record Parsed(Manifest manifest, SignatureCheck signature, boolean lossless) implements Reading {}

        /**
         * The object is not a manifest, is of a later release, or the store did not return it.
         *
         * @param failure why it could not be checked; empty if it was read and is invalid
         */
        record Unreadable(String reason, Optional<ObjectStoreException> failure) implements Reading {}

        /** The signature is bad, so the content was not parsed. */
        record Untrusted(SignatureCheck.BadSignature signature) implements Reading {}
    }

    /** Creates a reader that checks signatures if a verifier is given. */
    public ManifestReader(ObjectStore store, Optional<ManifestVerifier> verifier) {
        this.store = store;
        this.verifier = verifier;
    }

    /**
     * Reads exactly these versions. An invalid, deleted or replaced manifest is a result; a store that fails or denies
     * access throws.
     */
    public Reading read(StoredObject manifest, Optional<StoredObject> signature) throws IOException {
        Reading reading = readEvenIfDenied(manifest, signature);
        if (reading instanceof Reading.Unreadable(String _, Optional<ObjectStoreException> failure)
                && failure.filter(e -> e.kind() == ObjectStoreException.Kind.DENIED)
                        .isPresent()) {
            throw failure.orElseThrow();
        }
        return reading;
    }

    /** Reads one manifest of many, so a denial is a result too. */
    Reading readEvenIfDenied(StoredObject manifest, Optional<StoredObject> signature) throws IOException {
        String name = manifest.key().value();
        if (manifest.size() == 0 || manifest.size() > ManifestJson.MAX_BYTES) {
            return new Reading.Unreadable(
                    name + " has " + manifest.size() + " bytes and so is not a manifest", Optional.empty());
        }
        try {
            byte[] json = bytes(manifest, ManifestJson.MAX_BYTES);
            Optional<byte[]> signed = verifier.isPresent() && signature.isPresent()
                    ? Optional.of(bytes(signature.get(), ManifestSignature.MAX_BYTES))
                    : Optional.empty();
            SignatureCheck check =
                    verifier.map(keys -> keys.check(json, signed, name)).orElseGet(SignatureCheck.NotChecked::new);
            if (check instanceof SignatureCheck.BadSignature bad) {
                return new Reading.Untrusted(bad);
            }
            Manifest content = ManifestJson.read(json, name);
            return new Reading.Parsed(content, check, Arrays.equals(ManifestJson.write(content), json));
        } catch (ManifestException e) {
            String reason = String.valueOf(e.getMessage());
            return new Reading.Unreadable(
                    reason,
                    e.isOfLaterRelease()
                            ? Optional.of(new ObjectStoreException(ObjectStoreException.Kind.UNSUPPORTED, reason, e))
                            : Optional.empty());
        } catch (ObjectStoreException e) {
            return switch (e.kind()) {
                case NOT_FOUND, CHANGED, DENIED, INVALID_RANGE ->
                    new Reading.Unreadable(String.valueOf(e.getMessage()), Optional.of(e));
                case ALREADY_EXISTS, NO_SPACE, UNAVAILABLE, UNSUPPORTED, INTERRUPTED, OUTCOME_UNKNOWN -> throw e;
            };
        }
    }

    /** Reads one byte past the limit, to detect an oversized object. */
    private byte[] bytes(StoredObject object, int max) throws IOException {
        if (object.size() == 0) {
            return new byte[0];
        }
        try (InputStream in =
                Channels.newInputStream(store.read(object.key(), object.version(), new ByteRange(0, max + 1L)))) {
            return in.readNBytes(max + 1);
        }
    }
}
