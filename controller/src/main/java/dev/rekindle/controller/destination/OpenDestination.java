package dev.rekindle.controller.destination;

import dev.rekindle.api.Reason;
import dev.rekindle.api.SecretReference;
import dev.rekindle.api.destination.ClientEncryption;
import dev.rekindle.api.destination.ControlPlaneCopies;
import dev.rekindle.api.destination.EtcdBackupDestination;
import dev.rekindle.api.destination.EtcdBackupDestinationSpec;
import dev.rekindle.api.destination.ManifestSigning;
import dev.rekindle.common.names.ControlPlaneNames;
import dev.rekindle.controller.kube.Install;
import dev.rekindle.controller.kube.PrivateFiles;
import dev.rekindle.controller.kube.Secrets;
import dev.rekindle.controller.kube.Secrets.SecretValues;
import dev.rekindle.controller.status.ProblemException;
import dev.rekindle.controller.status.Problems;
import dev.rekindle.objectstore.ObjectStore;
import dev.rekindle.repository.encoding.Compression;
import dev.rekindle.repository.encoding.DataKey;
import dev.rekindle.repository.encoding.EncodingException;
import dev.rekindle.repository.encoding.KeyCheck;
import dev.rekindle.repository.encoding.ObjectEncoding;
import dev.rekindle.repository.encoding.PrivateKeys;
import dev.rekindle.repository.encoding.RecipientKey;
import dev.rekindle.repository.encoding.Recipients;
import dev.rekindle.repository.manifest.Manifest;
import dev.rekindle.repository.manifest.ManifestException;
import dev.rekindle.repository.manifest.ManifestSigner;
import dev.rekindle.repository.manifest.ManifestVerifier;
import dev.rekindle.repository.manifest.ManifestVerifier.Demand;
import dev.rekindle.repository.select.Rule;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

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
    private final List<Object> inputs;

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

    OpenDestination(
            EtcdBackupDestination destination, ObjectStore store, Keys keys, PrivateFiles files, List<Object> inputs) {
        this.name = destination.getMetadata().getName();
        this.exposure = DestinationExposure.of(destination);
        this.store = store;
        this.keys = keys;
        this.files = files;
        this.inputs = List.copyOf(inputs);
    }

    /** Returns whether both were opened from the same spec, Secrets and ConfigMaps. */
    public boolean isSameAs(OpenDestination other) {
        return inputs.equals(other.inputs);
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

    /** Returns the keys that decrypt; empty if there are none. */
    public List<PrivateKeys> privateKeys() {
        return keys.privateKeys();
    }

    /** Returns whether unsigned backups are rejected. */
    public boolean requiresSignatures() {
        return verifier()
                .filter(verifier ->
                        !verifier.check(new byte[0], Optional.empty(), name).permits())
                .isPresent();
    }

    /** Returns these rules for a selection. Marks are not signed, so they are checked if a store's writer must not choose. */
    public Set<Rule> rules(Rule... others) {
        var rules = new HashSet<>(List.of(others));
        if (!requiresSignatures()) {
            rules.add(Rule.BELIEVE_MARKS);
        }
        return rules;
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
                    problem.userMessage() + ": store it as privateKey in a Secret in Rekindle's namespace,"
                            + " and name that Secret in encryption.privateKeySecret of EtcdBackupDestination/"
                            + name,
                    e);
        }
    }

    /** Rejects a copy into this destination that would expose the data, or could not be restored. */
    public void requireFitForCopy(OpenDestination from, boolean encrypted) throws ProblemException {
        if (encoding().recipients().isPresent() && !encrypted) {
            throw new ProblemException(
                    Reason.BAD_REQUEST,
                    "destination " + name() + " requires encryption, but a copy has the same bytes as the backup in "
                            + from.name() + ", which is not encrypted; set encryption.recipients in " + from.name()
                            + " too");
        }
        if (signer().isEmpty() && requiresSignatures()) {
            throw new ProblemException(
                    Reason.SIGNATURE_INVALID,
                    "destination " + name()
                            + " requires signatures but has no key to sign copies with; set signing.keySecret");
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

    /** Loads a destination's encryption and signing keys. */
    static final class KeyLoader {
        private static final String PRIVATE_KEY = "privateKey";

        private final Secrets secrets;
        private final Install install;
        private final PrivateFiles files;

        KeyLoader(Secrets secrets, Install install, PrivateFiles files) {
            this.secrets = secrets;
            this.install = install;
            this.files = files;
        }

        OpenDestination.Keys read(EtcdBackupDestinationSpec spec) throws ProblemException, IOException {
            Optional<ManifestSigning> signing = Optional.ofNullable(spec.signing());
            Optional<ClientEncryption> encryption = Optional.ofNullable(spec.encryption());

            Optional<Recipients> recipients = encryption.isPresent()
                    ? Optional.of(recipients(encryption.get().recipients(), "encryption"))
                    : Optional.empty();
            Optional<ManifestSigner> signer =
                    signing.isPresent() ? signer(signing.get(), install.namespace()) : Optional.empty();
            Optional<ManifestVerifier> verifier = signing.isPresent() ? verifier(signing.get()) : Optional.empty();
            if (verifier.isEmpty() && signer.isPresent()) {
                // What signs also verifies.
                verifier = Optional.of(
                        ManifestVerifier.of(List.of(), List.of(signer.get().publicKeyPem()), Demand.IF_PRESENT));
            }
            return new OpenDestination.Keys(
                    new ObjectEncoding(compression(spec), recipients),
                    signer,
                    verifier,
                    encryption.isPresent() ? privateKeys(encryption.get()) : List.of());
        }

        OpenDestination.Keys read(EtcdBackupDestinationSpec spec, ControlPlaneCopies offer)
                throws ProblemException, IOException {
            var signing =
                    new ManifestSigning(new SecretReference(offer.signingSecretName()), offer.trustedKeys(), true);
            return new OpenDestination.Keys(
                    new ObjectEncoding(compression(spec), Optional.of(recipients(offer.recipients(), "controlPlane"))),
                    signer(signing, ControlPlaneNames.NAMESPACE),
                    verifier(signing),
                    List.of());
        }

        private static Compression compression(EtcdBackupDestinationSpec spec) {
            return switch (spec.compression()) {
                case NONE -> Compression.NONE;
                case GZIP -> Compression.GZIP;
            };
        }

        private static Recipients recipients(List<String> texts, String field) throws ProblemException {
            var keys = new ArrayList<RecipientKey>();
            try {
                for (String key : texts) {
                    keys.add(RecipientKey.parse(key, field + ".recipients[" + keys.size() + "]"));
                }
            } catch (EncodingException e) {
                throw new ProblemException(Reason.BAD_REQUEST, String.valueOf(e.getMessage()), e);
            }
            return new Recipients(keys);
        }

        private List<PrivateKeys> privateKeys(ClientEncryption encryption) throws ProblemException {
            if (encryption.privateKeySecret() == null) {
                return List.of();
            }
            SecretValues values = secrets.secret(
                    install.namespace(), encryption.privateKeySecret().name());
            try {
                return List.of(PrivateKeys.parse(
                        values.text(PRIVATE_KEY), "the value " + PRIVATE_KEY + " of " + values.displayName()));
            } catch (EncodingException e) {
                throw new ProblemException(Reason.ENCRYPTION_KEY_UNAVAILABLE, String.valueOf(e.getMessage()), e);
            }
        }

        private Optional<ManifestSigner> signer(ManifestSigning signing, String namespace)
                throws ProblemException, IOException {
            if (signing.keySecret() == null) {
                return Optional.empty();
            }
            SecretValues values = secrets.secret(namespace, signing.keySecret().name());
            Path pem = files.write("signing-key.pem", values.bytes(PRIVATE_KEY));
            try {
                return Optional.of(ManifestSigner.of(pem));
            } catch (ManifestException e) {
                throw values.unusable(
                        PRIVATE_KEY,
                        "is not an unencrypted Ed25519 private key in PEM; create one with rekindle key generate --signing");
            }
        }

        private Optional<ManifestVerifier> verifier(ManifestSigning signing) throws ProblemException, IOException {
            if (signing.trustedKeys().isEmpty()) {
                return Optional.empty();
            }
            var pems = new ArrayList<Path>();
            for (String key : signing.trustedKeys()) {
                pems.add(files.write("trusted-key-" + pems.size() + ".pem", key.getBytes(StandardCharsets.UTF_8)));
            }
            try {
                return Optional.of(ManifestVerifier.of(pems, signing.required() ? Demand.REQUIRED : Demand.IF_PRESENT));
            } catch (ManifestException e) {
                throw new ProblemException(
                        Reason.BAD_REQUEST, "one of signing.trustedKeys is not an Ed25519 public key in PEM", e);
            }
        }
    }
}
