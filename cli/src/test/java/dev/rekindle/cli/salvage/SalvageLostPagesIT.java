package dev.rekindle.cli.salvage;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rekindle.testing.EtcdProcess;
import dev.rekindle.testing.EtcdVersion;
import dev.rekindle.testing.Sample;
import dev.rekindle.testing.Seed;
import dev.rekindle.testing.Slow;
import dev.rekindle.testing.TemporaryDirectory;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** A disk has lost and torn pages of the db and the WAL. Whatever a result claims must be true. */
class SalvageLostPagesIT {
    private final Map<String, Integer> counts = new TreeMap<>();

    @Test
    @Slow
    void claimsNothingWrong() {
        run(Sample.oneIn(3).of(IntStream.range(0, 96).boxed().toList()));
    }

    /** {@code -Dsalvage.seeds} sets the number of seeds, and {@code -Dsalvage.firstSeed} the first. */
    @Test
    @Tag("soak")
    @Timeout(value = 2, unit = TimeUnit.HOURS)
    void claimsNothingWrongWithManySeeds() {
        int first = Integer.getInteger("salvage.firstSeed", 0);
        run(IntStream.range(first, first + Integer.getInteger("salvage.seeds", 1000))
                .boxed()
                .toList());
    }

    private void run(List<Integer> seeds) {
        var failures = new TreeMap<Integer, String>();
        for (int seed : seeds) {
            try (TemporaryDirectory scratch = TemporaryDirectory.create("lost-pages")) {
                run(seed, scratch.path());
            } catch (AssertionError | IOException failure) {
                failures.put(seed, String.valueOf(failure.getMessage()));
                System.out.println("seed " + seed + ": " + failure);
            }
        }
        counts.forEach((outcome, count) -> System.out.println(count + " seeds: " + outcome));
        assertThat(failures.keySet())
                .as(() -> "failed seeds; the first: " + failures.firstEntry())
                .isEmpty();
        assertThat(counts.keySet()).anyMatch(outcome -> outcome.contains(", exact"));
    }

    private void run(int seed, Path scratch) throws IOException {
        var random = new Random(new Random(Seed.of(seed)).nextLong());
        EtcdVersion version = List.of(EtcdVersion.values()).get(seed % 4);
        int kind = seed / 4 % 4;
        boolean alsoWal = random.nextInt(4) > 0;
        var arguments = new ArrayList<Object>();
        if (random.nextInt(3) == 0) {
            arguments.add("--carve");
        }
        if (kind < 2) {
            Scene scene = kind == 0 ? Scene.of(version) : Scene.restored(version);
            Path data = LostPages.copy(scene.bursts(), scratch.resolve("data"), random, alsoWal);
            List<Object> from = random.nextBoolean() ? List.of("--from", scene.store()) : List.of();
            SalvageRun result = SalvageRun.of(scratch, data, from, arguments);
            judge("one member", result, scene.history(), scene.truth());
            // A whole WAL gives every write. A db that lacks its last rows may still make that unconfirmed.
            if (!alsoWal && (kind == 0 || !from.isEmpty())) {
                result.assertHas(scene.truth());
            }
            if (!from.isEmpty() && SalvageRun.diagnose(data, from).exit() == 0) {
                assertEtcdServesRightKeys(scene, data);
            }
        } else {
            ClusterScene scene = ClusterScene.of(version);
            var members = new ArrayList<>(List.of(0, 1, 2));
            Collections.shuffle(members, random);
            int given = kind == 2 ? 3 : random.nextInt(1, 3);
            for (int member : members.subList(0, given)) {
                List<Path> versions = scene.bursts().stream()
                        .map(moment -> moment.dataDirs().get(member))
                        .toList();
                arguments.add(LostPages.copy(versions, scratch.resolve("m" + member), random, alsoWal));
            }
            arguments.addAll(random.nextBoolean() ? List.of("--from", scene.store()) : List.of());
            SalvageRun result = SalvageRun.of(scratch, arguments);
            judge("three members", result, scene.history(), scene.rejoined().truth());
            if (!alsoWal && given > 1) {
                result.assertHas(scene.rejoined().truth());
            }
        }
    }

    private void judge(String members, SalvageRun result, History history, Contents truth) throws IOException {
        result.assertTrueTo(history);
        String outcome = result.label();
        if (result.exists()) {
            Map<String, History.Row> keys = result.contents().keys();
            boolean right = result.revision() <= history.revision() && keys.equals(history.keysAt(result.revision()));
            boolean all = result.revision() == truth.revision();
            if (result.label().equals("exact") && all) {
                result.contents().assertSameAs(truth);
            }
            outcome += !right ? ", wrong keys" : all ? ", right, with every write" : ", right at an earlier revision";
            outcome += right && !all && result.run().exit() == 0 ? ", exit code 0" : "";
        }
        counts.merge(members + ", " + outcome, 1, Integer::sum);
    }

    private void assertEtcdServesRightKeys(Scene scene, Path data) {
        try (EtcdProcess etcd = scene.etcdOn(data).start()) {
            Clients clients = scene.clientsOf(etcd);
            clients.useAnyOf(scene.rootPasswords());
            Map<String, History.Row> keys = clients.keys();
            long revision = clients.put("/after", "") - 1;
            Contents.assertSameRows(
                    "the keys of a sound directory",
                    keys.values(),
                    scene.history().keysAt(revision).values());
        }
        counts.merge("of those with one member, called sound, and etcd served right keys", 1, Integer::sum);
    }
}
