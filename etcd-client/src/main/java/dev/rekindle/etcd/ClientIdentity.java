package dev.rekindle.etcd;

import java.io.IOException;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.InvalidKeyException;
import java.security.KeyStore;
import java.security.PrivateKey;
import java.security.Signature;
import java.security.SignatureException;
import java.security.cert.CertificateException;
import java.security.cert.X509Certificate;
import java.util.ArrayList;
import java.util.List;
import javax.net.ssl.KeyManager;
import javax.net.ssl.KeyManagerFactory;

/** A client's private key and certificate chain, leaf first. Both may come from one file. */
record ClientIdentity(PrivateKey key, List<X509Certificate> chain) {
    private static final byte[] SIGNED = {1};

    /** Reads both files and fails if the key matches no certificate. */
    static ClientIdentity read(Path certificateFile, Path keyFile) throws IOException, GeneralSecurityException {
        List<X509Certificate> all = Tls.certificates(certificateFile, "the client certificate (--cert)");
        PrivateKey key = PrivateKeyPem.read(keyFile);
        for (X509Certificate one : all) {
            if (isPair(key, one)) {
                return new ClientIdentity(key, chain(one, all));
            }
        }
        throw new CertificateException("the private key in " + keyFile + " does not match the certificate in "
                + certificateFile + " (" + Tls.name(all.getFirst().getSubjectX500Principal())
                + "); specify a matching pair (--cert and --key)");
    }

    /**
     * Builds the chain from the leaf. Java rejects a chain with unrelated certificates, such as the rest of a bundle.
     */
    private static List<X509Certificate> chain(X509Certificate leaf, List<X509Certificate> all) {
        List<X509Certificate> chain = new ArrayList<>(List.of(leaf));
        for (X509Certificate one : all) {
            if (!chain.contains(one)
                    && one.getSubjectX500Principal().equals(chain.getLast().getIssuerX500Principal())) {
                chain.add(one);
            }
        }
        return chain;
    }

    private static boolean isPair(PrivateKey key, X509Certificate certificate) throws GeneralSecurityException {
        if (!key.getAlgorithm().equals(certificate.getPublicKey().getAlgorithm())) {
            return false;
        }
        Signature signature = Signature.getInstance(
                switch (key.getAlgorithm()) {
                    case "RSA" -> "SHA256withRSA";
                    case "EC" -> "SHA256withECDSA";
                    default -> key.getAlgorithm();
                });
        signature.initSign(key);
        signature.update(SIGNED);
        byte[] signed = signature.sign();
        try {
            signature.initVerify(certificate.getPublicKey());
            signature.update(SIGNED);
            return signature.verify(signed);
        } catch (InvalidKeyException | SignatureException _) {
            return false; // different curve or key length
        }
    }

    /** Omits the key. */
    @Override
    public String toString() {
        return "ClientIdentity[" + chain.getFirst().getSubjectX500Principal() + "]";
    }

    /** Returns managers that present this identity, as a client or as a server. */
    KeyManager[] keyManagers() throws IOException, GeneralSecurityException {
        char[] noPassword = new char[0];
        KeyStore keys = KeyStore.getInstance("PKCS12");
        keys.load(null, noPassword);
        keys.setKeyEntry("identity", key, noPassword, chain.toArray(X509Certificate[]::new));
        KeyManagerFactory managers = KeyManagerFactory.getInstance(KeyManagerFactory.getDefaultAlgorithm());
        managers.init(keys, noPassword);
        return managers.getKeyManagers();
    }
}
