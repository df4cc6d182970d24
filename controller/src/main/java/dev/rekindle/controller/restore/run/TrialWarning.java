package dev.rekindle.controller.restore.run;

import dev.rekindle.api.restore.PreflightReport;
import dev.rekindle.controller.status.Sentences;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The entry in {@code status.preflight.warnings} that no trial succeeded. A restarted controller recognizes it by its
 * prefix and skips the trials.
 */
final class TrialWarning {
    private static final String BEGINNING = "the restore went on without a successful trial: ";

    /** The CRD's limits on the number and length of warnings. */
    private static final int MOST = 64;

    private static final int LONGEST = 1024;

    private TrialWarning() {}

    static boolean isIn(StatusDraft draft) {
        return Optional.ofNullable(draft.status().preflight()).map(PreflightReport::warnings).stream()
                .flatMap(List::stream)
                .anyMatch(warning -> warning.startsWith(BEGINNING));
    }

    static void add(StatusDraft draft, String why) {
        PreflightReport report = Objects.requireNonNull(draft.status().preflight());
        List<String> warnings = Stream.concat(
                        Stream.of(Sentences.fitted(BEGINNING + why, LONGEST)), report.warnings().stream())
                .limit(MOST)
                .toList();
        draft.status()
                .preflight(PreflightReportBuilder.builder(report)
                        .warnings(warnings)
                        .build());
    }
}
