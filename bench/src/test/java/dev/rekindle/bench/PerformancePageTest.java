package dev.rekindle.bench;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class PerformancePageTest {
    private static final int MAX_WORDS = 850;

    @Test
    void publishedPageMatchesStoredResults() throws IOException {
        assertThat(Path.of("..", "docs", "performance.md"))
                .as("the page is generated; run hack/bench --page")
                .hasContent(renderStoredResults());
    }

    @Test
    void staysShortAndOmitsDevelopersFigures() throws IOException {
        String page = renderStoredResults();

        assertThat(page.split("\\s+", -1)).hasSizeLessThan(MAX_WORDS);
        assertThat(page).doesNotContain("goal", "earlier build", "not measured");
    }

    @Test
    void comparesWithAllStepsOfEtcdsTools() {
        var results = new Results(
                "a machine",
                List.of(
                        run(Step.RESTORE_TLS, 8),
                        run(Step.DOWNLOAD_TLS, 5),
                        run(Step.SYNC_TLS, 2),
                        run(Step.ETCDUTL_RESTORE, 9)));

        assertThat(new PerformancePage(Map.of(Part.RESTORE, results)).render())
                .contains("| restore from S3, s | 8.0 / 16.0 (0.50) | not measured |");
    }

    private static String renderStoredResults() throws IOException {
        return new PerformancePage(new ResultFiles(Path.of("results")).read()).render();
    }

    private static Measurement run(Step step, double seconds) {
        return new Measurement(step, Map.of(Metric.SECONDS, seconds), Map.of());
    }
}
