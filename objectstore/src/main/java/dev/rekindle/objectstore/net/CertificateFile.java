package dev.rekindle.objectstore.net;

import dev.rekindle.common.tls.PemCertificates;
import dev.rekindle.objectstore.ObjectStoreException;
import dev.rekindle.objectstore.ObjectStoreException.Kind;
import java.io.IOException;
import java.nio.file.AccessDeniedException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.security.cert.Certificate;
import java.security.cert.CertificateException;
import java.util.List;

/** Reads a store's CA file. */
public final class CertificateFile {
    private CertificateFile() {}

    /** Returns at least one certificate, or fails with {@code DENIED}. */
    public static List<Certificate> read(Path pem) throws ObjectStoreException {
        try {
            List<Certificate> all = List.copyOf(PemCertificates.parse(Files.readAllBytes(pem)));
            if (all.isEmpty()) {
                throw new CertificateException("none");
            }
            return all;
        } catch (IOException | CertificateException e) {
            throw new ObjectStoreException(
                    Kind.DENIED,
                    "the certificates in " + pem + " cannot be used: " + reason(e)
                            + "; specify the PEM file of the CA that signed the store's certificate",
                    e);
        }
    }

    private static String reason(Exception e) {
        return switch (e) {
            case NoSuchFileException _ -> "there is no such file";
            case AccessDeniedException _ -> "permission denied";
            case CertificateException _ -> "it contains no PEM certificate";
            default -> String.valueOf(e.getMessage());
        };
    }
}
