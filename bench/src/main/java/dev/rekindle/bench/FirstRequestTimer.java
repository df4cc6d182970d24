package dev.rekindle.bench;

import com.sun.net.httpserver.HttpServer;
import com.sun.net.httpserver.HttpsConfigurator;
import com.sun.net.httpserver.HttpsServer;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.TimeUnit;
import javax.net.ssl.KeyManagerFactory;
import javax.net.ssl.SSLContext;

/** A server that times a process from its start to its first request. It sends no response. */
final class FirstRequestTimer implements AutoCloseable {
    private static final InetSocketAddress ANY_PORT = new InetSocketAddress(InetAddress.getLoopbackAddress(), 0);

    private final HttpServer server;
    private final ArrayBlockingQueue<Long> first = new ArrayBlockingQueue<>(1);

    private FirstRequestTimer(HttpServer server) {
        this.server = server;
        server.createContext("/", _ -> first.offer(System.nanoTime()));
        server.start();
    }

    static FirstRequestTimer http() throws IOException {
        return new FirstRequestTimer(HttpServer.create(ANY_PORT, 0));
    }

    static FirstRequestTimer tls(Path certificates) throws IOException, InterruptedException {
        Path store = certificates.resolve("server.p12");
        Invocation.of(
                        "openssl",
                        "pkcs12",
                        "-export",
                        "-in",
                        certificates.resolve("public.crt"),
                        "-inkey",
                        certificates.resolve("private.key"),
                        "-passout",
                        "pass:",
                        "-out",
                        store)
                .run();
        try {
            var keys = KeyManagerFactory.getInstance(KeyManagerFactory.getDefaultAlgorithm());
            keys.init(KeyStore.getInstance(store.toFile(), new char[0]), new char[0]);
            var context = SSLContext.getInstance("TLS");
            context.init(keys.getKeyManagers(), null, null);
            var server = HttpsServer.create(ANY_PORT, 0);
            server.setHttpsConfigurator(new HttpsConfigurator(context));
            return new FirstRequestTimer(server);
        } catch (GeneralSecurityException e) {
            throw new IOException("cannot read " + store + ": " + e.getMessage(), e);
        }
    }

    String url() {
        return (server instanceof HttpsServer ? "https" : "http") + "://127.0.0.1:"
                + server.getAddress().getPort() + "/snapshot.db";
    }

    /** Starts the command, kills it at its first request, and returns the seconds in between. Call it only once. */
    double time(Invocation command, Path log) throws IOException, InterruptedException {
        long start = System.nanoTime();
        Process process = command.start(log);
        try {
            Long at = first.poll(30, TimeUnit.SECONDS);
            if (at == null) {
                throw new IOException("nothing was requested within 30 s: " + Files.readString(log));
            }
            return (at - start) / 1e9;
        } finally {
            process.destroyForcibly().waitFor();
        }
    }

    @Override
    public void close() {
        server.stop(0);
    }
}
