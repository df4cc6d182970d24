/**
 * Decodes snapshots that are compressed, encrypted, or compressed and then encrypted. Decoding takes one pass, constant
 * memory and only the JDK, and later stages see plain bytes. Each encrypted segment is passed on only after it is
 * authenticated. Completeness is known only at the end, and nothing is published before that.
 *
 * <pre>
 *  aes256-gcm-hkdf-1mb   Tink's AES-GCM-HKDF streaming AEAD, parameters AES256_GCM_HKDF_1MB
 *    object     = header segment*
 *    header     = length(1): 40   salt(32)   prefix(7)
 *    segment    = AES-256-GCM(key, nonce, no associated data): cipher text, tag(16)
 *    key        = HKDF-SHA-256(data key, salt, info: associated data), 32 bytes
 *    nonce      = prefix(7)   index(4, big-endian, from 0)   last(1): 1 for the last segment, else 0
 *    Every segment but the last has 1 MiB; in the first one the header counts as part of it.
 *
 *  gzip                  RFC 1952
 *    object     = member*, at least one
 *    member     = 1f 8b 08   flags(1): 0   time(4)   extra(1)   system(1)   deflate stream   CRC-32(4)   size modulo 2³² (4), little-endian
 * </pre>
 */
@NullMarked
package dev.rekindle.localize.decode;

import org.jspecify.annotations.NullMarked;
