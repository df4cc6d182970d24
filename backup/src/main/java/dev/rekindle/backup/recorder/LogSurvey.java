package dev.rekindle.backup.recorder;

import dev.rekindle.backup.recorder.ContinuousBackup.Config;
import dev.rekindle.repository.catalogue.CatalogueEntry;
import dev.rekindle.repository.catalogue.CatalogueReader;
import dev.rekindle.repository.log.LogIndex;
import dev.rekindle.repository.log.LogLayout;
import dev.rekindle.repository.log.RestorableRun;
import dev.rekindle.repository.log.RestoreWindow;
import dev.rekindle.repository.log.SegmentId;
import dev.rekindle.repository.log.SegmentSpan;
import java.io.IOException;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Keeps the summary true while the store changes under it. Each check lists the backups and a few folders of the log, however long
 * that is. Not thread-safe.
 */
final class LogSurvey {
    /** The changes since the newest base matter most, and only their loss can be healed. */
    private static final int FOLDERS_AFTER_BASE = 4;
    /** All recorders of a controller start at once, and must leave it time for backups. */
    private static final int FOLDERS_AT_ONCE = 5;

    private final Config config;
    private final RecorderState state;
    private final LogSummary summary;
    private final CatalogueReader catalogue;
    private @Nullable LogIndex index;

    LogSurvey(Config config, RecorderState state, LogSummary summary) {
        this.config = config;
        this.state = state;
        this.summary = summary;
        this.catalogue = new CatalogueReader(config.log().store(), config.log().verifier());
    }

    /** Returns whether a part of the log was never listed. */
    boolean isIncomplete() {
        return index != null && !index.layout().presumed().isEmpty();
    }

    /** Compares the store with the summary, and reports what it has lost. {@code afresh} trusts no header that was read before. */
    LogIndex check(boolean afresh) throws IOException {
        Map<SegmentId, Long> sizes = summary.unlistedSizes();
        List<CatalogueEntry> entries =
                catalogue.readChanges(config.log().directory()).entries();
        if (index == null) {
            index = new LogIndex(LogLayout.outline(config.log()), entries);
        } else {
            Optional<SegmentId> afterBase = afterNewestBase(index);
            LogLayout layout = index.layout();
            layout.update(sizes);
            layout.listStalest(afterBase, FOLDERS_AFTER_BASE);
            layout.listStalest(Optional.empty(), 1);
            index = afresh ? new LogIndex(layout, entries) : index.with(entries);
        }
        Instant since = config.options().clock().instant().minus(config.window());
        for (RestoreWindow.Range lost : summary.listed(index, sizes.keySet(), since)) {
            state.event("the store no longer has all that restores the times from " + lost.from() + " to " + lost.to()
                    + ": "
                    + index.window().gaps().stream()
                            .filter(gap -> !gap.to().isBefore(lost.from()))
                            .filter(gap -> !gap.from().isAfter(lost.to()))
                            .map(RestoreWindow.Gap::cause)
                            .reduce((_, later) -> later)
                            .orElse("segments or their full backup are gone")
                    + "; check the store's lifecycle rules, and who else deletes there");
        }
        return index;
    }

    private static Optional<SegmentId> afterNewestBase(LogIndex known) throws IOException {
        return known.aroundDamage(() -> {
            List<RestorableRun> parts = known.restorable();
            return parts.isEmpty()
                    ? Optional.empty()
                    : Optional.of(parts.getLast()
                            .run()
                            .after(parts.getLast().bases().getLast())
                            .first());
        });
    }

    /** Lists more of what a start has jumped over. A hole there is no news, so only the status shows it. */
    void listMore() throws IOException {
        if (index != null) {
            var _ = summary.listed(index.listPresumed(FOLDERS_AT_ONCE), Set.of(), Instant.MAX);
        }
    }

    /** Takes note of the recorder's own deletions. */
    void deleted(LogIndex planned, List<SegmentSpan> spans) throws IOException {
        for (SegmentSpan span : spans) {
            planned.layout().listAgain(span);
        }
        index = planned.with(planned.backups());
        var _ = summary.listed(index, Set.of(), Instant.MAX);
    }
}
