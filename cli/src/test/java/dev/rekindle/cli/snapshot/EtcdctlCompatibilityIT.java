package dev.rekindle.cli.snapshot;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rekindle.cli.CommandLineRun;
import dev.rekindle.testing.Core;
import dev.rekindle.testing.EtcdBinary;
import dev.rekindle.testing.EtcdProcess;
import dev.rekindle.testing.EtcdVersion;
import dev.rekindle.testing.TestCertificates;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests compatibility with the flags, variables and files of etcdctl and etcdutl. */
class EtcdctlCompatibilityIT {
    private static final String NOBODY = "http://127.0.0.1:1";

    @TempDir
    private Path directory = Path.of("");

    @Test
    void usesVariablesAsFlagDefaults() throws IOException {
        TestCertificates certificates = TestCertificates.create(directory);
        String both = Files.readString(certificates.client().key())
                + Files.readString(certificates.client().certificate());
        String client = Files.writeString(directory.resolve("client.pem"), both.replace("\n", "\r\n"))
                .toString();
        try (EtcdProcess etcd =
                EtcdProcess.of(EtcdVersion.V3_6).tls(certificates).start()) {
            etcd.api().put("k", "v");
            Map<String, String> connection =
                    Map.of("ETCDCTL_ENDPOINTS", etcd.clientUrl(), "ETCDCTL_CERT", client, "ETCDCTL_KEY", client + "\r");

            CommandLineRun trusting = save("a.db", with(connection, "ETCDCTL_CACERT", certificates.ca() + "\r\n"));
            CommandLineRun unverified = save("b.db", with(connection, "ETCDCTL_INSECURE_SKIP_TLS_VERIFY", "true"));

            assertThat(trusting.orFail().err() + unverified.orFail().err()).doesNotContain("note:");
        }
    }

    @Test
    void leadingFlagsOverrideVariables(@EtcdBinary EtcdProcess etcd) {
        etcd.api().put("k", "v");

        CommandLineRun run = CommandLineRun.with(
                Map.of("ETCDCTL_API", "3", "ETCDCTL_ENDPOINTS", NOBODY, "ETCDCTL_COMMAND_TIMEOUT", "20s"),
                "",
                Optional.empty(),
                "--endpoints=" + etcd.clientUrl(),
                "--dial-timeout",
                "20s",
                "snapshot",
                "save",
                directory.resolve("a.db"),
                "-w",
                "json");

        assertThat(run.orFail().json().path("revision").asLong()).isEqualTo(2);
        assertThat(run.err()).doesNotContain("note:");
    }

    @Test
    void readsLoginFromVariablesAndKeepsSpaces() {
        String password = " correct horse ";
        try (EtcdProcess etcd = EtcdProcess.of(EtcdVersion.V3_6).start()) {
            Map<String, String> user = Map.of("ETCDCTL_ENDPOINTS", etcd.clientUrl(), "ETCDCTL_USER", "root");
            etcd.api().put("k", "v");

            CommandLineRun withoutPassword = save("a.db", user);
            etcd.api().auth().enable(password);
            CommandLineRun withPassword = save("b.db", with(user, "ETCDCTL_PASSWORD", password + "\r\n"));

            assertThat(withoutPassword.orFail().err()).contains("note: ignoring ETCDCTL_USER");
            assertThat(withPassword.orFail().err()).doesNotContain("note:");
        }
    }

    @Core
    @ParameterizedTest
    @CsvSource({
        "ETCDCTL_ENDPOINTS, ftp://h:1, 40, 'error: ETCDCTL_ENDPOINTS: '",
        "ETCDCTL_DIAL_TIMEOUT, soon, 40, 'error: ETCDCTL_DIAL_TIMEOUT: '",
        "ETCDCTL_INSECURE_SKIP_TLS_VERIFY, perhaps, 40, 'error: ETCDCTL_INSECURE_SKIP_TLS_VERIFY: '",
        "ETCDCTL_DISCOVERY_SRV, example.com, 10, 'note: ignoring unsupported variables: ETCDCTL_DISCOVERY_SRV'"
    })
    void reportsInvalidOrIgnoredVariable(String name, String value, int exit, String said) {
        CommandLineRun run = save("a.db", with(Map.of("ETCDCTL_ENDPOINTS", NOBODY), name, value));

        assertThat(run.exit()).isEqualTo(exit);
        assertThat(run.err()).contains(said);
    }

    @ParameterizedTest
    @CsvSource({
        "--debug, --verbose",
        "--discovery-srv=example.com, --endpoints",
        "--keepalive-time=5s, omit it",
        "--write-out=protobuf, -o json"
    })
    void suggestsAlternativeForUnsupportedFlag(String flag, String ours) {
        CommandLineRun run = CommandLineRun.of("snapshot", "save", "a.db", flag);

        assertThat(run.exit()).isEqualTo(40);
        assertThat(run.err()).contains(ours);
    }

    @Test
    void acceptsHelpAndVersionAsCommands() {
        assertThat(CommandLineRun.of("version").orFail().out()).startsWith("rekindle ");
        assertThat(CommandLineRun.of("help", "snapshot", "save").orFail().out())
                .isEqualTo(
                        CommandLineRun.of("snapshot", "save", "--help").orFail().out());
    }

    private CommandLineRun save(String name, Map<String, String> environment) {
        return CommandLineRun.with(environment, "", Optional.empty(), "snapshot", "save", directory.resolve(name));
    }

    private static Map<String, String> with(Map<String, String> environment, String name, String value) {
        var more = new HashMap<>(environment);
        more.put(name, value);
        return more;
    }
}
