package dev.rekindle.cli;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rekindle.testing.Await;
import dev.rekindle.testing.ClusterPlan;
import dev.rekindle.testing.Core;
import dev.rekindle.testing.EtcdCluster;
import dev.rekindle.testing.EtcdProcess;
import dev.rekindle.testing.EtcdVersion;
import dev.rekindle.testing.SnapshotShape;
import dev.rekindle.testing.TestCertificates;
import dev.rekindle.testing.store.Minio;
import dev.rekindle.testing.store.S3Server;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.zip.ZipEntry;
import java.util.zip.ZipOutputStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Runs the {@code rekindle} commands of {@code docs/how-to} in order, with real hosts, files and stores in place of the
 * examples.
 */
class HowToIT {
    private static final Path PAGES = Path.of("..", "docs", "how-to");
    private static final Pattern COMMAND = Pattern.compile("(rekindle .*)");

    private static final Pattern BLOCK = Pattern.compile("(?ms)^```(\\w*)\n(.*?)^```$");

    @TempDir
    private Path directory;

    /** Maps example values to real ones. Longer patterns come first. */
    private final Map<String, String> substitutions = new LinkedHashMap<>();

    private Instant lastBackup = Instant.EPOCH;
    private String bucket = "";

    @BeforeEach
    void createStore() throws IOException {
        S3Server minio = Minio.shared();
        bucket = "how-to-" + directory.getFileName().toString().replaceAll("[^0-9]", "");
        minio.createBucket(bucket);
        Path id = Files.writeString(directory.resolve("access-key"), minio.accessKey());
        Path secret = Files.writeString(directory.resolve("secret-key"), minio.secretKey());
        substitutions.put(
                "s3://backups/prod/([^ ]*)",
                "s3://" + bucket + "/prod/$1?endpoint=" + minio.endpoint() + "&access-key-file=" + id
                        + "&secret-key-file=" + secret);
    }

    @Test
    void restoresAWholeClusterFromOneBackup() throws IOException {
        loseACluster("s3://backups/prod/nightly-20261126T020000Z.db");
        ClusterPlan plan = ClusterPlan.loopback(3);
        substitutePeerUrls(plan);
        Path restored = directory.resolve("restored");

        for (String command : commands("restore-a-cluster.md")) {
            String member = command.replaceFirst(".* --name (m[123]) .*", "$1");
            run(command.replace("/var/lib/etcd", restored.resolve(member).toString()));
        }

        assertServes(plan, restored);
    }

    /** Covers the three-node restore. KubeadmIT covers the single node. */
    @Test
    void restoresThreeControlPlaneNodesFromOneDisk() throws IOException {
        Path disk = Files.createDirectory(directory.resolve("disk"));
        substitutions.put("file:///var/lib/rekindle/", disk.toUri().toString());
        loseACluster("file:///var/lib/rekindle/backup-20261126T021700Z.db");
        ClusterPlan plan = ClusterPlan.loopback(3);
        substitutePeerUrls(plan);
        Path restored = directory.resolve("restored");
        String first = commands("static-pods.md").stream()
                .filter(command -> command.startsWith("rekindle restore"))
                .findFirst()
                .orElseThrow();

        for (int i = 1; i <= 3; i++) {
            Path copies = Files.createDirectory(directory.resolve("disk-of-m" + i));
            for (String ending : List.of(".db", ".manifest.json")) {
                String name = "backup-20261126T021700Z" + ending;
                Files.copy(disk.resolve(name), copies.resolve(name));
            }
            run(first.replace("$(date +%s)", "1800000000")
                    .replace("--name m1", "--name m" + i)
                    .replace("-peer-urls https://10.0.0.1", "-peer-urls https://10.0.0." + i)
                    .replace("file:///var/lib/rekindle/", copies.toUri().toString())
                    .replace("/var/lib/etcd", restored.resolve("m" + i).toString()));
        }

        assertServes(plan, restored);
    }

    @Test
    void savesTheLastMember() throws IOException {
        ClusterPlan plan = ClusterPlan.loopback(3);
        Path restored = directory.resolve("restored");
        substitutions.put("survivor\\.db", directory.resolve("survivor.db").toString());
        substitutePeerUrls(plan);
        String save;
        String restore;
        try (EtcdCluster cluster = EtcdCluster.start(EtcdVersion.V3_6, 3, directory.resolve("lost"))) {
            // Only the member that answers a write is sure to have applied it.
            cluster.member(2).api().put("greeting", "hello");
            cluster.member(0).kill();
            cluster.member(1).kill();
            substitutions.put("http://10\\.0\\.0\\.3:2379", cluster.member(2).clientUrl());
            List<String> commands = List.copyOf(commands("save-the-last-member.md"));
            save = commands.getFirst();
            restore = commands.getLast();
            run(save);
        }

        for (int i = 1; i <= 3; i++) {
            run(restore.replace("--name m1", "--name m" + i)
                    .replace("-peer-urls http://10.0.0.1", "-peer-urls http://10.0.0." + i)
                    .replace("/var/lib/etcd", restored.resolve("m" + i).toString()));
        }

        assertServes(plan, restored);
    }

    @Test
    void salvagesAndTakesBackADeletion() throws IOException {
        Path data = directory.resolve("etcd");
        String backups =
                Files.createDirectory(directory.resolve("backups")).toUri().toString();
        substitutions.put("/var/lib/etcd|etcd-copy", data.toString());
        substitutions.put("file:///var/backups/etcd/", backups);
        substitutions.put("(saved|before)\\.db", directory + "/$0");
        try (EtcdProcess etcd = EtcdProcess.of(EtcdVersion.V3_6).dataDir(data).start()) {
            etcd.api().put("greeting", "hello");
            run("rekindle backup --endpoints " + etcd.clientUrl() + " --to " + backups);
            substitutions.put("revision 41", "revision " + etcd.api().put("/app/order", "1"));
            etcd.etcdctl().run("del", "/app/order").orFail();
            etcd.kill();
        }

        runAll("salvage.md");

        assertThat(CommandLineRun.of("snapshot", "ls", directory.resolve("saved.db"))
                        .orFail()
                        .out())
                .contains("greeting")
                .doesNotContain("/app/order");
        assertThat(CommandLineRun.of("snapshot", "ls", directory.resolve("before.db"))
                        .orFail()
                        .out())
                .contains("greeting", "/app/order");
    }

    @Test
    void inspectsAndDeletesArchive() throws IOException {
        Path dataDir = directory.resolve("etcd");
        Path archive = ArchiveFixture.create(
                SnapshotShape.MANY_KEYS.of(EtcdVersion.V3_6).file(), dataDir, "7f3k2m9q-etcd");
        substitutions.put("/var/lib/etcd", dataDir.toString());

        runAll("old-data.md");

        assertThat(archive).doesNotExist();
        assertThat(dataDir.resolve("member/snap/db")).exists();
    }

    @Test
    void restoresSnapshotOfAnotherTool() throws IOException {
        try (EtcdProcess etcd = EtcdProcess.of(EtcdVersion.V3_6).start()) {
            etcd.api().put("greeting", "hello");
            etcd.etcdctl().snapshotSave(directory.resolve("saved.db"));
        }
        var packed = new ByteArrayOutputStream();
        try (var zip = new ZipOutputStream(packed)) {
            zip.putNextEntry(new ZipEntry("etcd-snapshot"));
            Files.copy(directory.resolve("saved.db"), zip);
        }
        Minio.shared().requests().put(bucket, "prod/etcd-snapshot-node-1-1796000000.zip", packed.toByteArray());
        substitutions.put("restored\\.etcd", directory.resolve("restored.etcd").toString());

        runAll("other-tools.md");

        assertThat(directory.resolve("restored.etcd/member/snap/db")).exists();
    }

    private void loseACluster(String backup) throws IOException {
        try (EtcdCluster lost = EtcdCluster.start(EtcdVersion.V3_6, 3, directory.resolve("lost"))) {
            lost.member(0).api().put("greeting", "hello");
            String first =
                    Files.createDirectory(directory.resolve("first")).toUri().toString();
            String object = CommandLineRun.of("backup", "--endpoints", lost.endpoints(), "--to", first, "-o", "json")
                    .orFail()
                    .json()
                    .path("object")
                    .asText();
            run("rekindle copy " + object + " " + backup);
        }
    }

    private void substitutePeerUrls(ClusterPlan plan) {
        for (int i = 0; i < 3; i++) {
            substitutions.put(
                    "https?://10\\.0\\.0\\." + (i + 1) + ":2380",
                    plan.members().get(i).peerUrl());
        }
    }

    private static void assertServes(ClusterPlan plan, Path restored) {
        try (EtcdCluster cluster = EtcdCluster.start(EtcdVersion.V3_6, plan, restored, member -> member)) {
            assertThat(cluster.member(0).api().put("after", "the fire")).isGreaterThan(1_000_000_000);
            for (EtcdProcess member : cluster.members()) {
                assertThat(member.api().get("greeting").orElseThrow().value()).hasToString("hello");
                assertThat(member.api().get("after").orElseThrow().value()).hasToString("the fire");
            }
        }
    }

    @Test
    void encryptsAndSigns() throws IOException {
        try (EtcdProcess etcd = EtcdProcess.of(EtcdVersion.V3_6).start()) {
            etcd.api().put("greeting", "hello");
            substitutions.put("http://127\\.0\\.0\\.1:2379", etcd.clientUrl());
            substitutions.put("([a-z0-9-]+\\.(key|pub|etcd)\\b)", directory + "/$1");

            runAll("keys.md");

            assertThat(directory.resolve("restored.etcd/member/snap/db")).exists();
        }
    }

    @Test
    void backsUpOnASchedule() throws IOException {
        TestCertificates certificates = TestCertificates.create(Files.createDirectory(directory.resolve("tls")));
        try (EtcdProcess etcd =
                EtcdProcess.of(EtcdVersion.V3_6).tls(certificates).start()) {
            etcd.api().put("greeting", "hello");
            substitutions.put("https://10\\.0\\.0\\.[123]:2379", etcd.clientUrl());
            substitutions.put("/etc/etcd/ca\\.crt", certificates.ca().toString());
            substitutions.put(
                    "/etc/etcd/backup\\.crt",
                    certificates.client().certificate().toString());
            substitutions.put(
                    "/etc/etcd/backup\\.key", certificates.client().key().toString());
            substitutions.put("/var/lib/rekindle/", directory + "/");

            runAll("schedule.md");

            assertThat(directory.resolve("prune.json")).exists();
        }
    }

    @Core
    @Test
    void backsUpToADirectory() throws IOException {
        try (EtcdProcess etcd = EtcdProcess.of(EtcdVersion.V3_6).start()) {
            substitutions.put("http://127\\.0\\.0\\.1:2379", etcd.clientUrl());
            substitutions.put("file:///mnt/backups/prod/", directory.toUri().toString());

            commands("stores.md").stream()
                    .filter(command -> command.contains("file:///"))
                    .forEach(this::run);

            assertThat(directory).isDirectoryContaining("glob:**.manifest.json");
        }
    }

    private void runAll(String page) throws IOException {
        for (String command : commands(page)) {
            run(command);
        }
    }

    private void run(String command) {
        if (command.startsWith("rekindle backup")) {
            // Backup names contain the time in seconds and must be unique.
            Await.until(
                    "the next second",
                    Duration.ofMinutes(1),
                    () -> Instant.now().isAfter(lastBackup.plusSeconds(1)));
        }
        CommandLineRun.of(substituted(command)).orFail();
        lastBackup = Instant.now();
    }

    /** Returns the command's arguments with the example values replaced. */
    private Object[] substituted(String command) {
        String substituted = command;
        for (var meaning : substitutions.entrySet()) {
            substituted = substituted.replaceAll(meaning.getKey(), meaning.getValue());
        }
        return Arrays.stream(substituted.split(" +", -1)).skip(1).toArray();
    }

    /** Returns the distinct commands of the code blocks that have no language, with continuation lines joined. */
    private static Set<String> commands(String page) throws IOException {
        var commands = new LinkedHashSet<String>();
        BLOCK.matcher(Files.readString(PAGES.resolve(page)))
                .results()
                .filter(block -> block.group(1).isEmpty())
                .flatMap(block -> block.group(2).replaceAll("\\\\\n *", "").lines())
                .map(COMMAND::matcher)
                .filter(Matcher::matches)
                .map(line -> line.group(1).replaceAll(" +", " "))
                .forEach(commands::add);
        assertThat(commands).as(page).isNotEmpty();
        return commands;
    }
}
