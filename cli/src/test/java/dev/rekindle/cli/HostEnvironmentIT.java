package dev.rekindle.cli;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rekindle.testing.CommandResult;
import dev.rekindle.testing.EtcdBinary;
import dev.rekindle.testing.EtcdProcess;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests name resolution, environment variables and the locale. */
class HostEnvironmentIT {
    @TempDir
    private Path directory = Path.of("");

    @Test
    void suppressesLibraryLogsForUnresolvableHost(@EtcdBinary EtcdProcess etcd) throws IOException {
        etcd.api().put("k", "v");
        Path hosts = Files.writeString(directory.resolve("hosts"), "127.0.0.1 localhost etcd_1\n");
        String member = "http://etcd_1:" + URI.create(etcd.clientUrl()).getPort();

        CommandResult saved = RealProcess.withHosts(
                        hosts,
                        "snapshot",
                        "save",
                        "--no-progress",
                        "--endpoints",
                        "http://a.etcd-headless.prod.svc:2379," + member,
                        directory.resolve("new.db"))
                .run()
                .orFail();

        assertThat(saved.err()).doesNotContain("WARNING", "io.grpc", "io.netty", "\tat ");
    }

    @Test
    void findsAwsProfileDespiteWindowsLineEndings() throws IOException {
        Path keys = Files.writeString(
                directory.resolve("credentials"), "[ops]\naws_access_key_id = k\naws_secret_access_key = s\n");

        CommandResult listed = RealProcess.command("list", "s3://backups/?endpoint=http://127.0.0.1:1")
                .environment("AWS_PROFILE", "ops\r")
                .environment("AWS_SHARED_CREDENTIALS_FILE", keys + "\r")
                .run();

        assertThat(listed.err()).contains("nothing answers at http://127.0.0.1:1");
    }

    @Test
    void rejectsArgumentThatLocaleCannotDecode() {
        CommandResult refused = RealProcess.command("snapshot", "status", "größe.db")
                .environment("LC_ALL", "C")
                .run();

        assertThat(refused.exit()).isEqualTo(40);
        assertThat(refused.err()).contains("set LC_ALL=C.UTF-8");
    }
}
