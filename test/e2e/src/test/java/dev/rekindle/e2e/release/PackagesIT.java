package dev.rekindle.e2e.release;

import static dev.rekindle.e2e.release.DebianRoot.onHost;
import static org.assertj.core.api.Assertions.assertThat;

import dev.rekindle.testing.Await;
import dev.rekindle.testing.Command;
import dev.rekindle.testing.CommandResult;
import dev.rekindle.testing.EtcdProcess;
import dev.rekindle.testing.EtcdVersion;
import dev.rekindle.testing.MemberPlan;
import dev.rekindle.testing.RunningCommand;
import dev.rekindle.testing.TestCertificates;
import dev.rekindle.testing.kubernetes.Cluster;
import dev.rekindle.testing.store.Minio;
import dev.rekindle.testing.store.S3Server;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Installs and uses the packages on a Debian without Java. */
@Cluster
class PackagesIT {
    private final PackageFiles files = PackageFiles.forThisMachine();

    @TempDir
    private Path directory;

    private DebianRoot root;

    @BeforeEach
    void createRoot() {
        root = DebianRoot.createIn(directory);
        assertThat(root.run("command -v java mvn go git cc || true")).isEmpty();
    }

    @Test
    void tarballBacksUpToS3AndRestores() throws IOException {
        S3Server minio = Minio.shared();
        minio.createBucket("tarball");
        Files.writeString(root.file("srv/id"), minio.accessKey());
        Files.writeString(root.file("srv/secret"), minio.secretKey());
        root.add(files.tarball());
        root.run(files.documented("Tarball"));

        assertBacksUpAndRestores("'s3://tarball/?access-key-file=/srv/id&secret-key-file=/srv/secret&endpoint="
                + minio.endpoint() + "'");
    }

    @Test
    void debBacksUpAndRestoresAndPurgeKeepsData() throws IOException {
        installDeb();
        root.run("mkdir /var/lib/rekindle-keep; echo '# mine' >>/etc/rekindle/keep.env");

        assertBacksUpAndRestores("file:///var/lib/rekindle-keep/");
        root.run("dpkg -i *.deb; dpkg --purge rekindle");

        assertOnlyDataIsLeft();
    }

    @Test
    void rpmInstallsAndRemovalKeepsData() {
        // Debian's packages are not in rpm's database.
        onHost("rpm", "--root", root.directory(), "--nodeps", "--install", files.rpm());
        onHost("rpm", "--root", root.directory(), "--nodeps", "--verify", "rekindle");
        assertPrintsVersions();
        root.run(
                "id rekindle; install -D /dev/null /var/lib/rekindle-keep/a.db; echo '# mine' >>/etc/rekindle/keep.env");

        onHost("rpm", "--root", root.directory(), "--erase", "rekindle");

        assertOnlyDataIsLeft();
    }

    @Test
    void unitsAreValidAndTheirCommandBacksUp() throws IOException {
        installDeb();
        CommandResult verified = Command.of(
                        Path.of("systemd-analyze"),
                        "verify",
                        "--root=" + root.directory(),
                        "--man=no",
                        "--recursive-errors=no",
                        "rekindle-control-plane.service",
                        "rekindle-keep.service",
                        "rekindle-keep@events.service")
                .run()
                .orFail();
        assertThat(verified.out() + verified.err()).isEmpty();
        assertThat(root.run("stat -c %a /etc/rekindle/keep.env")).isEqualTo("600\n");

        TestCertificates certificates = TestCertificates.create(Files.createDirectory(directory.resolve("tls")));
        Path etc = Files.createDirectory(root.file("etc/etcd"));
        Files.copy(certificates.ca(), etc.resolve("ca.crt"));
        Files.copy(certificates.client().certificate(), etc.resolve("backup.crt"));
        Files.copy(certificates.client().key(), etc.resolve("backup.key"));
        try (EtcdProcess etcd =
                        EtcdProcess.of(EtcdVersion.V3_6).tls(certificates).start();
                RunningCommand keep =
                        root.script("""
                        setting() { sed -n "s/^$1=//p" /usr/lib/systemd/system/rekindle-keep.service; }
                        user=$(setting User)
                        chown -R "$user" /etc/etcd
                        install -d -o "$user" "/var/lib/$(setting StateDirectory)"
                        sed -i '\\,/etc/etcd/,s/^#//; s,http://127.0.0.1:2379,%s,' "$(setting EnvironmentFile)"
                        set -a
                        . "$(setting EnvironmentFile)"
                        setpriv --reuid "$user" --regid "$user" --clear-groups --no-new-privs sh -c "$(setting ExecStart)" &
                        wait
                        """.formatted(etcd.clientUrl())).start()) {
            Await.until(
                    "a backup",
                    Duration.ofMinutes(2),
                    () -> keep.output().contains("backed up: file:///var/lib/rekindle-keep/"),
                    () -> "; it said: " + keep.output());
        }
    }

    private void installDeb() throws IOException {
        root.add(files.deb());
        root.run(files.documented("Debian and Ubuntu"));
    }

    private void assertPrintsVersions() {
        assertThat(root.run("rekindle --version; kubectl-rekindle --version").lines())
                .containsExactly("rekindle " + files.version(), "kubectl-rekindle " + files.version());
    }

    private void assertBacksUpAndRestores(String store) {
        assertPrintsVersions();
        try (EtcdProcess etcd = EtcdProcess.of(EtcdVersion.V3_6).start()) {
            etcd.api().put("greeting", "hello");
            root.run("rekindle backup --name first --endpoints " + etcd.clientUrl() + " --to " + store);
        }
        assertThat(root.run("rekindle list " + store)).contains("first-");
        root.run("rekindle verify --deep " + store);
        root.run("rekindle drill --etcd /srv --report report --from " + store);
        try (MemberPlan member = MemberPlan.loopback("m1")) {
            root.run("rekindle restore --latest %s --name m1 --initial-cluster %s --initial-advertise-peer-urls %s"
                    .formatted(store, member.initialCluster(), member.peerUrl()));
            try (EtcdProcess restored = EtcdProcess.of(EtcdVersion.V3_6)
                    .plan(member)
                    .dataDir(root.file("srv/m1.etcd"))
                    .start()) {
                assertThat(restored.api().get("greeting").orElseThrow().value()).hasToString("hello");
            }
        }
    }

    private void assertOnlyDataIsLeft() {
        assertThat(root.run("find /usr -name '*rekindle*'")).isEmpty();
        assertThat(root.file("etc/rekindle/keep.env")).content().endsWith("# mine\n");
        assertThat(root.file("var/lib/rekindle-keep")).isDirectoryContaining("glob:**.db");
    }
}
