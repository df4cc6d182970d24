package dev.rekindle.node;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpsConfigurator;
import com.sun.net.httpserver.HttpsExchange;
import com.sun.net.httpserver.HttpsParameters;
import com.sun.net.httpserver.HttpsServer;
import dev.rekindle.etcd.Endpoint;
import dev.rekindle.localize.source.SnapshotSource;
import dev.rekindle.localize.source.SnapshotStream;
import dev.rekindle.node.controlplane.LocalEtcd;
import java.io.IOException;
import java.io.InputStream;
import java.net.InetSocketAddress;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.ByteBuffer;
import java.nio.channels.Channels;
import java.nio.channels.ReadableByteChannel;
import java.security.GeneralSecurityException;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.ReadWriteLock;
import java.util.concurrent.locks.ReentrantReadWriteLock;
import java.util.stream.Stream;
import javax.naming.InvalidNameException;
import javax.net.ssl.SSLParameters;

/**
 * Gives the first node's snapshot to the other members. It listens on the client port of the stopped etcd, which
 * firewalls leave open, and requires a member's certificate that etcd's peer flags allow.
 */
final class SnapshotServer implements AutoCloseable {
    static final String TICKET_PATH = "/rekindle/restore";
    static final String TICKET_HEADER = "Rekindle-Ticket";

    private static final String SNAPSHOT_PATH = "/rekindle/snapshot";
    private static final int LAST_DOWNLOAD_SECONDS = 600;

    private final HttpsServer server;

    /** Each running download holds the read lock. */
    private final ReadWriteLock downloads = new ReentrantReadWriteLock();

    /** Opens the decoded snapshot. */
    interface Opener {
        InputStream open() throws IOException;
    }

    SnapshotServer(Endpoint endpoint, LocalEtcd etcd, JoinTicket ticket, Opener snapshot) throws IOException {
        server = HttpsServer.create(new InetSocketAddress(endpoint.host(), endpoint.port()), 0);
        server.setHttpsConfigurator(new HttpsConfigurator(etcd.peerTls().context()) {
            @Override
            public void configure(HttpsParameters connection) {
                SSLParameters parameters = getSSLContext().getDefaultSSLParameters();
                parameters.setNeedClientAuth(true);
                connection.setSSLParameters(parameters);
            }
        });
        server.setExecutor(Executors.newVirtualThreadPerTaskExecutor());
        server.createContext(TICKET_PATH, exchange -> {
            try (exchange) {
                // A node that is no member must see the ticket too, or it could begin a second restore.
                if (admits(exchange, etcd, Optional.empty())) {
                    exchange.getResponseHeaders().set(TICKET_HEADER, ticket.encode());
                    exchange.sendResponseHeaders(200, -1);
                }
            }
        });
        server.createContext(SNAPSHOT_PATH, exchange -> {
            if (admits(exchange, etcd, Optional.of(ticket.members()))) {
                send(exchange, ticket.size(), snapshot);
            }
        });
        server.start();
    }

    /** Answers the request if it is refused. */
    private static boolean admits(HttpExchange exchange, LocalEtcd etcd, Optional<List<Peer>> members)
            throws IOException {
        try {
            var check = new PeerCheck(
                    Stream.of(((HttpsExchange) exchange).getSSLSession().getPeerCertificates())
                            .map(X509Certificate.class::cast)
                            .toList());
            if (check.isAllowedBy(etcd) && (members.isEmpty() || check.isOfAny(members.get()))) {
                return true;
            }
        } catch (IOException | GeneralSecurityException | InvalidNameException _) {
            // etcd also refuses what it cannot check.
        }
        try (exchange) {
            exchange.sendResponseHeaders(403, -1);
        }
        return false;
    }

    private void send(HttpExchange exchange, long size, Opener snapshot) throws IOException {
        downloads.readLock().lock();
        try (exchange;
                InputStream bytes = snapshot.open()) {
            exchange.sendResponseHeaders(200, size);
            bytes.transferTo(exchange.getResponseBody());
        } finally {
            downloads.readLock().unlock();
        }
    }

    /** Lets a running download end, unless the user has interrupted the command. */
    @Override
    public void close() {
        // The server's own delay would also wait for etcd's clients, whose requests may never end.
        try {
            if (downloads.writeLock().tryLock(LAST_DOWNLOAD_SECONDS, TimeUnit.SECONDS)) {
                downloads.writeLock().unlock();
            }
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
        } finally {
            server.stop(0);
        }
    }

    /** The snapshot that the first node serves. The restore verifies it against the ticket. */
    record Download(HttpClient https, Endpoint first, long length) implements SnapshotSource {
        @Override
        public SnapshotStream open() throws IOException, InterruptedException {
            HttpResponse<InputStream> response = https.send(
                    HttpRequest.newBuilder(URI.create(first + SNAPSHOT_PATH))
                            .timeout(Duration.ofMinutes(1))
                            .build(),
                    HttpResponse.BodyHandlers.ofInputStream());
            ReadableByteChannel body = Channels.newChannel(response.body());
            if (response.statusCode() != 200) {
                body.close();
                throw new IOException(first
                        + (response.statusCode() == 403
                                ? " refuses this node's peer certificate; it must name the host of a member's peer URL, and pass that node's --peer-cert-allowed-cn, --peer-cert-allowed-hostname and --peer-crl-file"
                                : " no longer serves the snapshot; run this command again"));
            }
            return new SnapshotStream() {
                @Override
                public OptionalLong size() {
                    return OptionalLong.of(length);
                }

                @Override
                public int read(ByteBuffer target) throws IOException {
                    return body.read(target);
                }

                @Override
                public void close() throws IOException {
                    body.close();
                }
            };
        }

        @Override
        public String describe() {
            return "the snapshot from " + first;
        }
    }
}
