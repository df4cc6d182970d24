package dev.rekindle.objectstore.url;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

import dev.rekindle.objectstore.ObjectPrefix;
import dev.rekindle.objectstore.ObjectStore;
import dev.rekindle.objectstore.ObjectStoreException;
import dev.rekindle.objectstore.gcs.GcsDeadlines;
import dev.rekindle.objectstore.gcs.GcsOptions;
import dev.rekindle.objectstore.gcs.GcsStore;
import dev.rekindle.objectstore.net.ProxyVariable;
import dev.rekindle.objectstore.s3.S3Credentials;
import dev.rekindle.objectstore.s3.S3Deadlines;
import dev.rekindle.objectstore.s3.S3Store;
import dev.rekindle.objectstore.s3.Secret;
import dev.rekindle.testing.Core;
import dev.rekindle.testing.LoopbackPort;
import dev.rekindle.testing.fault.LoopbackProxy;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.SocketTimeoutException;
import java.net.URI;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** A store that is out of reach says so soon, and names the proxy or the variable that may be the cause. */
@Timeout(120)
class UnreachableStoreIT {
    private static final Duration CONNECT = Duration.ofMillis(300);
    private static final Duration LONG = Duration.ofMinutes(10);
    private static final Map<String, String> VARIABLES = Map.of("http_proxy", "http://ops:canary@proxy.invalid:3128");

    @ParameterizedTest
    @ValueSource(strings = {"s3", "gs"})
    void namesAProxyVariableThatIsNotUsed(String scheme) throws IOException {
        try (LoopbackPort closed = LoopbackPort.reserve()) {
            assertThat(failure(scheme, "endpoint=http://127.0.0.1:" + closed.number(), 1))
                    .contains("http_proxy is set, but not used", "proxy=http://USER:PASSWORD@proxy.invalid:3128");
        }
    }

    @Core
    @ParameterizedTest
    @ValueSource(strings = {"s3", "gs"})
    void namesAProxyThatIsDown(String scheme) throws IOException {
        try (LoopbackPort closed = LoopbackPort.reserve()) {
            String proxy = "127.0.0.1:" + closed.number();

            assertThat(failure(scheme, "endpoint=https://store.invalid&proxy=http://ops:canary@" + proxy, 1))
                    .contains("the connection to the proxy http://" + proxy + " failed")
                    .doesNotContain("http_proxy");
        }
    }

    @ParameterizedTest
    @CsvSource({"s3, http", "s3, https", "gs, http", "gs, https"})
    void namesAProxyThatRefusesTheLogin(String scheme, String transport) throws IOException {
        try (LoopbackProxy proxy = LoopbackProxy.requiring("ops:other")) {
            String query = "endpoint=" + transport + "://store.invalid&proxy=http://ops:canary@"
                    + proxy.url().getAuthority();

            assertThat(failure(scheme, query, 1)).contains("the proxy refuses the request (status 407)");
        }
    }

    /** A port whose queue is full drops connections, as a firewall does. */
    @Core
    @ParameterizedTest
    @ValueSource(strings = {"s3", "gs"})
    void givesUpSoonIfConnectionsAreDropped(String scheme) throws IOException {
        List<Socket> queued = new ArrayList<>();
        try (var full = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
            fill(full, queued);

            assertThat(failure(scheme, "endpoint=http://127.0.0.1:" + full.getLocalPort(), 1000))
                    .contains("http_proxy is set");
        } finally {
            for (Socket socket : queued) {
                socket.close();
            }
        }
    }

    @ParameterizedTest
    @CsvSource({
        "https://a.corp.invalid,      '',                   true",
        "http://a.corp.invalid,       '',                   false",
        "https://a.corp.invalid,      *,                    false",
        "https://a.corp.invalid,      'x, .Corp.invalid',   false",
        "https://a.corp.invalid,      corp.invalid:443,     false",
        "https://a.corp.invalid:9000, corp.invalid:443,     true",
        "https://a.corp.invalid,      orp.invalid,          true",
        "https://10.1.2.3:9000,       10.0.0.0/8,           false",
        "https://10.1.2.3:9000,       192.168.0.0/16,       true"
    })
    void namesOnlyAVariableThatWouldApply(URI store, String exempt, boolean named) {
        for (var names : List.of(List.of("HTTPS_PROXY", "no_proxy"), List.of("https_proxy", "NO_PROXY"))) {
            assertThat(ProxyVariable.find(Map.of(names.getFirst(), "proxy:3128", names.getLast(), exempt), store))
                    .isEqualTo(Optional.of(new ProxyVariable(names.getFirst(), "http://proxy:3128"))
                            .filter(_ -> named));
        }
    }

    @Test
    void quotesNoPartOfAMalformedLogin() {
        assertThat(ProxyVariable.find(
                        Map.of("HTTPS_PROXY", "http://canary:123/x@proxy:3128"), URI.create("https://store.invalid")))
                .contains(new ProxyVariable("HTTPS_PROXY", "http://HOST:PORT"));
    }

    private static void fill(ServerSocket server, List<Socket> queued) throws IOException {
        try {
            while (true) {
                queued.add(new Socket());
                queued.getLast().connect(server.getLocalSocketAddress(), (int) CONNECT.toMillis());
            }
        } catch (SocketTimeoutException _) {
            // The queue is full.
        }
    }

    private static String failure(String scheme, String query, int attempts) throws IOException {
        try (ObjectStore store = scheme.equals("s3") ? s3(query, attempts) : gcs(query)) {
            String message = catchThrowableOfType(ObjectStoreException.class, () -> store.list(ObjectPrefix.ROOT))
                    .getMessage();
            assertThat(message).doesNotContain("canary");
            return String.valueOf(message);
        }
    }

    private static ObjectStore s3(String query, int attempts) throws IOException {
        return S3Store.open(S3Parameters.options("backups", ObjectPrefix.ROOT, Parameters.parse(query), VARIABLES)
                .withCredentials(new S3Credentials.Static("nobody", new Secret("nothing"), Optional.empty()))
                .withDeadlines(new S3Deadlines(CONNECT, LONG, LONG, LONG, attempts, Duration.ZERO)));
    }

    private static ObjectStore gcs(String query) throws IOException {
        GcsOptions options = GcsParameters.options(
                "backups", ObjectPrefix.ROOT, Parameters.parse(query + "&anonymous=true"), VARIABLES);
        assertThat(options.toString()).doesNotContain("canary");
        return GcsStore.open(options.withConnection(
                options.connection().withDeadlines(new GcsDeadlines(CONNECT, LONG, LONG, Duration.ofMillis(100)))));
    }
}
