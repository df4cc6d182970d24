package dev.rekindle.e2e.console;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.rekindle.console.InClusterConsole;
import dev.rekindle.console.http.WebServer;
import dev.rekindle.testing.Await;
import dev.rekindle.testing.Core;
import dev.rekindle.testing.Slow;
import dev.rekindle.testing.kubernetes.ApiServer;
import dev.rekindle.testing.kubernetes.KubernetesApi;
import io.fabric8.kubernetes.client.utils.KubernetesSerialization;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.Test;

/** Who is let in, and which requests may change something. It speaks plain HTTP, to send what no browser would. */
@ApiServer
@Slow
class ConsoleAccessIT {
    private static final String ETCD = "/etcds/%s/statefulset/etcd";

    private final ReportedCluster cluster;
    private final Path kubeconfig;

    ConsoleAccessIT(KubernetesApi api) {
        cluster = ReportedCluster.install(api);
        kubeconfig = cluster.kubeconfig(api.admin(), "default");
    }

    @Core
    @Test
    void onlyAPostWithThePagesTokenChangesSomething() throws IOException {
        cluster.namespace("forms");
        String backUp = ETCD.formatted("forms") + "/backup";
        try (var console = RunningConsole.withoutBrowser(kubeconfig)) {
            int port = URI.create(console.url()).getPort();
            assertThat(console.output()).contains("ssh -N -L %1$d:127.0.0.1:%1$d ".formatted(port));
            assertThat(send(port, "GET /", "")).startsWith("HTTP/1.1 401").contains("One-time code");
            assertThat(send(port, "POST /sign-in", "secret=AAAA-AAAA-AAAA-AAAA"))
                    .startsWith("HTTP/1.1 401");
            String signedIn = send(
                    port,
                    "POST /sign-in",
                    "return=//example.invalid&secret=" + console.code().toLowerCase(Locale.ROOT));
            assertThat(signedIn)
                    .containsPattern("rekindle-" + port + "=\\w{64}; Path=/; HttpOnly; SameSite=Strict\r")
                    .doesNotContain("example.invalid");
            String cookie = cookieOf(signedIn);
            String page = send(port, "GET /activity", "", cookie);
            assertThat(page).contains("default-src 'none'; script-src 'self'", "frame-ancestors 'none'", "no-store");
            String form = "destination=offsite&token=" + tokenOf(page);

            assertThat(send(port, "GET " + backUp + "?" + form, "", cookie)).startsWith("HTTP/1.1 200");
            assertThat(send(port, "GET /sign-out?" + form, "", cookie)).startsWith("HTTP/1.1 404");
            assertThat(send(port, "PUT " + backUp, form, cookie)).startsWith("HTTP/1.1 405");
            assertThat(send(port, "POST " + backUp, form)).startsWith("HTTP/1.1 401");
            assertThat(send(port, "POST " + backUp, "destination=offsite", cookie))
                    .startsWith("HTTP/1.1 403");
            assertThat(send(port, "POST " + backUp, form + "0", cookie)).startsWith("HTTP/1.1 403");
            assertThat(send(port, "POST " + backUp, form, cookie, "Origin: http://127.0.0.1:1"))
                    .startsWith("HTTP/1.1 403");
            assertThat(send(port, "POST " + backUp, form, cookie, "Host: example.invalid:" + port))
                    .startsWith("HTTP/1.1 421");
            assertThat(send(port, "POST " + backUp, form + "&name=%zz", cookie)).startsWith("HTTP/1.1 400");
            assertThat(send(port, "GET /backups/forms/..%2F..%2Fsecrets", "", cookie))
                    .startsWith("HTTP/1.1 400");
            assertThat(cluster.list("forms", "etcdbackups")).isEmpty();

            assertThat(send(port, "POST " + backUp, form + "&name=wanted", cookie))
                    .startsWith("HTTP/1.1 303");
            assertThat(send(port, "POST /backups/forms/wanted/delete", form + "&uid=of-an-earlier-one", cookie))
                    .startsWith("HTTP/1.1 409");
            assertThat(cluster.list("forms", "etcdbackups")).hasSize(1);

            assertThat(send(port, "POST /sign-out", form, cookie)).startsWith("HTTP/1.1 303");
            assertThat(send(port, "GET /", "", cookie)).startsWith("HTTP/1.1 401");
            assertThat(console.output()).contains("admin created backup/wanted").doesNotContain(tokenOf(page));
        }
    }

    @Core
    @Test
    void startsOneRestoreOnlyAfterARecentDryRunAndTheTypedName() throws IOException {
        cluster.namespace("guards");
        String author = "console.rekindle.dev/create: '" + Instant.now() + " admin'";
        String ended = "terminal: true, preflight: {clear: true, time: '%s'}, %s";
        cluster.restore(
                "guards",
                "passed-aaaa",
                "etcd",
                author,
                true,
                ended.formatted(Instant.now(), ReportedCluster.ready(true, "ok")));
        cluster.restore(
                "guards",
                "refused-bbbb",
                "etcd",
                author,
                true,
                ended.formatted(Instant.now(), ReportedCluster.ready(false, "no")));
        cluster.restore(
                "guards",
                "stale-cccc",
                "etcd",
                author,
                true,
                ended.formatted(Instant.now().minusSeconds(660), ReportedCluster.ready(true, "ok")));
        List<String> uids = cluster.list("guards", "etcdrestores")
                .valueStream()
                .map(one -> one.at("/metadata/uid").asText())
                .toList();
        try (var console = RunningConsole.withoutBrowser(kubeconfig)) {
            int port = URI.create(console.url()).getPort();
            String cookie = cookieOf(send(port, "POST /sign-in", "secret=" + console.code()));
            String form = "token=" + tokenOf(send(port, "GET /activity", "", cookie)) + "&confirm=etcd&uid=";

            assertThat(send(port, "POST /restores/guards/refused-bbbb/start", form + uids.get(1), cookie))
                    .startsWith("HTTP/1.1 409");
            assertThat(send(port, "POST /restores/guards/stale-cccc/start", form + uids.get(2), cookie))
                    .startsWith("HTTP/1.1 409");
            assertThat(send(
                            port,
                            "POST /restores/guards/passed-aaaa/start",
                            form + uids.get(0) + "&confirm=etc",
                            cookie))
                    .startsWith("HTTP/1.1 400");
            assertThat(cluster.list("guards", "etcdrestores").findValuesAsText("dryRun"))
                    .containsOnly("true");

            for (int click = 0; click < 2; click++) {
                assertThat(send(port, "POST /restores/guards/passed-aaaa/start", form + uids.get(0), cookie))
                        .contains("Location: /restores/guards/passed-raaa");
            }
            assertThat(cluster.list("guards", "etcdrestores").findValuesAsText("dryRun"))
                    .containsExactly("false", "true", "true");
        }
    }

    @Test
    void endsWithoutUseEvenIfAPageKeepsRefreshing() throws IOException {
        try (var console = RunningConsole.withoutBrowser(kubeconfig, "--idle-timeout=10s")) {
            int port = URI.create(console.url()).getPort();
            String cookie = cookieOf(send(port, "POST /sign-in", "secret=" + console.code()));

            Await.pollSlowly("the console to stop answering", Duration.ofMinutes(1), () -> {
                try {
                    return send(port, "GET /activity", "", cookie, "X-Refresh: true")
                            .isEmpty();
                } catch (IOException _) {
                    return true;
                }
            });

            assertThat(console.awaitExit()).isZero();
            assertThat(console.output()).contains("because it was not used");
        }
    }

    @Core
    @Test
    void explainsAMissingBrowserAndAPortInUse() {
        try (var first = new RunningConsole(Map.of("KUBECONFIG", kubeconfig.toString(), "BROWSER", "/no/browser"));
                var second = RunningConsole.withoutBrowser(
                        kubeconfig, "--port=" + URI.create(first.url()).getPort())) {
            assertThat(first.code()).hasSize(19);
            assertThat(second.awaitExit()).isEqualTo(40);
            assertThat(second.output()).contains("cannot listen on port", "another --port");
        }
    }

    @Core
    @Test
    void inAClusterEachRequestActsAsItsUser() throws IOException {
        cluster.namespace("team");
        cluster.backup("team", "of-the-team", "etcd", "", ReportedCluster.verified(0, 1));
        cluster.bind(
                "team", "alice", "rekindle-backup-creator", "{kind: ServiceAccount, name: alice, namespace: team}");
        String alice = token("alice");
        String bob = token("bob");
        var log = new CopyOnWriteArrayList<String>();
        String ca = new KubernetesSerialization()
                .unmarshal(Files.readString(kubeconfig), ObjectNode.class)
                .at("/clusters/0/cluster/certificate-authority")
                .asText();
        Map<String, String> environment = Map.of(
                "KUBERNETES_SERVICE_HOST",
                "127.0.0.1",
                "KUBERNETES_SERVICE_PORT",
                String.valueOf(cluster.api().server().url().getPort()),
                "REKINDLE_CONSOLE_CA_FILE",
                ca,
                "REKINDLE_CONSOLE_URLS",
                "https://Rekindle.example.invalid:443/");
        String host = "Host: rekindle.example.invalid";
        String backup = "GET /backups/team/of-the-team";
        try (WebServer server = InClusterConsole.start(
                environment, new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), log::add)) {
            int port = server.port();
            assertThat(send(port, backup, "", host)).startsWith("HTTP/1.1 401");
            assertThat(send(port, "POST /sign-in", "secret=not-a-real-token", host))
                    .startsWith("HTTP/1.1 401")
                    .doesNotContain("not-a-real-token");
            assertThat(send(port, "POST /sign-in", "secret=" + alice, host, "Origin: https://other.invalid"))
                    .startsWith("HTTP/1.1 403");
            String signedIn =
                    send(port, "POST /sign-in", "secret=" + alice, host, "Origin: https://rekindle.example.invalid");
            assertThat(signedIn).contains("__Host-rekindle-443=", "; Secure").doesNotContain(alice);

            assertThat(settled(port, backup, host, cookieOf(signedIn))).contains("Verified");
            assertThat(settled(port, backup, host, "Authorization: Bearer " + bob))
                    .startsWith("HTTP/1.1 403");
            String proxied = settled(port, "GET /", host, "X-Forwarded-Access-Token: " + alice);
            assertThat(proxied)
                    .contains("statefulset/etcd", "system:serviceaccount:team:alice")
                    .doesNotContain("Sign out");

            String form = "name=by-proxy&token="
                    + tokenOf(settled(
                            port, "GET " + ETCD.formatted("team") + "/backup", "Authorization: Bearer " + alice));
            String backUp = "POST " + ETCD.formatted("team") + "/backup";
            assertThat(send(port, backUp, form, "Authorization: Bearer " + bob))
                    .contains("did not come from a current page");
            String renewed =
                    cluster.kubectl("create", "token", "alice", "-n", "team").strip();
            assertThat(send(port, backUp, form, "Authorization: Bearer " + renewed))
                    .startsWith("HTTP/1.1 303");
            assertThat(log)
                    .singleElement()
                    .asString()
                    .endsWith("team: system:serviceaccount:team:alice created backup/by-proxy");
        }
    }

    private String token(String account) {
        cluster.kubectl("create", "serviceaccount", account, "-n", "team");
        return cluster.kubectl("create", "token", account, "-n", "team").strip();
    }

    private static String cookieOf(String response) {
        return "Cookie: " + response.replaceFirst("(?si).*Set-Cookie: ([^;]+).*", "$1");
    }

    private static String tokenOf(String page) {
        assertThat(page).contains("name=\"token\"");
        return page.replaceFirst("(?s).*name=\"token\" value=\"(\\w+)\".*", "$1");
    }

    /** Reloads a page, as its script would, while the API server is busy. */
    private static String settled(int port, String request, String... headers) throws IOException {
        String page = send(port, request, "", headers);
        for (int reloads = 0; reloads < 60 && page.matches("(?s).* has not (answered|sent).*"); reloads++) {
            page = send(port, request, "", headers);
        }
        return page;
    }

    private static String send(int port, String request, String body, String... headers) throws IOException {
        var lines = new ArrayList<>(
                List.of(request + " HTTP/1.1", "Connection: close", "Content-Length: " + body.length()));
        lines.addAll(List.of(headers));
        if (lines.stream().noneMatch(line -> line.startsWith("Host:"))) {
            lines.add("Host: 127.0.0.1:" + port);
        }
        try (var socket = new Socket(InetAddress.getLoopbackAddress(), port)) {
            socket.getOutputStream().write((String.join("\r\n", lines) + "\r\n\r\n" + body).getBytes(UTF_8));
            return new String(socket.getInputStream().readAllBytes(), UTF_8);
        }
    }
}
