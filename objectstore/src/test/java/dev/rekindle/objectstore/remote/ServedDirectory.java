package dev.rekindle.objectstore.remote;

import dev.rekindle.objectstore.file.FileStore;
import dev.rekindle.objectstore.file.FileStoreOptions;
import dev.rekindle.objectstore.net.PemTls;
import dev.rekindle.testing.LoopbackPort;
import dev.rekindle.testing.TestCa;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.InstantSource;
import javax.net.ssl.SSLContext;

/** A directory that a server in this process serves. */
final class ServedDirectory implements AutoCloseable {
    static final SharedSecret SECRET = SharedSecret.random();

    private final Path root;
    private final Tls tls;
    private final InstantSource clock;
    private final LoopbackPort port = LoopbackPort.reserve(); // reserved while the server is stopped
    private StoreServer server;

    /** A certificate for 127.0.0.1 and its CA. */
    record Tls(SSLContext identity, String ca) {
        SSLContext trust() {
            return PemTls.trusting(ca);
        }

        static Tls of(String authority, Path directory) {
            try {
                TestCa issuer = TestCa.create(authority);
                String certificates = Files.readString(issuer.write(directory));
                TestCa.PemPair pair = issuer.issue(directory, "server", TestCa.Validity.now());
                return new Tls(
                        PemTls.identity(Files.readString(pair.certificate()), Files.readString(pair.key())),
                        certificates);
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
        }
    }

    ServedDirectory(Path root, Tls tls, InstantSource clock) {
        this.root = root;
        this.tls = tls;
        this.clock = clock;
        try {
            Files.createDirectories(root);
            this.server = serve();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private StoreServer serve() throws IOException {
        var options = new FileStoreOptions(FileStoreOptions.DEFAULTS.publication(), 3);
        return StoreServer.start(
                new InetSocketAddress(InetAddress.getLoopbackAddress(), port.number()),
                FileStore.open(root, options, clock),
                tls.identity(),
                SECRET,
                clock);
    }

    /** Simulates a pod restart: state is lost, but address and directory remain. */
    void restart() throws IOException {
        server.close();
        server = serve();
    }

    void stop() {
        server.close();
    }

    int port() {
        return port.number();
    }

    Path root() {
        return root;
    }

    RemoteStore store() {
        return RemoteStore.open(options(port(), SECRET, Duration.ofSeconds(5)), clock);
    }

    /** Returns a client for another port, with a long retry period. */
    RemoteStore store(int port) {
        return RemoteStore.open(options(port, SECRET, Duration.ofMinutes(1)), clock);
    }

    RemoteOptions options(int port, SharedSecret secret, Duration deadline) {
        return new RemoteOptions(
                URI.create("https://127.0.0.1:" + port),
                "pvc://backups/",
                tls.ca(),
                secret,
                Duration.ofMinutes(1),
                deadline);
    }

    @Override
    public void close() {
        server.close();
        port.close();
    }
}
