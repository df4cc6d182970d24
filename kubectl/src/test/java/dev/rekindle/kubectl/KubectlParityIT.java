package dev.rekindle.kubectl;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.rekindle.kubectl.cluster.Cluster;
import dev.rekindle.kubectl.cluster.ConnectionSettings;
import dev.rekindle.testing.Command;
import dev.rekindle.testing.CommandResult;
import dev.rekindle.testing.LoopbackPort;
import dev.rekindle.testing.PrivateMount;
import dev.rekindle.testing.StubScript;
import dev.rekindle.testing.TestCa;
import dev.rekindle.testing.TestCache;
import dev.rekindle.testing.fault.LoopbackProxy;
import dev.rekindle.testing.kubernetes.ApiServer;
import dev.rekindle.testing.kubernetes.KubernetesApi;
import dev.rekindle.testing.kubernetes.TestNamespace;
import io.fabric8.kubernetes.client.Config;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.Base64;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Runs kubectl and the plugin with the same kubeconfig and variables, and prints a table row for each pair. */
@ApiServer
class KubectlParityIT {
    private static final String WORKS = "";
    private static final String LOGIN = "anna:s3cret@:/+";
    private static final String ENCODED = "anna:s3cret@:%2F+@";

    /** Nothing listens here, so only a proxy makes it lead to the server. */
    @AutoClose
    private final LoopbackPort hidden = LoopbackPort.reserve();

    private final Map<String, String> environment = new HashMap<>();
    private final KubernetesApi api;
    private final PluginFixture plugin;
    private final Path home;
    private final Path ca;

    KubectlParityIT(KubernetesApi api, TestNamespace namespace, @TempDir Path home) throws IOException {
        this.api = api;
        this.home = home;
        plugin = PluginFixture.installed(api, namespace);
        Config admin = api.server().config(api.admin());
        ca = Files.write(
                Files.createDirectory(home.resolve("cas")).resolve("ca.crt"),
                admin.getCaCertData() == null
                        ? Files.readAllBytes(Path.of(admin.getCaCertFile()))
                        : Base64.getDecoder().decode(admin.getCaCertData()));
        environment.putAll(Map.of("HOME", home.toString(), "PATH", "/usr/sbin:/usr/bin:/sbin:/bin"));
        // This replaces kubectl's last resort, localhost:8080.
        environment.put("KUBERNETES_MASTER", "http://" + hidden);
    }

    @Test
    void usesProxies() {
        URI server = URI.create("https://" + hidden);
        TestCa authority = TestCa.create("proxy-ca");
        Path proxyCa = authority.write(home);
        try (var open = LoopbackProxy.start().route(server, api.server().url());
                var closed = LoopbackProxy.requiring(LOGIN)
                        .route(server, api.server().url());
                var secure = LoopbackProxy.behind(authority
                                .issue(home, "proxy", TestCa.Validity.now())
                                .trusting(proxyCa))
                        .route(server, api.server().url())) {
            Function<String, Consumer<ObjectNode>> via = url ->
                    config -> cluster(config).put("server", server.toString()).put("proxy-url", url);
            String address = closed.url().getAuthority();
            closed.route(URI.create("https://api.invalid:443"), api.server().url());
            for (String scheme : List.of("http://", "socks5://")) {
                compare(
                        "proxy-url " + scheme,
                        WORKS,
                        via.apply(scheme + open.url().getAuthority()));
                compare(scheme + " with password", WORKS, via.apply(scheme + ENCODED + address));
                compare(scheme + " wrong password", "rejects the login", via.apply(scheme + "anna:s3cret@" + address));
                compare(scheme + " missing password", "needs a login", via.apply(scheme + address));
                environment.put("HTTPS_PROXY", scheme + ENCODED + address);
                compare(
                        "HTTPS_PROXY " + scheme + ", tls-server-name",
                        WORKS,
                        config -> cluster(config)
                                .put("server", "https://api.invalid")
                                .put("tls-server-name", "localhost"));
            }
            compare("HTTPS_PROXY, loopback server", WORKS, _ -> {});
            compare("proxy is down", "gives no connection", via.apply("http://" + hidden));
            compare("malformed proxy", "proxy-url is not", via.apply("http://anna:s3cret/@" + hidden));
            compare(
                    "https:// untrusted",
                    "gives no connection",
                    via.apply(secure.url().toString()));
            environment.putAll(Map.of(
                    "SSL_CERT_FILE",
                    proxyCa.toString(),
                    "SSL_CERT_DIR",
                    home.resolve("cas").toString()));
            compare(
                    "https:// trusted",
                    WORKS,
                    via.apply(secure.url().toString())
                            .andThen(config -> cluster(config).retain("server", "proxy-url")));
        }
    }

    @Test
    void verifiesTheServer() {
        Consumer<ObjectNode> withoutCa = config -> cluster(config).retain("server");
        compare("tls-server-name", WORKS, config -> cluster(config).put("tls-server-name", "localhost"));
        compare(
                "wrong tls-server-name",
                "other.invalid",
                config -> cluster(config).put("tls-server-name", "other.invalid"));
        compare("no CA", "TLS with", withoutCa);
        environment.put("SSL_CERT_FILE", ca.toString());
        compare("SSL_CERT_FILE", WORKS, withoutCa);
        compare(
                "SSL_CERT_FILE, another CA in the kubeconfig",
                "TLS with",
                withoutCa.andThen(config -> cluster(config)
                        .put(
                                "certificate-authority",
                                TestCa.create("stranger").write(home).toString())));
    }

    @Test
    void runsTheLoginProgramAgain() throws IOException {
        ObjectNode admin = status(api.admin().certificate());
        ObjectNode stranger = status(TestCa.create("kubernetes-ca").issue(home, "stranger", TestCa.Validity.now()));
        compare(
                "exec certificate expires",
                WORKS,
                program(
                        status(api.user("nobody").certificate()).put("expirationTimestamp", Instant.EPOCH.toString()),
                        admin));
        compare("exec certificate gets 401", WORKS, program(stranger, admin));
        compare("exec token gets 401", WORKS, program(status("s3cret"), status(token())));
        compare("exec token always gets 401", "rejects your login", program(status("s3cret"), status("s3cret")));
    }

    @Test
    void replacesTheCertificateOfAnOpenConnection() throws IOException {
        ObjectNode anna = status(api.user("anna").certificate()).put("expirationTimestamp", Instant.EPOCH.toString());
        ObjectNode ben = status(api.user("ben").certificate());
        for (boolean longLived : List.of(false, true)) {
            var settings = new ConnectionSettings(
                    plugin.kubeconfig(api.admin(), program(anna, anna)), null, null, null, List.of(), Duration.ZERO);
            try (var cluster = Cluster.connect(settings, environment, () -> false, longLived)) {
                Supplier<String> user =
                        () -> cluster.post("/apis/authentication.k8s.io/v1/selfsubjectreviews", Map.of())
                                .at("/status/userInfo/username")
                                .asText();
                assertThat(user.get()).isEqualTo("anna");
                program(status("revoked"), ben);
                Files.delete(home.resolve("login.ran"));
                assertThat(user.get()).isEqualTo("ben");
            }
        }
    }

    @Test
    @Tag("soak")
    void usesTheServiceAccountInAPod() throws IOException {
        try (var run = PrivateMount.tmpfs(Path.of("/var/run").toRealPath(), 1 << 20)) {
            Path account = run.view();
            for (String folder : List.of("secrets", "kubernetes.io", "serviceaccount")) {
                account = Files.createDirectory(account.resolve(folder));
            }
            Files.copy(ca, account.resolve("ca.crt"));
            Files.writeString(account.resolve("token"), token());
            Files.writeString(account.resolve("namespace"), "kube-public");
            environment.putAll(Map.of(
                    "KUBERNETES_SERVICE_HOST",
                    "127.0.0.1",
                    "KUBERNETES_SERVICE_PORT",
                    "" + api.server().url().getPort()));
            assertThat(compareProcesses("in a pod", WORKS, run::inside)).allMatch(err -> err.contains("kube-public"));
            environment.put("KUBECONFIG", "typo");
            assertThat(run.inside(pluginProcess()).run().err()).contains("no kubeconfig at typo");
        }
    }

    @Test
    @Tag("soak")
    void trustsTheBundleOfTheSystem() throws IOException {
        try (var certs = PrivateMount.tmpfs(Path.of("/etc/ssl/certs"), 1 << 20)) {
            Files.writeString(
                    certs.view().resolve("ca-certificates.crt"),
                    "-----BEGIN CERTIFICATE-----\nAAAA\n-----END CERTIFICATE-----\n" + Files.readString(ca));
            use(config -> cluster(config).retain("server"));
            compareProcesses("CA in the system's bundle", WORKS, certs::inside);
        }
    }

    /** Loopback never gets a proxy. So both run in an empty network that has the address, and their errors show the route. */
    @Test
    @Tag("soak")
    void appliesRangesOfNoProxy() {
        UnaryOperator<Command> isolated = command -> command.under(List.of(
                "unshare",
                "--net",
                "--map-root-user",
                "sh",
                "-ec",
                "PATH=$PATH:/usr/sbin; ip link set lo up; ip address add 192.0.2.9 dev lo; exec \"$@\"",
                "-"));
        use(config -> cluster(config).put("server", "https://192.0.2.9"));
        environment.putAll(Map.of("HTTPS_PROXY", hidden.toString(), "NO_PROXY", "other, 192.0.2.1/28"));
        assertThat(compareProcesses("in a range of NO_PROXY: direct", "does not accept", isolated))
                .noneMatch(err -> err.contains("proxy"));
        environment.put("NO_PROXY", "192.0.2.0/29");
        assertThat(compareProcesses("outside it: by proxy", "gives no connection", isolated))
                .allMatch(err -> err.contains("proxy"));
    }

    @Test
    @Tag("soak")
    void letsTheLoginPromptIfOnlyStdinIsATerminal() throws IOException {
        ObjectNode admin = status(api.admin().certificate());
        use(program(admin, admin));
        compareProcesses(
                "prompt with stdout redirected",
                WORKS,
                command -> command.under(
                        List.of("bash", "-c", "SHELL=$BASH script -qec \"${*@Q} >/dev/null\" /dev/null", "-")));
        assertThat(Files.readAllLines(home.resolve("login.ran")))
                .hasSize(2)
                .allMatch(line -> line.contains("\"interactive\":true"));
    }

    /** Writes a login program whose first answer differs from the later ones. */
    private Consumer<ObjectNode> program(ObjectNode first, ObjectNode later) throws IOException {
        StubScript.program(home.resolve("login"), """
                if [ -e "$0.ran" ]; then status='%s'; else status='%s'; fi
                echo $KUBERNETES_EXEC_INFO >>"$0.ran"
                echo '{"apiVersion": "client.authentication.k8s.io/v1", "kind": "ExecCredential", "status": '"$status}"
                """.formatted(later, first));
        return config -> config.withObject("/users/0/user")
                .removeAll()
                .putObject("exec")
                .put("apiVersion", "client.authentication.k8s.io/v1")
                .put("interactiveMode", "IfAvailable")
                .put("command", home.resolve("login").toString());
    }

    private static ObjectNode status(TestCa.PemPair pair) throws IOException {
        return new ObjectMapper()
                .createObjectNode()
                .put("clientCertificateData", Files.readString(pair.certificate()))
                .put("clientKeyData", Files.readString(pair.key()));
    }

    private static ObjectNode status(String token) {
        return new ObjectMapper().createObjectNode().put("token", token);
    }

    private String token() {
        return plugin.kubectl("create", "token", "rekindle-controller", "-n", Cluster.SYSTEM_NAMESPACE)
                .strip();
    }

    private static ObjectNode cluster(ObjectNode config) {
        return config.withObject("/clusters/0/cluster");
    }

    private void use(Consumer<ObjectNode> edit) {
        environment.put("KUBECONFIG", plugin.kubeconfig(api.admin(), edit).toString());
    }

    private void compare(String name, String error, Consumer<ObjectNode> edit) {
        use(edit);
        home.resolve("login.ran").toFile().delete();
        CommandResult theirs = kubectl().run();
        home.resolve("login.ran").toFile().delete();
        assertSame(name, error, theirs, PluginFixture.runWith(environment, "", "list", "--request-timeout=3m"));
    }

    private List<String> compareProcesses(String name, String error, UnaryOperator<Command> place) {
        CommandResult theirs = place.apply(kubectl()).run();
        CommandResult ours = place.apply(pluginProcess()).run();
        assertSame(name, error, theirs, ours);
        return List.of(theirs.err(), ours.err());
    }

    private static void assertSame(String name, String error, CommandResult theirs, CommandResult ours) {
        System.out.printf(
                "| %s | %s | %s |%n",
                name,
                theirs.exit() == 0 ? "works" : "fails",
                ours.exit() == 0 ? "works" : ours.err().lines().findFirst().orElse(""));
        assertThat(List.of(theirs.exit() == 0, ours.exit() == 0))
                .as("%s%n%s%n%s", name, theirs.err(), ours.err())
                .containsOnly(error.isEmpty());
        assertThat(ours.err()).as(name).contains(error).doesNotContain("s3cret");
    }

    /** Without a cache, kubectl starts with discovery, and so sends several requests. */
    private Command kubectl() {
        return withEnvironment(Command.of(
                TestCache.binary("kube-api", "kubectl"), "get", "etcdbackups.rekindle.dev", "--cache-dir=/dev/null"));
    }

    private Command pluginProcess() {
        String classes = Stream.of(("target/classes:" + System.getProperty("java.class.path")).split(":"))
                .map(entry -> Path.of(entry).toAbsolutePath().toString())
                .collect(Collectors.joining(":"));
        return withEnvironment(Command.java()
                .with(List.of("-cp", classes, KubectlRekindle.class.getName(), "list", "--request-timeout=3m")));
    }

    private Command withEnvironment(Command command) {
        return command.under(Stream.concat(
                        Stream.of("env", "-i"), environment.entrySet().stream().map(Object::toString))
                .toList());
    }
}
