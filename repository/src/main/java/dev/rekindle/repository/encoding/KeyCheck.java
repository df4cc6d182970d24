package dev.rekindle.repository.encoding;

import dev.rekindle.repository.encoding.EncodingException.Reason;
import dev.rekindle.repository.manifest.Manifest;
import dev.rekindle.repository.manifest.StoredEncoding;
import java.util.Base64;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;

/**
 * Checks from the manifest alone that an object can be decrypted: a key belongs to a recipient, and it unwraps the data
 * key with the manifest's associated data.
 */
public final class KeyCheck {
    private KeyCheck() {}

    /**
     * Returns the data key, or empty if the object is not encrypted.
     *
     * @param keys tried in order until one belongs to a recipient
     */
    public static Optional<DataKey> dataKey(Manifest manifest, List<PrivateKeys> keys) throws EncodingException {
        Optional<StoredEncoding.Encryption> encryption = manifest.encoding().flatMap(StoredEncoding::encryption);
        return encryption.isEmpty()
                ? Optional.empty()
                : Optional.of(unwrap(
                        manifest.object().key(),
                        encryption.get().recipients(),
                        associatedData(manifest, encryption.get()),
                        keys));
    }

    static DataKey unwrap(
            String object,
            List<StoredEncoding.Recipient> wrapped,
            AssociatedData associatedData,
            List<PrivateKeys> keys)
            throws EncodingException {
        List<String> recipients =
                wrapped.stream().map(StoredEncoding.Recipient::keyId).toList();
        if (keys.isEmpty()) {
            throw new EncodingException(
                    Reason.KEY_MISSING,
                    object + " is encrypted for the keys " + String.join(", ", recipients)
                            + "; specify the private key of one of them");
        }
        for (PrivateKeys candidate : keys) {
            for (StoredEncoding.Recipient recipient : wrapped) {
                if (candidate.ids().contains(recipient.keyId())) {
                    return candidate.unwrap(bytes(object, recipient), associatedData);
                }
            }
        }
        throw new EncodingException(
                Reason.NOT_A_RECIPIENT,
                object + " is encrypted for the keys " + String.join(", ", recipients)
                        + ", but the given keys are "
                        + keys.stream().flatMap(key -> key.ids().stream()).collect(Collectors.joining(", "))
                        + "; specify the private key of a recipient, such as the escrow key");
    }

    private static AssociatedData associatedData(Manifest manifest, StoredEncoding.Encryption encryption)
            throws EncodingException {
        AssociatedData associatedData = AssociatedData.of(manifest);
        if (!associatedData.text().equals(encryption.associatedData())) {
            throw new EncodingException(
                    Reason.MEANING_DIFFERS,
                    manifest.object().key() + ": the manifest does not belong to this object: it was "
                            + "encrypted as \"" + encryption.associatedData() + "\", but the manifest has \""
                            + associatedData.text()
                            + "\"");
        }
        return associatedData;
    }

    private static byte[] bytes(String object, StoredEncoding.Recipient recipient) throws EncodingException {
        try {
            return Base64.getDecoder().decode(recipient.wrappedKey());
        } catch (IllegalArgumentException e) {
            throw new EncodingException(
                    Reason.KEY_DAMAGED,
                    object + ": the key wrapped for " + recipient.keyId() + " is not base64; the manifest is damaged",
                    e);
        }
    }
}
