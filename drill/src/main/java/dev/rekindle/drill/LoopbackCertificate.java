package dev.rekindle.drill;

import dev.rekindle.common.tls.SelfSignedCertificate;
import dev.rekindle.etcd.TlsFiles;
import dev.rekindle.node.controlplane.DurableFiles;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.util.Base64;
import java.util.Optional;

/** Creates one certificate as the CA, server and client of a drill, so that no other user of the machine can read the restored data. */
final class LoopbackCertificate {
    private LoopbackCertificate() {}

    static TlsFiles create(Path directory) throws IOException {
        try {
            var identity = SelfSignedCertificate.create("EC", "CN=rekindle-drill,O=system:masters");
            Optional<Path> certificate = write(
                    directory.resolve("drill.crt"),
                    "CERTIFICATE",
                    identity.certificate().getEncoded());
            return new TlsFiles(
                    certificate,
                    certificate,
                    write(
                            directory.resolve("drill.key"),
                            "PRIVATE KEY",
                            identity.key().getEncoded()),
                    Optional.empty());
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException("every Java platform has ECDSA with P-256", e);
        }
    }

    private static Optional<Path> write(Path file, String type, byte[] der) throws IOException {
        String pem = "-----BEGIN " + type + "-----\n" + Base64.getMimeEncoder().encodeToString(der) + "\n-----END "
                + type + "-----\n";
        DurableFiles.write(file, pem.getBytes(StandardCharsets.US_ASCII), DurableFiles.PRIVATE);
        return Optional.of(file);
    }
}
