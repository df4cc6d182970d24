package dev.rekindle.repository.encoding;

import dev.rekindle.repository.manifest.StoredEncoding;
import java.util.Base64;
import java.util.List;

/**
 * The recipients who can decrypt an object, usually an operator and an offline escrow. Two are required so that one
 * lost key does not lose the backups.
 */
public record Recipients(List<RecipientKey> keys) {

    /** The minimum number of recipients. */
    public static final int FEWEST = 2;

    /** Rejects duplicates and fewer than {@value #FEWEST} keys. */
    public Recipients {
        keys = List.copyOf(keys);
        long different = keys.stream().map(RecipientKey::id).distinct().count();
        if (different < keys.size()) {
            throw new IllegalArgumentException(
                    "the same public key is given twice; each recipient needs a different key");
        }
        if (different < FEWEST) {
            throw new IllegalArgumentException("encryption needs at least " + FEWEST
                    + " recipients, one of them usually an escrow kept offline; " + different
                    + " was given. Losing the only key would lose every backup");
        }
    }

    /** Wraps the data key for each recipient, bound to the associated data. */
    List<StoredEncoding.Recipient> wrap(DataKey key, AssociatedData meaning) {
        return keys.stream()
                .map(recipient -> new StoredEncoding.Recipient(
                        recipient.id(), Base64.getEncoder().encodeToString(recipient.wrap(key, meaning))))
                .toList();
    }
}
