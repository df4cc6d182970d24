package dev.rekindle.testing.store;

import dev.rekindle.testing.Command;
import dev.rekindle.testing.ServerHome;
import dev.rekindle.testing.ServerProcess;
import dev.rekindle.testing.TestCa.PemPair;
import dev.rekindle.testing.TestCache;
import java.net.URI;
import java.util.List;
import java.util.Optional;

/** The program fake-gcs-server, with its objects in memory. It checks no signatures and no tokens. */
public final class FakeGcsServer implements GcsServer, AutoCloseable {
    private final URI endpoint;
    private final GcsRequests requests;
    private final ServerProcess process;

    private FakeGcsServer(Optional<URI> publicUrl, Optional<PemPair> certificate) {
        ServerHome home = ServerHome.reserve("fake-gcs-server", certificate.isPresent() ? 2 : 1);
        this.endpoint = certificate.isPresent() ? URI.create("https://127.0.0.1:" + home.port(1)) : home.http();
        this.requests = GcsRequests.to(home.http());
        List<String> listeners = certificate
                .map(pair -> List.of(
                        "-scheme=both",
                        "-port-http=" + home.port(0),
                        "-cert-location=" + pair.certificate(),
                        "-private-key-location=" + pair.key()))
                .orElse(List.of("-scheme=http"));
        this.process = ServerProcess.start(
                home, command(endpoint, publicUrl.orElse(endpoint)).with(listeners), requests::serves);
    }

    /** Starts a server and waits until it is ready. */
    public static FakeGcsServer start() {
        return start(Optional.empty(), Optional.empty());
    }

    /**
     * Starts a server with options.
     *
     * @param publicUrl the address that clients use, if they connect through a proxy
     * @param certificate makes {@link #endpoint} use TLS
     */
    public static FakeGcsServer start(Optional<URI> publicUrl, Optional<PemPair> certificate) {
        return new FakeGcsServer(publicUrl, certificate);
    }

    /** Returns the server that all tests in this JVM share. */
    public static GcsServer shared() {
        return Shared.SERVER;
    }

    @Override
    public URI endpoint() {
        return endpoint;
    }

    @Override
    public String log() {
        return process.log();
    }

    @Override
    public GcsRequests requests() {
        return requests;
    }

    @Override
    public void close() {
        requests.close();
        process.close();
    }

    @Override
    public String toString() {
        return process.toString();
    }

    private static Command command(URI endpoint, URI publicUrl) {
        return Command.of(TestCache.binary("fake-gcs-server", "fake-gcs-server"))
                .with(List.of(
                        "-backend=memory",
                        "-host=127.0.0.1",
                        "-port=" + endpoint.getPort(),
                        // Downloads are served under the first, and upload sessions are named by the second.
                        "-public-host=" + publicUrl.getAuthority(),
                        "-external-url=" + publicUrl));
    }

    private static final class Shared {
        static final GcsServer SERVER = new SharedGcsServer(start());
    }
}
