package dev.rekindle.repository.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rekindle.repository.manifest.ManifestVerifier;
import dev.rekindle.repository.manifest.TestKey;
import dev.rekindle.testing.Seed;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvFileSource;

/** Plays generated histories against the real repository code. A failure prints a short history for {@code regressions.txt}. */
class SimulationTest {
    private static final int SAMPLED_QUESTIONS = 2;
    private static final int ALL_QUESTIONS = 1000;
    private static final int MAX_REPORTS_OF_A_PROPERTY = 3;

    private final Map<String, Long> counts = new TreeMap<>();
    private SimulatedStore.Signing signing;

    @BeforeEach
    void createKey(@TempDir Path directory) throws IOException {
        TestKey key = TestKey.in(directory, "key");
        signing = new SimulatedStore.Signing(
                Optional.of(key.signer()),
                Optional.of(ManifestVerifier.of(List.of(key.publicPem()), ManifestVerifier.Demand.REQUIRED)));
    }

    @Test
    void restoresWhatWasAskedForOrRefuses() {
        simulate(Integer.getInteger("simulation.histories", 250));
    }

    @Test
    @Tag("soak")
    @Timeout(value = 2, unit = TimeUnit.HOURS)
    void holdsForManyHistories() {
        simulate(Integer.getInteger("simulation.histories", 100_000));
    }

    @ParameterizedTest
    @CsvFileSource(resources = "regressions.txt", delimiter = '|')
    void holdsForAHistoryThatOnceFailed(String history) {
        assertThat(play(Scenario.parse(history), ALL_QUESTIONS)).isEmpty();
    }

    private void simulate(int histories) {
        var seeds = new SplittableRandom(Seed.of(54));
        var reports = new TreeSet<String>();
        for (int i = 0; i < histories; i++) {
            Scenario scenario = Scenario.generate(seeds.nextLong());
            play(scenario, SAMPLED_QUESTIONS)
                    .filter(found ->
                            counts.merge("violated: " + found.property(), 1L, Long::sum) <= MAX_REPORTS_OF_A_PROPERTY)
                    .ifPresent(found -> reports.add(shrink(scenario, found)));
        }
        System.out.println(histories + " histories: " + counts);
        assertThat(String.join("\n", reports)).isEmpty();
        requireVariety(histories);
    }

    /** Fails if the histories pass because they test little. */
    private void requireVariety(int histories) {
        assertThat(counts.keySet())
                .containsAll(Stream.of(Oracle.Outcome.values()).map(Enum::name).toList())
                .contains("refusal TWO_ETCDS", "refusal WENT_BACK", "refusal SEVERAL_TIMELINES", "refusal DAMAGED")
                .contains("a refusal's advice works", "a listed backup restores", "a listed range restores")
                .contains(
                        "pruned",
                        "a copy has the window",
                        "retention keeps the window",
                        "verify finds a damaged segment");
        assertThat(count(Oracle.Outcome.EXACT))
                .isGreaterThan(4L * histories)
                .isGreaterThan(3 * (count(Oracle.Outcome.EXEMPT_CLOCK) + count(Oracle.Outcome.EXEMPT_UNOBSERVED)));
    }

    private long count(Oracle.Outcome outcome) {
        return counts.getOrDefault(outcome.name(), 0L);
    }

    private String shrink(Scenario scenario, Violation found) {
        String property = play(scenario, ALL_QUESTIONS).orElse(found).property();
        Scenario shortest = scenario.shrink(simpler -> play(simpler, ALL_QUESTIONS)
                .filter(same -> same.property().equals(property))
                .isPresent());
        return shortest + "\n  violates: "
                + play(shortest, ALL_QUESTIONS).orElse(found).getMessage();
    }

    private Optional<Violation> play(Scenario scenario, int questions) {
        try {
            new Simulation(scenario, signing, what -> counts.merge(what, 1L, Long::sum)).run(questions);
            return Optional.empty();
        } catch (Violation e) {
            return Optional.of(e);
        } catch (IOException | RuntimeException e) {
            return Optional.of(new Violation(
                    "nothing fails with " + e.getClass().getSimpleName(),
                    e,
                    Stream.of(e.getStackTrace()).limit(6).toList()));
        }
    }
}
