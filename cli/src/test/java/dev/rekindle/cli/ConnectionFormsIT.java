package dev.rekindle.cli;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rekindle.testing.Await;
import dev.rekindle.testing.Core;
import dev.rekindle.testing.EtcdProcess;
import dev.rekindle.testing.EtcdVersion;
import dev.rekindle.testing.LoopbackPort;
import dev.rekindle.testing.TestCa;
import java.nio.file.Path;
import java.time.Duration;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests sockets and certificates against one etcd, whose certificate lacks the key usage digitalSignature. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class ConnectionFormsIT {
    private final TestCa authority = TestCa.create("ca");
    private Path directory;
    private Path ca;
    private TestCa.PemPair client;
    private EtcdProcess etcd;
    private String https;
    private int saves;

    @BeforeAll
    void start(@TempDir Path temporary) {
        directory = temporary;
        ca = authority.write(directory);
        client = issue(authority, "client", TestCa.Validity.now(), TestCa.Usage.WITHOUT_SIGNATURE);
        TestCa.PemPair server = issue(authority, "server", TestCa.Validity.now(), TestCa.Usage.WITHOUT_SIGNATURE);
        try (LoopbackPort port = LoopbackPort.reserve()) {
            https = "https://127.0.0.1:" + port.number();
            etcd = EtcdProcess.of(EtcdVersion.V3_6)
                    .flags(
                            "--cert-file=" + server.certificate(),
                            "--key-file=" + server.key(),
                            "--trusted-ca-file=" + ca,
                            "--client-cert-auth",
                            "--listen-client-urls="
                                    + String.join(
                                            ",",
                                            https,
                                            socket("unix", "plain"),
                                            socket("unixs", "localhost"),
                                            socket("unixs", "other")))
                    .launch();
            Await.until(
                    "etcd to listen",
                    Duration.ofMinutes(2),
                    () -> etcd.log()
                                    .lines()
                                    .filter(line -> line.contains("serving client traffic"))
                                    .count()
                            >= 4,
                    etcd::log);
        }
    }

    @AfterAll
    void stop() {
        etcd.close();
    }

    @Core
    @Test
    void savesThroughSockets() {
        CommandLineRun plain = CommandLineRun.of("snapshot", "save", "--endpoints", socket("unix", "plain"), next())
                .orFail();

        assertThat(plain.out()).contains(socket("unix", "plain"));
        save(socket("unixs", "localhost"), client).orFail();
        assertThat(save(socket("unixs", "other"), client).err()).contains("not valid for this name", "not other");
        assertThat(save(socket("unix", "missing"), client).err()).contains("there is no socket");
    }

    @Test
    void acceptsCertificatesWithoutSignatureUsage() {
        save(https.replace("127.0.0.1", "[127.0.0.1]") + "/v3", client).orFail();
        save(https, client).orFail();
    }

    @Core
    @Test
    void namesWhyClientCertificateIsRefused() {
        TestCa.Validity now = TestCa.Validity.now();

        assertThat(save(https, issue(authority, "for-servers", now, TestCa.Usage.SERVER))
                        .err())
                .contains("for-servers.crt", "lacks clientAuth");
        assertThat(save(https, issue(authority, "old", TestCa.Validity.expired(), TestCa.Usage.CLIENT))
                        .err())
                .contains("old.crt", "has expired");
        assertThat(save(https, issue(TestCa.create("other-ca"), "strange", now, TestCa.Usage.CLIENT))
                        .err())
                .contains("signed by CN=other-ca")
                .doesNotContain("requires a client certificate");
    }

    @Core
    @ParameterizedTest
    @CsvSource({
        "snapshot restore s.db --endpoints h:1,      a restore contacts no etcd",
        "--cacert ca.crt restore --latest file:///x/, a restore contacts no etcd",
        "snapshot status --cert=c.crt s.db,          rekindle snapshot status contacts no etcd",
        "list file:///x/ --user root,                rekindle list contacts no etcd",
        "snapshot --endpoints h:1 save s.db,         put connection flags after the command",
        "snapshot save --ca-file ca.crt s.db,        use --cacert"
    })
    void explainsHabitualFlags(String command, String advice) {
        CommandLineRun run = CommandLineRun.of((Object[]) command.split(" ", -1));

        assertThat(run.exit()).isEqualTo(40);
        assertThat(run.err()).contains(advice);
    }

    private CommandLineRun save(String endpoint, TestCa.PemPair pair) {
        return CommandLineRun.of(
                "snapshot",
                "save",
                "--endpoints",
                endpoint,
                "--cacert",
                ca,
                "--cert",
                pair.certificate(),
                "--key",
                pair.key(),
                next());
    }

    private TestCa.PemPair issue(TestCa issuer, String name, TestCa.Validity validity, TestCa.Usage usage) {
        return issuer.issue(directory, TestCa.Subject.of(name), validity, usage);
    }

    private String socket(String scheme, String name) {
        return scheme + "://" + directory.resolve(name);
    }

    private Path next() {
        saves++;
        return directory.resolve(saves + ".db");
    }
}
