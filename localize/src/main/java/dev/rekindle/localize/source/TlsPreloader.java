package dev.rekindle.localize.source;

import java.security.GeneralSecurityException;
import java.security.KeyPairGenerator;
import java.security.spec.ECGenParameterSpec;
import java.util.Optional;
import javax.net.ssl.HttpsURLConnection;
import javax.net.ssl.SSLContext;

/** Initializes TLS in the background, which takes a new JVM longer than inspecting the target. */
public final class TlsPreloader {
    private TlsPreloader() {}

    /** Starts the work if the source uses TLS. Includes {@link #deferPublicCas}. */
    public static void start(HttpSource source) {
        if (!source.url().getScheme().equalsIgnoreCase("https")) {
            return;
        }
        deferPublicCas();
        Thread.ofPlatform().name("tls-context").daemon().start(() -> loadContext(source));
        Thread.ofPlatform().name("tls-curve").daemon().start(TlsPreloader::loadCurve);
    }

    /** Replaces the JVM's default socket factory for HTTPS by one with the same trust. A library must not call it. */
    public static void deferPublicCas() {
        // Every connection asks for the default factory. The JDK's parses all public CAs at once, even if none is used.
        HttpsURLConnection.setDefaultSSLSocketFactory(new BufferedTlsSocketFactory(Optional.empty()));
    }

    /** Starts the part of the work that needs no URL, for a program that will open a store first. */
    public static void startAlgorithms() {
        Thread.ofPlatform().name("tls-algorithms").daemon().start(() -> {
            loadCipherSuites();
            loadCurve();
        });
    }

    private static void loadCipherSuites() {
        try {
            SSLContext.getInstance("TLS");
        } catch (GeneralSecurityException _) {
            // The first request reports the error.
        }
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
