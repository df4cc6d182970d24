package dev.rekindle.snapshot.packed;

import java.nio.charset.StandardCharsets;
import java.util.HexFormat;
import java.util.Locale;
import java.util.Optional;

/**
 * File types that users may supply instead of a plain snapshot, detected from their first bytes. A snapshot is none of
 * these: it starts with eight zero bytes.
 */
public enum FileKind {
    /** As KKP and etcd-druid store snapshots. */
    GZIP("packed with gzip", "unpack it first, with gunzip -k", true),
    /** As etcd-druid can store them. */
    ZLIB("packed with zlib", "unpack it first, with pigz -dk", true),
    /** As k3s, RKE and RKE2 can store them. */
    ZIP("a zip archive", "unpack it first, with unzip", true),
    ZSTD("packed with zstd", "unpack it first, with zstd -d", false),
    XZ("packed with xz", "unpack it first, with xz -dk", false),
    BZIP2("packed with bzip2", "unpack it first, with bzip2 -dk", false),
    LZ4("packed with lz4", "unpack it first, with lz4 -d", false),
    AGE("encrypted with age", "decrypt it first, with age -d -i KEYFILE -o SNAPSHOT", false),
    OPENSSL(
            "encrypted with openssl enc",
            "decrypt it first, with openssl enc -d and the options it was encrypted with",
            false),
    TAR("a tar archive", "unpack it first, with tar -xf, and specify the extracted snapshot", false),
    JSON("a JSON file, such as a manifest", "specify the snapshot itself", false),
    TEXT("a text file, perhaps the error page of a failed download", "fetch the snapshot again", false);

    /** The number of leading bytes needed for detection. */
    public static final int BYTES = 512;

    private static final String TAR_MAGIC = "ustar";
    private static final int TAR_MAGIC_AT = 257;

    private final String what;
    private final String advice;
    private final boolean unpacked;

    FileKind(String what, String advice, boolean unpacked) {
        this.what = what;
        this.advice = advice;
        this.unpacked = unpacked;
    }

    /** Detects the kind from a file's first bytes. Returns empty if the file may be a snapshot. */
    public static Optional<FileKind> of(byte[] start) {
        String hex = HexFormat.of().formatHex(start, 0, Math.min(start.length, 8));
        if (hex.startsWith("1f8b")) {
            return Optional.of(GZIP);
        }
        if (hex.startsWith("504b0304") || hex.startsWith("504b0506")) {
            return Optional.of(ZIP);
        }
        if (hex.startsWith("28b52ffd")) {
            return Optional.of(ZSTD);
        }
        if (hex.startsWith("fd377a585a00")) {
            return Optional.of(XZ);
        }
        if (hex.startsWith("425a68")) {
            return Optional.of(BZIP2);
        }
        if (hex.startsWith("04224d18")) {
            return Optional.of(LZ4);
        }
        return ofText(start).or(() -> isZlib(start) ? Optional.of(ZLIB) : Optional.empty());
    }

    private static Optional<FileKind> ofText(byte[] start) {
        String text = new String(start, StandardCharsets.ISO_8859_1);
        if (text.startsWith(TAR_MAGIC, TAR_MAGIC_AT)) {
            return Optional.of(TAR);
        }
        if (text.startsWith("age-encryption.org/") || text.startsWith("-----BEGIN AGE ENCRYPTED FILE")) {
            return Optional.of(AGE);
        }
        if (text.startsWith("Salted__")) {
            return Optional.of(OPENSSL);
        }
        if (text.isEmpty() || !isText(start)) {
            return Optional.empty();
        }
        return Optional.of(text.stripLeading().startsWith("{") ? JSON : TEXT);
    }

    private static boolean isText(byte[] start) {
        return new String(start, StandardCharsets.UTF_8)
                .chars()
                .noneMatch(character -> character < ' ' && !Character.isWhitespace(character));
    }

    /** RFC 1950, section 2.2: deflate with a window of 32 KiB, and a checksum over both bytes. */
    private static boolean isZlib(byte[] start) {
        return start.length >= 2 && start[0] == 0x78 && ((start[0] << 8) | (start[1] & 0xff)) % 31 == 0;
    }

    /** Returns whether a restore unpacks this kind automatically. */
    public boolean isUnpacked() {
        return unpacked;
    }

    /** Returns a description that completes "the file is", such as {@code packed with zstd}. */
    public String what() {
        return what;
    }

    /** Returns a clause that tells the user what to do if the file is not unpacked automatically. */
    public String advice() {
        return advice;
    }

    /** Returns the machine-readable format name, such as {@code zstd}. */
    @Override
    public String toString() {
        return name().toLowerCase(Locale.ROOT);
    }
}
