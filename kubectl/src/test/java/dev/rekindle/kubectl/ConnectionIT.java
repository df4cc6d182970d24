package dev.rekindle.kubectl;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.rekindle.kubectl.cluster.Cluster;
import dev.rekindle.kubectl.failure.PluginException;
import dev.rekindle.testing.Command;
import dev.rekindle.testing.CommandResult;
import dev.rekindle.testing.Core;
import dev.rekindle.testing.LoopbackPort;
import dev.rekindle.testing.Slow;
import dev.rekindle.testing.StubScript;
import dev.rekindle.testing.TestCa;
import dev.rekindle.testing.kubernetes.ApiServer;
import dev.rekindle.testing.kubernetes.KubernetesApi;
import dev.rekindle.testing.kubernetes.TestNamespace;
import io.fabric8.kubernetes.client.Config;
import io.fabric8.kubernetes.client.internal.CertUtils;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.Map;
import java.util.function.Consumer;
import java.util.function.Function;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests kubeconfigs and logins, and the message and exit code for bad input. */
@ApiServer
class ConnectionIT {
    @TempDir
    Path directory;

    private KubernetesApi api;
    private PluginFixture plugin;

    @BeforeEach
    void install(KubernetesApi api, TestNamespace namespace) {
        this.api = api;
        plugin = PluginFixture.installed(api, namespace);
    }

    @Core
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            status --context typo            | 40 | has no context 'typo'
            status --kubeconfig missing      | 40 | no kubeconfig at missing
            status -n typo                   | 40 | no namespace 'typo'
            list -n a/b                      | 40 | not a valid name
            list pod/etcd                    | 40 | is not statefulset/NAME
            status --request-timeout soon    | 40 | not a duration
            status -o xml                    | 40 | --output
            statsu                           | 40 | did you mean status
            status --as-group admins         | 40 | needs a user
            status --as nobody               | 10 | User "nobody" cannot list
            destinations --as nobody         | 10 | User "nobody" cannot get
            """)
    void explainsBadInput(String command, int exit, String message) {
        assertFails(plugin.run(command.split(" ")), exit, message);
    }

    @Test
    void consoleTrustsTheCaThatItsFileHasNow() throws IOException {
        Path ca = TestCa.create("earlier").write(directory);
        var admin = api.server().config(api.admin());
        try (var cluster = Cluster.connectWithoutLogin("test", admin.getMasterUrl(), ca, Duration.ofSeconds(20))) {
            assertThatThrownBy(() -> cluster.get("/version")).isInstanceOf(PluginException.class);

            Files.write(ca, Files.readAllBytes(Path.of(admin.getCaCertFile())));

            assertThat(cluster.get("/version").has("gitVersion")).isTrue();
        }
    }

    @Core
    @Test
    void printsErrorsAsJson() {
        assertThat(plugin.runAs(api.user("nobody"), "list", "-o", "json")
                        .json()
                        .at("/error/reason")
                        .asText())
                .isEqualTo("Forbidden");
    }

    @Core
    @Test
    void neverSubstitutesMissingConfiguration() {
        assertFails(
                PluginFixture.runWith(Map.of("HOME", directory.toString()), "", "status"),
                40,
                "no kubeconfig at " + directory);
        assertFails(run(config -> config.remove("current-context")), 40, "no current context");
        assertFails(run(config -> config.remove("clusters")), 40, "has no cluster");
        assertFails(run(config -> cluster(config).remove("server")), 40, "has no server");
    }

    @Test
    void doesNotQuoteBrokenKubeconfig() throws IOException {
        Path file = Files.writeString(directory.resolve("config"), "users: [{token: s3cret");
        assertFails(plugin.run("status", "--kubeconfig", file.toString()), 40, "not valid YAML");
        assertFails(run(config -> user(config).put("client-certificate-data", "s3cret")), 40, "certificate or key");
    }

    @Test
    void mergesFilesAndKeepsTheContextInTheNextCommand() throws IOException {
        Path first = plugin.kubeconfig(api.admin(), config -> {
            config.retain("contexts").put("current-context", "my prod");
            config.withObject("/contexts/0")
                    .put("name", "my prod")
                    .withObject("/context")
                    .put("namespace", "kube-public");
        });
        var environment = Map.of(
                "KUBECONFIG",
                "missing::" + Files.createFile(directory.resolve("empty")) + ":" + first + ":"
                        + api.server().kubeconfig(api.admin()));

        assertThat(PluginFixture.runWith(environment, "", "list").orFail().err())
                .contains("kube-public");
        assertThat(PluginFixture.runWith(environment, "", "--context", "my prod", "list")
                        .err())
                .endsWith("next: kubectl rekindle status --context='my prod'\n");
    }

    @Test
    void impersonatesGroups() {
        plugin.run("list", "--as", "nobody", "--as-group", "system:masters", "--request-timeout=0")
                .orFail();
    }

    @Test
    void reportsRefusedConnection() {
        try (var port = LoopbackPort.reserve()) {
            assertFails(
                    run(config -> cluster(config).put("server", "https://127.0.0.1:" + port.number())),
                    10,
                    "does not accept connections");
        }
    }

    @Test
    void givesUpOnSilentServer() throws IOException {
        try (var silent = new ServerSocket(0, 5, InetAddress.getLoopbackAddress())) {
            Path file = plugin.kubeconfig(
                    api.admin(), config -> cluster(config).put("server", "https://127.0.0.1:" + silent.getLocalPort()));
            CommandResult result = plugin.run("status", "--kubeconfig", file.toString(), "--request-timeout=300ms");
            assertFails(result, 10, "does not answer in time");
            assertThat(result.took()).isLessThan(Duration.ofSeconds(9));
        }
    }

    @Core
    @Test
    void verifiesTheServerUnlessTheKubeconfigOptsOut() {
        String stranger = TestCa.create("stranger").write(directory).toString();
        assertFails(
                run(config -> cluster(config).retain("server").put("certificate-authority", stranger)),
                10,
                "TLS with the API server");
        assertFails(run(config -> cluster(config).retain("server")), 10, "TLS with the API server");
        run(config -> cluster(config).retain("server").put("insecure-skip-tls-verify", true))
                .orFail();
    }

    /** Java's default CAs are a setting of the process, so the plugin gets its own. */
    @Test
    @Tag("soak")
    void trustsDefaultCasOnlyIfTheKubeconfigHasNoCa() throws Exception {
        Config server = api.server().config(api.admin());
        Path defaults = directory.resolve("cacerts");
        try (var out = Files.newOutputStream(defaults)) {
            CertUtils.createTrustStore(server.getCaCertData(), server.getCaCertFile(), null, null)
                    .store(out, "changeit".toCharArray());
        }
        Function<String, CommandResult> runWithCa = ca -> Command.of(
                        Path.of(System.getProperty("java.home"), "bin", "java"),
                        "-Djavax.net.ssl.trustStore=" + defaults,
                        "-Djavax.net.ssl.trustStorePassword=changeit",
                        "-cp",
                        "target/classes:" + System.getProperty("java.class.path"),
                        KubectlRekindle.class.getName(),
                        "list",
                        "--kubeconfig="
                                + plugin.kubeconfig(
                                        api.admin(),
                                        config ->
                                                cluster(config).retain("server").put("certificate-authority", ca)))
                .run();

        runWithCa.apply("").orFail();
        assertFails(
                runWithCa.apply(TestCa.create("stranger").write(directory).toString()), 10, "TLS with the API server");
    }

    @Test
    void reportsRejectedLogin() {
        assertFails(run(config -> user(config).put("token", "s3cret")), 10, "it may have expired");
    }

    /** k3s and RKE2 write their keys in this format. */
    @Test
    void readsEllipticKeyInSec1Format() {
        Path key = directory.resolve("key");
        Command.of(
                        Path.of("/usr/bin/openssl"),
                        "ec",
                        "-in",
                        api.admin().certificate().key().toString(),
                        "-out",
                        key.toString())
                .run()
                .orFail();
        run(config -> user(config)
                        .put(
                                "client-certificate",
                                api.admin().certificate().certificate().toString())
                        .put("client-key", key.toString()))
                .orFail();
    }

    @Core
    @Test
    void logsInWithTokensAndRenewsOnlyExpiredOnes() throws IOException {
        String token = plugin.kubectl("create", "token", "rekindle-controller", "-n", Cluster.SYSTEM_NAMESPACE)
                .strip();
        Path file = Files.writeString(directory.resolve("token"), token + "\n");
        run(config -> user(config).put("tokenFile", file.toString())).orFail();

        ObjectNode status = new ObjectMapper().createObjectNode().put("token", token);
        logIn(status).orFail();
        assertThat(directory.resolve("login.calls"))
                .content()
                .hasLineCount(1)
                .contains("two $words", "\"interactive\":false", "\"server\":");
        logIn(status.put("expirationTimestamp", Instant.now().toString())).orFail();
        assertThat(Files.readAllLines(directory.resolve("login.calls"))).hasSizeGreaterThan(2);
    }

    @Slow
    @Test
    void logsInWithCertificateOfProgram() throws IOException {
        logIn(new ObjectMapper()
                        .createObjectNode()
                        .put(
                                "clientCertificateData",
                                Files.readString(api.admin().certificate().certificate()))
                        .put(
                                "clientKeyData",
                                Files.readString(api.admin().certificate().key())))
                .orFail();
    }

    @Core
    @Test
    void reportsFailedLoginProgram() {
        assertFails(run(config -> user(config).putObject("exec").put("command", "false")), 10, "exited with 1");
        assertFails(
                run(config ->
                        user(config).putObject("exec").put("command", "./none").put("installHint", "get it here")),
                10,
                "get it here");
        assertFails(
                run(config -> user(config)
                        .putObject("exec")
                        .put("command", "echo")
                        .putArray("args")
                        .add("s3cret")),
                10,
                "no valid ExecCredential");
    }

    private CommandResult logIn(JsonNode status) throws IOException {
        Path program = directory.resolve("login");
        StubScript.program(program, "echo \"$1 $KUBERNETES_EXEC_INFO\" >>\"$0.calls\"; printf %s \"$ANSWER\"");
        return run(config -> {
            ObjectNode exec = user(config)
                    .putObject("exec")
                    .put("command", program.toString())
                    .put("provideClusterInfo", true);
            exec.putArray("args").add("two $words");
            exec.putArray("env").addObject().put("name", "ANSWER").put("value", "{\"status\": " + status + "}");
        });
    }

    private CommandResult run(Consumer<ObjectNode> edit) {
        return PluginFixture.runWith(
                Map.of("KUBECONFIG", plugin.kubeconfig(api.admin(), edit).toString()), "", "list");
    }

    private static ObjectNode cluster(ObjectNode config) {
        return config.withObject("/clusters/0/cluster");
    }

    /** Returns the user without credentials. */
    private static ObjectNode user(ObjectNode config) {
        return config.withObject("/users/0/user").removeAll();
    }

    private static void assertFails(CommandResult result, int exit, String message) {
        assertThat(result.err())
                .startsWith("error: ")
                .contains(message, "\nnext: ")
                .doesNotContain("Exception", "s3cret");
        assertThat(result.out()).isEmpty();
        assertThat(result.exit()).isEqualTo(exit);
    }
}
