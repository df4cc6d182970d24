/**
 * Optional client-side compression and encryption. Compression is multi-member gzip, which any {@code gunzip} reads.
 * Encryption uses Tink with a new data key per object. That key is wrapped for at least two recipients and, like the
 * ciphertext, bound to the backup's identity.
 *
 * <p>Encryption provides confidentiality, and integrity against attackers without the public key. Only a signature
 * authenticates the writer.
 */
@NullMarked
package dev.rekindle.repository.encoding;

import org.jspecify.annotations.NullMarked;
