package dev.rekindle.objectstore.net;

import dev.rekindle.common.tls.PemCertificates;
import dev.rekindle.common.tls.Trust;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.security.KeyFactory;
import java.security.KeyStore;
import java.security.PrivateKey;
import java.security.cert.Certificate;
import java.security.spec.PKCS8EncodedKeySpec;
import java.util.Base64;
import java.util.List;
import javax.net.ssl.KeyManagerFactory;
import javax.net.ssl.SSLContext;

/** TLS with certificates and keys in PEM (RFC 7468). No message shows a key. */
public final class PemTls {
    private static final String TYPE = "PKCS12";
    private static final String BEGIN = "-----BEGIN PRIVATE KEY-----";
    private static final String END = "-----END PRIVATE KEY-----";

    private PemTls() {}

    /**
     * Creates a client context that trusts only these certificates. Throws {@link IllegalArgumentException} if there
     * are none.
     */
    public static SSLContext trusting(String certificates) {
        try {
            return Trust.only(parse(certificates)).context();
        } catch (GeneralSecurityException e) {
            throw new IllegalArgumentException("the certificates cannot be used: " + e.getMessage(), e);
        }
    }

    /**
     * Creates a server context from a certificate chain and its PKCS #8 EC key. Throws {@link IllegalArgumentException}
     * if they are invalid.
     */
    public static SSLContext identity(String chain, String privateKey) {
        try {
            KeyStore own = empty();
            own.setKeyEntry("own", key(privateKey), new char[0], parse(chain).toArray(Certificate[]::new));
            KeyManagerFactory managers = KeyManagerFactory.getInstance(KeyManagerFactory.getDefaultAlgorithm());
            managers.init(own, new char[0]);
            SSLContext context = SSLContext.getInstance("TLS");
            context.init(managers.getKeyManagers(), null, null);
            return context;
        } catch (GeneralSecurityException | IOException e) {
            throw new IllegalArgumentException("the certificate and its key cannot be used", e);
        }
    }

    private static List<Certificate> parse(String pem) throws GeneralSecurityException {
        List<Certificate> all = List.copyOf(PemCertificates.parse(pem.getBytes(StandardCharsets.UTF_8)));
        if (all.isEmpty()) {
            throw new IllegalArgumentException("there is no PEM certificate");
        }
        return all;
    }

    private static PrivateKey key(String pem) throws GeneralSecurityException {
        int begin = pem.indexOf(BEGIN);
        int end = pem.indexOf(END);
        if (begin < 0 || end < begin) {
            throw new IllegalArgumentException("there is no PEM private key in PKCS #8");
        }
        byte[] der = Base64.getMimeDecoder().decode(pem.substring(begin + BEGIN.length(), end));
        return KeyFactory.getInstance("EC").generatePrivate(new PKCS8EncodedKeySpec(der));
    }

    private static KeyStore empty() throws GeneralSecurityException, IOException {
        KeyStore store = KeyStore.getInstance(TYPE);
        store.load(null, null);
        return store;
    }
}
