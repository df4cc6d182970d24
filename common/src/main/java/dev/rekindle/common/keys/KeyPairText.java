package dev.rekindle.common.keys;

import dev.rekindle.common.json.JsonArray;
import dev.rekindle.common.json.JsonException;
import dev.rekindle.common.json.JsonObject;
import dev.rekindle.common.json.JsonReader;
import dev.rekindle.common.json.JsonValue;
import java.security.KeyPair;
import java.security.KeyPairGenerator;
import java.security.NoSuchAlgorithmException;
import java.security.SecureRandom;
import java.security.interfaces.XECPrivateKey;
import java.util.ArrayList;
import java.util.Base64;
import java.util.HexFormat;
import java.util.List;
import java.util.Locale;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** A key pair as its two files have it. {@code toString} shows neither key. */
public record KeyPairText(String privateKey, String publicKey) {
    private static final int KEY_BYTES = 32;
    private static final int PEM_LINE = 64;

    // Tink's hpke.proto. All lengths are fixed, so each message is constant bytes around the keys.
    /** HpkePublicKey: params (X25519, HKDF-SHA-256, AES-256-GCM), then public_key. */
    private static final String PUBLIC_MESSAGE = "1206080110011802" + "1a20";
    /** HpkePrivateKey: public_key, then private_key. */
    private static final Pattern PRIVATE_MESSAGE = Pattern.compile("122a(" + PUBLIC_MESSAGE + ".{64})1a20.{64}");

    /** Generates an Ed25519 pair in PEM. */
    public static KeyPairText forSigning() {
        KeyPair pair = generate("Ed25519");
        return new KeyPairText(
                pem("PRIVATE KEY", pair.getPrivate().getEncoded()),
                pem("PUBLIC KEY", pair.getPublic().getEncoded()));
    }

    /** Generates a recipient's pair for HPKE (RFC 9180), as JSON keysets of Tink. */
    public static KeyPairText forEncryption() {
        KeyPair pair = generate("X25519");
        // The encoding ends with the raw key (RFC 8410).
        byte[] encoded = pair.getPublic().getEncoded();
        String open = PUBLIC_MESSAGE + HexFormat.of().formatHex(encoded, encoded.length - KEY_BYTES, encoded.length);
        String secret = HexFormat.of()
                .formatHex(((XECPrivateKey) pair.getPrivate()).getScalar().orElseThrow());
        int id = new SecureRandom().nextInt(1, Integer.MAX_VALUE);
        return new KeyPairText(keyset(id, "Private", "122a" + open + "1a20" + secret), keyset(id, "Public", open));
    }

    /**
     * Returns the public keysets of the keys in a private or public one, always in the same spelling. It leaves out
     * what is damaged, or of another kind than {@link #forEncryption} generates.
     */
    public static List<String> recipientsOf(String keyset) {
        List<String> recipients = new ArrayList<>();
        try {
            if (JsonReader.read(keyset) instanceof JsonObject json
                    && json.fields().get("key") instanceof JsonArray keys) {
                for (JsonValue item : keys.items()) {
                    if (item instanceof JsonObject key && key.fields().get("keyData") instanceof JsonObject data) {
                        String message =
                                HexFormat.of().formatHex(Base64.getDecoder().decode(data.text("value")));
                        Matcher secret = PRIVATE_MESSAGE.matcher(message);
                        String open = secret.matches() ? secret.group(1) : message;
                        if (open.matches(PUBLIC_MESSAGE + ".{64}")) {
                            recipients.add(keyset(key.integer("keyId"), "Public", open));
                        }
                    }
                }
            }
            return recipients;
        } catch (JsonException | IllegalArgumentException _) {
            return List.of();
        }
    }

    private static KeyPair generate(String algorithm) {
        try {
            return KeyPairGenerator.getInstance(algorithm).generateKeyPair();
        } catch (NoSuchAlgorithmException e) {
            throw new IllegalStateException(algorithm + " is not available", e);
        }
    }

    private static String keyset(long id, String half, String hexMessage) {
        return """
                {"primaryKeyId":%1$s,"key":[{"keyData":{"typeUrl":"type.googleapis.com/google.crypto.tink.Hpke%2$sKey",\
                "value":"%3$s","keyMaterialType":"ASYMMETRIC_%4$s"},"status":"ENABLED","keyId":%1$s,"outputPrefixType":"TINK"}]}\
                """.formatted(
                        id,
                        half,
                        Base64.getEncoder().encodeToString(HexFormat.of().parseHex(hexMessage)),
                        half.toUpperCase(Locale.ROOT));
    }

    private static String pem(String kind, byte[] der) {
        String body = Base64.getMimeEncoder(PEM_LINE, new byte[] {'\n'}).encodeToString(der);
        return "-----BEGIN " + kind + "-----\n" + body + "\n-----END " + kind + "-----\n";
    }

    @Override
    public String toString() {
        return "KeyPairText";
    }
}
