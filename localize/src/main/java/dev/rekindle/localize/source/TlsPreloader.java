package dev.rekindle.localize.source;

import java.security.GeneralSecurityException;
import java.security.KeyPairGenerator;
import java.security.spec.ECGenParameterSpec;
import java.util.Optional;
import javax.net.ssl.HttpsURLConnection;

/** Initializes TLS in the background, which takes a new JVM longer than inspecting the target. */
public final class TlsPreloader {
    private TlsPreloader() {}

    /**
     * Starts the work if the source uses TLS. Replaces the JVM's default socket factory for HTTPS by one with the same
     * trust, so it is meant for a program's entry point.
     */
    public static void start(HttpSource source) {
        if (!source.url().getScheme().equalsIgnoreCase("https")) {
            return;
        }
        // Every connection asks for the default factory. The JDK's parses all public CAs at once, even if none is used.
        HttpsURLConnection.setDefaultSSLSocketFactory(new BufferedTlsSocketFactory(Optional.empty()));
        Thread.ofPlatform().name("tls-context").daemon().start(() -> loadContext(source));
        Thread.ofPlatform().name("tls-curve").daemon().start(TlsPreloader::loadCurve);
    }

    private static void loadContext(HttpSource source) {
        try {
            new BufferedTlsSocketFactory(source.trustStore()).getDefaultCipherSuites();
        } catch (IllegalStateException _) {
            // The first request loads the context again and reports the error.
        }
    }

    /** Makes the JDK compute its tables for P-256, for which every handshake offers a key. */
    private static void loadCurve() {
        try {
            KeyPairGenerator keys = KeyPairGenerator.getInstance("EC");
            keys.initialize(new ECGenParameterSpec("secp256r1"));
            keys.generateKeyPair();
        } catch (GeneralSecurityException _) {
            // A handshake does not offer a curve that is unavailable.
        }
    }
}
