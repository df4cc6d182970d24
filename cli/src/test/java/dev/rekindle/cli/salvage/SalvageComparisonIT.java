package dev.rekindle.cli.salvage;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rekindle.testing.BboltCli;
import dev.rekindle.testing.ClusterPlan;
import dev.rekindle.testing.CommandResult;
import dev.rekindle.testing.EtcdProcess;
import dev.rekindle.testing.EtcdVersion;
import dev.rekindle.testing.Etcdutl;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Prints how many acknowledged writes each remedy keeps of the same damaged directories. */
class SalvageComparisonIT {
    private static final Duration START_TIMEOUT = Duration.ofSeconds(10);

    @TempDir
    private Path scratch;

    @ParameterizedTest
    @EnumSource
    @Tag("soak")
    @Timeout(value = 1, unit = TimeUnit.HOURS)
    void keepsAtLeastAsMuchAsAnyOtherRemedy(EtcdVersion version) throws IOException {
        Scene scene = Scene.of(version);
        long all = kept(scene, scene.truth().keys());
        System.out.printf(
                "%n%s: %d writes, of which the backup has %d%n%n",
                version, all, kept(scene, Contents.of(scene.snapshot()).keys()));
        System.out.println(
                "| damage | etcd | --force-new-cluster | etcdutl | revert-meta-page | salvage | with backup |");
        System.out.println("|---|---|---|---|---|---|---|");
        for (Damage damage : Damage.values()) {
            SalvageRun alone = SalvageRun.of(scratch, damage.copyOf(scene, scratch));
            SalvageRun withBackup = SalvageRun.of(scratch, damage.copyOf(scene, scratch), "--from", scene.store());
            List<String> cells = List.of(
                    damage.name().toLowerCase(Locale.ROOT).replace('_', ' '),
                    served(scene, damage.copyOf(scene, scratch)),
                    served(scene, damage.copyOf(scene, scratch), "--force-new-cluster"),
                    afterRestore(scene, damage.copyOf(scene, scratch)),
                    afterSurgery(scene, damage.copyOf(scene, scratch)),
                    kept(scene, alone.contents().keys()) + " " + alone.label(),
                    kept(scene, withBackup.contents().keys()) + " " + withBackup.label());
            System.out.println("| " + String.join(" | ", cells) + " |");
            assertThat(List.of(alone.contents().keys(), withBackup.contents().keys()))
                    .as("%s", damage)
                    .allMatch(keys -> kept(scene, keys) == all);
        }
    }

    private String afterRestore(Scene scene, Path data) throws IOException {
        Path restored = Files.createTempDirectory(scratch, "etcdutl").resolve("data");
        var plan = new ClusterPlan(List.of(scene.plan()), "rekindle-test");
        CommandResult result = Etcdutl.of(scene.version())
                .snapshotRestore(DataDirs.database(data), restored, plan, scene.plan(), "--skip-hash-check");
        return result.exit() == 0 ? served(scene, restored) : "fails";
    }

    private static String afterSurgery(Scene scene, Path data) throws IOException {
        Path database = DataDirs.database(data);
        Path reverted = data.resolve("reverted");
        if (BboltCli.run("surgery", "revert-meta-page", database.toString(), "--output", reverted.toString())
                        .exit()
                != 0) {
            return "fails";
        }
        Files.move(reverted, database, StandardCopyOption.REPLACE_EXISTING);
        return served(scene, data);
    }

    private static String served(Scene scene, Path data, String... flags) {
        try (EtcdProcess etcd = scene.etcdOn(data).flags(flags).launch()) {
            try {
                etcd.awaitReady(START_TIMEOUT);
            } catch (AssertionError notServing) {
                return etcd.isAlive() ? "hangs" : "no start";
            }
            Clients clients = scene.clientsOf(etcd);
            try {
                clients.useAnyOf(scene.rootPasswords());
                return String.valueOf(kept(scene, clients.keys()));
            } catch (AssertionError refused) {
                // A login is an entry in the log, so an etcd that takes no writes serves no user.
                return "no login";
            }
        }
    }

    /** Counts the revisions of which each key has the state that it had then, or a later one. */
    private static long kept(Scene scene, Map<String, History.Row> keys) {
        var reached = new HashMap<String, Long>();
        for (History.Row row : scene.history().rows()) {
            if (row.isDeletion() ? !keys.containsKey(row.key()) : row.equals(keys.get(row.key()))) {
                reached.put(row.key(), row.revision());
            }
        }
        // A missing key is no proof that a later deletion was kept.
        long newest =
                keys.values().stream().mapToLong(History.Row::revision).max().orElse(0);
        return scene.history().rows().stream()
                .filter(row -> row.revision() <= newest)
                .collect(Collectors.groupingBy(History.Row::revision))
                .values()
                .stream()
                .filter(rows -> rows.stream().allMatch(row -> reached.getOrDefault(row.key(), 0L) >= row.revision()))
                .count();
    }
}
