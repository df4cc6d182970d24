package dev.rekindle.repository.encoding;

import java.util.Optional;

/**
 * How a snapshot is encoded for storage: first compressed, then encrypted.
 *
 * @param recipients empty for no encryption
 */
public record ObjectEncoding(Compression compression, Optional<Recipients> recipients) {
    private static final String ENCRYPTED = ".enc";

    /** No encoding, so standard etcd tools can restore the object. */
    public static final ObjectEncoding PLAIN = new ObjectEncoding(Compression.NONE, Optional.empty());

    /** Returns the name suffix: empty, {@code .gz}, {@code .enc} or {@code .gz.enc}. */
    public String suffix() {
        return compression.suffix() + (recipients.isPresent() ? ENCRYPTED : "");
    }

    boolean isPlain() {
        return compression == Compression.NONE && recipients.isEmpty();
    }
}
