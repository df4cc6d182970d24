package dev.rekindle.controller.destination;

import dev.rekindle.api.Reason;
import dev.rekindle.api.destination.EtcdBackupDestination;
import dev.rekindle.backup.encoding.DataKey;
import dev.rekindle.backup.encoding.EncodingException;
import dev.rekindle.backup.encoding.KeyCheck;
import dev.rekindle.backup.encoding.ObjectEncoding;
import dev.rekindle.backup.encoding.PrivateKeys;
import dev.rekindle.backup.manifest.Manifest;
import dev.rekindle.backup.manifest.ManifestSigner;
import dev.rekindle.backup.manifest.ManifestVerifier;
import dev.rekindle.controller.kube.PrivateFiles;
import dev.rekindle.controller.status.ProblemException;
import dev.rekindle.controller.status.Problems;
import dev.rekindle.objectstore.ObjectStore;
import java.util.List;
import java.util.Optional;

/**
 * An open store with its encryption and signing keys. Object keys are relative to the destination's prefix. Closing it
 * deletes its temporary key and certificate files.
 */
public final class OpenDestination implements AutoCloseable {
    private final String name;
    private final DestinationExposure exposure;
    private final ObjectStore store;
    private final Keys keys;
    private final PrivateFiles files;

    /**
     * How objects are encoded, signed and checked.
     *
     * @param signer empty if manifests are not signed
     * @param verifier empty if no key is trusted
     * @param privateKeys empty if the destination cannot decrypt
     */
    record Keys(
            ObjectEncoding encoding,
            Optional<ManifestSigner> signer,
            Optional<ManifestVerifier> verifier,
            List<PrivateKeys> privateKeys) {
        Keys {
            privateKeys = List.copyOf(privateKeys);
        }
    }

    OpenDestination(EtcdBackupDestination destination, ObjectStore store, Keys keys, PrivateFiles files) {
        this.name = destination.getMetadata().getName();
        this.exposure = DestinationExposure.of(destination);
        this.store = store;
        this.keys = keys;
        this.files = files;
    }

    /** Returns the name of the EtcdBackupDestination. */
    public String name() {
        return name;
    }

    public DestinationExposure exposure() {
        return exposure;
    }

    public ObjectStore store() {
        return store;
    }

    /** Returns the compression and encryption of new objects. */
    public ObjectEncoding encoding() {
        return keys.encoding();
    }

    public Optional<ManifestSigner> signer() {
        return keys.signer();
    }

    /** Returns the manifest verifier, which requires a signature if the destination does. */
    public Optional<ManifestVerifier> verifier() {
        return keys.verifier();
    }

    /** Returns whether unsigned backups are rejected. */
    public boolean demandsSignatures() {
        return verifier()
                .filter(verifier ->
                        !verifier.check(new byte[0], Optional.empty(), name).permits())
                .isPresent();
    }

    /**
     * Returns the data key of an object; empty if it is not encrypted.
     *
     * @throws ProblemException {@code EncryptionKeyUnavailable} if the destination has no matching private key, {@code
     *     DecryptionFailed} if the manifest was not written for this object
     */
    public Optional<DataKey> dataKey(Manifest manifest) throws ProblemException {
        try {
            return KeyCheck.dataKey(manifest, keys.privateKeys());
        } catch (EncodingException e) {
            ProblemException problem = Problems.of(e, Reason.OBJECT_NOT_FOUND);
            if (problem.reason() != Reason.ENCRYPTION_KEY_UNAVAILABLE) {
                throw problem;
            }
            throw new ProblemException(
                    problem.reason(),
                    problem.sentence() + ": store it as privateKey in a Secret in Rekindle's namespace,"
                            + " and name that Secret in encryption.privateKeySecret of EtcdBackupDestination/"
                            + name,
                    e);
        }
    }

    @Override
    public void close() {
        try {
            store.close();
        } finally {
            files.close();
        }
    }

    @Override
    public String toString() {
        return "OpenDestination[" + name + ", " + store.location() + "]";
    }
}
