package dev.rekindle.localize.source;

import static java.nio.charset.StandardCharsets.US_ASCII;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.rekindle.common.net.ProxyUrl;
import dev.rekindle.testing.Core;
import dev.rekindle.testing.TestCertificates;
import java.io.EOFException;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ProxySelector;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.URI;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.logging.Level;
import java.util.logging.Logger;
import javax.net.ssl.HttpsURLConnection;
import javax.net.ssl.SSLSocketFactory;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Isolated;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Plays the server or the proxy on a socket, for an object of two ranges. */
@Isolated("sets the JVM's proxy, its socket factory and a log level")
@Timeout(120)
class HttpConnectionsIT {
    private static final int TIMEOUT_MILLIS = 30_000;
    private static final HttpLimits LIMITS = new HttpLimits(4, 1, Duration.ofMinutes(5), Duration.ofMinutes(5));
    private static final HttpLimits ONE_FIRST_ATTEMPT =
            new HttpLimits(4, 1, LIMITS.stall(), LIMITS.progressTimeout(), Duration.ZERO);
    private static final String TARGET = "/a%2Fb//c?" + ObjectServer.SIGNATURE;
    private static final String PARTIAL = "HTTP/1.1 206 Partial Content\r\n";
    private static final String FIRST_HEAD = PARTIAL + "Content-Range: bytes 0-3/8\r\nETag: \"1\"\r\n";
    private static final String SECOND_HEAD = PARTIAL + "Content-Range: bytes 4-7/8\r\nETag: \"1\"\r\n";
    private static final String FIRST = FIRST_HEAD + "Content-Length: 4\r\n\r\nabcd";
    private static final String SECOND = SECOND_HEAD + "Content-Length: 4\r\nConnection: close\r\n\r\nefgh";

    private final ProxySelector originalProxies = ProxySelector.getDefault();
    private final ExecutorService client = Executors.newSingleThreadExecutor();
    private TestCertificates certificates;
    private ServerSocket server;

    @BeforeEach
    void start(@TempDir Path directory) throws IOException {
        certificates = TestCertificates.create(directory);
        server = new ServerSocket(0, 8, InetAddress.getLoopbackAddress());
        server.setSoTimeout(TIMEOUT_MILLIS);
    }

    @AfterEach
    void stop() throws IOException {
        client.shutdownNow();
        client.close();
        server.close();
        ProxySelector.setDefault(originalProxies);
    }

    @ParameterizedTest
    @ValueSource(strings = {"http", "https"})
    void sendsTheTicketUnchangedAndReusesTheConnection(String scheme) throws Exception {
        Future<String> download = download(source(scheme));

        try (Socket socket = accept(scheme)) {
            assertThat(answer(socket, FIRST)).startsWith("GET " + TARGET + " ").contains("Authorization: do-not-print");
            assertThat(answer(socket, SECOND)).contains("If-Match: \"1\"", "Accept-Encoding: identity");
            assertThat(download.get()).isEqualTo("abcdefgh");
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"http", "https"})
    void closesTheConnectionWhenInterrupted(String scheme) throws Exception {
        Future<String> download = download(source(scheme));

        try (Socket socket = accept(scheme)) {
            answer(socket, FIRST);
            answer(socket, "");
            client.shutdownNow();

            assertThatThrownBy(download::get).hasCauseInstanceOf(InterruptedException.class);
            assertThat(socket.getInputStream().read()).isEqualTo(-1);
        }
    }

    @Core
    @ParameterizedTest
    @ValueSource(
            strings = {
                "HTTP/1.1 20",
                "SSH-2.0-OpenSSH\r\n",
                PARTIAL + "Content-Range: bytes 4-7/8\r\n",
                SECOND_HEAD + "Content-Length: four\r\n\r\nXXXX",
                SECOND_HEAD + "Content-Length: 4\r\nContent-Length: 2\r\n\r\nXXXX",
                SECOND_HEAD + "Transfer-Encoding: chunked\r\n\r\nXXXX\r\n"
            })
    void retriesAfterATruncatedOrMalformedResponse(String response) throws Exception {
        Future<String> download = download(source("http"));

        try (Socket socket = accept("http")) {
            answer(socket, FIRST);
            answer(socket, response);
        }
        try (Socket socket = accept("http")) {
            answer(socket, SECOND);
            assertThat(download.get()).isEqualTo("abcdefgh");
        }
    }

    @ParameterizedTest
    @ValueSource(ints = {301, 303, 305, 307, 308})
    void refusesRedirectsOverTls(int status) throws Exception {
        HttpSource source = source("https");
        Future<String> download = download(source);

        try (Socket socket = accept("https")) {
            answer(
                    socket,
                    "HTTP/1.1 " + status + " Moved\r\nContent-Length: 0\r\nLocation: " + source.url() + "\r\n\r\n");
            assertThatThrownBy(download::get)
                    .hasMessageContaining("redirects are not followed")
                    .hasMessageNotContaining("do-not-print");
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"", SECOND_HEAD + "Content-Length: 4\r\n\r\n"})
    void reconnectsWithTlsAfterTheServerCloses(String lastResponse) throws Exception {
        Future<String> download = download(source("https"));

        try (Socket socket = accept("https")) {
            answer(socket, FIRST);
            answer(socket, lastResponse);
        }
        try (Socket socket = accept("https")) {
            answer(socket, SECOND);
            assertThat(download.get()).isEqualTo("abcdefgh");
        }
    }

    @Test
    void tunnelsThroughTheProxyWithoutShowingItTheTicket() throws Exception {
        actAsProxy();
        Future<String> download = download(source("https"));

        try (Socket plain = accept("http")) {
            assertThat(answer(plain, "HTTP/1.1 200 OK\r\n\r\n"))
                    .startsWith("CONNECT ")
                    .doesNotContain("do-not-print");
            Socket socket = secure(plain);
            answer(socket, FIRST);
            answer(socket, SECOND);
            assertThat(download.get()).isEqualTo("abcdefgh");
        }
    }

    @Core
    @Test
    void showsTheLoginOnlyToTheProxy() throws Exception {
        Future<String> download = download(source("https").through(proxy()));

        try (Socket plain = accept("http")) {
            assertThat(answer(plain, "HTTP/1.1 200 OK\r\n\r\n"))
                    .startsWith("CONNECT ")
                    .contains("\r\nProxy-Authorization: Basic b3BzOmRvLW5vdC1wcmludA==\r\n");
            Socket socket = secure(plain);
            assertThat(answer(socket, FIRST) + answer(socket, SECOND)).doesNotContain("Proxy-Authorization");

            assertThat(download.get()).isEqualTo("abcdefgh");
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"http", "https"})
    void failsAtOnceIfTheProxyRefusesTheLogin(String scheme) throws Exception {
        Future<String> download = download(source(scheme).through(proxy()));

        try (Socket socket = accept("http")) {
            answer(socket, "HTTP/1.1 407 No\r\nProxy-Authenticate: Basic realm=x\r\nContent-Length: 0\r\n\r\n");

            assertThatThrownBy(download::get)
                    .hasMessageContaining("the proxy " + proxy() + " refuses the request (HTTP status 407)")
                    .hasMessageNotContaining("do-not-print");
        }
    }

    @Core
    @ParameterizedTest
    @ValueSource(strings = {"http", "https"})
    void namesTheProxyIfItCannotReachTheStore(String scheme) throws Exception {
        Future<String> download = download(source(scheme).through(proxy()).withLimits(ONE_FIRST_ATTEMPT));

        try (Socket socket = accept("http")) {
            answer(socket, "HTTP/1.1 502 No\r\nContent-Length: 0\r\n\r\n");

            assertThatThrownBy(download::get)
                    .hasMessageContaining("cannot be reached through the proxy " + proxy())
                    .hasMessageContaining("502")
                    .hasMessageNotContaining("do-not-print");
        }
    }

    @Test
    void givesUpSoonOnAStoreThatNeverResponded() throws Exception {
        HttpSource source = source("http").withLimits(ONE_FIRST_ATTEMPT);
        server.close();
        Future<String> download = download(source);

        assertThatThrownBy(download::get)
                .hasMessageContaining("cannot be reached")
                .hasMessageContaining("whether this network needs a proxy");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {"HTTP/1.1 503 Busy\r\nContent-Length: 0\r\n\r\n", FIRST_HEAD + "Content-Length: 4\r\n\r\nab"})
    void keepsTryingAStoreThatHasResponded(String response) throws Exception {
        Future<String> download = download(source("http").withLimits(ONE_FIRST_ATTEMPT));

        try (Socket socket = accept("http")) {
            answer(socket, response);
        }
        try (Socket socket = accept("http")) {
            answer(socket, FIRST);
            answer(socket, SECOND);

            assertThat(download.get()).isEqualTo("abcdefgh");
        }
    }

    @Test
    void rejectsCertificateForAnotherHost() throws Exception {
        actAsProxy();
        Future<String> download = download(source("https", "127.0.0.2"));

        try (Socket plain = accept("http")) {
            answer(plain, "HTTP/1.1 200 OK\r\n\r\n");
            assertUntrusted(secure(plain), download);
        }
    }

    @Test
    void rejectsPrivateCaByDefault() throws Exception {
        Future<String> download = download(HttpSource.of(source("https").url(), Map.of()));

        try (Socket socket = accept("https")) {
            assertUntrusted(socket, download);
        }
    }

    @Core
    @Test
    void preloadsAPrivateCaForItsOwnSourceOnly() throws Exception {
        SSLSocketFactory original = HttpsURLConnection.getDefaultSSLSocketFactory();
        HttpSource source = source("https");
        try {
            TlsPreloader.start(source);
            Future<String> download = download(source);
            try (Socket socket = accept("https")) {
                answer(socket, FIRST);
                answer(socket, SECOND);
                assertThat(download.get()).isEqualTo("abcdefgh");
            }

            Future<?> other = client.submit(() -> source.url().toURL().openStream());
            try (Socket socket = accept("https")) {
                assertThatThrownBy(() -> answer(socket, FIRST)).isInstanceOf(IOException.class);
                assertThatThrownBy(other::get).hasMessageContaining("PKIX");
            }
        } finally {
            HttpsURLConnection.setDefaultSSLSocketFactory(original);
        }
    }

    @Test
    void logsNoSecretAtAnyLevel() throws Exception {
        List<String> messages = new CopyOnWriteArrayList<>();
        Logger logger = Logger.getLogger("sun.net.www.protocol.http.HttpURLConnection");
        logger.setLevel(Level.ALL);
        logger.setFilter(entry -> messages.add(entry.getMessage()));
        Future<String> download = download(source("http"));

        try (Socket socket = accept("http")) {
            answer(socket, FIRST);
            answer(socket, SECOND);
            assertThat(download.get()).isEqualTo("abcdefgh");
        } finally {
            logger.setFilter(null);
        }
        assertThat(messages).isEmpty();
    }

    private static void assertUntrusted(Socket socket, Future<String> download) {
        assertThatThrownBy(() -> answer(socket, FIRST)).isInstanceOf(IOException.class);
        assertThatThrownBy(download::get).hasMessageContaining("certificate is not trusted");
    }

    private ProxyUrl proxy() {
        return ProxyUrl.parse("http://ops:do-not-print@127.0.0.1:" + server.getLocalPort());
    }

    private void actAsProxy() {
        ProxySelector.setDefault(ProxySelector.of((InetSocketAddress) server.getLocalSocketAddress()));
    }

    private HttpSource source(String scheme) throws IOException {
        return source(scheme, "127.0.0.1");
    }

    private HttpSource source(String scheme, String host) throws IOException {
        URI url = URI.create(scheme + "://" + host + ":" + server.getLocalPort() + TARGET);
        return new HttpSource(url, Map.of("Authorization", "do-not-print"), LIMITS)
                .trusting(Files.readString(certificates.ca()));
    }

    private Future<String> download(HttpSource source) {
        return client.submit(() -> {
            byte[] bytes = new byte[16];
            var text = new StringBuilder();
            try (SnapshotStream stream = source.open()) {
                for (int count = 0; count >= 0; count = stream.read(ByteBuffer.wrap(bytes))) {
                    text.append(new String(bytes, 0, count, US_ASCII));
                }
            }
            return text.toString();
        });
    }

    private Socket accept(String scheme) throws IOException {
        Socket socket = server.accept();
        socket.setSoTimeout(TIMEOUT_MILLIS);
        return scheme.equals("https") ? secure(socket) : socket;
    }

    private Socket secure(Socket plain) throws IOException {
        return certificates
                .server()
                .trusting(certificates.ca())
                .getSocketFactory()
                .createSocket(plain, null, true);
    }

    /** Reads a request, sends the response, and returns the request. */
    private static String answer(Socket socket, String response) throws IOException {
        var request = new StringBuilder();
        while (request.indexOf("\r\n\r\n") < 0) {
            int next = socket.getInputStream().read();
            if (next < 0) {
                throw new EOFException("incomplete request: " + request);
            }
            request.append((char) next);
        }
        socket.getOutputStream().write(response.getBytes(US_ASCII));
        return request.toString();
    }
}
