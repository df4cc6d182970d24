package dev.rekindle.common.tls;

import dev.rekindle.common.text.UserInput;
import java.io.ByteArrayInputStream;
import java.security.cert.CertificateException;
import java.security.cert.CertificateFactory;
import java.security.cert.X509Certificate;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** The certificates of a PEM file (RFC 7468), which may hold keys, requests and comments as well. */
public final class PemCertificates {
    private static final Pattern CERTIFICATE =
            Pattern.compile("-----BEGIN CERTIFICATE-----(.*?)-----END CERTIFICATE-----", Pattern.DOTALL);
    private static final String ANY_BLOCK = "-----BEGIN ";

    private PemCertificates() {}

    /** Returns all certificates in order, possibly none. Fails if one is damaged. Also accepts DER. */
    public static List<X509Certificate> parse(byte[] file) throws CertificateException {
        CertificateFactory factory = CertificateFactory.getInstance("X.509");
        String text = UserInput.decode(file);
        if (!text.contains(ANY_BLOCK)) {
            return factory.generateCertificates(new ByteArrayInputStream(file)).stream()
                    .map(X509Certificate.class::cast)
                    .toList();
        }
        List<X509Certificate> all = new ArrayList<>();
        Matcher block = CERTIFICATE.matcher(text);
        while (block.find()) {
            all.add((X509Certificate) factory.generateCertificate(new ByteArrayInputStream(der(block.group(1)))));
        }
        return all;
    }

    private static byte[] der(String base64) throws CertificateException {
        try {
            return Base64.getMimeDecoder().decode(base64);
        } catch (IllegalArgumentException e) {
            throw new CertificateException("a certificate is not base64", e);
        }
    }
}
