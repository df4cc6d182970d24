package dev.rekindle.bench;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class FullReportTest {
    private final Properties reasons = new Properties();

    @Test
    void reportsMedianOfPairedRatios() {
        Results results = results(
                run(Step.STATUS, 1),
                run(Step.ETCDUTL_STATUS, 2),
                run(Step.ETCDUTL_STATUS, 10),
                run(Step.STATUS, 2),
                run(Step.STATUS, 9),
                run(Step.ETCDUTL_STATUS, 10));

        assertThat(render(Part.VERIFY, results))
                .contains("| status / `etcdutl snapshot status` | ≤ 1.00 | 0.50 | not measured |")
                .doesNotContain("## Missed goals");
    }

    @Test
    void sumsAllStepsUntilFirstWrite() {
        Results results = results(
                run(Step.RESTORE_TLS, 7),
                run(Step.FIRST_WRITE, 3),
                run(Step.DOWNLOAD_TLS, 5),
                run(Step.SYNC_TLS, 2),
                run(Step.ETCDUTL_RESTORE, 9),
                run(Step.ETCDUTL_FIRST_WRITE, 4));

        assertThat(render(Part.RESTORE, results)).contains("stock tools | ≤ 0.65 | 0.50 |");
    }

    @Test
    void explainsOnlyMissedGoals() {
        reasons.setProperty("verify", "It hashes.");
        reasons.setProperty("status", "This is outdated.");
        Results results = results(run(Step.STATUS, 2), run(Step.VERIFY, 3), run(Step.ETCDUTL_STATUS, 2));

        assertThat(render(Part.LARGE_VERIFY, results))
                .contains("| not measured | **1.50** |", "It hashes.")
                .doesNotContain("outdated");
    }

    @Test
    void namesMissingReason() {
        assertThat(render(Part.START, results(run(Step.VERSION, 1)))).contains("no reason for `version`");
    }

    @Test
    void listsBusiestThreadsFirstAndSumsTheRest() {
        var profiled = new Measurement(
                Step.STATUS,
                Map.of(
                        Metric.SECONDS,
                        2.0,
                        Metric.CPU_SECONDS,
                        3.0,
                        Metric.KERNEL_SECONDS,
                        0.5,
                        Metric.PEAK_MIB,
                        90.0,
                        Metric.ANONYMOUS_MIB,
                        40.0),
                Map.of("java", 1.0, "digest", 1.5, "idle", 0.01));

        assertThat(render(Part.THREADS, results(profiled)))
                .contains("status` | 2.00 | 3.00 | 0.50 | 90 | 40 | `digest` 1.50, `java` 1.00, rest 0.50 |");
    }

    @Test
    void replacesOnlyRepeatedPart(@TempDir Path directory) throws IOException {
        var files = new ResultFiles(directory);
        Results start = results(run(Step.VERSION, 1));
        Results verify = results(run(Step.VERIFY, 2));
        files.write(Part.START, start);
        files.write(Part.VERIFY, results(run(Step.VERIFY, 3)));
        files.write(Part.VERIFY, verify);

        assertThat(files.read()).isEqualTo(Map.of(Part.START, start, Part.VERIFY, verify));
    }

    private String render(Part part, Results results) {
        return new FullReport(Map.of(part, results), reasons).render();
    }

    private static Results results(Measurement... runs) {
        return new Results("a machine", List.of(runs));
    }

    private static Measurement run(Step step, double seconds) {
        return new Measurement(step, Map.of(Metric.SECONDS, seconds), Map.of());
    }
}
