package dev.rekindle.console;

import dev.rekindle.common.process.ExitCode;
import dev.rekindle.console.http.Origins;
import dev.rekindle.console.http.WebServer;
import dev.rekindle.console.page.Site;
import dev.rekindle.console.session.Sessions;
import dev.rekindle.console.session.SignIn;
import dev.rekindle.kubectl.cluster.Cluster;
import dev.rekindle.kubectl.terminal.Text;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Locale;
import java.util.Map;
import java.util.function.Consumer;
import java.util.function.UnaryOperator;
import java.util.logging.LogManager;
import java.util.stream.Stream;

/** Serves the console in a pod. It has no credentials of its own: each request uses the token of its user. */
public final class InClusterConsole {
    private static final int PORT = 8080;
    private static final Duration IDLE_TIMEOUT = Duration.ofHours(1);
    private static final Duration REQUEST_TIMEOUT = Duration.ofSeconds(20);
    private static final String DEFAULT_CA_FILE = "/etc/rekindle/ca/ca.crt";

    private InClusterConsole() {}

    /** Serves until the process is stopped. {@code docs/how-to/console.md} lists the variables. */
    public static void main(String[] args) {
        // Libraries could log a request's headers.
        LogManager.getLogManager().reset();
        Consumer<String> log = line -> System.out.println(Text.printable(line));
        try {
            WebServer server = start(System.getenv(), new InetSocketAddress(PORT), log);
            log.accept("The console listens on port " + server.port() + ".");
        } catch (IOException | IllegalArgumentException e) {
            log.accept("error: " + e.getMessage());
            System.exit(ExitCode.USAGE.status());
        }
    }

    /** Starts the server. The caller closes it. */
    public static WebServer start(Map<String, String> environment, InetSocketAddress address, Consumer<String> log)
            throws IOException {
        String name = environment.getOrDefault("REKINDLE_CONSOLE_CLUSTER_NAME", "Unnamed cluster");
        String host = require(environment, "KUBERNETES_SERVICE_HOST");
        Path ca = Path.of(environment.getOrDefault("REKINDLE_CONSOLE_CA_FILE", DEFAULT_CA_FILE));
        if (!Files.isReadable(ca)) {
            throw new IOException("cannot read " + ca + "; mount the ConfigMap kube-root-ca.crt there");
        }
        Cluster cluster = Cluster.connectWithoutLogin(
                name,
                "https://" + (host.contains(":") ? "[" + host + "]" : host) + ":"
                        + require(environment, "KUBERNETES_SERVICE_PORT"),
                ca,
                REQUEST_TIMEOUT);
        var origins = new Origins(
                Stream.of(environment.getOrDefault("REKINDLE_CONSOLE_URLS", "").split("[,\\s]+"))
                        .filter(url -> !url.isEmpty())
                        .map(InClusterConsole::origin)
                        .toList());
        var site = new Site(name, cluster.address(), UnaryOperator.identity());
        return new WebServer(
                address,
                origins,
                new ConsoleHandler(site, origins, new SignIn.ByToken(cluster), new Sessions(IDLE_TIMEOUT), log));
    }

    private static String require(Map<String, String> environment, String name) {
        String value = environment.getOrDefault(name, "").strip();
        if (value.isEmpty()) {
            throw new IllegalArgumentException(name + " is not set; see config/console");
        }
        return value;
    }

    /** Returns the address as a browser sends it: in lower case, and without a default port. */
    private static URI origin(String url) {
        String origin = url.toLowerCase(Locale.ROOT)
                .replaceFirst("/$", "")
                .replaceFirst("^(https://.*):443$|^(http://.*):80$", "$1$2");
        if (!origin.matches("https?://[-.a-z0-9]+(:\\d{1,5})?")) {
            throw new IllegalArgumentException(
                    "REKINDLE_CONSOLE_URLS needs addresses without a path, such as https://rekindle.example.com");
        }
        return URI.create(origin);
    }
}
